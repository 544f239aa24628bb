package io.minos.nemesis.disk.crash;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.OptionalInt;

/**
 * Permissions that the owner of a node's file gives itself while the node is down. Without root, Minos could not
 * otherwise read a file with the mode 0200, or change a directory with the mode 0500.
 *
 * @param formerMode empty if the file was accessible as it was
 */
record OwnerAccess(Path file, OptionalInt formerMode) {
    private static final int READ = 0x100;
    private static final int WRITE = 0x80;
    private static final int SEARCH = 0x40;
    private static final int PERMISSIONS = 0xfff;

    static OwnerAccess toRead(Path file) throws IOException {
        boolean isDirectory = Files.isDirectory(file);
        return Files.isSymbolicLink(file) || (Files.isReadable(file) && (!isDirectory || Files.isExecutable(file)))
                ? new OwnerAccess(file, OptionalInt.empty())
                : grant(file, isDirectory ? READ | SEARCH : READ);
    }

    static void toChange(Path directory) throws IOException {
        if (!Files.isReadable(directory) || !Files.isWritable(directory) || !Files.isExecutable(directory)) {
            grant(directory, READ | WRITE | SEARCH);
        }
    }

    private static OwnerAccess grant(Path file, int bits) throws IOException {
        int mode = (Integer) Objects.requireNonNull(Files.getAttribute(file, "unix:mode")) & PERMISSIONS;
        try {
            Files.setAttribute(file, "unix:mode", mode | bits);
        } catch (FileSystemException e) {
            throw new IOException(
                    "the permissions of " + file + " keep Minos out, and it cannot change them ("
                            + Objects.requireNonNullElse(e.getReason(), "access denied")
                            + "); run the store and Minos as the"
                            + " same user, or Minos as root",
                    e);
        }
        return new OwnerAccess(file, OptionalInt.of(mode));
    }

    void withdraw() throws IOException {
        if (formerMode.isPresent()) {
            Files.setAttribute(file, "unix:mode", formerMode.getAsInt());
        }
    }
}
