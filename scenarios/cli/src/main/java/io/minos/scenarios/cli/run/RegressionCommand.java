package io.minos.scenarios.cli.run;

import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.shrink.regression.RegressionFile;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code minos regression}. */
@Command(
        name = "regression",
        description = {
            "Saves a shrunk finding as a regression scenario.",
            "Run it at the top of your repository, to which the scenario's paths become relative."
        },
        footer = {
            "  minos regression runs/small ci/regressions",
            "  minos regression hunt/findings/NAME ci/regressions --target etcd:./my-store"
        })
public final class RegressionCommand extends StoreCommand {
    @Parameters(
            index = "0",
            paramLabel = "SHRUNK",
            description = "Result of 'minos shrink', or a directory in a hunt's findings.")
    private Path shrunk;

    @Parameters(index = "1", paramLabel = "DIR", description = "Directory of your regression scenarios.")
    private Path directory;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name of the scenario and its file (default: from the finding).")
    private @Nullable String name;

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            description = "Store to test (default: the finding's store, at its place in this checkout).")
    private @Nullable String target;

    @Option(
            names = "--repeat",
            paramLabel = "N",
            description = "Number of runs (default: enough to catch the bug in 95%% of jobs, at most 20).")
    private @Nullable Integer repeat;

    @Override
    protected Optional<Path> storedRun() {
        return Optional.of(new RegressionFile(shrunk, Path.of("")).failingRun());
    }

    @Override
    protected int perform() {
        if (repeat != null && (repeat < 1 || repeat > ScenarioFile.REPEAT_MAX)) {
            throw new ScenarioException("--repeat must be 1 to " + ScenarioFile.REPEAT_MAX + ", not " + repeat);
        }
        if (target != null) {
            ENVIRONMENT.requireTarget(target);
        }
        var choices = new RegressionFile.Choices(
                Optional.ofNullable(name), Optional.ofNullable(target), Optional.ofNullable(repeat));
        new RegressionFile(shrunk, Path.of(""))
                .write(directory, choices)
                .forEach(line -> Screen.row(terminal(), "", line));
        return 0;
    }
}
