package io.minos.nemesis.disk;

import io.minos.nemesis.process.Host;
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

    private static final String WIPE = """
            cd "$1" && files=$(find . -type f | wc -l) && find . -mindepth 1 -delete || exit 1
            [ "$files" -eq 0 ] || echo "its $((files)) files are gone"
            """;
    private static final String DELETE = """
            cd "$1" && files=$(find . -type f -path "./$2" -print -exec rm -f {} + | wc -l) || exit 1
            [ "$files" -eq 0 ] || printf 'its %d files that match %s are gone\\n' $((files)) "$2"
            """;

    private static final String CHOSEN_FILE = """
            cd "$1" && log=$(find . -type f -size +0 -path "./$2" -exec ls -t {} + \\
              | awk -v choice="$4" '{ files[n++] = $0 } END { if (n > 0) print files[choice % n] }') || exit 1
            [ -n "$log" ] || exit 0
            """;
    /** Flips a bit of the byte at {@code $1}, if there is one. {@code $2} may say more about it. */
    private static final String FLIP = """
            [ -n "$1" ] || exit 0
            was=$(($(od -A n -t u1 -j "$1" -N 1 "$log")))
            printf "\\\\$(printf %03o $((was ^ 4)))" | dd of="$log" bs=1 seek="$1" conv=notrunc 2>/dev/null || exit 1
            echo "byte $1 of ${log#./} was $was and is $(($(od -A n -t u1 -j "$1" -N 1 "$log")))${2:+, in the key $2}"
            """;
    /**
     * {@code od} shows 16 bytes a line. Where none of them is zero, there are contents, and not the length of a record: whoever reads that one wrong may take the
     * rest for unwritten.
     */
    private static final String FLIP_BIT = CHOSEN_FILE + """
            set -- $(od -A d -t u1 "$log" | awk -v where="$3" 'NF == 17 && !/ 0( |$)/ { at[n++] = $1 } END { if (n > 0) printf "%d", at[int(n * where / 1000)] }')
            """ + FLIP;
    /** With fewer than three occurrences the chosen one could be in the last record, which a store may drop as torn. */
    private static final String FLIP_BIT_OF_KEY = CHOSEN_FILE + """
            set -- $(tr '\\000' '\\n' < "$log" | LC_ALL=C grep -a -b -o -F -e "$(printf '%s\\n' $5)" 2>/dev/null \\
              | awk -F : -v where="$3" '
                { at[NR] = $1 + length($2) - 1; key[NR] = $2 }
                END { i = int(NR * where / 1000) + 1; if (NR >= 3) printf "%d %s", at[i], key[i] }')
            """ + FLIP;
    private static final Pattern PLAIN_KEY = Pattern.compile("[\\w/.-]{1,100}");
    /** Logs are often allocated beforehand: they end with the last byte that is not zero. A {@code *} stands for lines like the one before it. */
    private static final String CUT_END = CHOSEN_FILE + """
            end=$(od -A d -t u1 "$log" | awk '
                $1 == "*" { again = filled; next }
                again { end = $1; again = 0 }
                { filled = 0; for (i = NF; i > 1; i--) if ($i != 0) { end = $1 + i - 1; filled = 1; break } }
                END { printf "%d", end }')
            [ "$end" -gt "$3" ] || exit 0
            dd if=/dev/null of="$log" bs=1 seek=$((end - $3)) 2>/dev/null || exit 1
            echo "${log#./} had $end bytes, and has $(($(wc -c < "$log")))"
            """;
    private static final String COPY = "$1.earlier.tar.gz";
    private static final String SAVE = "cd \"$1\" && tar -cf - . | gzip -1 > \"" + COPY + "\"";
    private static final String ROLL_BACK = """
            contents() { find . -type f -exec cksum {} + | sort | cksum; }
            cd "$1" && gzip -t "%1$s" && was=$(contents) && find . -mindepth 1 -delete && gzip -dc "%1$s" | tar -xf - && rm "%1$s" || exit 1
            [ "$was" = "$(contents)" ] || echo "its files are an older copy of themselves"
            """.formatted(COPY);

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
        return Optional.of(machine.run(WITHIN, script, directory.toString(), log, argument, Integer.toString(choice), keys)).filter(said -> !said.isEmpty());
    }
}
