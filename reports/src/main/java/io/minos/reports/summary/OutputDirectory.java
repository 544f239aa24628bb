package io.minos.reports.summary;

import io.minos.format.output.Artifacts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A directory that Minos may share with the user. It replaces and deletes only the files that it has written there,
 * and that nobody has changed since. It knows them by their digests, which it keeps in a hidden file.
 */
public record OutputDirectory(Path path) {
    private static final String DIGESTS = ".minos-files";

    /** Returns whether there is a file of this name that is not Minos's to replace. */
    public boolean isForeign(String name) throws IOException {
        return Files.exists(path.resolve(name), LinkOption.NOFOLLOW_LINKS) && !isOwn(name);
    }

    private boolean isOwn(String name) throws IOException {
        return Files.isRegularFile(path.resolve(name), LinkOption.NOFOLLOW_LINKS)
                && Files.exists(path.resolve(DIGESTS))
                && Files.readAllLines(path.resolve(DIGESTS))
                        .contains(entry(name, Files.readAllBytes(path.resolve(name))));
    }

    /**
     * Writes a file, unless a foreign one has its name.
     *
     * @param warn gets a sentence in that case
     */
    public void write(String name, String text, Consumer<String> warn) throws IOException {
        if (isForeign(name)) {
            warn.accept(path.resolve(name) + " stays as it is, because this command has not written it; remove it, or"
                    + " give another --out.");
            return;
        }
        byte[] content = Artifacts.bytes(text);
        // The digest comes first and the older ones stay, so the file is known whenever Minos is killed.
        Files.writeString(
                path.resolve(DIGESTS),
                entry(name, content) + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        Artifacts.replace(path.resolve(name), out -> out.write(content));
    }

    /** Deletes those of these files that are Minos's own. */
    public void withdraw(List<String> names) throws IOException {
        for (String name : names) {
            if (isOwn(name)) Files.delete(path.resolve(name));
        }
        if (Files.exists(path.resolve(DIGESTS))
                && Files.readAllLines(path.resolve(DIGESTS)).stream()
                        .noneMatch(entry -> Files.exists(path.resolve(entry.substring(entry.indexOf(' ') + 1))))) {
            Files.delete(path.resolve(DIGESTS));
        }
    }

    private static String entry(String name, byte[] content) {
        return UUID.nameUUIDFromBytes(content) + " " + name;
    }
}
