package io.minos.scenarios.cluster;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Contents;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.process.Exec;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A cluster of one node on this machine that is made from a backup, and lives until it is read.
 *
 * @param directory made for it; only the node's log stays
 */
record RestoredNode(StoreProgram program, Path directory) {
    private static final String NAME = "restored";
    private static final Duration WITHIN = Duration.ofSeconds(60);
    private static final int ATTEMPTS = 5;

    Contents.Restored from(Operators cluster, String node) throws IOException {
        Optional<String> missing = program.missing(Capability.BACKUPS);
        if (missing.isPresent()) {
            throw new IOException("restoring " + missing.get());
        }
        Path files = Files.createDirectories(directory.toAbsolutePath().resolve("files"));
        try {
            Path backup = files.resolve("backup.db");
            Contents original = backUp(cluster, node, backup);
            NodeAddress address = Addresses.free(program, 1).get(0);
            var place = new NodePlace(
                    NAME,
                    files.resolve("data"),
                    address.peers(),
                    address.client(),
                    Map.of(NAME, address.peers()),
                    OptionalLong.empty());
            Exec.Result said = Exec.ask(
                    Stream.concat(program.restoreTool().stream(), program.restoreArguments(backup, place).stream())
                            .toList(),
                    Duration.ofSeconds((int) WITHIN.toSeconds()));
            if (!said.succeeded()) {
                throw new IOException(String.join(" ", program.restoreTool()) + " failed: "
                        + said.text().strip().replaceAll("\\s*\\R\\s*", "; "));
            }
            return new Contents.Restored(original, read(place, original.revision()));
        } finally {
            FileTrees.delete(files);
        }
    }

    /** Returns what the node held just before. If the load has compacted that revision by the end, the backup may rightly lack it, and another is taken. */
    private static Contents backUp(Operators cluster, String node, Path backup) throws IOException {
        for (int attempt = 1; ; attempt++) {
            Contents before = cluster.contents(node, Long.MAX_VALUE);
            cluster.backUp(node, backup);
            try {
                cluster.contents(node, before.revision());
                return before;
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private Contents read(NodePlace place, long revision) throws IOException {
        var start = new StartLine(place, program, Map.of());
        var process = new NodeProcess(
                NAME,
                start::words,
                program.withheld(System.getenv().keySet()),
                directory.resolve(NAME + RunLogs.SUFFIX),
                (status, wanted) -> {});
        Journal unrecorded =
                (node, client, operation) -> client.perform(operation); // the history is that of the other cluster
        try (StoreNodes alone = program.nodes(List.of(place), node -> process.isAlive(), unrecorded, directory)) {
            process.startedBy(start).start();
            Deadline deadline = Deadline.after(WITHIN);
            while (!alone.serves(NAME)) {
                if (!process.isAlive() || deadline.hasPassed()) {
                    throw new IOException("the restored node does not serve; " + process.lastWords());
                }
                Waits.sleepBriefly();
            }
            return alone.operators().contents(NAME, revision);
        } finally {
            process.abandon();
        }
    }
}
