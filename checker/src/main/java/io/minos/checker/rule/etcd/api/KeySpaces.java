package io.minos.checker.rule.etcd.api;

import io.minos.checker.check.OmittedFields;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.etcd.api.PossibleStates.Effort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The key spaces of a history's {@link ApiCall}s, each replayed once for all checks that ask. */
public record KeySpaces(List<Space> all) {
    /** The replay keeps so many possible states at first, and more only if that leaves a response undecided. */
    private static final List<Effort> EFFORTS =
            List.of(new Effort(16, 64), new Effort(128, 512), new Effort(1024, Integer.MAX_VALUE));

    public record Space(String prefix, List<ModelledCall> calls, CallLeases leases, KeySightings sightings, ReplayResult replay) {}

    public static KeySpaces of(History history, Budget budget) {
        return history.derived(KeySpaces.class, whole -> replayed(whole, budget));
    }

    /** Returns a key space that was only watched. */
    public static Space withoutCalls(String prefix, History history, Budget budget) {
        return replayed(prefix, List.of(), CallLeases.of(List.of(), history), history, budget);
    }

    private static KeySpaces replayed(History history, Budget budget) {
        Map<String, List<ModelledCall>> bySpace = new TreeMap<>();
        for (Operation operation : history.operations(ApiCall.class)) {
            bySpace.computeIfAbsent(operation.action().firstKey(), absent -> new ArrayList<>()).add(ModelledCall.of(operation));
        }
        CallLeases leases = CallLeases.of(bySpace.values().stream().flatMap(List::stream).toList(), history);
        return new KeySpaces(bySpace.entrySet().stream()
                .map(space -> replayed(space.getKey(), space.getValue(), leases, history, budget)).toList());
    }

    private static Space replayed(String prefix, List<ModelledCall> calls, CallLeases leases, History history, Budget budget) {
        KeySightings sightings = new KeySightings(prefix, calls, history.watches(), OmittedFields.of(history));
        ReplayResult best = new KeySpaceReplay(history, calls, leases, sightings, EFFORTS.get(0)).run(budget);
        for (int i = 1; i < EFFORTS.size() && best.hadTooManyStates() && budget.lasts(); i++) {
            ReplayResult wider = new KeySpaceReplay(history, calls, leases, sightings, EFFORTS.get(i)).run(budget);
            best = wider.wasOutOfTime() ? best : wider;
        }
        return new Space(prefix, calls, leases, sightings, best);
    }
}
