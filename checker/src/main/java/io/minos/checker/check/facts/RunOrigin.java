package io.minos.checker.check.facts;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.History;

/** Says who recorded a history, which decides how much the checks may demand of it. */
public enum RunOrigin {
    /** Minos generated the load against real processes, and recorded every field that the store reports. */
    RUN,
    /** The simulator did the same, and checks by itself that the cluster recovers. */
    SIMULATION,
    /** Minos ran the cluster, and a JUnit test decided what to send, when to send it, and what to record of it. */
    TEST,
    /** Another program recorded the history. */
    FOREIGN;

    public static RunOrigin of(History history) {
        JsonNode run = history.run();
        if (!run.has("target")) return FOREIGN;
        if (!run.has("concurrency")) return TEST;
        return run.path("target").asText().equals("simulator") ? SIMULATION : RUN;
    }

    /** Returns whether a field that some responses report must be in all of them. */
    public boolean recordsEveryField() {
        return this == RUN || this == SIMULATION;
    }
}
