package io.minos.checker.check;

import io.minos.checker.history.History;
import io.minos.checker.internal.events.EventIndex;
import io.minos.checker.internal.events.RunHeader;
import java.util.List;

/**
 * The nodes of a run that keep the data for those in its {@code nodes}, and that no client reaches.
 *
 * @deprecated the run event lists them in its field {@code backends}
 */
@Deprecated
public final class BackendNodes {
    /** The field of the run event with their names, separated by commas. */
    public static final String FACT = RunHeader.BACKENDS;

    private BackendNodes() {}

    public static List<String> of(History history) {
        return EventIndex.of(history).header().backends();
    }
}
