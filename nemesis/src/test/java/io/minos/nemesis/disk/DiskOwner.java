package io.minos.nemesis.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Opens disks, says so, and never closes them. Arguments: which, and where. */
final class DiskOwner {
    /** Each way there is. */
    enum Disks {
        ROOT,
        DEVICES,
        ANYBODY,
        PLAIN
    }

    private DiskOwner() {}

    public static void main(String[] args) throws Exception {
        try {
            NodeDisks disks = open(Disks.valueOf(args[0]), Files.createDirectories(Path.of(args[1])));
            Files.write(disks.dataDirFromHere("n1").resolve("file"), new byte[100_000]);
            System.out.println("open");
            Thread.currentThread().join();
        } catch (IOException e) {
            System.out.println(e.getMessage());
        }
    }

    private static NodeDisks open(Disks kind, Path directory) throws IOException {
        List<String> nodes = List.of("n1", "n2");
        return switch (kind) {
            case ROOT -> NamespaceDisks.ofRoot(directory, nodes, 1 << 20);
            case DEVICES -> NamespaceDisks.onDevices(directory, nodes, 16 << 20);
            case ANYBODY -> NamespaceDisks.ofAnybody(directory, nodes, 1 << 20);
            case PLAIN -> PlainDisks.open(directory, nodes, 1 << 20, "a test");
        };
    }
}
