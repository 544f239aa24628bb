package io.minos.checker.judge;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.history.index.RunEnd;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.measure.logs.RunClues;
import io.minos.checker.measure.plan.ArrivalAccount;
import io.minos.checker.measure.plan.PlanAccounting;
import io.minos.checker.measure.service.ServiceSummary;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.measure.state.StateReach;
import io.minos.checker.rule.linear.CrossCheck;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Experiment;
import io.minos.checker.verdict.Experiment.Abort;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Counts;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Composes the judgement of a history from the results of its checks, and from how its run has ended. */
final class RunVerdict {
    private static final int ERROR_TEXTS_MAX = 3;

    private final CheckedHistory checked;
    private final History history;
    private final History main;
    private final List<CheckResult> results;
    private Verdict verdict;
    private String reason = "";

    RunVerdict(CheckedHistory checked, List<CheckResult> results) {
        this.checked = checked;
        this.results = results;
        history = checked.history();
        main = checked.main();
        verdict = results.stream().map(CheckResult::verdict).reduce(Verdict.VALID, Verdict::and);
        if (results.isEmpty() || history.operations().isEmpty()) verdict = verdict.and(Verdict.UNKNOWN);
    }

    Judgement judgement(Map<String, Supplier<Stream<String>>> logs) {
        List<FaultRecord> injected = EventIndex.of(main).records();
        Counts counts = counts(history);
        reason = reason(verdict, results, counts, injected);
        Experiments experiments = new Experiments(history);
        List<String> failures = harnessFailures(history, results);
        Optional<String> unfinished = RunEnd.whyUnfinished(history);
        if (unfinished.isPresent() && verdict != Verdict.INVALID) {
            verdict = Verdict.UNKNOWN;
            reason = unfinished.get();
        }
        endedEarly(experiments.abort(), failures);
        Experiment experiment = experiments.of(verdict, reason, results);
        Experiment.Hypothesis hypothesis = experiment.hypothesis();
        if (verdict == Verdict.VALID && hypothesis != null && hypothesis.outcome() != Verdict.VALID) {
            verdict = Verdict.UNKNOWN;
            reason = "The hypothesis is undecided, because " + hypothesis.why() + ".";
        }
        Map<String, Object> facts = facts(logs);
        unfinished.ifPresent(why -> facts.put(RunEnd.UNFINISHED, why));
        if (!failures.isEmpty()) facts.put(Judgement.HARNESS_FAILURES, failures);
        List<FaultRecord> faults = Stream.concat(injected.stream(), EventIndex.of(history).neverInjected().stream())
                .toList();
        return new Judgement(
                Judgement.FORMAT_VERSION,
                verdict,
                reason,
                facts,
                results,
                faults,
                ServiceSummary.of(main).availability(),
                counts,
                Performances.of(history),
                experiment,
                checked.skipped(),
                coverage(history));
    }

    /** A run that did not go to its end is no pass, and its violations stand. */
    private void endedEarly(@Nullable Abort abort, List<String> failures) {
        FailFastNote.in(history).ifPresent(note -> {
            reason = note.explain(verdict, reason);
            if (note.endedLoad()) verdict = verdict.and(Verdict.UNKNOWN);
        });
        if (abort != null || !failures.isEmpty()) verdict = verdict.and(Verdict.UNKNOWN);
        if (abort != null) reason = verdict == Verdict.INVALID ? reason + " " + abort.sentence() : abort.sentence();
        if (!failures.isEmpty() && verdict != Verdict.INVALID) reason = failures.get(0);
    }

    private Map<String, Object> facts(Map<String, Supplier<Stream<String>>> logs) {
        Map<String, Object> facts = new LinkedHashMap<>(run(history, checked.excused()));
        if (checked.excusedCount() > 0) facts.put(Excuse.EXCUSED_COUNT, checked.excusedCount());
        if (!logs.isEmpty() && history.run().has("started")) facts.put(StateReach.FACT, StateReach.fact(history, logs));
        RunClues.addTo(facts, results, history, logs);
        PlayedEpisode.addFacts(history, facts);
        PlayedRound.describeStorm(history).ifPresent(storm -> facts.put(PlayedRound.FACT, storm));
        PlanAccounting.of(
                        main, results.stream().anyMatch(result -> result.check().equals(RecoveryCheck.NAME)))
                .ifPresent(account -> account.addTo(facts));
        return facts;
    }

    private static List<String> harnessFailures(History history, List<CheckResult> results) {
        return Stream.of(
                        EventIndex.of(history).faults(RecordedFault.Stage.UNHEALED).stream()
                                .flatMap(fault -> fault.warning().stream()),
                        history.notes(F.HARNESS_FAILURE).stream()
                                .map(Event::value)
                                .filter(Objects::nonNull)
                                .map(note -> "The run ended early: "
                                        + note.path("reason").asText()),
                        results.stream()
                                .filter(result -> CrossCheck.of(result)
                                        .filter(CrossCheck::isDisputed)
                                        .isPresent())
                                .map(result -> "In " + result.check()
                                        + ", two checkers of linearizability disagree: please report "
                                        + "that, with the history."),
                        results.stream()
                                .filter(CheckResult::crashed)
                                .map(result -> "In " + result.check() + ", " + result.reason()))
                .flatMap(all -> all)
                .toList();
    }

    private static ApiCoverage coverage(History history) {
        return ApiCoverage.merge(history.notes(F.COVERAGE).stream()
                .map(Event::value)
                .filter(Objects::nonNull)
                .map(ApiCoverage::ofEventValue)
                .toList());
    }

    static String reason(Verdict verdict, List<CheckResult> results, Counts counts, List<FaultRecord> faults) {
        if (counts.operations() == 0 && verdict != Verdict.INVALID) return "The history has no operations.";
        if (results.isEmpty()) return "Nothing was checked.";
        List<CheckResult> deciding =
                results.stream().filter(result -> result.verdict() == verdict).toList();
        if (verdict == Verdict.VALID) {
            return Quantity.of(deciding.size(), "check") + " held over " + Quantity.of(counts.operations(), "operation")
                    + " and "
                    + Quantity.of(
                            faults.stream().filter(fault -> !fault.missed()).count(), "fault") + ".";
        }
        String more = deciding.size() == 1 ? "" : " (and " + (deciding.size() - 1) + " more)";
        return deciding.get(0).check() + ": " + deciding.get(0).reason() + more;
    }

    private static Map<String, Object> run(History history, List<String> excused) {
        if (!history.run().isObject()) return Map.of();
        Map<String, Object> run = PlainJson.map(history.run());
        run.remove(StoreProfile.FIELD);
        run.remove(RunEnd.AWAITED);
        run.putAll(BuildNote.facts(history));
        ArrivalAccount.copy(history, run);
        history.notes(F.RATE).stream()
                .findFirst()
                .map(Event::value)
                .ifPresent(
                        rate -> run.put(Judge.RATE_REACHED, rate.path("reached").asDouble()));
        List<String> weaknesses = Guarantees.of(history).weaknesses();
        if (!weaknesses.isEmpty()) run.put(Judge.WEAKER_PROMISES, String.join("; ", weaknesses));
        FailFastNote.in(history).ifPresent(note -> run.put(Judge.FAIL_FAST, note.sentence()));
        if (!excused.isEmpty()) run.put(Judge.EXCUSED_VIOLATIONS, excused);
        history.notes(F.MESSAGES).stream()
                .map(Event::value)
                .filter(counts -> counts != null && counts.isObject())
                .forEach(counts -> run.putAll(PlainJson.map(counts)));
        return run;
    }

    private static Counts counts(History history) {
        List<Operation> operations = history.operations().stream()
                .filter(operation -> !operation.f().equals(F.WATCH))
                .toList();
        Map<String, Long> byError = new TreeMap<>();
        for (Operation operation : operations) {
            if (operation.error() != null) byError.merge(operation.error(), 1L, Long::sum);
        }
        return new Counts(
                operations.size(),
                operations.stream().filter(Operation::ok).count(),
                operations.stream().filter(Operation::failed).count(),
                operations.stream().filter(Operation::indefinite).count(),
                byError,
                errorTexts(operations));
    }

    private static Map<String, List<String>> errorTexts(List<Operation> operations) {
        Map<String, List<String>> texts = new TreeMap<>();
        operations.stream()
                .filter(operation -> operation.error() != null && operation.errorText() != null)
                .collect(Collectors.groupingBy(
                        Operation::error,
                        Collectors.groupingBy(Operation::errorText, LinkedHashMap::new, Collectors.counting())))
                .forEach((error, counts) -> texts.put(
                        error,
                        counts.keySet().stream()
                                .sorted(Comparator.comparing(text -> -counts.get(text)))
                                .limit(ERROR_TEXTS_MAX)
                                .toList()));
        return texts;
    }
}
