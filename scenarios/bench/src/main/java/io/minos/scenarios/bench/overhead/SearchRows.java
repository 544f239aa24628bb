package io.minos.scenarios.bench.overhead;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Reports;
import io.minos.scenarios.bench.overhead.Table.Sample;
import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Measures how much a hunt and a sweep get done in their time.
 *
 * @param out is emptied for each command
 */
record SearchRows(CommandMeter meter, Path out) {
    private static final Duration SWEEP = Duration.ofMinutes(1);

    /**
     * Returns the effective faults a minute, and the processor time of Minos over that of the nodes.
     *
     * @param subject the argument that names the store
     */
    List<Sample> hunt(String launcher, String subject, Duration time) throws IOException, InterruptedException {
        double seconds = perform(launcher, time, "hunt", subject, "--shrink=0s");
        long faults = 0;
        for (Path run : FileTrees.entries(out.resolve("runs"))) {
            Path result = run.resolve(Reports.RESULT);
            if (!Files.exists(result)) continue;
            faults += JudgementFile.read(result).faults().stream()
                    .filter(Judgement.FaultRecord::effective)
                    .count();
        }
        JsonNode used = read("hunt.json").path("effort").path("processorSeconds");
        double nodes = used.path("nodes").asDouble();
        double all = used.valueStream().mapToDouble(JsonNode::asDouble).sum();
        return List.of(
                perMinute(faults, "faults", Math.max(seconds, time.toSeconds())), Sample.ofSeconds(all - nodes, nodes));
    }

    /** Returns the crash states a minute. A sweep that runs out of states ends early, and then its recording counts. */
    Sample sweep(String launcher, Path scenario) throws IOException, InterruptedException {
        double seconds = perform(launcher, SWEEP, "sweep", scenario.toString());
        return perMinute(read("sweep.json").path("states").size(), "states", Math.min(seconds, SWEEP.toSeconds()));
    }

    private double perform(String launcher, Duration time, String... words) throws IOException, InterruptedException {
        FileTrees.delete(out);
        return meter.seconds(Stream.of(
                        List.of(launcher),
                        List.of(words),
                        List.of("--time-limit", time.toSeconds() + "s", "--seed", "7000", "--out", out.toString()))
                .flatMap(List::stream)
                .toList());
    }

    private JsonNode read(String file) throws IOException {
        return new ObjectMapper().readTree(out.resolve(file).toFile());
    }

    private static Sample perMinute(long count, String what, double seconds) {
        return new Sample(60 * count / seconds, String.format(Locale.ROOT, "%,d %s in %.0f s", count, what, seconds));
    }
}
