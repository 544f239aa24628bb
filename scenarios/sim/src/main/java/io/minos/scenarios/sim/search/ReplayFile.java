package io.minos.scenarios.sim.search;

import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedScenarioFile;
import java.util.OptionalLong;

/** A simulation as one file. */
public final class ReplayFile {
    private ReplayFile() {}

    /** The scenario's file with the seed in it, so that {@code ./minos sim FILE} plays the same. */
    public static String file(Played played) {
        return ScenarioCopies.with(played.scenario(), "seed", OptionalLong.of(played.seed()))
                .map(SimulatedScenarioFile::write)
                .orElseThrow(() -> new IllegalStateException("seed " + played.seed() + " has no file"));
    }
}
