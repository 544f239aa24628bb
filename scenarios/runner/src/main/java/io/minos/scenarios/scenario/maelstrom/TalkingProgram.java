package io.minos.scenarios.scenario.maelstrom;

import io.minos.format.output.Artifacts;
import io.minos.nemesis.process.FileWatch;
import io.minos.nemesis.process.TiedProcess;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.logs.assertion.AssertionCollector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A program whose input and output are messages, one a line, and whose errors go to a log. Thread-safe. */
public final class TalkingProgram extends MessageChannel {
    private final TiedProcess process;

    private TalkingProgram(TiedProcess process) {
        super(process.root().getOutputStream(), process.root().getInputStream());
        this.process = process;
    }

    /** @param log gets what it prints on its standard error, after what is there */
    public static TalkingProgram start(List<String> command, Path log) throws IOException {
        return start(command, log, Path.of("").toAbsolutePath(), Map.of(), Optional.empty());
    }

    /** The same in another directory, with more environment variables, and with a watch for the files that it uses. */
    public static TalkingProgram start(
            List<String> command, Path log, Path directory, Map<String, String> variables, Optional<FileWatch> watch)
            throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectError(Artifacts.outputTo(log));
        builder.environment().putAll(variables);
        return new TalkingProgram(
                AssertionCollector.start(builder, log, ready -> TiedProcess.startWithInput(ready, watch)));
    }

    /** Returns the process that was started. */
    public Process process() {
        return process.root();
    }

    @Override
    public boolean isAlive() {
        return process.root().isAlive();
    }

    @Override
    public void kill() {
        process.root().destroyForcibly();
    }

    @Override
    String ending() throws IOException {
        return Waits.get(() -> process.root().waitFor(1, TimeUnit.SECONDS)
                ? "ended with exit status " + process.root().exitValue()
                : "ended its output");
    }

    /** Ends it, with all that came of it. */
    @Override
    void end() throws IOException {
        process.end();
    }
}
