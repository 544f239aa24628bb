package io.minos.checker.measure.liveness;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the periods from the load on in which no fault is in force and every node has a process. */
final class FaultFreePeriods {

    /** @param isLast whether the history ends in it */
    record Period(long fromNanos, long toNanos, boolean isLast) {
        boolean includes(long nanos) {
            return fromNanos <= nanos && nanos <= toNanos;
        }
    }

    private FaultFreePeriods() {}

    static List<Period> of(History history) {
        EventIndex events = EventIndex.of(history);
        List<Period> periods = new ArrayList<>();
        Set<String> obstacles = new HashSet<>();
        long since = 0;
        for (Event note : history.notes()) {
            boolean wasFree = obstacles.isEmpty();
            follow(note, events, obstacles);
            if (wasFree && !obstacles.isEmpty()) periods.add(new Period(since, note.timeNanos(), false));
            if (!wasFree && obstacles.isEmpty()) since = note.timeNanos();
        }
        if (obstacles.isEmpty() && !history.events().isEmpty()) {
            periods.add(new Period(
                    since, history.events().get(history.events().size() - 1).timeNanos(), true));
        }
        return periods;
    }

    private static void follow(Event note, EventIndex events, Set<String> obstacles) {
        String id = LivenessNotes.value(note).path("id").asText();
        String node = LivenessNotes.value(note).path("node").asText();
        String state = LivenessNotes.value(note).path("state").asText();
        Optional<RecordedFault> fault = events.fault(id);
        switch (note.f()) {
            case F.PHASE ->
                mark(
                        obstacles,
                        "setup",
                        LivenessNotes.value(note).path("name").asText().equals("setup"));
            case F.FAULT_INJECT ->
                mark(
                        obstacles,
                        "fault " + id,
                        fault.filter(RecordedFault::wasInjected).isPresent());
            case F.FAULT_HEAL ->
                mark(
                        obstacles,
                        "fault " + id,
                        obstacles.contains("fault " + id)
                                && fault.filter(FaultFreePeriods::awaitsItsNodes)
                                        .isEmpty());
            case F.FAULT_HEALED -> mark(obstacles, "fault " + id, !events.endsFault(note));
            case F.NODE_STATE -> {
                boolean isFounder = events.header().nodes().contains(node)
                        || events.header().backends().contains(node);
                if (isFounder && (state.equals("exited") || state.equals("started"))) {
                    mark(obstacles, "node " + node, state.equals("exited"));
                }
            }
            default -> {
                /* Other events neither begin nor end a period. */
            }
        }
    }

    /** The heal of a crash lasts until its nodes answer, so a history that is cut off may have a hang inside a heal. */
    private static boolean awaitsItsNodes(RecordedFault fault) {
        return fault.stage() == RecordedFault.Stage.IN_FORCE && fault.has(FaultTrait.CRASHES);
    }

    private static void mark(Set<String> obstacles, String name, boolean holds) {
        if (holds) {
            obstacles.add(name);
        } else {
            obstacles.remove(name);
        }
    }
}
