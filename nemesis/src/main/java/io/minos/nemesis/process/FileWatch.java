package io.minos.nemesis.process;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks which files a process and its descendants use. A seccomp filter shows their calls to {@code file-watch.pl}.
 *
 * @param unwatched real paths of directories in which only executed files matter
 * @param listener gets each use with its absolute path, on a thread of its own
 */
public record FileWatch(List<Path> unwatched, BiConsumer<Use, String> listener) {
    /** The braces keep its variables from the script that follows it. */
    public static final String SCRIPT = "{" + ShellScripts.read(FileWatch.class, "file-watch.pl") + "}";
    /** Defines the function by which a Perl script installs a seccomp filter. */
    public static final String FILTER = ShellScripts.read(FileWatch.class, "seccomp-filter.pl");

    /** What a process has tried to do with a path. The path need not exist. */
    public enum Use {
        READ('r'),
        EXECUTE('x'),
        /** It asked for the file's status, as it does to learn whether the file exists. */
        EXAMINE('s'),
        LIST('l'),
        /** It listed a directory just after examining it, as Python's import does. */
        EXAMINE_AND_LIST('p'),
        /** It may have created, changed or removed the file. */
        WRITE('w'),
        /** The path is the old or the new name in a rename. */
        RENAME('n'),
        /** The path is that of a program that has bound a socket. */
        BIND('b'),
        /** The path leads to another file for this process than for Minos, as in a container. */
        FOREIGN('f'),
        /** Some uses cannot be seen. The text is no path, but a clause that says why. */
        UNSEEN('?');

        private final char letter;

        Use(char letter) {
            this.letter = letter;
        }
    }

    public FileWatch {
        unwatched = List.copyOf(unwatched);
    }

    /** Returns the directories as the script takes them. */
    public String argument() {
        return unwatched.stream().map(Path::toString).collect(Collectors.joining("\n"));
    }

    /** Takes a record of the script, which is a letter and a text. */
    public void accept(char letter, String text) {
        Stream.of(Use.values()).filter(use -> use.letter == letter).forEach(use -> listener.accept(use, text));
    }
}
