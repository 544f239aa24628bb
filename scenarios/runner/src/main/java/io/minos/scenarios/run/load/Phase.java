package io.minos.scenarios.run.load;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import java.util.Locale;

/** The phases of every run, real or simulated, in their order. The judgement follows the last one. */
public enum Phase {
    SETUP,
    /** Clients send requests while faults are injected. */
    LOAD,
    /** Only if the load has to go on after its duration, so that every fault has its turn. */
    OVERTIME,
    /** Only with {@code heal: majority-first}: a majority is healed, and has to serve. */
    MAJORITY,
    /** Only with {@code leaks: true}: all is healed and the clients are closed. Another {@link #LOAD} may follow. */
    IDLE,
    HEAL,
    /** Lasts until the nodes serve again. */
    RECOVERY,
    /** Only after faults, or if evidence is missing: the load runs again until each workload has its answers. */
    RESUMED,
    /** The final reads. */
    FINAL,
    /** Only on a version that some requests are known to corrupt: these requests, after everything else. */
    HELD_BACK,
    DONE;

    /** Returns the name that the history has for this phase. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Records that this phase begins now. */
    public void record(Recorder recorder) {
        recorder.record(
                Event.RUNNER,
                null,
                Event.Type.INFO,
                F.PHASE,
                JsonNodeFactory.instance.objectNode().put("name", text()),
                null,
                null);
    }
}
