package io.minos.scenarios.logs.assertion;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Follows one growing file of assertions. It is not thread-safe. */
final class SdkFile {
    private static final int LINE_BYTES_MAX = 16 << 20;
    private static final int CHUNK_BYTES = 1 << 16;
    /** glibc writes multiples of this until the program flushes or exits. */
    private static final int BLOCK_BYTES = 4096;
    /** The C++ SDK never flushes up to 0.4.5, and has no buffer in 0.5.1. */
    private static final Pattern NEVER_FLUSHES = Pattern.compile("0\\.([0-3]\\.\\d+|4\\.[0-5])");

    private final Path path;
    private final String source;
    private final boolean ofSdk;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private long offset;
    private boolean cpp;
    private boolean otherLanguage;
    private boolean neverFlushes;

    /** @param ofSdk false for a file that may hold anything else beside assertions */
    SdkFile(Path path, String source, boolean ofSdk) {
        this.path = path;
        this.source = source;
        this.ofSdk = ofSdk;
    }

    void read(SdkLines lines) throws IOException {
        long size = ofSdk ? Files.size(path) : path.toFile().length();
        if (size < offset) {
            if (ofSdk) {
                lines.problem(source, "truncated its file of assertions");
            }
            offset = 0;
            line.reset();
        }
        while (offset < size) {
            byte[] chunk = nextChunk();
            if (chunk.length == 0) {
                return;
            }
            offset += chunk.length;
            for (byte next : chunk) {
                if (next == '\n') {
                    passLine(lines, true);
                    line.reset();
                } else if (line.size() < LINE_BYTES_MAX) {
                    line.write(next);
                }
            }
        }
    }

    private byte[] nextChunk() throws IOException {
        try (InputStream input = Files.newInputStream(path, LinkOption.NOFOLLOW_LINKS)) {
            input.skipNBytes(offset);
            return input.readNBytes(CHUNK_BYTES);
        }
    }

    /** Passes on what follows the last line break. */
    void passLine(SdkLines lines, boolean whole) {
        String text = line.toString(StandardCharsets.UTF_8);
        if (ofSdk || text.contains(SdkLines.ASSERT)) {
            lines.accept(source, text, whole, this::announced);
        }
    }

    private void announced(JsonNode sdk) {
        if (sdk.at("/language/name").asText().equals("C++")) {
            cpp = true;
            neverFlushes |=
                    NEVER_FLUSHES.matcher(sdk.path("sdk_version").asText()).matches();
        } else {
            otherLanguage = true;
        }
    }

    boolean isEmpty() {
        return offset == 0;
    }

    /** The SDKs for Go, Java, Python and Rust write each line at once. */
    boolean isKnownUnbuffered() {
        return otherLanguage && !cpp;
    }

    /** A script may succeed although it has killed the writer, so the file's end counts as well as the exit. */
    boolean mayLackBuffer(boolean exitedCleanly) {
        boolean torn = line.size() > 0;
        boolean wholeBlocks = offset % BLOCK_BYTES == 0;
        return neverFlushes ? torn || wholeBlocks || !exitedCleanly : torn && (cpp || wholeBlocks);
    }
}
