package io.minos.scenarios.shrink;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.check.profile.StoreTerms;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.measure.liveness.StuckKeys;
import io.minos.checker.measure.liveness.VanishingWorkload;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.rule.register.ReadersWorkload;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Prelude;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.shape.Shapes;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.Reports;
import io.minos.reports.finding.ClueText;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.RunFindings.Example;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.section.SweepAim;
import io.minos.scenarios.shrink.Observation.Injection;
import io.minos.scenarios.shrink.episode.FaultTimeline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run that shows the violation.
 *
 * @param example the violation with the fewest operations among those with the symptom
 * @param finding the bug that the example belongs to
 * @param byIdentity whether shrinking preserves the finding, whatever its symptoms, or else the symptom
 */
record FailingRun(
        Path directory,
        Scenario scenario,
        Judgement judgement,
        Symptom symptom,
        CheckResult check,
        Anomaly example,
        RunEvents events,
        RunFinding finding,
        boolean byIdentity)
        implements ShrinkSearch.Failure {
    /** The history ends before the nodes are stopped and the run is judged. */
    private static final Duration JUDGING = Duration.ofSeconds(3);

    private static final String ADAPTER_NOTATION = "Requests reach the store through an adapter. One that covers a"
            + " prefix, such as `range r/*`, is not atomic: it may stand for a separate read of each key that was"
            + " written.";
    private static final Set<String> COMPARISONS = Set.of("convergence", "hash");
    private static final Pattern WORD = Pattern.compile("[\\w.]+");

    /** Returns nothing if the judgement has no violation with this symptom. */
    static Optional<FailingRun> of(Path directory, Scenario scenario, Judgement judgement, Symptom symptom) {
        return symptom.exampleIn(judgement).map(example -> {
            CheckResult check = judgement.checks().stream()
                    .filter(each -> each.anomalies().contains(example))
                    .findFirst()
                    .orElseThrow();
            List<RunFinding> findings = RunFindings.of(judgement);
            RunFinding finding = findings.stream()
                    .filter(each -> each.symptoms().stream()
                            .anyMatch(sign -> sign.summary().equals(example.summary())))
                    .findFirst()
                    .or(() -> findings.stream()
                            .filter(each -> each.fingerprints()
                                    .contains(symptom.fingerprint().toString()))
                            .findFirst())
                    .orElse(findings.get(0));
            return new FailingRun(
                    directory,
                    scenario,
                    judgement,
                    symptom,
                    check,
                    example,
                    events(directory, judgement),
                    finding,
                    false);
        });
    }

    /** Returns nothing if the judgement has no finding with this id. */
    static Optional<FailingRun> ofFinding(Path directory, Scenario scenario, Judgement judgement, String id) {
        // A comparison of members shows the outcome, and a client's requests show how it came about.
        Comparator<Example> bestFirst = Comparator.comparing(each ->
                COMPARISONS.contains(each.check().check()) || each.anomaly().onProbeKey());
        return RunFindings.of(judgement).stream()
                .filter(finding -> finding.aliases().contains(id))
                .min(Comparator.comparing(finding -> !finding.id().equals(id)))
                .flatMap(finding -> RunFindings.examples(judgement, finding).stream()
                        .min(bestFirst)
                        .map(best -> new FailingRun(
                                directory,
                                scenario,
                                judgement,
                                Symptom.of(best.fingerprint(), best.anomaly().summary()),
                                best.check(),
                                best.anomaly(),
                                events(directory, judgement),
                                finding,
                                true)));
    }

    /** Returns another run if it shows what shrinking preserves of this one. */
    Optional<FailingRun> recurrenceIn(Path other, Scenario itsScenario, Judgement itsJudgement) {
        return !byIdentity
                ? of(other, itsScenario, itsJudgement, symptom)
                : RunFindings.of(itsJudgement).stream()
                        .filter(again -> isSameKind(finding, again))
                        .min(Comparator.comparing(again -> !finding.recursAs(again)))
                        .flatMap(again -> ofFinding(other, itsScenario, itsJudgement, again.id()));
    }

    /** Many bugs share a name. One that makes a compare-and-set wrong is another than one that makes only reads wrong. */
    static boolean isSameKind(RunFinding finding, RunFinding other) {
        return (finding.recursAs(other) || finding.mayBe(other))
                && !Collections.disjoint(operations(finding), operations(other));
    }

    private static List<String> operations(RunFinding finding) {
        return finding.fingerprints().stream()
                .map(each -> Fingerprint.of(each).operation())
                .toList();
    }

    /** Returns the run with its gravest finding. */
    static Optional<FailingRun> ofAny(Path directory, Scenario scenario, Judgement judgement) {
        return RunFindings.of(judgement).stream()
                .findFirst()
                .flatMap(finding -> ofFinding(directory, scenario, judgement, finding.id()));
    }

    private static RunEvents events(Path directory, Judgement judgement) {
        return RunEvents.read(
                directory.resolve(Reports.HISTORY),
                judgement.checks().stream()
                        .flatMap(check -> check.anomalies().stream())
                        .flatMap(FailingRun::lines)
                        .collect(Collectors.toSet()));
    }

    /** Returns an example of each of the finding's symptoms, the gravest first. */
    List<Example> symptoms() {
        return RunFindings.examples(judgement, finding);
    }

    ClueText clues() {
        return ClueText.of(judgement, check, example);
    }

    /** Returns the node that gave the wrong response, or that crashed. */
    Optional<String> culprit() {
        if (example.nodes().size() == 1
                && (example.calls().isEmpty() || check.check().equals(RecoveryCheck.NAME))) {
            return Optional.of(example.nodes().get(0));
        }
        Impossible wrong = example.impossible();
        return example.calls().isEmpty()
                ? Optional.of(example.summary().split(" ", 2)[0])
                : example.calls().stream()
                        .filter(call -> wrong == null || call.index() == wrong.operation())
                        .map(Call::node)
                        .reduce((earlier, later) -> later);
    }

    /** Returns a clause if the run demanded more than the store documents, in a way that may explain the violation. */
    Optional<String> beyond(Guarantees documented) {
        long seen = seenNanos(example).orElse(Long.MAX_VALUE);
        List<String> kinds = events.index().faults().stream()
                .filter(fault -> fault.wasInjected() && fault.injectedNanos() <= seen)
                .flatMap(fault -> fault.kinds().stream())
                .toList();
        Guarantees demanded = scenario.promises();
        boolean isLoss = finding.fingerprints().stream().anyMatch(each -> each.matches(".*/lost(-write)?"));
        return kinds.stream()
                .filter(kind -> demanded.covers(kind) && !documented.covers(kind))
                .findFirst()
                .map(kind -> "it guarantees nothing under the fault " + kind)
                .or(() -> Optional.of("a fault may lose acknowledged writes")
                        .filter(any -> isLoss
                                && kinds.stream().noneMatch(demanded::allowsLossUnder)
                                && kinds.stream().anyMatch(documented::allowsLossUnder)))
                .filter(any -> symptom.message().isEmpty());
    }

    Fingerprint fingerprint() {
        return symptom.fingerprint();
    }

    private static Stream<Long> lines(Anomaly anomaly) {
        Stream<Long> responses = anomaly.calls().stream().map(Call::completed);
        Stream<Long> shown = Stream.ofNullable(anomaly.impossible()).map(Impossible::line);
        return Stream.of(anomaly.operations().stream(), anomaly.calls().stream().map(Call::index), responses, shown)
                .flatMap(indexes -> indexes)
                .filter(Objects::nonNull);
    }

    /** Returns the store's profile, from the first line of the history. */
    StoreProfile profile() {
        Path history = directory.resolve(Reports.HISTORY);
        return StoreProfile.ofRun(HistoryReader.run(history)
                .orElseGet(() -> HistoryReader.read(history).run()));
    }

    StoreTerms terms() {
        boolean hasAdapter = scenario.cluster().target().isProgram();
        return profile().terms(fact("target")).orNotation(hasAdapter ? ADAPTER_NOTATION : "");
    }

    /** Returns a fact of the run, or an empty text. */
    String fact(String name) {
        return String.valueOf(judgement.run().getOrDefault(name, ""));
    }

    /** Returns the faults that were injected, in order. */
    List<FaultRecord> injected() {
        return judgement.faults().stream()
                .filter(fault -> events.faultNanos(F.FAULT_ACTIVE, fault.id()).isPresent() || fault.effective())
                .sorted(Comparator.comparingLong(FaultRecord::injectedNanos))
                .toList();
    }

    Optional<String> leaderAt(long nanos) {
        return judgement.availability().leaderChanges().stream()
                .filter(change -> change.timeNanos() <= nanos)
                .reduce((earlier, later) -> later)
                .map(Judgement.LeaderChange::node);
    }

    OptionalLong seenNanos(Anomaly anomaly) {
        if (anomaly.prelude() != null) {
            return OptionalLong.of(anomaly.prelude().seenNanos());
        }
        Optional<Event> line = events.line(
                anomaly.impossible() == null ? null : anomaly.impossible().line());
        return line.isPresent()
                ? OptionalLong.of(line.get().timeNanos())
                : anomaly.calls().stream()
                        .mapToLong(call -> Objects.requireNonNullElse(call.completedNanos(), call.invokedNanos()))
                        .max();
    }

    @Override
    public Duration overhead() {
        return ObservedFaults.max(Duration.ZERO, Duration.ofNanos(events.lastNanos() - loadLengthNanos()))
                .plus(JUDGING);
    }

    /** Returns how long the load ran by the scenario's clock, which is less than planned after fail-fast. */
    private long loadLengthNanos() {
        Duration untilHeal = loadTime(events.phaseNanos("heal").orElse(0));
        return Math.min(
                scenario.expectedLoadTime().toNanos(),
                scenario.episodes().isEmpty()
                        ? untilHeal.toNanos()
                        : events.phaseNanos("heal").orElse(0) - events.loadNanos());
    }

    @Override
    public boolean cannotStart() {
        return finding.fingerprints().stream()
                .map(Fingerprint::of)
                .anyMatch(each ->
                        each.promise().equals(RecoveryCheck.NAME) && each.what().equals("node-down"));
    }

    @Override
    public FaultTimeline timeline() {
        return RunTimeline.of(this);
    }

    /** The violation arose after the last observation that was right, and before the first that was wrong. */
    record Onset(long rightNanos, long wrongNanos) {}

    Onset onset() {
        Anomaly first = first();
        long seen = Math.min(crashNanos(), seenNanos(first).orElse(events.lastNanos()));
        return Optional.ofNullable(first.prelude())
                .map(Prelude::origin)
                .map(origin -> new Onset(Math.min(seen, origin.rightNanos()), Math.min(seen, origin.wrongNanos())))
                .orElse(new Onset(0, seen));
    }

    /** Returns the earliest violation of those that shrinking preserves. */
    private Anomaly first() {
        Stream<Anomaly> alike = check.anomalies().stream()
                .filter(other -> other.kind().equals(example.kind())
                        && Objects.equals(other.shape(), example.shape())
                        && Symptom.of(fingerprint(), other.summary())
                                .equals(Symptom.of(fingerprint(), example.summary())));
        return Stream.concat(alike, symptoms().stream().map(Example::anomaly).filter(any -> byIdentity))
                .min(Comparator.comparingLong(other -> seenNanos(other).orElse(Long.MAX_VALUE)))
                .orElse(example);
    }

    /** Returns the scenario's faults that took effect. Later ones are the runner's own, or repeat the first round. */
    Stream<FaultRecord> planned() {
        long endNanos = Stream.of(Phase.MAJORITY, Phase.IDLE)
                .flatMapToLong(phase -> events.phaseNanos(phase.text()).stream())
                .reduce(crashNanos(), Math::min);
        return injected().stream().filter(fault -> fault.effective() && fault.injectedNanos() < endNanos);
    }

    /** Returns when a sweep has cut the run off. */
    private long crashNanos() {
        return judgement.run().get(RunHeader.CRASH_POINT) instanceof Map<?, ?> point
                        && point.get("nanos") instanceof Number nanos
                ? nanos.longValue()
                : Long.MAX_VALUE;
    }

    /** Returns the last episode that began before this time. The history has each at its end, if a sweep let it end. */
    private OptionalInt episodeAt(long nanos) {
        OptionalInt ended = PlayedEpisode.in(judgement.run()).stream()
                .filter(one -> one.beganNanos() <= nanos)
                .filter(one -> one.missed().isEmpty()
                        || injected().stream()
                                .map(FaultRecord::injectedNanos)
                                .anyMatch(at -> one.beganNanos() <= at && at < one.endedNanos()))
                .mapToInt(PlayedEpisode::number)
                .max();
        return crashNanos() == Long.MAX_VALUE ? ended : OptionalInt.of(ended.orElse(0) + 1);
    }

    @Override
    public Observation observation() {
        Anomaly first = first();
        OptionalLong seen = crashNanos() == Long.MAX_VALUE ? seenNanos(first) : OptionalLong.of(crashNanos());
        return new Observation(
                planned().flatMap(this::injection).toList(),
                seen.stream().mapToObj(this::loadTime).findFirst(),
                workloads(first),
                judgement.run().get(Shapes.DRAWN) instanceof List<?> drawn
                        ? drawn.stream().map(String::valueOf).toList()
                        : List.of(),
                episodeAt(seen.orElse(Long.MAX_VALUE)),
                SweepAim.ofRun(judgement.run()));
    }

    private boolean is(long operation, String f) {
        return events.line(operation).filter(event -> event.f().equals(f)).isPresent();
    }

    /** A storm's clock never stops. */
    private Duration loadTime(long nanos) {
        return scenario.hasStorm()
                ? Duration.ofNanos(Math.max(0, nanos - events.loadNanos()))
                : events.scenarioTime(nanos);
    }

    Stream<Injection> injection(FaultRecord fault) {
        Map<String, String> parameters = new TreeMap<>();
        fault.parameters()
                .forEach((name, value) -> parameters.put(
                        name,
                        name.equals("links") || name.equals("groups") ? renamed(value.toString()) : value.toString()));
        long healNanos = events.faultNanos(F.FAULT_HEAL, fault.id()).orElse(events.lastNanos());
        return Stream.of(FaultKind.values())
                .filter(kind -> kind.text().equals(fault.kind()))
                .map(kind -> new Injection(
                        kind,
                        fault.target().stream().map(this::renamed).toList(),
                        parameters,
                        loadTime(fault.injectedNanos()),
                        loadTime(healNanos),
                        leaderAt(fault.injectedNanos()).map(this::renamed)));
    }

    /** The nodes of {@code minos maelstrom} may have any names, and those of a scenario are n1, n2 and so on. */
    String renamed(String text) {
        List<?> nodes = judgement.run().get("nodes") instanceof List<?> names ? names : List.of();
        return WORD.matcher(text)
                .replaceAll(
                        word -> nodes.contains(word.group()) ? "n" + (nodes.indexOf(word.group()) + 1) : word.group());
    }

    /** Returns the workloads whose keys the anomaly names, and those without keys whose requests it has. */
    private Set<String> workloads(Anomaly anomaly) {
        List<String> texts = new ArrayList<>(Stream.ofNullable(anomaly.key()).toList());
        lines(anomaly)
                .flatMap(index -> events.line(index).stream())
                .filter(event -> event.type() == Event.Type.INVOKE)
                .forEach(event -> collectTexts(event.value(), texts));
        Set<String> kinds = scenario.workloads().stream()
                .filter(workload -> !workload.prefix().isEmpty())
                .filter(workload -> texts.stream().anyMatch(text -> text.startsWith(workload.prefix())))
                .map(WorkloadDefinition::kind)
                .collect(Collectors.toCollection(TreeSet::new));
        if (anomaly.kind().equals(StuckKeys.STUCK.id())) {
            kinds.add(VanishingWorkload.KIND);
        }
        if (!kinds.isEmpty() && anomaly.operations().stream().anyMatch(index -> is(index, F.WATCH))) {
            scenario.workloads(WatchWorkload.class).forEach(watch -> kinds.add(watch.kind()));
        }
        if (kinds.contains("register") && fingerprint().operation().equals("read")) {
            scenario.workloads(ReadersWorkload.class).forEach(readers -> kinds.add(readers.kind()));
        }
        return kinds;
    }

    private static void collectTexts(@Nullable JsonNode value, List<String> texts) {
        if (value != null && value.isTextual()) {
            texts.add(value.asText());
        } else if (value != null) {
            value.forEach(part -> collectTexts(part, texts));
        }
    }
}
