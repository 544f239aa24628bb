package io.minos.scenarios.bench.cli;

import io.minos.scenarios.bench.overhead.OverheadBench;
import io.minos.scenarios.bench.overhead.OverheadBench.Part;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.store.StoreProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "overhead",
        description = {
            "Measures how long Minos itself makes you wait, and how much heap it needs.",
            "It runs whole commands, among them the default run, a sweep and two hunts of 150 s, and needs python3. "
                    + "'minos bench driver' measures the load, and 'minos bench grpc' the reference node."
        },
        footer = {"  minos bench overhead", "  minos bench overhead etcd:/opt/etcd/etcd --against ../older/minos"})
final class BenchOverheadCommand extends Subcommand {
    private static final Duration LOAD_MIN = Duration.ofSeconds(10);

    @Parameters(
            arity = "0..1",
            defaultValue = "etcd",
            paramLabel = "STORE",
            description = "Store to run against, as for --target of 'minos run' (default: ${DEFAULT-VALUE}).")
    private String target;

    @Option(
            names = "--against",
            paramLabel = "LAUNCHER",
            description = "Also measure the Minos that this launcher starts, in alternating rounds.")
    private List<Path> others = List.of();

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "PART",
            description = "Measure only some of: commands (short ones), runs, node (under the recorder and the "
                    + "tracer), adapter, hang, sweep, hunt, engine (a hunt of SQLite). Each takes up to four minutes.")
    private List<Part> parts = List.of(Part.values());

    @Option(
            names = "--rounds",
            defaultValue = "3",
            paramLabel = "N",
            description = "Rounds per measurement; the median is reported (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--round",
            defaultValue = "30s",
            paramLabel = "TIME",
            description = "Duration of each load at rate max (default: ${DEFAULT-VALUE}).")
    private String round;

    @Option(
            names = "--out",
            defaultValue = "runs",
            paramLabel = "DIR",
            description = "Directory for the temporary runs (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Override
    public Integer call() throws Exception {
        Duration load = RunOptions.duration(round);
        if (rounds < 1 || load.compareTo(LOAD_MIN) < 0) {
            throw new ScenarioException(
                    "--rounds must be positive, and --round at least " + LOAD_MIN.toSeconds() + "s");
        }
        List<Path> launchers =
                new ArrayList<>(List.of(Path.of(System.getProperty(Launcher.HOME_PROPERTY, "."), "minos")));
        others.forEach(other -> launchers.add(other.toAbsolutePath().normalize()));
        for (Path launcher : launchers) {
            if (!Files.isRegularFile(launcher) || !Files.isExecutable(launcher)) {
                throw new ScenarioException(
                        launcher + " is not a launcher; name the file minos of a checkout or a package");
            }
        }
        StoreProgram program = ENVIRONMENT.program(StoreTarget.parse(target));
        terminal().println((program.name() + " " + program.version()).strip());
        try (var scratch = new ScratchDirectory(out)) {
            Optional<Path> etcd = program.file().filter(any -> program.name().equals("etcd"));
            new OverheadBench(launchers, target, etcd, load, scratch.path, terminal()::println)
                    .run(EnumSet.copyOf(parts), rounds);
        }
        return 0;
    }
}
