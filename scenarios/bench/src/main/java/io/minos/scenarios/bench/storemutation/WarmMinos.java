package io.minos.scenarios.bench.storemutation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.threads.Deadline;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A {@link CommandLoop} of some Minos. A new JVM for each run would take more processor time than the run. */
final class WarmMinos implements AutoCloseable {
    private static final Duration COMMAND_MAX = Duration.ofMinutes(5);

    private final ProcessBuilder builder;
    private @Nullable Process process;

    WarmMinos(Path checkout, Path directory) throws IOException {
        Path jars = checkout.resolve("scenarios/target/lib");
        Path loop = directory.resolve(CommandLoop.class.getName().replace('.', '/') + ".class");
        Files.createDirectories(loop.getParent());
        Files.write(loop, StoreBuilds.resource(loop.getFileName().toString()));
        // An older Minos needs minos.untilEvidence to go on with a load until it has its evidence.
        builder = new ProcessBuilder(JavaCommand.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:ReservedCodeCacheSize=240m",
                        "-XX:+UseSerialGC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+DisplayVMOutputToStderr",
                        "-Xlog:disable",
                        "-Dminos.home=" + checkout,
                        "-Dminos.untilEvidence=true",
                        "-cp",
                        directory + ":" + jars + "/*",
                        CommandLoop.class.getName()))
                .redirectError(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("errors.log").toFile()));
    }

    /** Returns the exit code, or nothing if Minos died or had to be ended. */
    OptionalInt execute(Path console, List<String> arguments, BooleanSupplier shouldEnd)
            throws IOException, InterruptedException {
        if (process == null) process = builder.start();
        Files.writeString(console, "");
        process.outputWriter(UTF_8)
                .append(console + "\0" + String.join("\0", arguments) + "\n")
                .flush();
        BufferedReader codes = process.inputReader(UTF_8);
        Deadline deadline = Deadline.after(COMMAND_MAX);
        while (!process.waitFor(100, TimeUnit.MILLISECONDS) && !deadline.hasPassed()) {
            if (codes.ready()) return OptionalInt.of(Integer.parseInt(codes.readLine()));
            if (shouldEnd.getAsBoolean()) break;
        }
        close();
        return OptionalInt.empty();
    }

    /** Minos leaves no nodes or mounts behind, even if it is killed. */
    @Override
    public void close() {
        if (process == null) return;
        process.destroy();
        process.onExit().completeOnTimeout(process, 20, TimeUnit.SECONDS).join().destroyForcibly();
        process = null;
    }
}
