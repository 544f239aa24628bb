package io.minos.scenarios.cluster;

import io.minos.nemesis.disk.crash.RecordedDisk;
import io.minos.nemesis.process.FileWatch;
import io.minos.nemesis.process.TiedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** A node on this machine whose changes of its files are recorded. */
final class RecordedNode extends NodeProcess {
    private final RecordedDisk disk;
    private final UnaryOperator<List<String>> placed;

    /** @param placed puts a command into the node's network and onto its disk */
    RecordedNode(
            String node,
            StartLine start,
            Set<String> unset,
            Path log,
            BiConsumer<Integer, Boolean> onExit,
            RecordedDisk disk,
            UnaryOperator<List<String>> placed) {
        super(node, start::words, unset, log, onExit);
        this.disk = disk;
        this.placed = placed;
    }

    @Override
    TiedProcess launch(ProcessBuilder builder, Map<String, String> variables, Optional<FileWatch> watch)
            throws IOException {
        disk.beforeStart();
        Optional<FileWatch> ofReaper = disk.serve(watch) ? Optional.empty() : watch;
        TiedProcess started =
                super.launch(builder.command(placed.apply(disk.command(builder.command()))), variables, ofReaper);
        try {
            disk.started(started.root().pid());
        } catch (IOException e) {
            started.end();
            throw e;
        }
        return started;
    }
}
