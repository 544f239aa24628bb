package ci.queue;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The batch of one lane of a module, and the JVMs that serve it. */
final class ModuleRun {
    private static final double USUAL_SECONDS = 0.3;
    /** A further JVM must load and compile the same classes again, which pays only if this much is left for it. */
    private static final double SHARE_SECONDS_MIN = 15;

    private final String module;
    private final Selection.Lane lane;
    private final Batch batch;
    private final Map<String, Double> seconds;
    private final List<Process> workers = new ArrayList<>();
    private long beganNanos;
    private int waitingAtLastStart = -1;

    ModuleRun(String module, Selection.Lane lane, Batch batch, Map<String, Double> seconds) {
        this.module = module;
        this.lane = lane;
        this.batch = batch;
        this.seconds = seconds;
    }

    boolean isIdle() {
        return lane.isIdle();
    }

    long workers() {
        return workers.stream().filter(Process::isAlive).count();
    }

    /** Returns the seconds of work that another JVM would find, or 0 if none is to start. */
    double share() {
        List<String> waiting = batch.waiting();
        long alive = workers();
        double share = waiting.stream()
                        .mapToDouble(name -> seconds.getOrDefault(name, USUAL_SECONDS))
                        .sum()
                / (alive + 1);
        // If the last JVM ended without taking a class, the next one would too.
        boolean pays =
                alive == 0 ? waiting.size() != waitingAtLastStart : share >= SHARE_SECONDS_MIN && waiting.size() > 1;
        return pays ? share : 0;
    }

    boolean hasEnded() {
        return workers() == 0 && share() == 0;
    }

    /** @param prefix comes before the command, unless the lane is idle */
    void startWorker(Path home, List<String> prefix, List<String> javaOptions, TestNames names) throws IOException {
        if (workers.isEmpty()) beganNanos = System.nanoTime();
        waitingAtLastStart = batch.waiting().size();
        Path target = home.resolve(module).resolve("target");
        Path queue = home.resolve(".ci/queue/target/classes");
        List<String> command = new ArrayList<>(lane.isIdle() ? List.of("nice", "-n", "19") : prefix);
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "@" + queue.resolve("jvm.args")));
        command.addAll(javaOptions);
        command.addAll(List.of(
                "-cp",
                String.join(
                        File.pathSeparator,
                        target.resolve("test-classes").toString(),
                        target.resolve("classes").toString(),
                        Files.readString(target.resolve("test.classpath")).strip(),
                        queue.toString()),
                "ci.queue.Worker",
                batch.directory().toString(),
                lane.tags(),
                names.list()));
        var builder = new ProcessBuilder(command)
                .directory(target.getParent().toFile())
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(
                        Redirect.appendTo(home.resolve("target/test.log").toFile()));
        builder.environment()
                .put("MINOS_KNOSSOS", "off"); // No test may use the Knossos that a developer has installed.
        workers.add(builder.start());
    }

    void reportTo(Summary summary) throws IOException {
        summary.add(
                module + (lane.isIdle() ? " against oracles" : ""),
                batch.results(),
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos));
    }
}
