package io.minos.scenarios.campaign;

import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.search.ReplayFile;

/** @deprecated Use {@link ReplayFile}. */
@Deprecated
public final class Replayable {
    private Replayable() {}

    public static String file(Played played) {
        return ReplayFile.file(played);
    }
}
