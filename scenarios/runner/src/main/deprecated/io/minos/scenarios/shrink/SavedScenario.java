package io.minos.scenarios.shrink;

import io.minos.scenarios.runner.internal.ScenarioCopy;
import io.minos.scenarios.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;

/** @deprecated Every run saves its scenario by itself. */
@Deprecated
public final class SavedScenario {
    public static final String FILE = ScenarioCopy.FILE;

    private SavedScenario() {}

    public static void write(Path directory, Scenario scenario, long seed) throws IOException {
        ScenarioCopy.write(directory, scenario, seed);
    }

    public static void write(Path directory, String text) throws IOException {
        ScenarioCopy.write(directory, text);
    }
}
