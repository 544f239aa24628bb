package io.minos.scenarios.cli.maelstrom;

import io.minos.scenarios.run.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Jepsen's options for the nodes of a test, which Maelstrom inherits. */
final class MaelstromNodeOptions {
    private static final List<String> DEFAULT_NAMES = List.of("n1", "n2", "n3", "n4", "n5");
    private static final int FILE_BYTES_MAX = 1 << 20;

    @Option(
            names = "--node-count",
            paramLabel = "N",
            description = "Number of nodes, named n0, n1 and so on. Overrides the other node options (default: five "
                    + "nodes, n1 to n5).")
    private @Nullable Integer count;

    @Option(
            names = {"-n", "--node"},
            paramLabel = "NAME",
            description = "Name of one node. Repeat it for each node.")
    private List<String> single = List.of();

    @Option(names = "--nodes", paramLabel = "NAMES", description = "Comma-separated node names.")
    private @Nullable String list;

    @Option(names = "--nodes-file", paramLabel = "FILE", description = "File of node names, one per line.")
    private @Nullable Path file;

    /** Maelstrom uses no SSH, and so accepts these and ignores them too. */
    @Option(
            names = {"--username", "--ssh-private-key", "--password"},
            hidden = true)
    private List<String> sshSettings = List.of();

    @Option(
            names = {"--no-ssh", "--strict-host-key-checking", "--leave-db-running", "--logging-json"},
            hidden = true)
    private boolean[] flagsWithoutEffect = {};

    /** @throws ScenarioException if there are none, or their file cannot be read */
    List<String> names() {
        if (count != null) {
            if (count < 1) throw new ScenarioException("--node-count must be positive, not " + count);
            return MaelstromProgram.numbered(0, count);
        } else if (list != null && list.matches("\\d+")) {
            throw new ScenarioException(
                    "--nodes takes names here, as in Maelstrom; for " + list + " nodes write --node-count " + list);
        }
        List<String> names = new ArrayList<>(file == null ? List.of() : read(file));
        if (list != null) names.addAll(List.of(list.split(",\\s*", -1)));
        names.addAll(single);
        return names.isEmpty() && file == null ? DEFAULT_NAMES : names;
    }

    private static List<String> read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] text = in.readNBytes(FILE_BYTES_MAX + 1);
            if (text.length > FILE_BYTES_MAX) {
                throw new ScenarioException("--nodes-file " + file + " is larger than 1 MiB");
            }
            return new String(text, StandardCharsets.UTF_8)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .toList();
        } catch (IOException e) {
            throw new ScenarioException("--nodes-file " + file + " cannot be read");
        }
    }
}
