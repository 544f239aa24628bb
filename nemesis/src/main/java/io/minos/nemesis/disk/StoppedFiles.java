package io.minos.nemesis.disk;

import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ShellScripts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files of a node that does not run, changed by commands on its machine. Each change says in words what was and what is; empty: there was nothing to change.
 *
 * @param directory the node's data, as commands there see it
 * @param log its log's files below the directory, as a pattern for the {@code -path} of {@code find}; the one that was written last is in use
 * @param choice which of the files that match is changed: 0 is the one that was written last, and others count on from it in a circle
 */
public record StoppedFiles(Host machine, Path directory, String log, int choice) {
    private static final Duration WITHIN = Duration.ofSeconds(60);

    private static final String WIPE = ShellScripts.read(StoppedFiles.class, "wipe.sh");
    private static final String DELETE = ShellScripts.read(StoppedFiles.class, "delete-matching.sh");
    private static final String CHOSEN_FILE = ShellScripts.read(StoppedFiles.class, "choose-file.sh");
    private static final String FLIP = ShellScripts.read(StoppedFiles.class, "flip.sh");
    private static final String FLIP_BIT = CHOSEN_FILE + ShellScripts.read(StoppedFiles.class, "choose-byte.sh") + FLIP;
    private static final String FLIP_BIT_OF_KEY =
            CHOSEN_FILE + ShellScripts.read(StoppedFiles.class, "choose-byte-of-key.sh") + FLIP;
    private static final Pattern PLAIN_KEY = Pattern.compile("[\\w/.-]{1,100}");
    private static final String CUT_END = CHOSEN_FILE + ShellScripts.read(StoppedFiles.class, "cut-end.sh");
    /** Writes the copy that {@code roll-back.sh} reads. */
    private static final String SAVE = "cd \"$1\" && tar -cf - . | gzip -1 > \"$1.earlier.tar.gz\"";

    private static final String ROLL_BACK = ShellScripts.read(StoppedFiles.class, "roll-back.sh");

    public StoppedFiles(Host machine, Path directory, String log) {
        this(machine, directory, log, 0);
    }

    /** Returns the same directory, where changes go to the chosen one of the files that match this pattern. */
    public StoppedFiles matching(String pattern, int chosen) {
        return new StoppedFiles(machine, directory, pattern, chosen);
    }

    /** Deletes all files that match the pattern, and keeps the others. */
    public Optional<String> deleteMatching() throws IOException {
        return run(DELETE);
    }

    public Optional<String> wipe() throws IOException {
        return run(WIPE);
    }

    /**
     * One bit of a record in the log.
     *
     * @param where 0: the oldest record; 999: the newest
     */
    public Optional<String> flipBit(int where) throws IOException {
        return run(FLIP_BIT, Integer.toString(where));
    }

    /**
     * Flips a bit in the last byte of one of these keys. Returns nothing if the file does not hold them verbatim, or if
     * the machine's {@code grep} cannot print offsets. Keys with unusual characters are ignored.
     *
     * @param where 0 is the first occurrence of any of the keys, and 999 the last
     */
    public Optional<String> flipBitOfKey(List<String> keys, int where) throws IOException {
        String words = keys.stream().filter(PLAIN_KEY.asMatchPredicate()).collect(Collectors.joining(" "));
        return words.isEmpty() ? Optional.empty() : run(FLIP_BIT_OF_KEY, Integer.toString(where), words);
    }

    /** The log loses so many of its last bytes. */
    public Optional<String> cutEnd(long bytes) throws IOException {
        return run(CUT_END, "-" + bytes);
    }

    /** Keeps only so many of the log's first bytes. Returns nothing if it has no more than that. */
    public Optional<String> cutTo(long bytes) throws IOException {
        return run(CUT_END, Long.toString(bytes));
    }

    /** For {@link #rollBack}; kept beside the directory. */
    public void save() throws IOException {
        run(SAVE);
    }

    /** To what was saved. */
    public Optional<String> rollBack() throws IOException {
        return run(ROLL_BACK);
    }

    private Optional<String> run(String script, String... more) throws IOException {
        String argument = more.length == 0 ? "" : more[0];
        String keys = more.length < 2 ? "" : more[1];
        return Optional.of(machine.run(
                        WITHIN, script, directory.toString(), log, argument, Integer.toString(choice), keys))
                .filter(said -> !said.isEmpty());
    }
}
