package io.minos.scenarios.bench.detection;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.minos.reports.Reports;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The benchmark's directory: a ledger for each method and subject, and the table of them all. Thread-safe. */
final class DetectionDirectory implements AutoCloseable {
    static final String MARKDOWN = "detection.md";
    static final String TABLE = "detection.json";
    static final String LEDGER = "ledger.json";
    private static final String LOCK = "detection.lock";
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(SerializationFeature.INDENT_OUTPUT)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    private final Path root;
    private final FileChannel lock;
    private final Map<String, HuntLedger> ledgers = new TreeMap<>();

    private DetectionDirectory(Path root, FileChannel lock) {
        this.root = root;
        this.lock = lock;
    }

    /** @throws ScenarioException the directory is in use, holds something else, or has a damaged ledger */
    static DetectionDirectory open(Path root) throws IOException {
        DetectionDirectory directory = new DetectionDirectory(root.toAbsolutePath(), lock(root));
        try {
            for (Path method : FileTrees.entries(directory.root)) {
                for (Path subject : FileTrees.entries(method)) {
                    if (Files.exists(subject.resolve(LEDGER))) {
                        directory.load(subject.resolve(LEDGER));
                    }
                }
            }
            return directory;
        } catch (IOException | RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    private static FileChannel lock(Path root) throws IOException {
        FileChannel channel;
        try (Stream<Path> entries = Files.list(Files.isDirectory(root) ? root : Files.createDirectories(root))) {
            if (!Files.exists(root.resolve(LOCK)) && entries.findAny().isPresent()) {
                throw new ScenarioException(
                        root + " holds other files; give --out a new directory, or one of this benchmark");
            }
            channel = FileChannel.open(root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new ScenarioException("cannot write to the directory " + root + "; give another --out");
        }
        try {
            if (channel.tryLock() != null) {
                return channel;
            }
        } catch (OverlappingFileLockException e) {
            // This process holds the lock.
        }
        channel.close();
        throw new ScenarioException("another benchmark is running in " + root + "; let it end, or give another --out");
    }

    private void load(Path file) throws IOException {
        HuntLedger ledger;
        try {
            ledger = JSON.readValue(file.toFile(), HuntLedger.class);
        } catch (JsonProcessingException e) {
            ledger = null;
        }
        if (ledger == null || !root.resolve(ledger.directory()).equals(file.getParent())) {
            throw new ScenarioException(
                    file + " is damaged or was moved; remove its directory to begin that hunt again");
        }
        DetectionSubject subject = ledger.subject();
        ledgers.put(
                ledger.directory(),
                ledger.withRuns(ledger.runs().stream()
                        .map(run -> run.recognisedAgain(root, subject))
                        .toList()));
    }

    Path root() {
        return root;
    }

    synchronized List<HuntLedger> ledgers() {
        return List.copyOf(ledgers.values());
    }

    /** Gives the subject a ledger, unless it has one. */
    synchronized void enter(SearchMethod method, DetectionSubject subject) throws IOException {
        HuntLedger empty = HuntLedger.empty(method, subject);
        write(Objects.requireNonNullElse(ledgers.get(empty.directory()), empty).withSubject(subject));
    }

    /** Stores the ledger and brings the table up to date. Each file is replaced whole or not at all. */
    synchronized void save(HuntLedger ledger) throws IOException {
        write(ledger);
        writeTable();
    }

    synchronized DetectionTable writeTable() throws IOException {
        DetectionTable table = DetectionTable.of(ledgers());
        Reports.replace(root.resolve(TABLE), JSON.writeValueAsString(table) + "\n");
        Reports.replace(root.resolve(MARKDOWN), table.markdown());
        return table;
    }

    private void write(HuntLedger ledger) throws IOException {
        Path directory = Files.createDirectories(root.resolve(ledger.directory()));
        Reports.replace(directory.resolve(LEDGER), JSON.writeValueAsString(ledger) + "\n");
        ledgers.put(ledger.directory(), ledger);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
