package io.minos.nemesis.disk.crash;

import static io.minos.nemesis.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.testkit.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Records real processes, and looks at the real files after their crashes. */
@Timeout(120)
@Tag("programs")
final class RecordedDiskTest {
    private static final String PRELUDE = """
            import ctypes, mmap, os, random, shutil, sys, threading
            os.chdir(sys.argv[1])
            def file(name, flags=0): return os.open(name, os.O_RDWR | os.O_CREAT | flags, 0o640)
            """;

    @TempDir
    Path directory;

    private NodeDisks disks;
    private RecordedDisk disk;

    @BeforeEach
    void open() throws IOException {
        Prerequisites.assumeRecorder();
        disks = NodeDisks.open(directory.resolve("a disk"), List.of("n1"), 32 << 20);
        disk = new RecordedDisk(disks, NodePaths.onThisMachine(disks), "n1", 4 << 20, directory);
    }

    @AfterEach
    void close() {
        if (disks != null) {
            disk.close();
            disks.close();
        }
    }

    private void live(String script) throws Exception {
        live(script, () -> {});
    }

    /** The script's input ends when {@code meanwhile} has returned. */
    private void live(String script, Runnable meanwhile) throws Exception {
        disk.beforeStart();
        Process node = new ProcessBuilder(disks.wrap(disk.command(List.of(
                        "python3", "-c", PRELUDE + script, disks.dataDir("n1").toString()))))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        try {
            disk.started(node.pid());
            meanwhile.run();
            node.getOutputStream().close();
            assertThat(node.waitFor())
                    .as(Files.readString(directory.resolve("log")))
                    .isZero();
        } finally {
            node.destroyForcibly();
        }
    }

    private CrashedDisk cut(CrashState state) throws IOException {
        return disk.cutPower(state, false, List.of(), new SplittableRandom(1));
    }

    private String read(String file) throws IOException {
        return Files.readString(disk.directory().resolve(file)).replace("\0", "");
    }

    @Test
    void only_a_real_sync_saves_data() throws Exception {
        live("""
                for name in "written synced dsync ranged mapped renamed removed truncated".split():
                    os.write(file(name), b"old")
                os.ftruncate(file("mapped"), 2 * mmap.PAGESIZE)
                ctypes.CDLL(None).syncfs(file("synced"))
                os.write(file("written"), b"new")
                os.writev(file("synced"), [b"n", b"ew"]); os.fdatasync(file("synced"))
                os.write(file("dsync", os.O_DSYNC | os.O_APPEND), b"new")
                os.write(file("ranged"), b"new"); ctypes.CDLL(None).sync_file_range(file("ranged"), 0, 0, 7)
                pages = mmap.mmap(file("mapped"), 0)
                pages[:3] = b"new"; pages[-3:] = b"end"; pages.flush(mmap.PAGESIZE, mmap.PAGESIZE)
                shutil.copyfile("synced", "copy"); os.fsync(file("copy"))
                os.write(file("tmp"), b"new"); os.rename("tmp", "renamed")
                os.remove("removed"); file("truncated", os.O_TRUNC)
                """);
        live("assert open('written').read() == 'new'");

        assertThat(cut(CrashState.NOTHING).dropped()).anyMatch(line -> line.startsWith("the rename of tmp to renamed"));

        for (String file : List.of("written", "ranged", "renamed", "removed", "truncated")) {
            assertThat(read(file)).as(file).isEqualTo("old");
        }
        assertThat(List.of(read("synced"), read("copy"), read("dsync"), read("mapped")))
                .containsExactly("new", "new", "oldnew", "oldend");
        assertThat(Files.getAttribute(disk.directory().resolve("removed"), "unix:mode"))
                .isEqualTo(Files.getAttribute(disk.directory().resolve("synced"), "unix:mode"));
    }

    @Test
    void a_mapped_page_that_is_emptied_again_is_synced_as_empty() throws Exception {
        live("""
                os.write(file("log"), bytes(1 << 17)); pages = mmap.mmap(file("log"), 0)
                ctypes.CDLL(None).syncfs(file("log"))
                at = mmap.PAGESIZE
                pages[at:at + 3] = b"old"; pages.flush(at, at)
                pages[at:at + 3] = bytes(3); pages[-3:] = b"new"; os.fsync(file("log"))
                """);

        cut(CrashState.NOTHING);

        assertThat(read("log")).isEqualTo("new");
    }

    @Test
    void a_mapping_that_becomes_writable_later_needs_a_sync() throws Exception {
        live("""
                libc = ctypes.CDLL(None); libc.mmap.restype = libc.mremap.restype = ctypes.c_void_p
                page = ctypes.c_size_t(mmap.PAGESIZE)
                def mapped(name, protection):
                    os.write(file(name), b"old"); os.fsync(file(name))
                    return libc.mmap(None, page, protection, mmap.MAP_SHARED, file(name), ctypes.c_long(0))
                def write(address):
                    assert libc.mprotect(ctypes.c_void_p(address), page, mmap.PROT_READ | mmap.PROT_WRITE) == 0
                    ctypes.memmove(address, b"new", 3); libc.mprotect(ctypes.c_void_p(address), page, mmap.PROT_READ)
                write(mapped("readable", mmap.PROT_READ)); write(mapped("guarded", 0))
                write(libc.mremap(ctypes.c_void_p(mapped("moved", 0)), page, ctypes.c_size_t(1 << 24), 1))
                address = mapped("old name", 0); os.rename("old name", "renamed"); os.fsync(file("renamed"))
                write(address)
                write(mapped("synced", mmap.PROT_READ)); os.fdatasync(file("synced"))
                """);

        cut(CrashState.NOTHING);

        assertThat(List.of("readable", "guarded", "moved", "renamed"))
                .allSatisfy(file -> assertThat(read(file)).as(file).isEqualTo("old"));
        assertThat(read("synced")).isEqualTo("new");
        assertThat(disk.unseen()).isEmpty();
    }

    @Test
    void a_data_directory_that_the_node_makes_anew_loses_its_unsynced_files() throws Exception {
        live("""
                os.chdir(".."); os.rmdir("data"); os.mkdir("data"); os.chdir("data")
                os.mknod("synced"); os.write(file("synced"), b"x"); os.fsync(file("synced")); file("unsynced")
                """);

        cut(CrashState.NOTHING);

        assertThat(disk.directory().toFile().list()).containsExactly("synced");
        assertThat(disk.unseen()).isEmpty();
    }

    @Test
    void a_data_directory_that_is_moved_into_place_is_named() throws Exception {
        live("os.mkdir('../new'); os.rename('../new', '../data'); os.chdir(sys.argv[1]); os.write(file('log'), b'x')");

        cut(CrashState.NOTHING);

        assertThat(disk.unseen()).contains("");
    }

    @Test
    void a_restart_does_not_hide_a_change_that_was_not_seen_but_a_power_cut_ends_it() throws Exception {
        live("os.write(file('../new'), b'x'); os.rename('../new', 'table')");
        Files.writeString(disk.directory().resolve("damaged"), "by a fault, while the node was down");
        live("");

        cut(CrashState.NOTHING);
        assertThat(disk.unseen()).containsExactly("table");

        cut(CrashState.NOTHING);
        assertThat(disk.unseen()).isEmpty();
    }

    @Test
    void the_events_of_random_calls_explain_the_real_files() throws Exception {
        disk.beginJournal();
        live("""
                def work(home):
                    draw = random.Random(home)
                    os.mkdir(home)
                    def name(): return "/".join([home] + draw.choices("abc", k=draw.randint(1, 2)))
                    def size(): return draw.randint(1, 9000)
                    calls = [lambda: os.pwrite(file(name()), draw.randbytes(size()), size()),
                             lambda: os.write(file("shared", os.O_APPEND), draw.randbytes(99)),
                             lambda: os.posix_fallocate(file(name()), 0, size()), lambda: os.truncate(name(), size()),
                             lambda: os.rename(name(), name()), lambda: os.link(name(), name()),
                             lambda: os.mkdir(name()), lambda: os.rmdir(name()), lambda: os.remove(name()),
                             lambda: os.fsync(os.open(name(), os.O_RDONLY))]
                    for _ in range(400):
                        try: draw.choice(calls)()
                        except OSError: pass
                os.symlink("shared", "link")
                unnamed = os.open(".", os.O_TMPFILE | os.O_RDWR); os.write(unnamed, b"early")
                os.link(f"/proc/self/fd/{unnamed}", "named", dst_dir_fd=os.open(".", os.O_RDONLY))
                for home in "xyz": threading.Thread(target=work, args=[home]).start()
                """);
        long endNanos = System.nanoTime();
        DiskJournal journal = disk.endJournal();

        assertThat(journal.calls()).hasSizeGreaterThan(300);
        assertThat(journal.unseen()).isEmpty();
        DiskImage real = DiskImage.read(disk.directory());
        assertSame(
                journal.crash(endNanos, CrashState.EVERYTHING, true, new SplittableRandom(1))
                        .image(),
                real);
        for (int call = 0; call < 300; call += 15) {
            DiskImage state = journal.crash(
                            journal.calls().get(call).nanos(), CrashState.SUBSET, true, new SplittableRandom(call))
                    .image();
            state.writeOver(real, disk.directory());
            real = DiskImage.read(disk.directory());
            assertSame(state, real);
        }
    }

    private static void assertSame(DiskImage expected, DiskImage found) {
        assertThat(found.files().keySet()).isEqualTo(expected.files().keySet());
        expected.files()
                .forEach((path, file) -> assertThat(
                                file.content().isSameAs(found.files().get(path).content()))
                        .as(path)
                        .isTrue());
    }

    @Test
    void copies_need_a_sync_and_a_sync_that_fails_or_goes_elsewhere_saves_nothing() throws Exception {
        live("""
                libc = ctypes.CDLL(None)
                for name in "sent ranged spliced awaited dsync written".split(): file(name)
                os.write(file("source"), b"new"); os.ftruncate(file("mapped"), 3); libc.syncfs(file("source"))
                os.sendfile(file("sent"), file("source"), 0, 3)
                offset = ctypes.c_long(0)
                libc.copy_file_range(file("source"), ctypes.byref(offset), file("ranged"), None, ctypes.c_long(9), 0)
                assert offset.value == 3
                r, w = os.pipe(); os.write(w, b"new"); os.splice(r, file("spliced"), 3)
                threading.Timer(0.05, os.write, [w, b"new"]).start(); os.splice(r, file("awaited"), 3)
                os.sendfile(file("dsync", os.O_DSYNC), file("source"), 0, 3)
                os.write(file("written"), b"new"); assert libc.fsync(os.open("written", os.O_PATH)) == -1
                pages = mmap.mmap(file("mapped"), 0); pages[:] = b"new"
                assert libc.msync(ctypes.byref(ctypes.c_char.from_buffer(pages, 1)), 1, 4) == -1
                libc.syncfs(os.open("/proc", os.O_RDONLY))
                """);
        List<String> unsynced = List.of("sent", "ranged", "spliced", "awaited", "written", "mapped");
        assertThat(unsynced).allSatisfy(file -> assertThat(read(file)).as(file).isEqualTo("new"));

        cut(CrashState.NOTHING);

        assertThat(unsynced).allSatisfy(file -> assertThat(read(file)).as(file).isEmpty());
        assertThat(read("dsync")).isEqualTo("new");
    }

    @Test
    void a_state_has_the_synced_extended_attributes() throws Exception {
        disk.beginJournal();
        live("""
                os.setxattr(file("f"), "user.synced", bytes([0, 255])); os.fsync(file("f"))
                os.setxattr("f", "user.unsynced", b"x"); os.remove("f")
                """);
        long nanos = System.nanoTime();

        disk.endJournal()
                .crash(nanos, CrashState.NOTHING, false, new SplittableRandom(1))
                .write(disk.directory());

        assertThat(Files.readAttributes(disk.directory().resolve("f"), "user:*"))
                .hasSize(1)
                .containsEntry("synced", new byte[] {0, -1});
    }

    @Test
    void a_file_outside_the_data_directory_holds_state_if_it_changes_and_is_read_back() throws Exception {
        String start = "os.write(file('../config'), b'same'); os.fsync(file('../config')); open('../config').read()\n"
                + "os.write(file('../messages', os.O_APPEND), b'started')\n";
        live(start);
        disk.beforeStart();
        disk.endSetUp();
        live(start + "for name in 'messages', 'wal', 'store.pid': os.write(file('../' + name), b'x')");
        disk.beforeStart();

        disk.outside().watchReads();
        live(start + "os.write(file('../messages'), b'y'); open('../store.pid').read()");
        assertThat(disk.outside().changed().orElseThrow()).hasFileName("messages");
        assertThat(disk.outside().neededForRecovery()).isEmpty();

        live("open('../wal').read(); os.fsync(file('../wal'))");
        disk.beforeStart();
        assertThat(disk.outside().neededForRecovery().orElseThrow()).hasFileName("wal");
        assertThat(disk.outside().changed().orElseThrow()).hasFileName("wal");
    }

    @Test
    void a_file_that_passes_through_the_data_directory_is_named() throws Exception {
        disk.beginJournal();
        live("os.write(file('../new'), b'x'); os.rename('../new', 'table'); os.remove('table')");

        assertThat(disk.endJournal().unseen()).containsExactly("table");
    }

    @Test
    void a_change_that_was_not_seen_is_kept_and_named() throws Exception {
        live("os.write(file('seen'), b'node'); os.write(file('edited'), b'node')");
        Files.writeString(disk.directory().resolve("edited"), "operator");

        cut(CrashState.NOTHING);

        assertThat(disk.unseen()).containsExactly("edited");
        assertThat(read("edited")).isEqualTo("operator");
    }

    @Test
    void a_node_that_outgrows_the_limit_runs_on_and_cannot_lose_power() throws Exception {
        live("os.write(file('large'), b'x' * (9 << 20)); os.write(file('small'), b'x')");

        assertThatThrownBy(() -> cut(CrashState.NOTHING)).hasMessageContaining("more than 4 MiB");
        assertThat(read("small")).isEqualTo("x");
    }

    @Test
    void a_name_that_cannot_be_restored_keeps_the_node_from_losing_power_but_not_from_starting() throws Exception {
        live("file(bytes([255]))");
        live("os.remove(bytes([255]))");

        assertThatThrownBy(() -> cut(CrashState.NOTHING)).hasMessageContaining("is not in the locale's encoding");
    }

    @Test
    void a_write_that_is_reported_late_is_still_covered_by_an_outside_sync() throws Exception {
        live("""
                log = file("log"); os.write(log, b"early"); os.fchmod(log, 0o750)
                sys.stdin.read(); os.write(log, b" late")
                """, () -> {
            await().until(() -> Files.isExecutable(disk.directory().resolve("log")));
            disk.assumeSynced();
        });
        cut(CrashState.NOTHING);

        assertThat(read("log")).isEqualTo("early");
    }

    @Test
    void the_set_up_can_be_written_back_without_the_load() throws Exception {
        live("os.write(file('log'), b'set-up')");
        disk.endSetUp();
        live("os.write(file('log', os.O_APPEND), b' load')");

        disk.writeBackSetUp();
        cut(CrashState.NOTHING);

        assertThat(read("log")).isEqualTo("set-up");
    }
}
