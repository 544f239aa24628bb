package io.minos.nemesis.canary;

import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A throwaway process that responds to each line of its input with one line, and ends with its input. */
final class CanaryProcess implements AutoCloseable {
    /** No canary waits this long unless its mechanism is broken, however busy the machine is. */
    static final Duration WITHIN = Duration.ofSeconds(30);

    private final Process process;

    CanaryProcess(List<String> command) throws IOException {
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().removeIf(name -> name.matches("PERL.*|.*JAVA_(TOOL_)?OPTIONS"));
        process = builder.start();
    }

    long pid() {
        return process.pid();
    }

    void send(String request) throws IOException {
        process.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    boolean hasResponse() {
        try {
            return process.inputReader(StandardCharsets.UTF_8).ready();
        } catch (IOException closed) {
            return false;
        }
    }

    /** Waits until there is a response, or until none can come any more. */
    boolean awaitResponse(BooleanSupplier isHopeless) {
        Deadline.await(WITHIN, () -> hasResponse() || !process.isAlive() || isHopeless.getAsBoolean());
        return hasResponse();
    }

    String response() throws IOException {
        Canary.require(awaitResponse(() -> false), "the canary's process does not respond");
        return String.valueOf(process.inputReader(StandardCharsets.UTF_8).readLine());
    }

    String call(String request) throws IOException {
        send(request);
        return response();
    }

    boolean endsWithin(Duration time) {
        return Deadline.await(time, () -> !process.isAlive());
    }

    void kill() {
        process.destroyForcibly();
        endsWithin(WITHIN);
    }

    @Override
    public void close() {
        kill();
    }
}
