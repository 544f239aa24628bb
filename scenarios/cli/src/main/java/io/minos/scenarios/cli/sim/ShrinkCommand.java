package io.minos.scenarios.cli.sim;

import io.minos.nemesis.threads.Deadline;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.launch.Destination;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedRun;
import io.minos.scenarios.sim.search.ReplayFile;
import io.minos.scenarios.sim.search.ScenarioShrinker;
import io.minos.scenarios.sim.search.SimulationSize;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "shrink",
        description = {
            "Shrinks a failing simulation to a smaller scenario.",
            "It removes nodes, faults, clients and operations, shortens the load and simplifies the environment, as "
                    + "long as the same guarantee is violated."
        },
        footer = {
            "  minos sim shrink --seed 7 -o smaller.yaml",
            "  minos sim smaller.yaml    # replay the result"
        })
final class ShrinkCommand extends Subcommand {
    @Mixin
    private SimulationOptions simulation;

    @Option(names = "--seed", paramLabel = "N",
            description = "Seed of the failing simulation. Required unless the scenario has a seed.")
    private @Nullable Long seed;

    @Option(names = "--time-limit", defaultValue = "5m", paramLabel = "TIME",
            description = "Stop shrinking after this much real time (default: ${DEFAULT-VALUE}).")
    private String timeLimit;

    @Option(names = {"-o", "--output"}, paramLabel = "FILE",
            description = "Also write the smallest scenario to this file (default: only print it).")
    private @Nullable Path output;

    @Override
    public Integer call() throws Exception {
        long chosen = Optional.ofNullable(seed).or(simulation::seed).orElseThrow(() -> new ScenarioException("sim shrink needs a seed that fails: --seed N"));
        if (output != null) {
            Destination.check(output);
        }
        PrintWriter terminal = terminal();
        terminal.println("SEED=" + chosen);
        Deadline deadline = Deadline.after(RunOptions.duration(timeLimit));
        Played failing = SimulatedRun.play(simulation.scenarios().apply(chosen), chosen);
        if (failing.violation().isEmpty()) {
            throw new ScenarioException("seed " + chosen + " has no violation with these options, so there is nothing to shrink");
        }
        terminal.println(SimulationText.violation(failing.violation().get()));
        terminal.println(String.format(Locale.ROOT, "%5d plays  %-22s  %s", 1, "as drawn", SimulationSize.of(failing).line()));
        ScenarioShrinker shrinker = new ScenarioShrinker(SimulatedRun::play, () -> deadline.hasPassed(), step ->
                terminal.println(String.format(Locale.ROOT, "%5d plays  %-22s  %s", step.plays(), step.reduction(), SimulationSize.of(step.smallest()).line())));
        Played smallest = shrinker.shrink(failing);
        conclude(failing, smallest);
        return SimulationText.verdict(smallest).exitCode();
    }

    private void conclude(Played failing, Played smallest) throws Exception {
        PrintWriter terminal = terminal();
        String file = ReplayFile.file(smallest);
        terminal.println();
        terminal.println("before  " + SimulationSize.of(failing).line());
        terminal.println("after   " + SimulationSize.of(smallest).line());
        terminal.println("        " + SimulationText.violation(smallest.violation().orElseThrow()));
        terminal.println();
        PlainText.document(terminal, file.strip());
        terminal.println();
        if (output != null) {
            Files.writeString(output, file);
        }
        terminal.println("replay " + Launcher.command("sim ") + Optional.ofNullable(output).map(path -> NextCommands.quoted(path.toString())).orElse("FILE") + " --seed " + smallest.seed());
        terminal.println("SEED=" + smallest.seed());
    }
}
