package io.minos.nemesis.disk.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.disk.Devices;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.fault.ActiveFault;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.fault.Restarts;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.testkit.ListRecorder;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The fault on a real process with a real disk. */
@Timeout(120)
final class IoPointFaultTest {
    /** Asked to defragment, it appends 1,000 bytes to its log, syncs them, appends 1,000 more, and renames the log. */
    private static final String STORE = """
            chdir shift; $| = 1; print "ready\\n";
            while (<STDIN>) {
                open my $log, '>>', 'log'; syswrite $log, 'a' x 1000 or exit 1; system 'sync', 'log', '.';
                syswrite $log, 'b' x 1000; rename 'log', 'old'; print "done\\n";
            }
            """;

    /** The first sleep lets the tracer attach. */
    private static final String CATCHING_UP = IoTracer.START_SCRIPT + """
            sleep 0.5; cd "$0"; echo > config; mkdir -p store
            exec perl -e '$| = 1; print "ready\\n"; sleep 1; open my $log, ">", "log"; <STDIN>'
            """;

    private final class Store implements Nodes, Processes, Operators {
        private volatile Process process;
        /** Whether it is started by a script, and writes to its log only a while after it has begun to answer. */
        private volatile boolean catchesUp;

        @Override
        public List<String> nodes() {
            return List.of("n1");
        }

        @Override
        public boolean answers(String node, Duration deadline) {
            return process.isAlive();
        }

        @Override
        public Path commandOutputs() {
            return directory.resolve("commands");
        }

        @Override
        public OptionalLong pid(String node) {
            return process.isAlive() ? OptionalLong.of(process.pid()) : OptionalLong.empty();
        }

        @Override
        public int kill(String node) {
            return process.destroyForcibly().onExit().join().exitValue();
        }

        @Override
        public void start(String node) throws IOException {
            String data = disks.dataDir(node).toString();
            process = new ProcessBuilder(disks.wrap(
                            catchesUp ? List.of("sh", "-c", CATCHING_UP, data) : List.of("perl", "-e", STORE, data)))
                    .start();
            process.inputReader().readLine();
        }

        @Override
        public String defragment(String node) throws IOException {
            process.outputWriter().append('\n').flush();
            if (process.inputReader().readLine() == null) {
                process.onExit().join();
                throw new IOException("it has ended");
            }
            return "done";
        }
    }

    @TempDir
    Path directory;

    private final Store store = new Store();
    private NodeDisks disks;
    private Nemesis nemesis;

    private FaultSpec point(String action) throws IOException {
        FaultSpec spec = FaultSpec.of(FaultKind.IO_POINT, new Target.All())
                .with("action", action)
                .with("during", "defragmentation");
        boolean devices = spec.includedKinds().contains(FaultKind.POWER_CUT);
        assumeTrue(
                FaultKind.IO_POINT.missing().isEmpty()
                        && (!devices || Devices.missing().isEmpty()),
                "skipped: this machine cannot trace processes, or cannot make disks that lose power");
        disks = NodeDisks.open(directory.resolve("disks"), List.of("n1"), 16 << 20, devices);
        store.start("n1");
        Restarts servesWithLog = (Restarts) Proxy.newProxyInstance(
                Restarts.class.getClassLoader(),
                new Class<?>[] {Restarts.class},
                (self, method, arguments) -> Files.exists(log()));
        nemesis = new Nemesis(
                Capabilities.of(store)
                        .with(Processes.class, store)
                        .with(Operators.class, store)
                        .with(Restarts.class, servesWithLog)
                        .with(NodeDisks.class, disks),
                new ListRecorder(),
                new SplittableRandom(7));
        return spec;
    }

    @AfterEach
    void close() {
        if (nemesis != null) {
            nemesis.healAll();
            store.kill("n1");
            disks.close();
        }
    }

    /** Injects and heals, and returns the first evidence. */
    private String run(FaultSpec spec, boolean effective) {
        ActiveFault fault = nemesis.inject(spec);
        nemesis.heal(fault);
        assertThat(fault.effective()).as(fault.evidence().toString()).isEqualTo(effective);
        assertThat(store.pid("n1")).isPresent();
        return fault.evidence().get(0).detail();
    }

    private Path log() {
        return disks.dataDirFromHere("n1").resolve("log");
    }

    @Test
    void a_kill_before_a_rename_keeps_all_that_was_written() throws IOException {
        assertThat(run(point("kill").with("call", "rename"), true))
                .isEqualTo("n1: killed before rename on log (call 1 of rename on *, during defragmentation)");
        assertThat(log()).hasSize(2000);
    }

    @Test
    @Tag("programs")
    void a_power_cut_after_a_rename_loses_it_and_keeps_what_was_synced() throws IOException {
        run(point("power-cut").with("call", "rename").with("position", "after"), true);
        assertThat(log()).hasContent("a".repeat(1000));
    }

    @Test
    @Tag("programs")
    void a_torn_write_leaves_its_first_sectors_and_what_was_synced() throws IOException {
        assertThat(run(point("torn-write").with("count", "2"), true))
                .startsWith("n1: lost power in write on log, when ");
        assertThat(Files.readString(log())).matches("a{1000}(b{24}|b{536})");
    }

    @Test
    void a_node_that_ends_of_an_error_is_started_again() throws IOException {
        assertThat(run(point("eio").with("call", "write"), true)).startsWith("n1: write on log failed with EIO (");
        assertThat(nemesis.faults().get(0).evidence())
                .extracting(Evidence::facts)
                .contains(EvidenceFacts.of(EvidenceKind.SYSTEM_CALL, "n1", FaultTrait.FAILS_DISK));
    }

    @Test
    void a_start_lasts_until_the_node_serves_and_excludes_the_script_that_starts_it() throws IOException {
        FaultSpec spec = point("kill").with("during", "start").with("position", "after");
        store.catchesUp = true;

        assertThat(run(spec, true)).startsWith("n1: killed after create on log (call 1 of ");
    }

    @Test
    void recording_breaks_nothing_and_so_is_not_effective() throws IOException {
        FaultSpec spec = point("record");
        ActiveFault fault = nemesis.inject(spec);
        nemesis.heal(fault);

        assertThat(fault.evidence().toString()).contains("calls were only recorded");
        assertThat(fault.effective()).isFalse();
    }

    @Test
    void a_point_that_is_never_reached_is_not_effective_and_keeps_other_tracers_away() throws IOException {
        FaultSpec spec = point("kill").with("call", "msync").with("during", "load");
        long pid = store.pid("n1").orElseThrow();
        ActiveFault fault = nemesis.inject(spec);
        assertThat(nemesis.hasTarget(FaultSpec.of(FaultKind.SLOW_DISK, new Target.Any())))
                .isFalse();
        nemesis.heal(fault);

        assertThat(fault.evidence())
                .containsExactly(
                        Evidence.against("system-call", "n1 did not reach call 1: it made 0 of msync on * during load")
                                .stating(EvidenceFacts.of(EvidenceKind.SYSTEM_CALL)));
        assertThat(store.pid("n1")).hasValue(pid);
    }
}
