package io.minos.scenarios.shrink;

import io.minos.checker.verdict.Judgement;
import java.nio.file.Path;

/** Runs a scenario file as {@code minos run FILE --out DIRECTORY} does. */
@FunctionalInterface
public interface ScenarioRunner {
    /**
     * Leaves the history and the reports in the directory. Any other exception than the one below is a failure of the
     * harness, which says nothing about the store.
     *
     * @param file has a seed
     * @param directory exists and is empty
     * @throws io.minos.scenarios.scenario.ScenarioException if the scenario is refused
     */
    Judgement run(Path file, Path directory, EarlyEnd end);
}
