package io.minos.nemesis.disk;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Says which system calls an {@link IoTracer} selects, and what it does to them.
 *
 * @param calls some of {@link #CALLS}, {@code read} of a file, or {@code accept}, {@code receive} and {@code send} on
 *     any socket
 * @param directories only files below one of these are selected; if there is none, all are, and have no names.
 *     As for rsync, the part after a {@code /./} begins the names of the files.
 * @param file a pattern for the path below the directory, or for its last parts; {@code *} matches any text
 * @param count which of the selected calls is hit, counted from 1 across all threads; 0 hits all
 * @param after whether it is hit when it returns, and not before it is executed
 * @param delay how long the calling thread is held before the effect
 * @param share how much of a torn call reaches the disk, at least 0 and less than 1
 */
public record IoRule(
        List<String> calls,
        List<Path> directories,
        String file,
        int count,
        boolean after,
        Duration delay,
        Effect effect,
        double share) {

    /** The calls that change files. Each name includes its variants, as {@code rename} does {@code renameat2}. */
    public static final List<String> CALLS = List.of(
            "create",
            "write",
            "pwrite",
            "fsync",
            "fdatasync",
            "msync",
            "syncfs",
            "ftruncate",
            "fallocate",
            "rename",
            "unlink",
            "mkdir");

    public static final List<String> SYNCS = List.of("fsync", "fdatasync", "msync", "syncfs");
    /** The calls that {@link Effect#TEAR} applies to. */
    public static final List<String> TEARABLE = List.of("write", "pwrite", "msync");

    /** What happens to a call that is hit. */
    public enum Effect {
        NONE("none"),
        /** No thread of the process runs any more, until it is killed. */
        FREEZE("freeze"),
        /** Only its first sectors reach the disk; then the process freezes. Calls within one sector do not count. */
        TEAR("tear"),
        EIO("EIO"),
        ENOSPC("ENOSPC");

        private final String argument;

        Effect(String argument) {
            this.argument = argument;
        }
    }

    public IoRule {
        calls = List.copyOf(calls);
        directories = List.copyOf(directories);
    }

    /** Returns the rule that hits every sync of any file. */
    public static IoRule everySync(Duration delay, Effect effect) {
        return new IoRule(SYNCS, List.of(), "*", 0, false, delay, effect, 0);
    }

    List<String> arguments() {
        return List.of(
                "calls=" + String.join(",", calls),
                "directories=" + directories.stream().map(Path::toString).collect(Collectors.joining("\n")),
                "file=" + file,
                "count=" + count,
                "position=" + (after ? "after" : "before"),
                String.format(Locale.ROOT, "delay=%.6f", delay.toNanos() / 1e9),
                "effect=" + effect.argument,
                "share=" + share);
    }
}
