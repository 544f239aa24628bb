package io.minos.checker.judge;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.HarnessFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Reads the JSON files that Minos writes, within limits that keep a file of another kind from filling the heap. */
public final class BoundedJson {
    private static final int BYTES_MAX = 64 << 20;
    private static final int TOKENS_MAX = 3_000_000;

    private BoundedJson() {}

    /** Returns the factory for a mapper that is given to {@link #read}. */
    public static JsonFactory factory() {
        return JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxDocumentLength(BYTES_MAX)
                        .maxTokenCount(TOKENS_MAX)
                        .build())
                .build();
    }

    /** @throws HarnessFailure if the file exceeds a limit, or holds only {@code null} */
    public static <T> T read(ObjectMapper json, Path file, Class<T> type) throws IOException {
        if (Files.size(file) > BYTES_MAX) {
            throw tooLarge(file);
        }
        try (InputStream in = Files.newInputStream(file)) {
            T value = json.readValue(in, type);
            if (value == null) {
                throw new HarnessFailure(file + " holds nothing but null.");
            }
            return value;
        } catch (StreamConstraintsException e) {
            throw tooLarge(file);
        } catch (JsonMappingException e) {
            if (e.getCause() instanceof StreamConstraintsException) {
                throw tooLarge(file);
            }
            throw e;
        }
    }

    private static HarnessFailure tooLarge(Path file) {
        return new HarnessFailure(String.format(
                Locale.ROOT,
                "%s exceeds a limit: %d MiB, %,d JSON tokens or %,d levels of nesting.",
                file,
                BYTES_MAX >> 20,
                TOKENS_MAX,
                StreamReadConstraints.DEFAULT_MAX_DEPTH));
    }
}
