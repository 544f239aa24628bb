package io.minos.scenarios.bench.overhead;

import io.minos.checker.judge.Judge;
import io.minos.checker.judge.JudgementFile;
import io.minos.nemesis.process.JavaCommand;
import io.minos.reports.Reports;
import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Measures what Minos adds to a test. Several installations take turns, so a disturbance hits all of them. */
public final class OverheadBench {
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

    /** @param detail the figures of which the value is the ratio */
    private record Sample(double value, String detail) {}

    private interface Measurement {
        Sample of(String launcher) throws IOException, InterruptedException;
    }

    private final List<Path> launchers;
    private final String target;
    private final Duration load;
    private final Path scratch;
    private final Path shortRun;
    private final Path fullRun;
    private final CommandMeter meter;
    private final Consumer<String> out;

    /** @param load the duration of the load at {@code rate: max} */
    public OverheadBench(List<Path> launchers, String target, Duration load, Path scratch, Consumer<String> out) {
        this.launchers = launchers;
        this.target = target;
        this.load = load;
        this.scratch = scratch;
        this.out = out;
        shortRun = scratch.resolve("short");
        fullRun = scratch.resolve("full");
        meter = new CommandMeter(scratch, load.plus(PATIENCE));
    }

    /** Prints the median of each measurement for each launcher. */
    public void run(int rounds) throws IOException, InterruptedException {
        List<String> emptyJvm = emptyJvm();
        Path tiny = Files.writeString(scratch.resolve("tiny.edn"), TINY_HISTORY);
        measure(
                "Check of a tiny history, over the start of an empty JVM",
                rounds * CHECKS_PER_ROUND,
                launcher -> ratio(
                        meter.seconds(List.of(launcher, "check", tiny.toString(), "--model", "register")),
                        meter.seconds(emptyJvm),
                        ""));
        for (String command : List.of("scenarios", "faults", "targets", "run --dry-run")) {
            measure(
                    "minos " + command + ", over the start of an empty JVM",
                    rounds,
                    launcher -> ratio(
                            meter.seconds(Stream.concat(Stream.of(launcher), Stream.of(command.split(" ")))
                                    .toList()),
                            meter.seconds(emptyJvm),
                            ""));
        }
        measure(
                "Command to verdict, over a short load",
                rounds,
                launcher -> ratio(
                        meter.seconds(
                                runCommand(launcher, "smoke", shortRun, "--time-limit", SHORT_LOAD_SECONDS + "s")),
                        SHORT_LOAD_SECONDS,
                        ""));
        measure("Processor time to judge and report, over a load at rate max", rounds, this::judging);
        measure("Peak heap while judging and reporting, in KB for each operation", 1, this::heap);
        measure("Processor time of Minos over that of one node, in a short run at rate max", rounds, launcher -> {
            CommandMeter.Shares seconds = meter.processorSeconds(busyNode(launcher, ""));
            return ratio(seconds.jvm(), seconds.others(), "");
        });
        measure(
                "Throughput of a node under the recorder, over that of a bare node",
                rounds,
                launcher -> throughputWith(launcher, RECORDED));
        measure(
                "Throughput of a node under the tracer, over that of a bare node",
                rounds,
                launcher -> throughputWith(launcher, TRACED));
    }

    private Sample throughputWith(String launcher, String fault) throws IOException, InterruptedException {
        double bare = throughput(launcher, "");
        double hindered = throughput(launcher, fault);
        return new Sample(
                hindered / bare, String.format(Locale.ROOT, "%,.0f over %,.0f operations a second", hindered, bare));
    }

    private double throughput(String launcher, String fault) throws IOException, InterruptedException {
        meter.seconds(busyNode(launcher, fault));
        if (JudgementFile.read(shortRun.resolve(Reports.RESULT)).run().get(Judge.RATE_REACHED) instanceof Number rate) {
            return rate.doubleValue();
        }
        throw new IOException("the load of " + shortRun + " did not end, so its throughput is not known");
    }

    private List<String> busyNode(String launcher, String fault) throws IOException {
        Path file = Files.writeString(scratch.resolve("busy-node.yaml"), BUSY_NODE.formatted(fault));
        return runCommand(launcher, file.toString(), shortRun);
    }

    private Sample judging(String launcher) throws IOException, InterruptedException {
        double seconds = meter.secondsToJudge(
                runCommand(launcher, "smoke", fullRun, "--rate", "max", "--time-limit", load.toMillis() + "ms"),
                fullRun.resolve(Reports.HISTORY));
        return ratio(
                seconds, load.toMillis() / 1e3, String.format(Locale.ROOT, ", %,d operations", operations(fullRun)));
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

    private void measure(String title, int rounds, Measurement measurement) throws IOException, InterruptedException {
        out.accept(title);
        Map<Path, List<Sample>> samples = new LinkedHashMap<>();
        for (int round = 0; round < rounds; round++) {
            for (Path launcher : launchers) {
                samples.computeIfAbsent(launcher, absent -> new ArrayList<>()).add(measurement.of(launcher.toString()));
            }
        }
        samples.forEach((launcher, all) -> {
            all.sort(Comparator.comparingDouble(Sample::value));
            Sample median = all.get(all.size() / 2);
            out.accept(String.format(
                            Locale.ROOT,
                            "%8.2f  %-48s %s",
                            median.value(),
                            median.detail(),
                            samples.size() > 1 ? launcher : "")
                    .stripTrailing());
        });
    }

    private static Sample ratio(double seconds, double over, String more) {
        return new Sample(seconds / over, String.format(Locale.ROOT, "%.3g s over %.3g s%s", seconds, over, more));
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
