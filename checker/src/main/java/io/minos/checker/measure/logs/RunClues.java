package io.minos.checker.measure.logs;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.FactJson;
import io.minos.checker.history.History;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Violations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The {@linkplain Clue clues} of a run's violations, as its result holds them for the console, reports and drafts. */
public final class RunClues {
    /** The fact of a run that holds them. */
    public static final String FACT = "clues";
    /** The checks whose violations are a node that hangs or stays behind, unless it has crashed. */
    private static final Set<String> OF_PROGRESS = Set.of("recovery", "availability");

    private static final int VIOLATIONS_MAX = 24;
    private static final int DUMPS_MAX = 2;

    private record OfViolation(String check, String kind, String summary, List<Clue> clues) {
        OfViolation {
            Stream.of(check, kind, summary).forEach(Objects::requireNonNull);
            clues = List.copyOf(clues);
        }
    }

    private RunClues() {}

    /** Adds {@link #FACT} to the facts of a run, if the example of a violation has any clue. */
    public static void addTo(
            Map<String, Object> run,
            List<CheckResult> results,
            History history,
            Map<String, Supplier<Stream<String>>> logs) {
        if (results.stream().allMatch(result -> result.anomalies().isEmpty())) return;
        var lines = new UnusualLines(history, logs);
        Function<String, CrashLog> crashLogs = CrashLog.byNode(history, logs);
        List<OfViolation> all = results.stream()
                .flatMap(result -> examples(result)
                        .map(example -> new OfViolation(
                                result.check(),
                                example.kind(),
                                example.summary(),
                                clues(result, example, history, lines, crashLogs))))
                .limit(VIOLATIONS_MAX)
                .toList();
        if (all.stream().allMatch(one -> one.clues().isEmpty())) return;
        run.put(FACT, FactJson.MAPPER.convertValue(all, List.class));
    }

    /** All crashes share a fingerprint, although each may be a finding. */
    private static Stream<Anomaly> examples(CheckResult result) {
        return Stream.of(
                        result.anomalies().stream().limit(1),
                        result.violations().stream().map(Violations::smallest).map(result.anomalies()::get),
                        result.anomalies().stream().filter(one -> one.crash() != null))
                .flatMap(some -> some)
                .distinct();
    }

    private static List<Clue> clues(
            CheckResult result,
            Anomaly anomaly,
            History history,
            UnusualLines lines,
            Function<String, CrashLog> crashLogs) {
        List<Clue> clues = new ArrayList<>();
        var crash = NodeCrash.of(result.check(), anomaly, history);
        crash.ifPresent(found -> clues.addAll(found.clues(crashLogs.apply(found.node()))));
        boolean hangs = crash.isEmpty() && anomaly.crash() == null && isOfProgress(result.check(), anomaly);
        clues.addAll(hangs ? lines.ofHang(anomaly) : lines.of(anomaly));
        if (hangs) clues.addAll(stacks(anomaly, history));
        clues.sort(Comparator.comparing(Clue::topic));
        return clues;
    }

    private static boolean isOfProgress(String check, Anomaly anomaly) {
        return OF_PROGRESS.contains(check)
                || Set.of("behind", "live", "unanswered").contains(anomaly.kind());
    }

    /** A node may hang because of another, so the threads of any node count if they wait for a lock. */
    private static List<Clue> stacks(Anomaly anomaly, History history) {
        Map<String, JsonNode> latest = new TreeMap<>();
        history.notes(ThreadDump.EVENT).stream()
                .map(Event::value)
                .filter(Objects::nonNull)
                .filter(dump -> !dump.path(ThreadDump.THREADS).isEmpty())
                .forEach(dump -> latest.put(dump.path("node").asText(), dump));
        Comparator<JsonNode> blockedFirst =
                Comparator.comparing(dump -> !dump.path(ThreadDump.BLOCKED).asBoolean());
        return latest.values().stream()
                .filter(dump -> dump.path(ThreadDump.BLOCKED).asBoolean()
                        || anomaly.nodes().contains(dump.path("node").asText()))
                .sorted(blockedFirst.thenComparing(
                        dump -> !anomaly.nodes().contains(dump.path("node").asText())))
                .limit(DUMPS_MAX)
                .map(dump -> new Clue(
                        Clue.Topic.STACKS,
                        dump.path("node").asText(),
                        "These threads of " + dump.path("node").asText() + " stand out in "
                                + dump.path("file").asText("its stack dump") + ":",
                        dump.path(ThreadDump.THREADS)
                                .valueStream()
                                .map(line -> Clue.Line.of(line.asText()))
                                .toList()))
                .toList();
    }

    /**
     * Returns the clues of an anomaly, or those of the example of its kind. An older result has none.
     *
     * @param run the facts of its run
     */
    public static List<Clue> in(Map<String, Object> run, String check, Anomaly anomaly) {
        if (!(run.get(FACT) instanceof List<?> fact) || fact.stream().anyMatch(Objects::isNull)) return List.of();
        try {
            return FactJson.MAPPER.convertValue(fact, new TypeReference<List<OfViolation>>() {}).stream()
                    .filter(one -> one.check().equals(check) && one.kind().equals(anomaly.kind()))
                    // A long run puts the number of the segment before a summary.
                    .filter(one -> anomaly.crash() == null || anomaly.summary().endsWith(one.summary()))
                    .min(Comparator.comparing(one -> !anomaly.summary().endsWith(one.summary())))
                    .map(OfViolation::clues)
                    .orElse(List.of());
        } catch (IllegalArgumentException damaged) {
            return List.of();
        }
    }
}
