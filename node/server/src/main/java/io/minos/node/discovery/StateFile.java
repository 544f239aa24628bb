package io.minos.node.discovery;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** A small text file in the data directory that is replaced atomically and durably. */
public record StateFile(Path path) {
    public Optional<String> read() throws IOException {
        try {
            return Files.exists(path) ? Optional.of(Files.readString(path)) : Optional.empty();
        } catch (IOException failed) {
            throw new IOException("cannot read " + path + ": " + failed, failed);
        }
    }

    public void write(String text) throws IOException {
        Path directory = path.toAbsolutePath().getParent();
        Path aside = directory.resolve(path.getFileName() + ".tmp");
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            sync(Files.writeString(aside, text));
            Files.move(aside, path, StandardCopyOption.ATOMIC_MOVE);
            sync(directory);
        } catch (IOException failed) {
            throw new IOException("cannot write " + path + ": " + failed, failed);
        }
    }

    private static void sync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            channel.force(true);
        }
    }
}
