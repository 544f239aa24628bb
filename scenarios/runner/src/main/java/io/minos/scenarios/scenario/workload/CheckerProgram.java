package io.minos.scenarios.scenario.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.history.Event;
import io.minos.checker.workload.HistoryChecker;
import io.minos.format.output.Artifacts;
import io.minos.nemesis.process.TiedProcess;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A checker in any language: a program that reads a line of JSON for each operation, and prints one for each violation. */
final class CheckerProgram implements HistoryChecker<CustomAction>, Closeable {
    private static final long OUTPUT_BYTES_MAX = 16 << 20;
    private static final int LINE_SHOWN_MAX = 120;
    private static final long POLL_MILLIS = 50;

    private final List<String> command;
    private final Path directory;
    private final ProgramFiles files = new ProgramFiles();
    private volatile @Nullable TiedProcess process;

    CheckerProgram(List<String> command, Path directory) {
        this.command = command;
        this.directory = directory;
    }

    @Override
    public List<Violation> check(List<Entry<CustomAction>> history) {
        try {
            Path input = Files.write(
                    files.named("history"),
                    history.stream().map(CheckerProgram::line).toList());
            Path output = files.named("violations");
            int status = run(input, output);
            List<Violation> violations = new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank())
                    .map(this::violation)
                    .toList();
            if (status != 0 && violations.isEmpty()) throw files.failure(command, "ended with exit status " + status);
            return violations;
        } catch (IOException e) {
            throw files.failure(command, "cannot be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw files.failure(command, "was interrupted");
        }
    }

    /** The check interrupts this wait at its time limit. */
    private int run(Path input, Path output) throws IOException, InterruptedException {
        TiedProcess started = TiedProcess.start(new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectInput(input.toFile())
                .redirectOutput(output.toFile())
                .redirectError(Artifacts.outputTo(files.errors())));
        process = started;
        try {
            boolean ended;
            do {
                ended = started.root().waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
                if (Files.size(output) > OUTPUT_BYTES_MAX) throw files.failure(command, "printed more than 16 MiB");
            } while (!ended);
            return started.root().exitValue();
        } finally {
            started.end();
        }
    }

    private static String line(Entry<CustomAction> entry) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("index", entry.index())
                .put("completed", entry.type() == Event.Type.INFO ? null : (Long) entry.completed())
                .put("process", entry.process())
                .put("node", entry.node())
                .put("type", entry.type().name().toLowerCase(Locale.ROOT))
                .put("final", entry.isFinal())
                .put("f", entry.request().name())
                .put("key", entry.key());
        json.set("value", entry.request().value());
        return json.set("result", entry.result()).toString();
    }

    private Violation violation(String line) {
        try {
            JsonNode json = ProgramFiles.parse(
                    line,
                    one -> one.path("kind").isTextual()
                            && one.path("message").isTextual()
                            && one.path("operations").valueStream().allMatch(JsonNode::isIntegralNumber),
                    "kind, message and the indices of operations");
            return new Violation(
                    json.get("kind").asText(),
                    json.get("message").asText(),
                    json.path("operations").valueStream().map(JsonNode::asLong).toList());
        } catch (IllegalArgumentException e) {
            throw files.failure(
                    command, "printed \"" + CustomJson.brief(line, LINE_SHOWN_MAX) + "\", which " + e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        try (files) {
            TiedProcess last = process;
            if (last != null) last.end();
        }
    }
}
