package io.minos.scenarios.scenario.section;

import io.minos.checker.history.index.RunHeader;
import io.minos.nemesis.disk.crash.CrashState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One kind of crash state, to which a sweep can be limited.
 *
 * @param point the moment before or after a kind of call on a kind of file, as {@code sweep.json} names it
 * @param allNodes whether every node loses power, or only the one that made the call
 * @param setUpSynced whether what the nodes wrote before the load is durable, as in a cluster that has run for a while
 * @param unsynced the latest change of a name or size that each node lost. The point need not recur in every run, so
 *     the sweep also tries the last call before each such change is durable.
 * @param inRecovery a second crash, whose point is in the recovery from this one
 */
public record SweepAim(
        String point,
        CrashState state,
        boolean allNodes,
        boolean setUpSynced,
        List<String> unsynced,
        Optional<SweepAim> inRecovery) {
    /** The field of a scenario. */
    public static final String FIELD = "sweepAt";

    public static final String IN_RECOVERY = "inRecovery";

    /** Describes a single crash. */
    public SweepAim(String point, CrashState state, boolean allNodes, boolean setUpSynced, List<String> unsynced) {
        this(point, state, allNodes, setUpSynced, unsynced, Optional.empty());
    }

    /** Returns the same first crash with another second one. */
    public SweepAim then(Optional<SweepAim> second) {
        return new SweepAim(point, state, allNodes, setUpSynced, unsynced, second);
    }

    /** Reads what {@link #written} has returned, from the facts of a crash state's run. */
    public static Optional<SweepAim> ofRun(Map<String, Object> run) {
        return read(run.get(RunHeader.CRASH_POINT));
    }

    private static Optional<SweepAim> read(@Nullable Object written) {
        return !(written instanceof Map<?, ?> fields)
                ? Optional.empty()
                : Stream.of(CrashState.values())
                        .filter(state -> state.text().equals(fields.get("state")))
                        .findFirst()
                        .map(state -> new SweepAim(
                                String.valueOf(fields.get("point")),
                                state,
                                Boolean.TRUE.equals(fields.get("allNodes")),
                                Boolean.TRUE.equals(fields.get("setUpSynced")),
                                Stream.ofNullable(fields.get("unsynced"))
                                        .flatMap(one -> one instanceof List<?> many ? many.stream() : Stream.of(one))
                                        .map(String::valueOf)
                                        .toList(),
                                read(fields.get(IN_RECOVERY))));
    }

    public Map<String, Object> written() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("point", point);
        fields.put("state", state.text());
        fields.put("allNodes", allNodes);
        fields.put("setUpSynced", setUpSynced);
        if (!unsynced.isEmpty()) fields.put("unsynced", unsynced);
        inRecovery.map(SweepAim::written).ifPresent(second -> {
            second.keySet().removeAll(List.of("setUpSynced", IN_RECOVERY));
            fields.put(IN_RECOVERY, second);
        });
        return fields;
    }
}
