package io.minos.scenarios.campaign;

import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.search.SimulationDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** @deprecated Use {@link SimulationDirectory}. */
@Deprecated
public final class RunDirectory {
    public static final String SCENARIO = SimulationDirectory.SCENARIO;
    public static final String EVENTS = SimulationDirectory.EVENTS;

    private RunDirectory() {}

    public record Origin(String command, String version, Duration timePerCheck) {}

    public static Judgement write(Path directory, Played played, Replayer replayer, Origin origin) throws IOException {
        return SimulationDirectory.write(directory, played, replayer,
                new SimulationDirectory.Origin(origin.command(), origin.version(), origin.timePerCheck()));
    }
}
