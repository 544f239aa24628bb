package io.minos.nemesis.disk;

import io.minos.nemesis.process.ShellScripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Directories, where nothing better is allowed: a full disk is then etcd's quota, filled by writing. A shell waits at the end of a pipe from
 * this process and deletes them when that was killed.
 */
record PlainDisks(Path directory, List<String> nodes, long bytesEach, String whyNoBetter, Process heir) implements NodeDisks {
    private static final String DELETE_AFTER_US = ShellScripts.read(PlainDisks.class, "delete-at-exit.sh");

    static PlainDisks open(Path directory, List<String> nodes, long bytesEach, String whyNoBetter) throws IOException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", DELETE_AFTER_US, "minos-disks"));
        nodes.forEach(node -> command.add(directory.resolve(node).toString()));
        Process heir = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        PlainDisks disks = new PlainDisks(directory, List.copyOf(nodes), bytesEach, whyNoBetter, heir);
        for (String node : nodes) {
            Files.createDirectories(disks.dataDir(node));
        }
        return disks;
    }

    @Override
    public Path disk(String node) {
        if (!nodes.contains(node)) {
            throw new IllegalArgumentException("no disk was made for " + node);
        }
        return directory.resolve(node);
    }

    @Override
    public Path diskFromHere(String node) {
        return disk(node);
    }

    @Override
    public List<String> wrap(List<String> command) {
        return List.copyOf(command);
    }

    @Override
    public boolean bounded() {
        return false;
    }

    @Override
    public String describe() {
        return "plain directories and a quota of " + (bytesEach >> 20) + " MiB for each node (" + whyNoBetter + ")";
    }

    @Override
    public void close() {
        heir.destroyForcibly();
    }
}
