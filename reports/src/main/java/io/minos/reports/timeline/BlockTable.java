package io.minos.reports.timeline;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes rows in blocks, of which only one is in memory. Block N of table T becomes three parts:
 *
 * <ul>
 *   <li>{@code T-columns-N}, which the page decodes when it opens: a line of JSON with the number of rows and the names
 *       that they refer to, then eight variable-length integers for each row;
 *   <li>{@code T-words-N}, decoded on demand: a line of JSON for each row;
 *   <li>{@code T-lines-N}, decoded on demand: a line for each row, with its raw lines separated by carriage returns.
 * </ul>
 */
final class BlockTable {
    static final ObjectMapper JSON = new ObjectMapper();
    private static final int BLOCK_ROWS_MAX = 4096;
    private static final int BLOCK_BYTES_MAX = 2 << 20;

    /** The order is that of the page's scripts. An {@code EVENT} has no duration: a watch response or a log line. */
    enum Ending {
        OK,
        FAIL,
        INFO,
        EVENT
    }

    /** @param index of the invocation; {@code endIndex} is that of the completion */
    record Row(
            long index,
            long endIndex,
            long startNanos,
            long endNanos,
            String process,
            String node,
            String kind,
            Ending ending) {}

    private final String name;
    private final PartSpool eager;
    private final PartSpool lazy;
    private final Map<String, Integer> names = new LinkedHashMap<>();
    private final ByteArrayBuilder columns = new ByteArrayBuilder();
    private final ByteArrayBuilder words = new ByteArrayBuilder();
    private final ByteArrayBuilder lines = new ByteArrayBuilder();
    private final JsonGenerator wordsJson;
    private long rows;
    private int blocks;
    private int blockRows;
    private long lastNanos;
    private long lastIndex;

    BlockTable(String name, PartSpool eager, PartSpool lazy) throws IOException {
        this.name = name;
        this.eager = eager;
        this.lazy = lazy;
        this.wordsJson = JSON.createGenerator(words).setRootValueSeparator(null);
    }

    /** @param rowWords strings, longs, nulls and lists of these */
    void add(Row row, List<?> rowWords, byte[]... rawLines) {
        signed(row.endNanos() - lastNanos);
        unsigned(row.endNanos() - row.startNanos());
        signed(row.endIndex() - lastIndex);
        unsigned(row.endIndex() - row.index());
        name(row.process());
        name(row.node());
        name(row.kind());
        unsigned(row.ending().ordinal());
        lastNanos = row.endNanos();
        lastIndex = row.endIndex();
        try {
            json(rowWords);
            wordsJson.writeRaw('\n');
            for (int i = 0; i < rawLines.length; i++) {
                if (i > 0) lines.append('\r');
                lines.write(rawLines[i]);
            }
            lines.append('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        rows++;
        if (++blockRows == BLOCK_ROWS_MAX || lines.size() + words.size() >= BLOCK_BYTES_MAX) endBlock();
    }

    private void json(@Nullable Object value) throws IOException {
        if (value instanceof List<?> list) {
            wordsJson.writeStartArray();
            for (Object item : list) json(item);
            wordsJson.writeEndArray();
        } else if (value instanceof Long number) {
            wordsJson.writeNumber(number);
        } else {
            wordsJson.writeString((String) value);
        }
    }

    private void name(String text) {
        unsigned(names.computeIfAbsent(KeyAccesses.shortened(text), absent -> names.size()));
    }

    private void signed(long number) {
        unsigned(number << 1 ^ number >> 63);
    }

    private void unsigned(long number) {
        long rest = number;
        for (; rest >>> 7 != 0; rest >>>= 7) {
            columns.append((int) (rest & 0x7f | 0x80));
        }
        columns.append((int) rest);
    }

    /** Writes the rows that are still in memory. */
    void endBlock() {
        if (blockRows == 0) return;
        try (ByteArrayBuilder head = new ByteArrayBuilder()) {
            wordsJson.flush();
            head.write(JSON.writeValueAsBytes(List.of(blockRows, names.keySet())));
            head.append('\n');
            head.write(columns.toByteArray());
            eager.add(name + "-columns-" + blocks, head.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        lazy.add(name + "-words-" + blocks, words.toByteArray());
        lazy.add(name + "-lines-" + blocks, lines.toByteArray());
        List.of(columns, words, lines).forEach(ByteArrayBuilder::reset);
        names.clear();
        blocks++;
        blockRows = 0;
        lastNanos = 0;
        lastIndex = 0;
    }

    long rows() {
        return rows;
    }

    int blocks() {
        return blocks;
    }
}
