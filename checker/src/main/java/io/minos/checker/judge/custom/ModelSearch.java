package io.minos.checker.judge.custom;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.judge.custom.PowerSetModel.Move;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Crew;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Groups;
import io.minos.checker.linear.justintime.JustInTime;
import io.minos.checker.model.Span;
import io.minos.checker.rule.linear.LinearJudge;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.workload.HistoryChecker.Entry;
import io.minos.checker.workload.NondeterministicModel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Searches for a linearization of each key by a user's model, and makes sure that a pass means something. */
record ModelSearch(NondeterministicModel<Object, Object> model, UserCode code) {
    /** A budget does not count the user's states, which may be far larger than what it counts. */
    private static final long WORDS_MAX = 4L << 20;

    private static final long WORDS_PER_OPERATION = 200;
    /** So many responses do not all miss the writes by chance. */
    private static final int RESPONSES_MIN = 10;

    CheckResult check(List<Entry<CustomAction>> entries, History history, Ruling ruling, Budget budget) {
        Map<String, List<Span<Move>>> objects = spans(entries);
        List<String> keys = List.copyOf(objects.keySet());
        Budget bounded = budget.limited(WORDS_MAX + WORDS_PER_OPERATION * entries.size() / Math.max(1, keys.size()));
        var judge = new LinearJudge(history, ruling, bounded);
        Set<String> undecided = new LinkedHashSet<>(keys);
        Set<String> violated = new LinkedHashSet<>();
        Groups.share(keys.size(), bounded, Crew.ALONE, (share, index) -> {
            String key = keys.get(index);
            Optional<Finding> finding = decide(key, objects.get(key), judge, share, false);
            if (finding.orElse(null) instanceof Finding.NotLinearizable) violated.add(key);
            return finding.isPresent() && undecided.remove(key);
        });
        undecided.forEach(key -> ruling.unfinished("the search on " + key + " ran out of time or memory; give each key"
                + " fewer operations, or raise --check-time"));
        for (String key : violated) {
            new LossBound(
                            key,
                            new PowerSetModel(key, model, code, true),
                            objects.get(key),
                            history,
                            bounded.share(2 * violated.size()))
                    .check(ruling);
            if (!Guarantees.of(history).faults().equals(Guarantees.Coverage.ALL)) {
                UnwrittenResults.ofModel(
                        new PowerSetModel(key, model, code, true),
                        objects.get(key),
                        history,
                        ruling,
                        bounded.share(2 * violated.size()));
            }
        }
        judge.summary();
        List<Move> answered = objects.values().stream()
                .flatMap(List::stream)
                .filter(span -> !span.optional())
                .map(Span::action)
                .toList();
        if (!ruling.hasAnomalies()) doubtIfVacuous(answered, ruling);
        return ruling.result(Quantity.of(answered.size(), "operation") + " on " + Quantity.of(keys.size(), "key")
                + ", linearizable");
    }

    private Map<String, List<Span<Move>>> spans(List<Entry<CustomAction>> entries) {
        var types = new RequestTypes(model);
        Map<String, List<Span<Move>>> objects = new LinkedHashMap<>();
        for (Entry<CustomAction> entry : entries) {
            boolean readOnly = types.isReadOnly(entry.request());
            if (entry.ok() || (entry.type() == Event.Type.INFO && !readOnly)) {
                objects.computeIfAbsent(entry.key(), key -> new ArrayList<>())
                        .add(new Span<>(
                                entry.index(),
                                entry.index(),
                                entry.completed(),
                                new Move(entry.request(), types.of(entry.request()), readOnly)));
            }
        }
        return objects;
    }

    /** Returns nothing if the key is undecided. A model counts as deterministic until a step shows otherwise. */
    private Optional<Finding> decide(
            String key, List<Span<Move>> spans, LinearJudge judge, Budget budget, boolean branches) {
        var object = new PowerSetModel(key, model, code, branches);
        try {
            Finding finding = JustInTime.both().check(spans, object, budget.share(1));
            if (finding instanceof Finding.Undecided) return Optional.empty();
            judge.rule(key, spans, spans, finding, object);
            return Optional.of(finding);
        } catch (PowerSetModel.TooManyStates e) {
            return branches ? Optional.empty() : decide(key, spans, judge, budget, true);
        }
    }

    /** A store that forgets every write must not pass, so some response must be impossible in the initial state. */
    private void doubtIfVacuous(List<Move> answered, Ruling ruling) {
        var object = new PowerSetModel("", model, code, true);
        Predicate<Move> fitsNewObject = move -> fits(object, move);
        Predicate<Move> isUnchecked = move -> fitsNewObject.test(move)
                && fitsNewObject.test(move.with(
                        Corruptions.changed(CustomJson.of(move.action().result()))));
        if (answered.isEmpty()) {
            ruling.doubt("no operation was answered");
        } else if (answered.stream().allMatch(fitsNewObject)) {
            ruling.doubt(
                    answered.stream().allMatch(isUnchecked)
                            ? "the model accepts everything: it also allows each of the results after Minos has corrupted it"
                            : "no result depends on a write: the model allows each of them in its initial state");
        } else {
            answered.stream()
                    .filter(Move::readOnly)
                    .collect(Collectors.groupingBy(move -> move.action().name(), TreeMap::new, Collectors.toList()))
                    .forEach((name, reads) -> {
                        if (reads.size() >= RESPONSES_MIN && reads.stream().allMatch(isUnchecked)) {
                            ruling.doubt("the model accepts every result of " + name + ", also corrupted ones");
                        }
                    });
        }
    }

    /** A model may throw on a step that no correct store can make, and has then not accepted the step. */
    private static boolean fits(PowerSetModel object, Move move) {
        try {
            return object.step(object.initial(), move) != null;
        } catch (UserCode.Defect rejected) {
            return false;
        }
    }
}
