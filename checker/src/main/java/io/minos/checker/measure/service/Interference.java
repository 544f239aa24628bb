package io.minos.checker.measure.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.measure.service.Periods.Interval;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The times in which something other than the store and the planned faults can explain bad service. They never help a
 * store to pass a limit. They only turn a violation that they can explain into UNKNOWN.
 *
 * @param causes the times of each cause, by a clause that names it
 * @param all the union of the causes
 * @param busy when this machine's processors were saturated, which slows requests and stops none
 * @param membersDown when each member was down although no fault had hit it
 */
record Interference(Map<String, Periods> causes, Periods all, Periods busy, Map<String, Periods> membersDown) {
    static final String BUSY = "this machine's processors were saturated";

    static Interference of(History history) {
        Map<String, Periods> causes = new LinkedHashMap<>();
        Map<String, Periods> membersDown = membersDown(history);
        causes.put("Minos itself was starved", ending(history, F.STALL));
        membersDown.forEach((node, down) -> causes.put(node + " was down although no fault had hit it", down));
        if (EventIndex.wasNeverSteady(history)) {
            causes.put("the cluster was not in its steady state", Periods.of(0, Periods.NEVER));
        }
        EventIndex.of(history)
                .overdueNanos()
                .ifPresent(nanos -> causes.put("a heal had failed", Periods.of(nanos, Periods.NEVER)));
        return new Interference(
                causes,
                causes.values().stream().reduce(Periods.NONE, Periods::union),
                ending(history, F.PROCESSORS_BUSY),
                membersDown);
    }

    /** Returns the clause of the cause that covers most of these times. */
    Optional<String> causeIn(Periods times) {
        String cause = null;
        long least = times.nanos();
        for (Map.Entry<String, Periods> each : causes.entrySet()) {
            long rest = times.minus(each.getValue()).nanos();
            if (rest < least) {
                least = rest;
                cause = each.getKey();
            }
        }
        return Optional.ofNullable(cause);
    }

    /** Reads notes that stand at the end of their interval, and give its length. */
    private static Periods ending(History history, String f) {
        List<Interval> intervals = new ArrayList<>();
        for (Event note : history.notes(f)) {
            JsonNode value = note.value();
            if (value != null) intervals.add(new Interval(ago(note, value.path("nanos")), note.timeNanos()));
        }
        return Periods.of(intervals);
    }

    private static Map<String, Periods> membersDown(History history) {
        Map<String, List<Interval>> ended = new TreeMap<>();
        Map<String, Long> downSince = new TreeMap<>();
        for (Event note : history.notes()) {
            JsonNode value = note.f().equals(F.MEMBER_DOWN) || note.f().equals(F.MEMBER_UP) ? note.value() : null;
            if (value == null) continue;
            String node = value.path("node").asText();
            if (note.f().equals(F.MEMBER_DOWN)) {
                downSince.putIfAbsent(node, ago(note, value.path("agoNanos")));
                ended.putIfAbsent(node, new ArrayList<>());
            } else if (downSince.containsKey(node)) {
                ended.get(node).add(new Interval(downSince.remove(node), note.timeNanos()));
            }
        }
        downSince.forEach((node, since) -> ended.get(node).add(new Interval(since, Periods.NEVER)));
        Map<String, Periods> down = new TreeMap<>();
        ended.forEach((node, intervals) -> down.put(node, Periods.of(intervals)));
        return down;
    }

    private static long ago(Event note, JsonNode nanos) {
        return note.timeNanos() - Math.max(0, Math.min(note.timeNanos(), nanos.asLong()));
    }
}
