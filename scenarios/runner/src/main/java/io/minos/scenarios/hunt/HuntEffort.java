package io.minos.scenarios.hunt;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.scenarios.run.load.Phase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where a hunt's time has gone, as {@code hunt.json} keeps it across resumptions.
 *
 * @param otherMillis the time that no recorded run or finding has: for the start, and for runs that were dropped
 * @param secondsByPhase summed over runs, which overlap
 * @param millisUnderLoad the time in which some run was sending its load or sweeping
 * @param millisWithoutLoad the rest of the time, in which runs only started, waited or were judged
 */
record HuntEffort(
        long otherMillis,
        Map<String, Double> secondsByPhase,
        Map<String, Double> processorSeconds,
        long millisUnderLoad,
        long millisWithoutLoad) {
    static final HuntEffort NONE = new HuntEffort(0, Map.of(), Map.of(), 0, 0);
    private static final ObjectMapper JSON = new ObjectMapper();

    HuntEffort {
        secondsByPhase = new TreeMap<>(secondsByPhase);
        processorSeconds = new TreeMap<>(processorSeconds);
    }

    static HuntEffort ofPhase(String phase, Duration time) {
        return new HuntEffort(0, Map.of(phase, time.toMillis() / 1e3), Map.of(), 0, 0);
    }

    static HuntEffort outsideRuns(Duration time) {
        return new HuntEffort(time.toMillis(), Map.of(), Map.of(), 0, 0);
    }

    static HuntEffort ofProcessors(Map<String, Double> seconds) {
        return new HuntEffort(0, Map.of(), seconds, 0, 0);
    }

    static HuntEffort ofLoad(boolean underLoad, long millis) {
        return new HuntEffort(0, Map.of(), Map.of(), underLoad ? millis : 0, underLoad ? 0 : millis);
    }

    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    double shareWithoutLoad() {
        return Math.round(1e3 * millisWithoutLoad / Math.max(1, millisUnderLoad + millisWithoutLoad)) / 1e3;
    }

    /** @param rest the name for the part of the time that lies in no finished phase of the history */
    static HuntEffort ofRun(Path history, Duration time, String rest) {
        HuntEffort phases = NONE;
        long sinceNanos = 0;
        String phase = Phase.SETUP.text();
        try (Stream<String> lines = Files.lines(history, StandardCharsets.ISO_8859_1)) {
            for (String line : lines.filter(one -> one.contains("\"f\":\"" + F.PHASE + '"'))
                    .toList()) {
                JsonNode event = JSON.readTree(line);
                if (event.path("process").asText().equals(Event.RUNNER)) {
                    phases = phases.plus(
                            ofPhase(phase, Duration.ofNanos(event.path("time").asLong() - sinceNanos)));
                    sinceNanos = event.path("time").asLong();
                    phase = event.at("/value/name").asText();
                }
            }
        } catch (IOException | UncheckedIOException e) {
            // A run that failed or was cut off may have no history, or half a line.
        }
        return phases.plus(ofPhase(rest, Duration.ofNanos(Math.max(0, time.toNanos() - sinceNanos))));
    }

    HuntEffort plus(HuntEffort more) {
        return new HuntEffort(
                otherMillis + more.otherMillis,
                sum(secondsByPhase, more.secondsByPhase),
                sum(processorSeconds, more.processorSeconds),
                millisUnderLoad + more.millisUnderLoad,
                millisWithoutLoad + more.millisWithoutLoad);
    }

    private static Map<String, Double> sum(Map<String, Double> some, Map<String, Double> more) {
        Map<String, Double> sum = new TreeMap<>(some);
        more.forEach((name, seconds) -> sum.put(name, Math.round((sum.getOrDefault(name, 0.0) + seconds) * 1e3) / 1e3));
        return sum;
    }
}
