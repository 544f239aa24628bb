package io.minos.scenarios.bench.overhead;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Prints the median of each measurement. Several installations take turns, so a disturbance hits all of them. */
record Table(List<Path> launchers, Consumer<String> out) {
    /** @param detail the figures from which the value comes */
    record Sample(double value, String detail) {
        static Sample ofSeconds(double seconds, double over) {
            return new Sample(seconds / over, String.format(Locale.ROOT, "%.3g s over %.3g s", seconds, over));
        }

        static Sample ofRates(double rate, double over) {
            return new Sample(
                    rate / over, String.format(Locale.ROOT, "%,.0f over %,.0f operations a second", rate, over));
        }
    }

    interface Measurement<T> {
        T of(String launcher) throws IOException, InterruptedException;
    }

    void row(String title, int rounds, Measurement<Sample> measurement) throws IOException, InterruptedException {
        rows(List.of(title), rounds, launcher -> List.of(measurement.of(launcher)));
    }

    /** @param measurement returns a sample for each title */
    void rows(List<String> titles, int rounds, Measurement<List<Sample>> measurement)
            throws IOException, InterruptedException {
        Map<Path, List<List<Sample>>> samples = new LinkedHashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (Path launcher : launchers) {
                samples.computeIfAbsent(launcher, absent -> new ArrayList<>()).add(measurement.of(launcher.toString()));
            }
        }
        for (int index = 0; index < titles.size(); index++) {
            int row = index;
            out.accept(titles.get(row));
            samples.forEach((launcher, all) ->
                    print(launcher, all.stream().map(round -> round.get(row)).toList()));
        }
    }

    private void print(Path launcher, List<Sample> samples) {
        Sample median = samples.stream()
                .sorted(Comparator.comparingDouble(Sample::value))
                .toList()
                .get(samples.size() / 2);
        out.accept(String.format(
                        Locale.ROOT,
                        (median.value() < 100 ? "%8.2f" : "%,8.0f") + "  %-48s %s",
                        median.value(),
                        median.detail(),
                        launchers.size() > 1 ? launcher : "")
                .stripTrailing());
    }
}
