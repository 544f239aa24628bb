package io.minos.nemesis.disk.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * The type, permissions and owner of a file, which every crash state keeps.
 *
 * @param mode as in stat(2)
 * @param target of a symbolic link
 */
record FileAttributes(int mode, int uid, int gid, String target) {
    static final int DIRECTORY = 0x4000;
    static final int REGULAR = 0x8000;
    static final int SYMBOLIC_LINK = 0xa000;
    private static final int TYPE = 0xf000;

    int type() {
        return mode & TYPE;
    }

    void applyTo(Path file) throws IOException {
        // In a user namespace the recorder sees an ordinary user's files as root's, and they have no other owner.
        if (Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(0) && (uid != 0 || gid != 0)) {
            Files.setAttribute(file, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
            Files.setAttribute(file, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
        }
        if (type() != SYMBOLIC_LINK) {
            Files.setAttribute(file, "unix:mode", mode & ~TYPE);
        }
    }
}
