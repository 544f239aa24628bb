package io.minos.checker.measure.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import java.util.HashSet;
import java.util.Set;

/** Follows a history while it is recorded, so that a run knows what it lacks without reading it. Thread-safe. */
public final class LoadTally {
    private final JsonNode run;
    private final WorkloadAnswers inAll;
    /** The processes whose open request was sent after the last heal. */
    private final Set<String> sentSinceHeal = new HashSet<>();

    private WorkloadAnswers sinceHeal;
    private boolean inLoad = true;
    private long successes;
    private long writes;
    private long requests;

    /** The load of the run with this run event begins now. */
    public LoadTally(JsonNode run) {
        this.run = run;
        inAll = new WorkloadAnswers(run);
        sinceHeal = new WorkloadAnswers(run);
    }

    /** Takes the next event of the history. */
    public synchronized void observe(Event event) {
        switch (event.f()) {
            case F.PHASE -> inLoad = !LoadRequests.beginsOwnPhase(event);
            case F.WATCH_RESPONSE -> sinceHeal.addWatchResponse();
            case F.FAULT_HEALED -> {
                sinceHeal = new WorkloadAnswers(run);
                sentSinceHeal.clear();
            }
            default -> {
                if (inLoad && !event.f().equals(F.WATCH)) count(event);
            }
        }
    }

    private void count(Event event) {
        if (event.type() == Event.Type.INVOKE) {
            requests++;
            sentSinceHeal.add(event.process());
            return;
        }
        boolean answered = event.type() == Event.Type.OK;
        boolean followsHeal = sentSinceHeal.remove(event.process());
        if (answered) successes++;
        if (event.said() instanceof Action action) {
            if (answered && action.effects().isWrite()) writes++;
            inAll.add(action, answered);
            if (followsHeal) sinceHeal.add(action, answered);
        }
    }

    /** Returns the kinds of workload that lack answers since the last heal, or since the start without one. */
    public synchronized Set<String> lacking() {
        return sinceHeal.lacks().keySet();
    }

    /** Returns the kinds of workload that have had no answered read in the whole load. */
    public synchronized Set<String> withoutReads() {
        return inAll.withoutReads();
    }

    /** Returns the least number of answered reads or writes that any workload has had in the whole load. */
    public synchronized long fewestAnswers() {
        return inAll.fewest();
    }

    public synchronized long requests() {
        return requests;
    }

    public synchronized long writes() {
        return writes;
    }

    public synchronized long successes() {
        return successes;
    }
}
