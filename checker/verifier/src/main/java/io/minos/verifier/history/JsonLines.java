package io.minos.verifier.history;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** The values of a file in JSON Lines, which may be compressed by gzip. */
public final class JsonLines implements Iterator<JsonNode>, Closeable {
    private static final ObjectReader TREES = new ObjectMapper().readerFor(JsonNode.class);
    private static final int BUFFER_BYTES = 1 << 16;

    private final JsonParser parser;
    private final String subject;
    private @Nullable JsonNode ahead;

    /** @param subject what messages call the stream */
    public JsonLines(InputStream stream, String subject) throws IOException {
        this.parser = TREES.createParser(stream);
        this.subject = subject;
    }

    /** @param subject what messages call the file */
    public static JsonLines open(Path file, String subject) throws IOException {
        InputStream stream = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
        try {
            stream.mark(2);
            boolean isCompressed = (stream.read() | stream.read() << Byte.SIZE) == GZIPInputStream.GZIP_MAGIC;
            stream.reset();
            return new JsonLines(isCompressed ? new GZIPInputStream(stream, BUFFER_BYTES) : stream, subject);
        } catch (IOException e) {
            stream.close();
            throw e;
        }
    }

    /** @throws Rejection if the next line is not JSON */
    @Override
    public boolean hasNext() {
        try {
            if (ahead == null && parser.nextToken() != null) ahead = TREES.readTree(parser);
            return ahead != null;
        } catch (JsonProcessingException e) {
            throw new Rejection(subject + " is cut off or is not JSON, at line "
                    + parser.currentLocation().getLineNr());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public JsonNode next() {
        JsonNode value = hasNext() ? ahead : null;
        if (value == null) throw new NoSuchElementException();
        ahead = null;
        return value;
    }

    @Override
    public void close() throws IOException {
        parser.close();
    }
}
