package io.minos.nemesis.disk.crash;

import io.minos.nemesis.disk.NodeDisks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Translates between the paths that a node uses and those of Minos. The two differ most for a node in a container. */
public interface NodePaths {

    /** Returns the node's data directory as the node sees it, without symbolic links. */
    Path data(String node);

    /** Returns the directories that are on the node's disk: the data directory, or several volumes below it. */
    default List<Path> volumes(String node) {
        return List.of(data(node));
    }

    /** Returns where Minos finds a file of the node, also while the node is down. */
    Path fromHere(String node, Path file);

    /** Returns whether the nodes' files may hold secrets of the user's environment. */
    default boolean mayHoldSecrets() {
        return false;
    }

    /** Returns the paths of nodes that see this machine's files, and their own disks among them. */
    static NodePaths onThisMachine(NodeDisks disks) {
        return new NodePaths() {
            @Override
            public Path data(String node) {
                try {
                    return disks.disk(node)
                            .toRealPath()
                            .resolve(disks.dataDir(node).getFileName());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public Path fromHere(String node, Path file) {
                Path disk = data(node).resolveSibling("");
                return file.startsWith(disk) ? disks.diskFromHere(node).resolve(disk.relativize(file)) : file;
            }
        };
    }
}
