package io.minos.checker.availability;

import io.minos.checker.history.History;
import io.minos.checker.internal.events.EventIndex;
import io.minos.checker.internal.events.RecordedFault;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.List;

/**
 * The nemesis's events, one record a fault.
 *
 * @deprecated use {@link io.minos.checker.verdict.Judgement#faults}
 */
@Deprecated
public final class Faults {

    private Faults() {}

    /** In order of their first injection. A fault whose heal has failed has no time of its heal. */
    public static List<FaultRecord> of(History history) {
        return EventIndex.of(history).faults().stream().map(RecordedFault::record).toList();
    }

    /** Returns the optional faults that were never injected, which {@link #of} leaves out. */
    public static List<FaultRecord> neverInjected(History history) {
        return EventIndex.of(history).neverInjected();
    }
}
