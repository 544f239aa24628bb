package io.minos.junit;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Minos as it is installed: this library carries it, and unpacks it once for all builds of a user. */
final class Distribution {
    private static final String ARCHIVE = "distribution.zip";
    private static final String LAUNCHER = "minos";

    private Distribution() {}

    /**
     * Where it is; unpacks it if need be. Several JVMs may come at once.
     *
     * @param cache for what can be had again
     */
    static Path home(Path cache) {
        Path home = cache.resolve("junit-" + digest());
        if (Files.isExecutable(home.resolve(LAUNCHER))) {
            return home;
        }
        try {
            Files.createDirectories(cache);
            return unpacked(cache, home);
        } catch (IOException e) {
            return temporary(cache + " cannot be written: " + e);
        }
    }

    /** The user's; empty: this user has no home. */
    static Optional<Path> cache() {
        Path said = Path.of(Optional.ofNullable(System.getenv("XDG_CACHE_HOME")).orElse(""));
        if (said.isAbsolute()) {
            return Optional.of(said.resolve("minos"));
        }
        Path home = Path.of(System.getProperty("user.home"));
        return home.isAbsolute() && Files.isDirectory(home)
                ? Optional.of(home.resolve(".cache").resolve("minos"))
                : Optional.empty();
    }

    /** Of the archive, written by the build: another content has another directory. */
    private static String digest() {
        try (InputStream digest = resource(ARCHIVE + ".sha256")) {
            return new String(digest.readAllBytes(), StandardCharsets.US_ASCII)
                    .strip()
                    .substring(0, 16);
        } catch (IOException e) {
            throw new MinosException("this library is incomplete: " + e.getMessage(), e);
        }
    }

    private static InputStream resource(String name) throws IOException {
        InputStream resource = Distribution.class.getResourceAsStream(name);
        if (resource == null) {
            throw new IOException("it has no " + name);
        }
        return resource;
    }

    /** Whole or not at all: it gets its name when it is there. */
    private static Path unpacked(Path parent, Path home) throws IOException {
        Path aside = Files.createTempDirectory(parent, "unpacking-");
        try {
            unpack(aside);
            Files.move(aside, home, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            ReportDirectories.delete(aside);
            if (!Files.isExecutable(home.resolve(LAUNCHER))) { // else another JVM was faster
                throw e;
            }
        }
        return home;
    }

    private static void unpack(Path into) throws IOException {
        try (ZipInputStream archive = new ZipInputStream(resource(ARCHIVE))) {
            for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                Path file = into.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    Files.copy(archive, file);
                }
            }
        }
        if (!into.resolve(LAUNCHER).toFile().setExecutable(true)) {
            throw new IOException(into + " cannot hold programs");
        }
    }

    /**
     * For this JVM alone.
     *
     * @param reason why it is nowhere better
     */
    static Path temporary(String reason) {
        try {
            Path home = Files.createTempDirectory("minos-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> discard(home), "minos-discard"));
            unpack(home);
            return home;
        } catch (IOException e) {
            throw new MinosException(
                    "Minos cannot be unpacked to a temporary directory (" + e + "), and " + reason
                            + "; set XDG_CACHE_HOME to a directory that can be written",
                    e);
        }
    }

    private static void discard(Path home) {
        try {
            ReportDirectories.delete(home);
        } catch (IOException e) {
            // a node that is just being ended may still use it
        }
    }
}
