package io.minos.nemesis.disk.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.index.DroppedChange;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares crash states with the definition: each sector holds what it held at some time since its last sync. */
final class CrashDrawTest {
    private static final int SIZE = 3 * 4096;

    private final PageCache cache = new PageCache();
    private long inodes;
    private long nanos;
    private long beganNanos = Long.MAX_VALUE;

    private void apply(DiskEvent.Kind kind, String path, String other, long offset, long length, byte[] data) {
        nanos++;
        long inode = kind == DiskEvent.Kind.CREATE ? ++inodes : 0;
        cache.apply(new DiskEvent(
                kind, nanos, Math.min(nanos, beganNanos), inode, offset, length, path, other, ByteBuffer.wrap(data)));
    }

    private void create(String path, int type) {
        apply(
                DiskEvent.Kind.CREATE,
                path,
                "",
                0,
                0,
                ByteBuffer.allocate(12).putInt(type).array());
    }

    private void write(String path, int offset, String text) {
        apply(DiskEvent.Kind.WRITE, path, "", offset, text.length(), text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Plays calls such as "create a; write a old; fsync a; rename a b; fsync .". A sync may "begin" earlier. */
    private void play(String script) {
        for (String call : script.split("; ", -1)) {
            String[] words = call.replace(".", "").split(" ", -1);
            switch (words[0]) {
                case "create" -> create(words[1], FileAttributes.REGULAR);
                case "begin" -> beganNanos = nanos;
                case "mkdir" -> create(words[1], FileAttributes.DIRECTORY);
                case "write" -> write(words[1], 0, words[2]);
                case "truncate" -> apply(DiskEvent.Kind.RESIZE, words[1], "", 0, 0, new byte[0]);
                default ->
                    apply(
                            DiskEvent.Kind.valueOf(words[0].toUpperCase(Locale.ROOT)),
                            words[1],
                            words.length > 2 ? words[2] : "",
                            0,
                            SIZE,
                            new byte[0]);
            }
        }
    }

    private CrashedDisk crash(CrashState state, boolean posix, long seed) {
        return new CrashDraw(cache, 0, state, posix, new SplittableRandom(seed)).draw();
    }

    private static String text(Sectors content) {
        return IntStream.range(0, SIZE / Sectors.BYTES)
                .mapToObj(sector -> new String(content.get(sector), StandardCharsets.US_ASCII))
                .collect(Collectors.joining())
                .substring(0, (int) content.size())
                .replace('\0', '0');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            write a new                                            | false | a=old, a=new
            write a new; fdatasync a                               | false | a=new
            truncate a; write a N                                  | false | a=old, a=, a=0, a=N
            create t; write t N; fsync t; rename t a               | false | a=old t=N, a=N
            create t; write t N; fsync t; rename t a; fsync .      | true  | a=N
            create t; write t N; rename t a; fsync .               | false | a=, a=0, a=N
            create t; write t N; fsync t; rename t a; fdatasync a  | false | a=old t=N, a=N
            create t; write t N; fsync t; rename t a; fsync a      | false | a=N
            mkdir d; create d/b; write d/b N; fsync d/b            | false | a=old d/b=N
            mkdir d; create d/b; write d/b N; fsync d/b; fsync d   | true  | a=old, a=old d/b=N
            rename a c; create b; fsync b                          | false | b= c=old
            rename a c; create b; fsync b                          | true  | a=old, c=old, a=old b=, b= c=old
            mkdir d; rename a d/a                                  | true  | a=old, d/a=old
            create b; remove a                                     | false | a=old, a=old b=, b=
            create b; remove a                                     | true  | a=old, a=old b=, b=, none
            create b; fsync .; exchange a b                        | true  | a=old b=, a= b=old
            write a one; begin; write a two; fsync a               | false | a=one, a=two
            write a one; begin; write a two; sync_all .            | false | a=one, a=two
            create b; begin; remove a; fsync .                     | false | a=old b=, b=
            begin; truncate a; fsync a                             | false | a=old, a=
            write a new; failed_sync a; fsync a                    | false | a=old
            write a new; failed_sync a; write a N; fsync a         | false | a=New
            """)
    void a_crash_leaves_exactly_the_states_that_the_calls_allow(String script, boolean posix, String expected) {
        play("create a; write a old; sync_all .; " + script);

        Set<String> seen = new TreeSet<>();
        for (int seed = 0; seed < 400; seed++) {
            seen.add(
                    crash(CrashState.values()[seed % CrashState.values().length], posix, seed)
                            .image()
                            .files()
                            .entrySet()
                            .stream()
                            .filter(file -> file.getValue().is(FileAttributes.REGULAR))
                            .map(file ->
                                    file.getKey() + "=" + text(file.getValue().content()))
                            .reduce((one, other) -> one + " " + other)
                            .orElse("none"));
        }

        assertThat(seen).containsExactlyInAnyOrder(expected.split(", "));
    }

    @Test
    void every_sector_has_a_version_since_its_last_sync_and_every_loss_is_listed() {
        play("create a; sync_all .");
        var random = new SplittableRandom(7);
        var file = new StringBuilder("0".repeat(SIZE));
        List<Set<String>> versions = Stream.<Set<String>>generate(() -> new HashSet<>(Set.of("0".repeat(512))))
                .limit(SIZE / 512)
                .toList();
        for (int step = 0; step < 1_500; step++) {
            int from = random.nextInt(SIZE);
            int to = Math.min(SIZE, from + random.nextInt(1, 3_000));
            int choice = random.nextInt(10);
            if (choice == 0) {
                apply(DiskEvent.Kind.RESIZE, "a", "", 0, from, new byte[0]);
                file.replace(from, SIZE, "0".repeat(SIZE - from));
                // The new size can reach the disk without the last writes to the sector in which the file now ends.
                Set<String> last = versions.get(from / 512);
                List.copyOf(last).forEach(old -> last.add(old.substring(0, from % 512) + "0".repeat(512 - from % 512)));
            } else if (choice < 4) {
                apply(DiskEvent.Kind.SYNC_RANGE, "a", "", from, to - from, new byte[0]);
                versions.subList(from / 512, (to + 511) / 512).forEach(Set::clear);
            } else {
                file.replace(from, to, Character.toString('a' + step % 26).repeat(to - from));
                write("a", from, file.substring(from, to));
            }
            CrashedDisk crashed = crash(CrashState.values()[step % CrashState.values().length], false, step);
            String found = (text(crashed.image().files().get("a").content()) + "0".repeat(SIZE)).substring(0, SIZE);
            for (int at = 0; at < SIZE; at += 512) {
                versions.get(at / 512).add(file.substring(at, at + 512));
                assertThat(versions.get(at / 512).contains(found.substring(at, at + 512)))
                        .as("step %d, byte %d", step, at)
                        .isTrue();
            }
            assertThat(found.contentEquals(file) || !crashed.dropped().isEmpty())
                    .as("step %d", step)
                    .isTrue();
        }
    }

    @Test
    void the_typed_evidence_has_every_dropped_change_by_file_and_kind() {
        play("create log; create a; sync_all .; rename a b");
        IntStream.range(2, 22).forEach(sector -> write("log", sector * 512, "x"));

        assertThat(crash(CrashState.NOTHING, false, 1).facts("n2").dropped())
                .containsExactly(
                        new DroppedChange("n2", DroppedChange.Kind.WRITE, "log", "", 1024, 20),
                        new DroppedChange("n2", DroppedChange.Kind.RENAME, "a", "b", 0, 1));
    }

    @Test
    void beyond_the_bound_dropped_changes_are_only_counted() {
        IntStream.range(0, DroppedChange.LISTED_MAX + 7).forEach(number -> play("create f" + number));

        assertThat(crash(CrashState.NOTHING, false, 1).facts("n2").dropped())
                .hasSize(DroppedChange.LISTED_MAX + 1)
                .endsWith(new DroppedChange("n2", DroppedChange.Kind.CREATION, DroppedChange.OTHER_FILES, "", 0, 7));
    }

    @Test
    void a_torn_write_names_the_bytes_that_it_lacks() {
        play("create a; fsync .; create t; remove t");
        write("a", 500, "x".repeat(100));

        assertThat(IntStream.range(0, 30)
                        .mapToObj(seed -> crash(CrashState.TORN, false, seed).dropped()))
                .containsOnly(
                        List.of("a part of the write to a (bytes 500-511), 0 ms old"),
                        List.of("a part of the write to a (bytes 512-599), 0 ms old"));
        assertThat(crash(CrashState.NOTHING, false, 1).dropped())
                .containsExactly("the write to a (bytes 500-599), 0 ms old");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            create t; write t N; rename t a; fsync .      | NOTHING | write to t (bytes 0-0) (which ext4's auto_da_alloc
            truncate a; write a N                         | NAMES   | write to a (bytes 0-0) (which ext4's auto_da_alloc
            rename a b; write log xx; fdatasync log       | NOTHING | rename of a to b (which ext4 would probably
            create t; write t N; rename t b; fsync .      | NOTHING |
            create t; fsync .; write t N; rename t a      | NOTHING |
            rename a b; write log y; fdatasync log        | NOTHING |
            write log xx; fdatasync log; rename a b       | NOTHING |
            """)
    void a_dropped_change_says_whether_ext4_would_have_kept_it(String script, CrashState state, String remark) {
        play("create a; write a old; create log; write log x; sync_all .; " + script);

        CrashedDisk crashed = crash(state, false, 1);

        assertThat(crashed.keptByExt4()).hasSize(remark == null ? 0 : 1);
        assertThat(crashed.dropped())
                .isNotEmpty()
                .allMatch(line -> remark == null ? !line.contains("ext4") : line.contains(remark));
    }

    @Test
    void the_kernel_writes_old_changes_back() {
        play("create a; write a old");

        assertThat(cache.unsynced(Duration.ofSeconds(30).toNanos())).hasSize(2);
        assertThat(cache.unsynced(Duration.ofSeconds(36).toNanos())).isEmpty();
    }

    @Test
    void a_lost_write_names_its_file_as_the_restarted_node_sees_it() {
        play("create tmp; write tmp new; rename tmp state; fsync .");
        CrashedDisk crashed = crash(CrashState.NOTHING, false, 1);

        assertThat(crashed.facts("n1").dropped())
                .containsExactly(new DroppedChange("n1", DroppedChange.Kind.WRITE, "tmp", "state", 0, 1));
        assertThat(crashed.dropped())
                .singleElement()
                .asString()
                .startsWith("the write to tmp ")
                .endsWith(", in the file that is now state");
    }
}
