package io.minos.scenarios.scenario.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.cli.Main;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A shell beside an engine of the test's own, in namespaces from which no other engine can be reached. */
final class PrivateEngine implements AutoCloseable {
    private final Path directory;
    private final Process shell;
    private int scripts;

    PrivateEngine(Path directory) throws IOException {
        this(directory, "podman");
    }

    /** @param engine {@code podman} or {@code docker}, which scripts find in {@code $ENGINE} */
    PrivateEngine(Path directory, String engine) throws IOException {
        this(directory, List.of(Manual.ROOT.resolve(".ci/containers/engine").toString(), "--" + engine));
    }

    /** @param beside the command that runs its last argument beside an engine or a cluster */
    PrivateEngine(Path directory, List<String> beside) throws IOException {
        this.directory = directory;
        var builder = new ProcessBuilder(
                        Stream.concat(beside.stream(), Stream.of("bash")).toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("engine.out").toFile());
        builder.environment().put("ROOT", Manual.ROOT.toString());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment()
                .put(
                        "MINOS",
                        Path.of(System.getProperty("java.home"), "bin", "java")
                                + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData --enable-native-access=ALL-UNNAMED "
                                + "--sun-misc-unsafe-memory-access=allow " + Main.class.getName());
        shell = builder.start();
    }

    /** Runs a script of bash, which must end with this status, and returns what it printed. */
    String run(int status, String script) throws IOException {
        String name = "script-" + scripts++;
        Files.writeString(directory.resolve(name), script);
        shell.getOutputStream()
                .write("bash -e NAME >NAME.out 2>&1 </dev/null; echo $? >NAME.status\n"
                        .replace("NAME", name)
                        .getBytes(StandardCharsets.UTF_8));
        shell.getOutputStream().flush();
        Path ended = directory.resolve(name + ".status");
        Awaitility.await()
                .atMost(Duration.ofMinutes(6))
                .until(() -> ended.toFile().length() > 0 || !shell.isAlive());
        assertThat(ended).as(Files.readString(directory.resolve("engine.out"))).exists();
        String output = Files.readString(directory.resolve(name + ".out"));
        assertThat(ended).as(script + "\n" + output).hasContent(Integer.toString(status));
        return output;
    }

    @Override
    public void close() throws IOException {
        shell.getOutputStream().close();
        shell.onExit().completeOnTimeout(shell, 1, TimeUnit.MINUTES).join().destroyForcibly();
    }
}
