package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.node.Eventually;
import io.minos.node.wal.chronicle.ChildJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs etcd or the node with the same flags, and etcdctl beside them. Closing it kills all of its processes. */
final class ServerProcesses implements AutoCloseable {
    static final List<String> ETCD = List.of("etcd");
    static final List<String> NODE = ChildJvm.command(Main.class);

    private final Path dir;
    private final List<String> prefix;
    private final Map<String, Process> processes = new TreeMap<>();

    /** @param prefix is put before each command, for example to enter a namespace */
    ServerProcesses(Path parent, List<String> prefix) throws IOException {
        this.dir = Files.createTempDirectory(parent, "run");
        this.prefix = prefix;
    }

    /** Returns the program's path, or skips the test. */
    static String require(String program) {
        Optional<Path> found = Arrays.stream((System.getenv("PATH") + ":/usr/sbin").split(":"))
                .map(place -> Path.of(place, program))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(found.isPresent(), program + " is not on the PATH");
        return found.get().toString();
    }

    /** @param flags are separated by spaces */
    void start(List<String> server, String name, String flags) throws IOException {
        List<String> command = new ArrayList<>(server);
        command.addAll(List.of("--name=" + name, "--data-dir=" + dataDir(name)));
        command.addAll(List.of(flags.split(" ")));
        run(name, command);
    }

    Process run(String name, List<String> command) throws IOException {
        kill(name);
        var builder = new ProcessBuilder(
                Stream.concat(prefix.stream(), command.stream()).toList());
        builder.environment().keySet().removeIf(key -> key.matches("ETCD.*|(?i).*_proxy"));
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(dir.resolve(name + ".log").toFile())
                .start();
        processes.put(name, process);
        return process;
    }

    /** Returns the exit code and the output. */
    String etcdctl(int api, String endpoint, String arguments) throws IOException, InterruptedException {
        String line = "env ETCDCTL_API=" + api + " etcdctl --endpoints=" + endpoint
                + (api == 2 ? " --no-sync --timeout=20s --total-timeout=20s " : " --command-timeout=20s ") + arguments;
        run("etcdctl", List.of(line.split(" ")));
        return exitCode("etcdctl") + " " + log("etcdctl");
    }

    /** Waits until the members have published their URLs, and returns their IDs, names and URLs. */
    String members(String endpoint, int count) {
        return Eventually.await()
                .pollInterval(Duration.ofMillis(100))
                .until(
                        () -> etcdctl(3, endpoint, "member list -w fields").replaceAll("\"RaftTerm.*", ""),
                        list -> list.lines()
                                        .filter(line -> line.startsWith("\"ClientURL\""))
                                        .count()
                                == count);
    }

    int exitCode(String name) throws InterruptedException {
        assertThat(processes.get(name).waitFor(60, TimeUnit.SECONDS))
                .as("%s exits", name)
                .isTrue();
        return processes.get(name).exitValue();
    }

    void awaitLog(String name, String text) throws IOException {
        Eventually.await()
                .pollInterval(Duration.ofMillis(50))
                .until(() -> !processes.get(name).isAlive() || log(name).contains(text));
        assertThat(log(name)).contains(text);
    }

    String log(String name) throws IOException {
        return new String(Files.readAllBytes(dir.resolve(name + ".log")), StandardCharsets.UTF_8);
    }

    Path dataDir(String name) {
        return dir.resolve(name);
    }

    void kill(String name) {
        if (processes.containsKey(name)) {
            processes
                    .get(name)
                    .destroyForcibly()
                    .onExit()
                    .orTimeout(30, TimeUnit.SECONDS)
                    .join();
        }
    }

    @Override
    public void close() {
        processes.keySet().forEach(this::kill);
    }
}
