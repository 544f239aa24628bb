package io.minos.format.output;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The one writer of the texts that Minos leaves on disk. It masks the {@link Secrets} in them, and
 * {@code ArrowsTest} lists the few classes that write files without it. Thread-safe.
 */
public final class Artifacts {
    /** The content of a file that may be larger than the memory, and that has been masked part by part. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** A store's files of settings are smaller than this. Its data is not read. */
    private static final long SETTINGS_BYTES_MAX = 1 << 20;

    private Artifacts() {}

    /** Writes a file whole or not at all, in place of an older one. */
    public static void replace(Path file, String text) throws IOException {
        replace(file, out -> out.write(bytes(text)));
    }

    public static void replace(Path file, Content content) throws IOException {
        Path aside = file.resolveSibling("." + file.getFileName() + ".new");
        try {
            try (OutputStream out = Files.newOutputStream(aside)) {
                content.writeTo(out);
            }
            Files.move(aside, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(aside); // a part of the file, if the disk is full
        }
    }

    /** Writes a file that must not exist yet. */
    public static void create(Path file, String text) throws IOException {
        Files.write(file, bytes(text), StandardOpenOption.CREATE_NEW);
    }

    public static void append(Path file, String text) throws IOException {
        Files.write(file, bytes(text), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Returns the bytes that a file gets for this text. A lone surrogate becomes a question mark. */
    public static byte[] bytes(String text) {
        return Secrets.masked(text).getBytes(StandardCharsets.UTF_8);
    }

    /** Overwrites the known secrets in the small files of a node that Minos keeps, such as its configuration. */
    public static void maskKept(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) return;
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                Optional<byte[]> masked = withStars(file);
                if (masked.isPresent()) Files.write(file, masked.get());
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns whether {@link #maskKept} would change this file. */
    public static boolean holdsSecret(Path file) throws IOException {
        return withStars(file).isPresent();
    }

    private static Optional<byte[]> withStars(Path file) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                || !Files.isReadable(file)
                || Files.size(file) > SETTINGS_BYTES_MAX) {
            return Optional.empty();
        }
        return Optional.of(Files.readAllBytes(file)).filter(bytes -> Secrets.overwrite(bytes, Secrets.Scope.KNOWN));
    }

    /** Returns the stack trace of a failure as a text. */
    public static String trace(Throwable failure) {
        var text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text, true));
        return text.toString();
    }

    /** Lets a process append to a file, whose secrets are overwritten as it grows, until {@link #release}. */
    public static ProcessBuilder.Redirect outputTo(Path file) {
        FollowedOutputs.follow(file);
        return ProcessBuilder.Redirect.appendTo(file.toFile());
    }

    /** Masks all that processes have written at or below this path so far. Call it before you read or copy that. */
    public static void catchUp(Path path) {
        FollowedOutputs.catchUp(path, false);
    }

    /** Does the same for the last time, after the processes have ended. */
    public static void release(Path path) {
        FollowedOutputs.catchUp(path, true);
    }
}
