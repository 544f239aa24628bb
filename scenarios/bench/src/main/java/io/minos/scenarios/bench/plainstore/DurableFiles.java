package io.minos.scenarios.bench.plainstore;

import static io.minos.scenarios.bench.plainstore.PlainJson.decode;
import static io.minos.scenarios.bench.plainstore.PlainJson.encode;
import static io.minos.scenarios.bench.plainstore.PlainJson.map;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/** A snapshot, and the log of the entries after it. A record is a length, a checksum and JSON. */
final class DurableFiles {
    private static final int HEADER_BYTES = 8;
    private static final int LOG_BYTES_MIN = 32 * 1024;

    private final Path snapshot;
    private final Path temporary;
    private final Path logFile;
    private final FileChannel directory;
    private final FileChannel log;

    DurableFiles(Path data) throws IOException {
        snapshot = data.resolve("snapshot");
        temporary = data.resolve("snapshot.tmp");
        logFile = data.resolve("log");
        directory = FileChannel.open(Files.createDirectories(data));
        log = FileChannel.open(logFile, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Returns the snapshot, if there is one, and then the log up to its first torn record. */
    List<Map<String, Object>> load() throws IOException {
        List<Map<String, Object>> records = new ArrayList<>();
        if (Files.exists(snapshot)) {
            read(snapshot, records);
            if (records.isEmpty()) throw new IOException("the snapshot is damaged");
        }
        read(logFile, records);
        return records;
    }

    void append(Map<String, Object> entry) throws IOException {
        write(log, entry);
        log.force(false);
    }

    boolean isLogLong() throws IOException {
        return log.size() > Math.max(LOG_BYTES_MIN, Files.size(snapshot));
    }

    void checkpoint(Map<String, Object> state) throws IOException {
        Files.deleteIfExists(temporary);
        try (var file = FileChannel.open(temporary, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            write(file, state);
            file.force(true);
        }
        Files.move(temporary, snapshot, StandardCopyOption.ATOMIC_MOVE);
        directory.force(true);
        log.truncate(0);
        log.force(true);
    }

    private static void write(FileChannel file, Map<String, Object> record) throws IOException {
        byte[] json = encode(record).getBytes(UTF_8);
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + json.length);
        bytes.putInt(json.length).putInt(checksum(json)).put(json).flip();
        while (bytes.hasRemaining()) file.write(bytes);
    }

    private static void read(Path file, List<Map<String, Object>> records) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        while (bytes.remaining() >= HEADER_BYTES) {
            int length = bytes.getInt();
            int checksum = bytes.getInt();
            if (length <= 0 || length > bytes.remaining()) return;
            byte[] json = new byte[length];
            bytes.get(json);
            if (checksum(json) != checksum) return;
            records.add(map(decode(new String(json, UTF_8))));
        }
    }

    private static int checksum(byte[] bytes) {
        var crc = new CRC32();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
