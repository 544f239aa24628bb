package io.minos.scenarios.scenario.workload;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.HarnessFailure;
import io.minos.scenarios.logs.LastError;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The temporary files of a model's or a checker's program, and how its output is read. */
final class ProgramFiles implements Closeable {
    private static final ObjectMapper JSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final String ERRORS = "errors";

    private final Map<String, Path> files = new ConcurrentHashMap<>();

    Path named(String name) throws IOException {
        if (!files.containsKey(name)) files.put(name, Files.createTempFile("minos-" + name, null));
        return files.get(name);
    }

    /** Returns the file for the program's standard error. */
    Path errors() throws IOException {
        return named(ERRORS);
    }

    /** Returns a failure that quotes the program's standard error. */
    HarnessFailure failure(List<String> command, @Nullable String predicate) {
        Path errors = files.get(ERRORS);
        return new HarnessFailure(String.join(" ", command) + " " + predicate
                + (errors == null || errors.toFile().length() == 0 ? "" : ": " + LastError.of(errors)));
    }

    /** Parses a line of output, or throws an {@link IllegalArgumentException} with a clause about it. */
    static JsonNode parse(String line, Predicate<JsonNode> isComplete, String needs) {
        try {
            JsonNode json = JSON.readTree(line);
            if (isComplete.test(json)) return json;
        } catch (JsonProcessingException e) {
            // The complaint below serves both cases.
        }
        throw new IllegalArgumentException("is not a JSON object with " + needs);
    }

    @Override
    public void close() throws IOException {
        for (Path file : files.values()) {
            Files.deleteIfExists(file);
        }
    }
}
