package io.minos.scenarios.sweep;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Quantity;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.reports.RunFacts;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.ClueText;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageJson;
import io.minos.reports.finding.TriageText;
import io.minos.reports.summary.CommandSummary;
import io.minos.reports.text.CrashFiles;
import io.minos.reports.text.SweepTally;
import io.minos.scenarios.os.terminal.Brief;
import io.minos.scenarios.scenario.section.SweepAim;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The states that a sweep has tried and its findings, for the console and for {@code sweep.json}. */
final class SweepResult {
    static final String FILE = "sweep.json";
    private static final String STATE = "state ";
    private static final String LOSSES_ALLOWED = " Lost writes were not checked, because the store's guarantees allow"
            + " them; promises: {durable: true} checks them.";
    private static final int FORMAT_VERSION = 1;
    private static final int KEPT_PER_FINDING = 3;
    private static final int UNKNOWN_ONE_IN = 5;

    /**
     * @param point of the first crash
     * @param recoveryPoint of the second crash, if the recovery had one
     * @param moment the words that follow the fault, which also tell of a second crash
     * @param directory relative to the sweep's; empty if the state's files were not kept
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record State(
            int number,
            String point,
            String recoveryPoint,
            String moment,
            String fault,
            Verdict verdict,
            String reason,
            String directory) {
        String line() {
            return SweepResult.line(Integer.toString(number), verdict.name(), fault, moment);
        }
    }

    /** A finding as {@code sweep.json} has it. */
    record Group(String id, List<String> symptoms, boolean known, List<Integer> states) {}

    private final String command;
    private final Set<String> points;
    private final List<String> notes;
    private final List<String> doubts;
    private final List<String> toConfirm = new ArrayList<>();
    private final List<State> states = new ArrayList<>();
    private final Baseline baseline;
    private final Map<String, List<RunFinding>> findings = new LinkedHashMap<>();
    /** The pairs of a finding and the cause of one of its symptoms that have occurred. */
    private final Set<List<String>> causes = new HashSet<>();
    /** The numbers of the undecided states, by the check that could not decide. */
    private final Map<String, List<Integer>> undecided = new LinkedHashMap<>();

    private final long startNanos = System.nanoTime();
    /** The points of the states that seemed stuck like an earlier one, and were not waited for. */
    private final List<String> repeats = new ArrayList<>();

    private SweepTally tally = SweepTally.NONE;
    private boolean isInexact;
    private boolean allowsLosses;
    private Verdict ofRecording = Verdict.VALID;

    /** @param doubts why the sweep cannot pass, whatever its states show */
    SweepResult(String command, List<String> points, List<String> notes, List<String> doubts, Baseline baseline) {
        this.baseline = baseline;
        this.command = command;
        this.points = new HashSet<>(points);
        this.notes = new ArrayList<>(notes);
        this.doubts = new ArrayList<>(doubts);
    }

    static String line(String number, String verdict, String fault, String moment) {
        return String.format(Locale.ROOT, "%5s  %-8s %s %s", number, verdict, fault, moment);
    }

    void note(String sentence) {
        if (!notes.contains(sentence)) notes.add(sentence);
    }

    /** Adds a reason why the sweep cannot pass. */
    void doubt(String sentence) {
        doubts.add(sentence);
    }

    /** Adds the points of a further cluster's recorded run. */
    void addPoints(List<String> names) {
        points.addAll(names);
    }

    /** Counts a state without a verdict, whose symptom an earlier state has shown to last. */
    void skipRepeat(ClusterCrash crash) {
        repeats.add(crash.aim().point());
    }

    /** A violation of the recorded run keeps the sweep's verdict INVALID, even if the baseline accepts it. */
    void noteKnownViolation(String sentence) {
        ofRecording = Verdict.INVALID;
        note("The recorded run has a violation that is already known: " + sentence);
    }

    SweptPoints swept() {
        return SweptPoints.named(Stream.concat(states.stream().map(State::point), repeats.stream()));
    }

    int size() {
        return states.size();
    }

    /** Returns whether a state could not be rebuilt, so that further states would prove nothing either. */
    boolean isInexact() {
        return isInexact;
    }

    /** @param inexact why the state may be one that no crash leaves, so that it proves nothing */
    State add(ClusterCrash crash, Judgement judgement, Optional<String> inexact, String directory) {
        var unjudged = new State(
                size() + 1,
                crash.aim().point(),
                crash.aim().inRecovery().map(SweepAim::point).orElse(""),
                crash.moments(),
                crash.firstFault(),
                Verdict.UNKNOWN,
                "",
                directory);
        return add(unjudged, Optional.of(crash), judgement, inexact);
    }

    /** Adds the recorded run of a further cluster, which has a violation before any crash state. */
    State addRecordedRun(Judgement judgement, String directory) {
        return add(
                new State(size() + 1, "", "", "on a further cluster", "recorded run", Verdict.UNKNOWN, "", directory),
                Optional.empty(),
                judgement,
                Optional.empty());
    }

    private State add(State state, Optional<ClusterCrash> crash, Judgement judgement, Optional<String> inexact) {
        List<CheckResult> objections = RecoveryTrial.objections(judgement);
        Verdict verdict =
                inexact.isPresent() ? Verdict.UNKNOWN : objections.isEmpty() ? Verdict.VALID : judgement.verdict();
        String name = STATE + (size() + 1);
        String reason = "";
        boolean kept = false;
        Optional<String> undecidedBy = Optional.empty();
        if (verdict == Verdict.INVALID) {
            reason = Headline.of(judgement).sentence();
            List<RunFinding> own = RunFindings.of(judgement);
            // 'minos accept' reads the states that are kept, so each consequence needs one.
            kept = causes.addAll(own.stream()
                    .flatMap(finding -> finding.symptoms().stream().map(sign -> List.of(finding.id(), sign.cause())))
                    .toList());
            findings.put(name, own);
            if (kept) {
                crash.ifPresent(this::noteExt4);
            }
            kept |= triage().all().stream()
                    .anyMatch(item -> item.runs().size() <= KEPT_PER_FINDING
                            && item.runs().contains(name));
            if (baseline.verdict(judgement) == Verdict.UNKNOWN) {
                reason = RunFindings.doubt(judgement).orElse(reason);
                undecidedBy = Optional.of(objections.get(objections.size() - 1).check());
            }
        } else if (inexact.isPresent()) {
            isInexact = true;
            reason = inexact.get();
            doubts.add(reason);
            undecidedBy = Optional.of(SweepCheck.NAME);
        } else if (verdict == Verdict.UNKNOWN) {
            reason = objections.get(0).check() + ": " + objections.get(0).reason();
            undecidedBy = Optional.of(objections.get(0).check());
        }
        if (inexact.isEmpty() && !judgement.toConfirm().isEmpty()) {
            toConfirm.add("in crash " + name + " (" + state.fault() + " " + state.moment() + "), "
                    + judgement.toConfirm().get(0));
            kept |= toConfirm.size() <= KEPT_PER_FINDING;
        }
        if (undecidedBy.isPresent()) {
            List<Integer> alike = undecided.computeIfAbsent(undecidedBy.get(), check -> new ArrayList<>());
            alike.add(size() + 1);
            kept |= alike.size() <= KEPT_PER_FINDING;
        }
        tally = tally.plus(
                SweepTally.of(verdict, crash.filter(ClusterCrash::cutsPower).isPresent()));
        states.add(new State(
                state.number(),
                state.point(),
                state.recoveryPoint(),
                state.moment(),
                state.fault(),
                verdict,
                reason,
                kept ? state.directory() : ""));
        return states.get(size() - 1);
    }

    private void noteExt4(ClusterCrash crash) {
        List<String> kept = crash.disks().values().stream()
                .flatMap(disk -> disk.keptByExt4().stream())
                .toList();
        int dropped = crash.disks().values().stream()
                .mapToInt(disk -> disk.dropped().size())
                .sum();
        if (!kept.isEmpty()) {
            note("Crash state " + (size() + 1) + " loses " + Quantity.of(dropped, "unsynced change")
                    + ". With its default options, ext4 may keep " + kept.size() + " of them, such as " + kept.get(0)
                    + ".");
        }
    }

    /** A sweep has few of a scenario's workloads and faults, so it calls no entry of the baseline unused. */
    private Triage triage() {
        Triage triage = Triage.of(findings, baseline);
        return new Triage(baseline, triage.fresh(), triage.known(), List.of());
    }

    private static List<Integer> numbers(Triage.Item item) {
        return item.runs().stream()
                .map(name -> Integer.valueOf(name.substring(STATE.length())))
                .toList();
    }

    private State first(List<Integer> numbers) {
        return states.get(numbers.get(0) - 1);
    }

    /** Returns the directory of the first state with a finding, preferably a new one. */
    Optional<String> example(Predicate<String> isKnown) {
        return triage().fresh().stream()
                .filter(item -> !isKnown.test(item.id()))
                .findFirst()
                .or(() -> triage().all().stream().findFirst())
                .map(item -> first(numbers(item)).directory());
    }

    /** Makes the verdict say that a recovery need not have every acknowledged write. */
    void allowLosses() {
        allowsLosses = true;
    }

    boolean hasNewFinding(Predicate<String> isKnown) {
        return triage().fresh().stream().anyMatch(item -> !isKnown.test(item.id()));
    }

    private int undecidedCount() {
        return undecided.values().stream().mapToInt(List::size).sum();
    }

    Verdict verdict() {
        return findings.isEmpty() ? outcome() : Verdict.INVALID;
    }

    /** Returns the verdict without the findings that the baseline accepts. */
    Verdict outcome() {
        if (!findings.values().stream().flatMap(List::stream).allMatch(baseline::accepts)) {
            return Verdict.INVALID;
        }
        return isInDoubt() ? Verdict.UNKNOWN : Verdict.VALID;
    }

    private boolean isInDoubt() {
        return states.isEmpty()
                || !doubts.isEmpty()
                || !toConfirm.isEmpty()
                || undecidedCount() * UNKNOWN_ONE_IN > size();
    }

    String sentence() {
        long seconds =
                Math.max(1, Duration.ofNanos(System.nanoTime() - startNanos).toSeconds());
        long second = states.stream()
                .filter(state -> !state.recoveryPoint().isEmpty())
                .count();
        return String.format(
                        Locale.ROOT,
                        "%sThe cluster recovered from %,d of %s, taken at %,d of %s, in %,d s.%s",
                        findings.isEmpty()
                                ? ""
                                : triage().fresh().stream()
                                                .limit(1)
                                                .map(item -> TriageText.sentence(item.finding()) + " ")
                                                .collect(Collectors.joining())
                                        + "Findings: " + triage().sentence() + " ",
                        states.stream()
                                .filter(state -> state.verdict() == Verdict.VALID)
                                .count(),
                        Quantity.of(size(), "crash state"),
                        states.stream()
                                .map(State::point)
                                .filter(point -> !point.isEmpty())
                                .distinct()
                                .count(),
                        Quantity.of(points.size(), "crash point"),
                        seconds,
                        undecided.isEmpty() ? "" : " " + undecidedCount() + " stayed undecided.")
                + (second == 0 ? "" : " In " + second + " of the states, Minos had also crashed the recovery.")
                + (repeats.isEmpty()
                        ? ""
                        : " Minos did not wait for " + Quantity.of(repeats.size(), "further state")
                                + " that seemed stuck like one of these.")
                + (toConfirm.isEmpty() ? "" : " An exit or a hang may be a bug: " + toConfirm.get(0) + ".")
                + (allowsLosses ? LOSSES_ALLOWED : "")
                + doubts.stream().map(" "::concat).collect(Collectors.joining());
    }

    /**
     * Returns the judgement of the one run that stands for a sweep that fails fast. If that run is a state, accepting
     * its findings later must not make a pass of a sweep that ended early or had further findings.
     */
    Judgement addedTo(Judgement run) {
        if (findings.isEmpty()) {
            return SweepCheck.add(run, verdict(), sentence(), tally, toConfirm);
        }
        boolean showsAll =
                baseline.given() || triage().all().size() == RunFindings.of(run).size();
        return showsAll && triage().fresh().isEmpty() && !isInDoubt()
                ? run
                : SweepCheck.add(run, Verdict.UNKNOWN, "This is one state of a sweep. " + sentence(), tally, toConfirm);
    }

    List<String> lines(Path directory) {
        Triage triage = triage();
        List<String> lines = new ArrayList<>(List.of(""));
        triage.fresh()
                .forEach(item -> lines.addAll(lines(
                        item.id(),
                        numbers(item),
                        Stream.concat(
                                        Stream.of(account(item)),
                                        judgement(item, directory).stream()
                                                .flatMap(
                                                        state -> ClueText.of(state, item.finding()).console().stream()))
                                .toList(),
                        directory)));
        undecided
                .values()
                .forEach(alike -> lines.addAll(
                        lines("UNKNOWN", alike, List.of(first(alike).reason()), directory)));
        notes.forEach(note -> lines.add("note: " + note));
        lines.addAll(TriageText.console(triage));
        lines.add(verdict().and(ofRecording) + ": " + headline());
        return lines;
    }

    private String headline() {
        return sentence()
                + (outcome() == verdict().and(ofRecording)
                        ? ""
                        : " The baseline accepts every finding, and the exit code is "
                                + outcome().exitCode() + ".");
    }

    /** Says the same as {@link #lines(Path)} on a terminal, with the verdict first. */
    void describe(Brief brief, Path directory) {
        Triage triage = triage();
        brief.gap().verdict(verdict().and(ofRecording).name(), headline());
        triage.known().forEach(item -> brief.row("known", triage.name(item)));
        brief.limits(
                Stream.concat(
                                notes.stream().map(note -> new Brief.Limit(note, "further notes")),
                                triage.notes().stream().map(Brief.Limit::whole))
                        .toList(),
                1,
                "the result");
        brief.file("result", directory.resolve(FILE));
        for (Triage.Item item : triage.fresh()) {
            brief.gap().alert("finding", place(item.id(), numbers(item)) + " " + account(item));
            judgement(item, directory).ifPresent(state -> {
                RunFindings.examples(state, item.finding()).stream()
                        .findFirst()
                        .ifPresent(example -> brief.counterexample(example.check(), example.anomaly()));
                brief.clues(ClueText.of(state, item.finding()));
            });
            evidence(brief, directory.resolve(first(numbers(item)).directory()));
        }
        undecided
                .values()
                .forEach(alike -> evidence(
                        brief.gap()
                                .outcome(
                                        "UNKNOWN",
                                        place("No verdict", alike) + " "
                                                + first(alike).reason()),
                        directory.resolve(first(alike).directory())));
    }

    private static String account(Triage.Item item) {
        return TriageText.sentence(item.finding()) + " " + item.finding().summary();
    }

    /** Returns the judgement of a finding's first state, if that was kept. */
    private Optional<Judgement> judgement(Triage.Item item, Path directory) {
        return Optional.of(directory.resolve(first(numbers(item)).directory()).resolve(Reports.RESULT))
                .filter(Files::exists)
                .map(JudgementFile::read);
    }

    private void evidence(Brief brief, Path state) {
        if (Files.exists(state.resolve(Reports.HTML))) {
            brief.file("report", state.resolve(Reports.HTML));
            RunFacts.recover(state, Map.of("command", command)).ifPresent(recover -> brief.literal("next", recover));
        } else {
            brief.file("files", state);
        }
    }

    private String place(String what, List<Integer> numbers) {
        State first = first(numbers);
        return what + " in " + Quantity.of(numbers.size(), "state") + ", first with a " + first.fault() + " "
                + first.moment() + ":";
    }

    private List<String> lines(String what, List<Integer> numbers, List<String> details, Path directory) {
        State first = first(numbers);
        Path report = directory.resolve(first.directory()).resolve(Reports.HTML);
        List<String> lines = new ArrayList<>(List.of(place(what, numbers)));
        details.forEach(detail -> lines.add("  " + detail));
        lines.add(Files.exists(report) ? "  report " + report : "  files " + report.getParent());
        RunFacts.recover(report.resolveSibling(""), Map.of("command", command))
                .filter(any -> Files.exists(report))
                .ifPresent(recover -> lines.add("  " + CrashFiles.INVITATION + recover));
        lines.add("");
        return lines;
    }

    /** The states differ from sweep to sweep, so the tests are the sweep as a whole and its findings. */
    void summarize(Path directory, boolean finished, Consumer<String> warn) {
        Verdict best = finished ? Verdict.VALID : Verdict.UNKNOWN;
        String word = verdict().and(ofRecording).and(best).name();
        int exitCode = outcome().and(best).exitCode();
        String sentence = (finished ? "" : "The sweep did not finish. ") + headline();
        var summary = new CommandSummary(SweepCheck.NAME).add(SweepCheck.TEST, word, exitCode, sentence, null);
        for (Triage.Item item : triage().fresh()) {
            summary.add(
                    item.id(),
                    Verdict.INVALID.name(),
                    outcome() == Verdict.INVALID ? exitCode : 0,
                    place(item.finding().title(), numbers(item)) + " "
                            + item.finding().summary(),
                    directory.resolve(first(numbers(item)).directory()).resolve(Reports.HTML));
        }
        summary.findings(triage()).write(directory, word, exitCode, sentence, warn);
    }

    /** A sweep that has not finished is no pass. */
    void write(Path directory, boolean finished) throws IOException {
        Verdict best = finished ? Verdict.VALID : Verdict.UNKNOWN;
        Triage triage = triage();
        List<Group> groups = triage.all().stream()
                .map(item -> new Group(
                        item.id(), item.finding().fingerprints(), triage.known().contains(item), numbers(item)))
                .toList();
        var json = new ObjectMapper();
        ObjectNode all = json.createObjectNode()
                .put("formatVersion", FORMAT_VERSION)
                .putPOJO("verdict", verdict().and(ofRecording).and(best))
                .put("exitCode", outcome().and(best).exitCode())
                .putPOJO("triage", TriageJson.of(triage))
                .put("reason", sentence())
                .put("finished", finished)
                .put("command", command)
                .put("points", points.size())
                .putPOJO("notes", notes)
                .putPOJO("findings", groups)
                .putPOJO("states", states);
        Reports.replace(
                directory.resolve(FILE), json.writerWithDefaultPrettyPrinter().writeValueAsString(all) + "\n");
    }
}
