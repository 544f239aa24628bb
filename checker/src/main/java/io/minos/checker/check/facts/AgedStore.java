package io.minos.checker.check.facts;

import io.minos.checker.history.F;
import io.minos.checker.history.History;
import java.util.List;
import java.util.stream.IntStream;

/** What a history has of a store that was aged before the load. Its old keys are a part of the ballast. */
public final class AgedStore {
    /** The field of the run event that is true if the store was to be aged. */
    public static final String FIELD = F.AGED;
    /** The field of the note that says why the run has not started from the kept state that its scenario names. */
    public static final String STATE_UNUSED = "stateUnused";

    public static final String PREFIX = F.BALLAST + "/old";
    /** The prefixes by which the old keys are read. */
    public static final List<String> RANGES =
            IntStream.range(0, 8).mapToObj(range -> PREFIX + range + "/").toList();

    private AgedStore() {}

    public static boolean isPlanned(History history) {
        return history.run().path(FIELD).asBoolean();
    }
}
