package io.minos.scenarios.bench.overhead;

import io.minos.checker.judge.JudgementFile;
import io.minos.nemesis.process.JavaCommand;
import io.minos.reports.Reports;
import io.minos.scenarios.bench.overhead.Table.Sample;
import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Measures what Minos adds to a test. */
public final class OverheadBench {
    /** A group of rows that can be measured without the others. */
    public enum Part {
        COMMANDS,
        RUNS,
        NODE,
        ADAPTER,
        HANG,
        SWEEP,
        HUNT,
        ENGINE
    }

    private static final int SHORT_LOAD_SECONDS = 3;
    private static final int CHECKS_PER_ROUND = 5;
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final String TINY_HISTORY = """
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 0, :type :ok, :f :write, :value 1}
            {:process 1, :type :ok, :f :read, :value 1}
            """;

    /** Keeps one node busy. A fault that it has does nothing during the load, but puts the node under its mechanism. */
    private static final String BUSY_NODE = """
            name: busy-node
            cluster: {nodes: 1}
            workloads: [{kind: register}]
            checks: [recovery]
            rate: max
            duration: 8s
            faults: [%s]
            """;

    private static final String RECORDED = "{kind: power-cut, at: 7900ms, for: 100ms}";
    private static final String TRACED =
            "{kind: io-point, at: 1ms, for: 8s, optional: true, parameters: {call: rename, count: 1000000}}";

    /** The load of the Python store, which {@code minos init} has written beside this file. */
    private static final String PYTHON_NODE = """
            name: python-node
            cluster:
              nodes: 1
              start: python3 store.py {name} {host} {port} {peer-port} none {data}
              adapter: python3 adapter.py {host} {port}
            workloads: [{kind: register}]
            concurrency: 3
            rate: 100
            duration: 4s
            """;

    /** The same store, which takes its own lock for good when it has run for {@link #HANGS_AFTER_SECONDS}. */
    private static final String HANGING_STORE = """
            import threading
            threading.Timer(%d, lambda: lock.acquire()).start()
            exec(open("store.py").read())
            """;

    private static final int HANGS_AFTER_SECONDS = 3;
    private static final int RECOVERY_SECONDS = 20;
    private static final int PYTHON_CLIENTS = 3;
    /** It ends before the power cut of {@link #RECORDED} begins. */
    private static final Duration WINDOW = Duration.ofMillis(7_500);

    private static final Duration HUNT = Duration.ofSeconds(150);
    private static final Duration PLAIN_STORM = Duration.ofSeconds(30);

    private final Table table;
    private final String target;
    private final Optional<Path> etcd;
    private final Duration load;
    private final Path scratch;
    private final Path shortRun;
    private final Path fullRun;
    private final Path project;
    private final CommandMeter meter;

    /**
     * @param etcd the target's program, if that is etcd
     * @param load the duration of the load at {@code rate: max}
     */
    public OverheadBench(
            List<Path> launchers,
            String target,
            Optional<Path> etcd,
            Duration load,
            Path scratch,
            Consumer<String> out) {
        table = new Table(launchers, out);
        this.target = target;
        this.etcd = etcd;
        this.load = load;
        this.scratch = scratch;
        shortRun = scratch.resolve("short");
        fullRun = scratch.resolve("full");
        project = scratch.resolve("python").toAbsolutePath();
        meter = new CommandMeter(scratch, load.plus(PATIENCE));
    }

    /** Prints the median of each measurement for each launcher. */
    public void run(Set<Part> parts, int rounds) throws IOException, InterruptedException {
        Path own = table.launchers().getFirst();
        meter.seconds(List.of(own.toString(), "init", project.toString()));
        Path python = Files.writeString(project.resolve("python-node.yaml"), PYTHON_NODE);
        table.out().accept("Below each title stands its figure, and then what that was computed from.");
        var searches = new SearchRows(meter, scratch.resolve("search"));
        for (Part part : parts) {
            switch (part) {
                case COMMANDS -> commands(rounds);
                case RUNS -> runs(rounds);
                case NODE -> node(rounds);
                case ADAPTER ->
                    table.row(
                            "Throughput of a Python adapter, over that of the same adapter driven directly",
                            rounds,
                            launcher -> adapter(launcher, python));
                case HANG -> table.row("Seconds from the bound of a hung node to the verdict", 1, this::hang);
                case SWEEP ->
                    table.row(
                            "Crash states a minute, in a sweep of a small Python store",
                            1,
                            launcher -> searches.sweep(launcher, python));
                case HUNT -> hunt(searches);
                case ENGINE -> {
                    String sqlite =
                            own.resolveSibling("examples/sqlite/sqlite.yaml").toString();
                    table.row(
                            "Effective faults a minute, in a hunt of SQLite",
                            1,
                            launcher -> searches.hunt(launcher, sqlite, HUNT).getFirst());
                }
            }
        }
    }

    private void hunt(SearchRows searches) throws IOException, InterruptedException {
        List<String> titles = new ArrayList<>(List.of(
                "Effective faults a minute, in a hunt",
                "Processor time of Minos over that of the nodes, in that hunt"));
        etcd.ifPresent(any -> titles.add("Faults a minute of that hunt, over those of a plain storm"));
        table.rows(titles, 1, launcher -> {
            List<Sample> samples = new ArrayList<>(searches.hunt(launcher, "--target=" + target, HUNT));
            if (etcd.isPresent()) {
                double hunted = samples.getFirst().value();
                double plain = plainStorm(etcd.get());
                samples.add(new Sample(hunted / plain, String.format(Locale.ROOT, "%.0f over %.0f", hunted, plain)));
            }
            return samples;
        });
    }

    private static double plainStorm(Path program) throws IOException, InterruptedException {
        Path data = Files.createTempDirectory(Path.of("/dev/shm"), "minos-bench-");
        try (var storm = new PlainStorm(program, data)) {
            return storm.faultsPerMinute(PLAIN_STORM);
        } finally {
            FileTrees.delete(data);
        }
    }

    private Sample hang(String launcher) throws IOException, InterruptedException {
        Files.writeString(project.resolve("hanging.py"), HANGING_STORE.formatted(HANGS_AFTER_SECONDS));
        Path scenario = Files.writeString(
                project.resolve("hanging.yaml"),
                PYTHON_NODE
                        .replace("store.py", "hanging.py")
                        .replace("  nodes: 1\n", "  profile: hanging-profile.yaml\n  nodes: 1\n"));
        Files.writeString(project.resolve("hanging-profile.yaml"), "time: {recovery: " + RECOVERY_SECONDS + "s}\n");
        FileTrees.delete(shortRun);
        CommandMeter.Milestones seconds = meter.milestones(
                List.of(launcher, "run", scenario.toString(), "--seed", "1", "--out", shortRun.toString()),
                "recovery",
                shortRun.resolve(Reports.HISTORY));
        return new Sample(seconds.end() - seconds.phase() - RECOVERY_SECONDS, "");
    }

    private void commands(int rounds) throws IOException, InterruptedException {
        List<String> emptyJvm = emptyJvm();
        Path tiny = Files.writeString(scratch.resolve("tiny.edn"), TINY_HISTORY);
        table.row(
                "Check of a tiny history, over the start of an empty JVM",
                rounds * CHECKS_PER_ROUND,
                launcher -> Sample.ofSeconds(
                        meter.seconds(List.of(launcher, "check", tiny.toString(), "--model", "register")),
                        meter.seconds(emptyJvm)));
        for (String command : List.of("scenarios", "faults", "targets", "run --dry-run")) {
            table.row(
                    "minos " + command + ", over the start of an empty JVM",
                    rounds,
                    launcher -> Sample.ofSeconds(
                            meter.seconds(Stream.concat(Stream.of(launcher), Stream.of(command.split(" ")))
                                    .toList()),
                            meter.seconds(emptyJvm)));
        }
        table.row("minos init, over the start of an empty JVM", rounds, launcher -> {
            Path fresh = scratch.resolve("init");
            FileTrees.delete(fresh);
            return Sample.ofSeconds(
                    meter.seconds(List.of(launcher, "init", fresh.toString())), meter.seconds(emptyJvm));
        });
    }

    private void runs(int rounds) throws IOException, InterruptedException {
        table.rows(
                List.of(
                        "The default run: seconds to its first request",
                        "The default run: seconds to its verdict",
                        "The default run: operations checked"),
                1,
                this::defaultRun);
        table.row(
                "Command to verdict, over a short load",
                rounds,
                launcher -> Sample.ofSeconds(
                        meter.seconds(
                                runCommand(launcher, "smoke", shortRun, "--time-limit", SHORT_LOAD_SECONDS + "s")),
                        SHORT_LOAD_SECONDS));
        table.row("Processor time to judge and report, over a load at rate max", rounds, this::judging);
        table.row("Peak heap while judging and reporting, in KB for each operation", 1, this::heap);
    }

    private void node(int rounds) throws IOException, InterruptedException {
        table.rows(
                List.of(
                        "Processor time of Minos over that of one node, in a short run at rate max",
                        "Throughput of a node under the recorder, over that of a bare node",
                        "Throughput of a node under the tracer, over that of a bare node"),
                rounds,
                this::busyNodes);
    }

    private List<Sample> defaultRun(String launcher) throws IOException, InterruptedException {
        FileTrees.delete(shortRun);
        CommandMeter.Milestones seconds = meter.milestones(
                List.of(launcher, "run", "--seed", "1", "--out", shortRun.toString()),
                "load",
                shortRun.resolve(Reports.HISTORY));
        return List.of(
                new Sample(seconds.phase(), ""), new Sample(seconds.end(), ""), new Sample(operations(shortRun), ""));
    }

    private List<Sample> busyNodes(String launcher) throws IOException, InterruptedException {
        CommandMeter.Shares seconds = meter.processorSeconds(busyNode(launcher, ""));
        double bare = Throughput.of(shortRun, WINDOW);
        return List.of(
                Sample.ofSeconds(seconds.jvm(), seconds.others()),
                Sample.ofRates(throughput(busyNode(launcher, RECORDED)), bare),
                Sample.ofRates(throughput(busyNode(launcher, TRACED)), bare));
    }

    private Sample adapter(String launcher, Path scenario) throws IOException, InterruptedException {
        FileTrees.delete(shortRun);
        double driven = throughput(List.of(
                launcher,
                "run",
                scenario.toString(),
                "--rate",
                "max",
                "--time-limit",
                "8s",
                "--seed",
                "1",
                "--out",
                shortRun.toString()));
        Path data = Files.createTempDirectory(Path.of("/dev/shm"), "minos-bench-");
        try {
            return Sample.ofRates(
                    driven, new DirectAdapters(project, PYTHON_CLIENTS).operationsPerSecond(data, WINDOW));
        } finally {
            FileTrees.delete(data);
        }
    }

    private double throughput(List<String> run) throws IOException, InterruptedException {
        meter.seconds(run);
        return Throughput.of(shortRun, WINDOW);
    }

    private List<String> busyNode(String launcher, String fault) throws IOException {
        Path file = Files.writeString(scratch.resolve("busy-node.yaml"), BUSY_NODE.formatted(fault));
        return runCommand(launcher, file.toString(), shortRun);
    }

    private Sample judging(String launcher) throws IOException, InterruptedException {
        double seconds = meter.secondsToJudge(
                runCommand(launcher, "smoke", fullRun, "--rate", "max", "--time-limit", load.toMillis() + "ms"),
                fullRun.resolve(Reports.HISTORY));
        Sample ratio = Sample.ofSeconds(seconds, load.toMillis() / 1e3);
        return new Sample(
                ratio.value(), String.format(Locale.ROOT, "%s, %,d operations", ratio.detail(), operations(fullRun)));
    }

    /** The short run shows how much of the heap does not depend on the history. */
    private Sample heap(String launcher) throws IOException, InterruptedException {
        long small = meter.liveBytesMax(List.of(launcher, "recheck", shortRun.toString()));
        long large = meter.liveBytesMax(List.of(launcher, "recheck", fullRun.toString()));
        return new Sample(
                (large - small) / 1024.0 / (operations(fullRun) - operations(shortRun)),
                String.format(
                        Locale.ROOT,
                        "%d MiB for %,d operations, %d MiB for %,d",
                        large >> 20,
                        operations(fullRun),
                        small >> 20,
                        operations(shortRun)));
    }

    private List<String> runCommand(String launcher, String scenario, Path directory, String... options)
            throws IOException {
        FileTrees.delete(directory);
        return Stream.concat(
                        Stream.of(
                                launcher,
                                "run",
                                scenario,
                                "--target",
                                target,
                                "--seed",
                                "1",
                                "--out",
                                directory.toString()),
                        Stream.of(options))
                .toList();
    }

    private static long operations(Path run) {
        return JudgementFile.read(run.resolve(Reports.RESULT)).counts().operations();
    }

    /** The class is copied out of its jar, because opening a jar would make the empty JVM slower. */
    private List<String> emptyJvm() throws IOException {
        String file = EmptyProgram.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(scratch.resolve(file).getParent());
        try (InputStream in = EmptyProgram.class.getResourceAsStream("/" + file)) {
            Files.copy(in, scratch.resolve(file));
        }
        return JavaCommand.of("-cp", scratch.toString(), EmptyProgram.class.getName());
    }
}
