package io.minos.reports;

import static java.util.Map.entry;

import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.check.facts.FinalReads;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.index.EmptiedNodes;
import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.history.index.RunEnd;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.SegmentedJudgement;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.measure.logs.RunClues;
import io.minos.checker.measure.plan.ArrivalAccount;
import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.measure.state.StateReach;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.text.CrashFiles;
import io.minos.reports.text.NextCommands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the history's first line says about the run, as labels and texts; and the commands to do it again. */
public record RunFacts(Map<String, Object> run, String directory) {
    /** The run's own command line, when it recorded one. */
    private static final String COMMAND = "command";

    /** What stands elsewhere in every report. */
    private static final Set<String> BY_THEMSELVES = Set.of(COMMAND, Judge.HYPOTHESIS, Caveats.PLAN, Caveats.IMPOSED_SETTINGS,
            HistoryReader.CUT_OFF_LINE, PlannedWorkloads.PREFIXES, PlannedWorkloads.WORKLOADS,
            NodeLogs.ROUTINE_TRACES, RunHeader.REMOTE, RunHeader.HIDDEN_COPIES, Judgement.HARNESS_FAILURES, EmptiedNodes.JOIN,
            RunHeader.CRASH_STATE, RunHeader.CRASH_POINT, StateReach.FACT, PlayedEpisode.FACT, PlayedRound.FACT, PlanAccount.FACT,
            RevisionMonotonic.SPARSE, Judge.WEAKER_PROMISES, Judge.EXCUSED_VIOLATIONS,
            Judge.FAIL_FAST, RunEnd.UNFINISHED, SegmentedJudgement.GROWTH,
            Excuse.EXCUSED_COUNT, ArrivalAccount.FACT, "targetBuild", "finalTargetBuild",
            Judge.RECORDED_WITH, CheckSelection.NOT_JUDGED, FinalReads.NO_KEYS, Baseline.FACT, RunClues.FACT,
            "skipReasons", "targetParameters", "targetSettings", "targetDoubt", "documentedWeaknesses",
            "classPath", "repeatRate", "sweeps", "partsLeftOut", "lowered");
    private static final String FORMAT = "historyVersion";
    private static final String SCENARIO = "scenario";

    /** Where the name by itself would be taken for something else. */
    private static final Map<String, String> LABELS = Map.ofEntries(entry("durationMillis", "Load"),
            entry("scenarioDurationMillis", "Load that the scenario states"),
            entry("version", "Minos"), entry("target", "Store"), entry("targetVersion", "Store's version"),
            entry("targetSha256", "SHA-256 of its program"), entry("targetFiles", "Files of its program"),
            entry("finalTarget", "Store at the end"), entry("finalTargetVersion", "Version at the end"),
            entry("finalTargetSha256", "SHA-256 of the program at the end"),
            entry("upgradeImages", "Images of the upgrades"),
            entry("scenarioSha256", "SHA-256 of the scenario"), entry("rate", "Target rate, per second"),
            entry("rateReached", "Rate reached, per second"), entry("concurrency", "Clients"),
            entry("protocol", "Clients' protocol"), entry("tls", "TLS"), entry("driver", "Driver's JVM"));
    /** Numbers that are names. */
    private static final Set<String> TEXTS = Set.of("seed");

    private static final Set<String> ABBREVIATIONS = Set.of("jdk", "jvm", "os", "cpu", "url");

    /** Returns the facts for people, without those that are shown by themselves or that only programs need. */
    public Map<String, String> readable() {
        Map<String, String> facts = new LinkedHashMap<>();
        run.forEach((name, value) -> {
            String text = name.equals("started") ? text(value).replaceAll("T(\\d\\d:\\d\\d:\\d\\d)(\\.\\d+)?Z", " $1 UTC") : TEXTS.contains(name) ? text(value) : Fact.text(name, value);
            if (!BY_THEMSELVES.contains(name) && !name.equals(FORMAT) && !text.isEmpty()) {
                facts.put(LABELS.getOrDefault(name, Fact.label(name)), text);
            }
        });
        return facts;
    }

    /** When the run began; empty: it does not say, or what it says is no time. */
    public static Optional<Instant> began(Map<String, Object> run) {
        try {
            return Optional.of(Instant.parse(String.valueOf(run.get("started"))));
        } catch (DateTimeParseException notATime) {
            return Optional.empty();
        }
    }

    /** The fact's text, or what to say instead. */
    String text(String name, String otherwise) {
        return run.containsKey(name) ? text(run.get(name)) : otherwise;
    }

    /** What was judged: a scenario on a store, or a file that another tool recorded. */
    String subject() {
        if (run.containsKey(Recording.RECORDED_AS) && run.containsKey("file")) {
            return text(run.get("file"));
        }
        String store = text("target", "an unnamed store");
        return run.containsKey(SCENARIO) ? text(run.get(SCENARIO)) + " on " + store : store;
    }

    /** The command that does the run again; empty: it was no run of Minos, and whoever recorded it did not say. */
    public Optional<String> again() {
        return run.get(COMMAND) instanceof String command ? Optional.of(command) : Optional.empty();
    }

    /** Returns the command that shrinks the run, if Minos can start it again from its own scenario. */
    public Optional<String> shrink() {
        return Optional.of(Path.of(directory))
                .filter(place -> Files.exists(place.resolve("scenario.yaml")) && !LongRunReports.isLongRun(place)
                        && text("attached", "").isEmpty())
                .map(place -> NextCommands.of(run).line("shrink", place));
    }

    /** Whether the history was recorded by another tool, which may have injected faults that Minos does not know of. */
    boolean isForeign() {
        return !run.containsKey(SCENARIO) && !run.containsKey("version");
    }

    /** The command that judges the recorded history again. */
    String recheck() {
        return again().filter(command -> run.containsKey(Recording.RECORDED_AS) && !run.containsKey("workload"))
                .orElseGet(() -> NextCommands.recheck(directory, run));
    }

    /** Returns the command that starts the store on the files that a crash has left, if the run has kept any. */
    public static Optional<String> recover(Path directory, Map<String, Object> run) {
        return Optional.of(directory).filter(CrashFiles::areIn)
                .map(any -> NextCommands.of(run).line("recover", directory));
    }

    /** As {@link #recover(Path, Map)}, unless every finding of the run had shown before the crash. */
    public static Optional<String> recover(Path directory, Judgement judgement) {
        return recover(directory, judgement.run()).filter(any -> {
            List<RunFinding> findings = RunFindings.of(judgement);
            return findings.isEmpty() || !findings.stream().allMatch(one -> RunFindings.precedesCrash(judgement, one));
        });
    }

    Optional<String> recover() {
        return recover(Path.of(directory), run);
    }

    /** {@code peerUrls} is "Peer urls", {@code jdk} is "JDK". */
    static String label(String name) {
        if (ABBREVIATIONS.contains(name)) {
            return name.toUpperCase(Locale.ROOT);
        }
        String words = name.replaceAll("([a-z0-9])([A-Z])", "$1 $2").replaceAll("[_-]", " ").toLowerCase(Locale.ROOT);
        return words.isEmpty() ? words : words.substring(0, words.offsetByCodePoints(0, 1)).toUpperCase(Locale.ROOT) + words.substring(words.offsetByCodePoints(0, 1));
    }

    static String text(Object value) {
        if (value instanceof Collection<?> many) {
            return many.stream().map(RunFacts::text).collect(Collectors.joining(", "));
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream().map(e -> e.getKey() + " " + text(e.getValue())).collect(Collectors.joining(", "));
        }
        return String.valueOf(value);
    }
}
