package io.minos.scenarios.run.ageing;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.Event;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.format.output.Secrets;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.node.NodeStates;
import io.minos.scenarios.scenario.Scenario;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * One file with all that a run needs to start from an aged store: the nodes' data, the requests that have made the old
 * keys, and a description.
 */
record KeptState(Path file, Description description) {
    static final String SUFFIX = ".zip";
    static final long BYTES_MAX = 512L << 20;

    private static final int FORMAT_VERSION = 1;
    private static final String DESCRIPTION = "state.json";
    private static final String FILES = "files.json";
    private static final ObjectMapper JSON = new ObjectMapper()
            .disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .setDefaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL));

    /**
     * What a cluster must have in common with the one that has left the files.
     *
     * @param store its name, without the version: a fixed build starts from the state of a finding
     * @param network all that decides which addresses the nodes have
     */
    record Layout(String store, List<String> nodes, String network, long diskBytes) {}

    /**
     * What a store has lived through.
     *
     * @param generation how many runs have aged it
     * @param valueBytes of its large values; 0 if it takes only plain ones
     * @param faults the families of fault under which those runs have written
     * @param hasLeftovers whether it still has the keys of their workloads, so that a run needs other names
     * @param hasSharedSet whether those include the elements of a set that has no name
     */
    record Life(
            int generation,
            int valueBytes,
            int restarts,
            List<String> faults,
            boolean hasLeftovers,
            boolean hasSharedSet) {}

    /** @param guarantees as a text, which is only compared */
    record Description(
            int formatVersion,
            Layout layout,
            List<Integer> ports,
            String addresses,
            String guarantees,
            Map<String, String> settings,
            Life life) {
        Description(Layout layout, NodeStates nodes, Scenario scenario, Life life) {
            this(
                    FORMAT_VERSION,
                    layout,
                    nodes.ports(),
                    nodes.addresses(),
                    scenario.promises().toString(),
                    masked(scenario.cluster().flags()),
                    life);
        }
    }

    /** @throws IOException one line, if the file is no kept state of this version of Minos */
    static KeptState read(Path file) throws IOException {
        try (var archive = new ZipFile(file.toFile())) {
            Description description = JSON.readValue(entry(archive, DESCRIPTION), Description.class);
            if (description == null || description.formatVersion() != FORMAT_VERSION) {
                throw new IOException("another version of Minos has written it");
            }
            return new KeptState(file, description);
        } catch (JsonProcessingException e) {
            throw new IOException("its " + DESCRIPTION + " is damaged", e);
        }
    }

    private static byte[] entry(ZipFile archive, String name) throws IOException {
        ZipEntry entry = archive.getEntry(name);
        if (entry == null) throw new IOException("it has no " + name);
        try (var in = new CheckedInputStream(archive.getInputStream(entry), new CRC32())) {
            byte[] bytes = in.readNBytes((int) (BYTES_MAX / 16));
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new IOException(name + " does not match its checksum");
            }
            return bytes;
        }
    }

    /** A state is passed around with its run. */
    private static Map<String, String> masked(Map<String, String> settings) {
        Map<String, String> masked = new TreeMap<>(settings);
        masked.replaceAll(Secrets::masked);
        return masked;
    }

    /** Writes the state of nodes that are down. */
    static KeptState write(Path file, Description description, Map<String, Path> directories, List<Event> opening)
            throws IOException {
        Path history = file.resolveSibling(file.getFileName() + ".jsonl");
        try (var archive = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file), 1 << 16))) {
            archive.setLevel(Deflater.NO_COMPRESSION);
            List<StateFiles.Entry> files = StateFiles.pack(directories, archive, BYTES_MAX);
            archive.putNextEntry(new ZipEntry(FILES));
            JSON.writeValue(archive, files);
            archive.putNextEntry(new ZipEntry(DESCRIPTION));
            JSON.writerWithDefaultPrettyPrinter().writeValue(archive, description);
            try (var writer = HistoryWriter.create(history, JSON.createObjectNode())) {
                opening.forEach(event -> writer.record(
                        event.process(),
                        event.node(),
                        event.type(),
                        event.f(),
                        event.said(),
                        event.error(),
                        event.facts()));
            }
            archive.putNextEntry(new ZipEntry(Reports.HISTORY));
            Files.copy(history, archive);
        } finally {
            Files.deleteIfExists(history);
        }
        return new KeptState(file, description);
    }

    /** Puts the files into the nodes' directories, and returns the events with which a run's history begins. */
    List<Event> restore(Map<String, Path> directories, boolean allocates) throws IOException {
        try (var archive = new ZipFile(file.toFile())) {
            List<Event> events = HistoryReader.read(file, new ByteArrayInputStream(entry(archive, Reports.HISTORY)))
                    .events();
            StateFiles.unpack(
                    List.of(JSON.readValue(entry(archive, FILES), StateFiles.Entry[].class)),
                    archive,
                    directories,
                    allocates);
            return events.subList(1, events.size());
        } catch (HarnessFailure | InvalidPathException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    Life life() {
        return description.life();
    }

    /** Returns the names of the settings in which a run differs from the one that has left this state. */
    Set<String> otherSettings(Map<String, String> settings) {
        Set<String> names = new TreeSet<>(settings.keySet());
        names.addAll(description.settings().keySet());
        Map<String, String> own = masked(description.settings());
        Map<String, String> other = masked(settings);
        names.removeIf(name -> Objects.equals(other.get(name), own.get(name)));
        return names;
    }
}
