package io.minos.scenarios.scenario.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.workload.NondeterministicModel;
import io.minos.scenarios.scenario.maelstrom.TalkingProgram;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A model in any language: a program that prints its initial state, and then answers each step with a line of JSON. */
final class ModelProgram implements NondeterministicModel<JsonNode, CustomAction>, Closeable {
    /** The check gives up on a step much sooner. */
    private static final Duration WAIT_MAX = Duration.ofMinutes(5);

    private static final Duration SURPLUS_WAIT = Duration.ofMillis(50);
    private static final String STATE = "state";
    private static final String RESULT = "result";

    private final List<String> command;
    private final Path directory;
    private final ProgramFiles files = new ProgramFiles();
    private final Set<String> operationsSeen = new HashSet<>();
    private volatile @Nullable TalkingProgram program;
    private JsonNode initial = NullNode.getInstance();

    /** Starts nothing yet. */
    ModelProgram(List<String> command, Path directory) {
        this.command = command;
        this.directory = directory;
    }

    @Override
    public JsonNode initial() {
        try {
            running();
            return initial;
        } catch (IOException | IllegalArgumentException e) {
            throw files.failure(command, e.getMessage());
        }
    }

    @Override
    public Collection<JsonNode> next(JsonNode state, CustomAction operation, @Nullable JsonNode result) {
        JsonNode step = step(state, operation, result);
        if (!step.has(STATE)) return step.get("states").valueStream().toList();
        return result == null || CustomJson.matches(step.get(RESULT), result) ? List.of(step.get(STATE)) : List.of();
    }

    @Override
    public Optional<JsonNode> expected(JsonNode state, CustomAction operation) {
        return Optional.of(step(state, operation, null))
                .filter(step -> step.has(STATE))
                .map(step -> CustomJson.of(step.get(RESULT)));
    }

    private JsonNode step(JsonNode state, CustomAction operation, @Nullable JsonNode result) {
        ObjectNode request = JsonNodeFactory.instance.objectNode().put("f", operation.name());
        request.set(STATE, state);
        request.set("value", operation.value());
        if (result != null) request.set(RESULT, result);
        try {
            TalkingProgram running = running();
            JsonNode step = required(running.exchange(
                    request.toString(),
                    WAIT_MAX,
                    line -> ProgramFiles.parse(
                            line, ModelProgram::isStep, "just state and result, or just a list of states")));
            // One line too many would shift all later answers to the wrong steps.
            if (running.next(operationsSeen.add(operation.name()) ? SURPLUS_WAIT : Duration.ZERO, line -> line)
                    .isPresent()) {
                throw new IOException("printed more than one line for a step");
            }
            return step;
        } catch (IOException | IllegalArgumentException e) {
            throw files.failure(command, e.getMessage());
        }
    }

    private static boolean isStep(JsonNode json) {
        return json.path("states").isArray()
                ? json.size() == 1
                : json.size() == 2 && json.has(STATE) && json.has(RESULT);
    }

    /** A program that has crashed on a corrupted result is started again. */
    private TalkingProgram running() throws IOException {
        TalkingProgram running = program;
        if (running == null || !running.isAlive()) {
            if (running != null) running.close();
            running = TalkingProgram.start(
                    command, files.errors(), directory, Map.of("PYTHONUNBUFFERED", "1"), Optional.empty());
            program = running;
            initial = required(running.next(
                            WAIT_MAX,
                            line -> ProgramFiles.parse(line, first -> first.has(STATE), "the initial state as state")))
                    .get(STATE);
        }
        return running;
    }

    private static JsonNode required(Optional<JsonNode> answer) throws IOException {
        return answer.orElseThrow(() -> new IOException("printed nothing"));
    }

    @Override
    public void close() throws IOException {
        try (files) {
            TalkingProgram running = program;
            if (running != null) running.close();
        }
    }
}
