package io.minos.scenarios.internal.assertion;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The file to which one process and its children write their assertions. It is not thread-safe.
 *
 * <p>The SDKs for Go, Python and Rust truncate the file when they start, so the second program of a script would erase
 * what the first has found. The file is therefore renamed as soon as it appears: its writer keeps the descriptor, and
 * the next program creates a new file.
 */
final class SdkOutput {
    /** A writer that opens the file for each line, as Java's SDK does, would otherwise make files without end. */
    static final int RENAMES_MAX = 200;

    private static final int LINE_BYTES_MAX = 16 << 20;
    private static final int CHUNK_BYTES = 1 << 16;

    private final Path file;
    private final String source;
    private final List<Part> parts = new ArrayList<>();

    SdkOutput(Path file, String source) {
        this.file = file;
        this.source = source;
    }

    /** Passes on what is new. After the {@code last} call, the files are gone. */
    void read(SdkLines lines, boolean last) {
        try {
            if (parts.size() <= RENAMES_MAX && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                parts.add(new Part(parts.size() == RENAMES_MAX ? file
                        : Files.move(file, Path.of(file + "." + parts.size()))));
            }
            for (Part part : parts) {
                part.read(lines);
                if (last) {
                    part.endLine(lines, false);
                    Files.delete(part.path);
                }
            }
        } catch (IOException e) {
            lines.problem(source, "wrote a file that cannot be read: " + e.getMessage());
        }
    }

    private final class Part {
        private final Path path;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private long offset;

        Part(Path path) {
            this.path = path;
        }

        void read(SdkLines lines) throws IOException {
            long size = Files.size(path);
            if (size < offset) {
                lines.problem(source, "truncated its file of assertions");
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
                        endLine(lines, true);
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

        void endLine(SdkLines lines, boolean whole) {
            lines.accept(source, line.toString(StandardCharsets.UTF_8), whole);
            line.reset();
        }
    }
}
