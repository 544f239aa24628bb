package io.minos.nemesis.canary;

import static io.minos.nemesis.canary.Canary.require;

import io.minos.nemesis.disk.Ballast;
import io.minos.nemesis.disk.Devices;
import io.minos.nemesis.disk.IoRule;
import io.minos.nemesis.disk.IoRule.Effect;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.disk.crash.CrashState;
import io.minos.nemesis.disk.crash.NodePaths;
import io.minos.nemesis.disk.crash.RecordedDisk;
import io.minos.nemesis.disk.crash.RecordedDisks;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.HostNeed;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.ShellScripts;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** The canaries of disk faults. Each sets up the disk of one node as a run does, and breaks it as a fault does. */
final class DiskCanaries {
    private static final String NODE = "canary";
    private static final List<String> NODES = List.of(NODE);
    private static final long DISK_BYTES = 8 << 20;
    /** A whole number of pages, whatever their size. */
    private static final int PART_BYTES = 64 << 10;

    private static final String SYNCED_PART = "s".repeat(PART_BYTES);
    private static final String EIO = "-5";
    private static final String ENOSPC = "-28";
    private static final Duration DELAY = Duration.ofMillis(20);
    private static final String ARCHITECTURE = System.getProperty("os.arch");
    private static final String FILE_CALLS = ShellScripts.read(DiskCanaries.class, "file-calls.pl");
    private static final String RECORDER_NEEDS = "needs Linux 5.19, and user namespaces or permission to debug"
            + " processes (sysctl kernel.yama.ptrace_scope=0; in a container, --cap-add SYS_PTRACE)";

    private final NodeDisks disks;
    private final Path scratch;

    private interface DiskTrial {
        void pass(DiskCanaries canary) throws IOException;
    }

    private interface RecordedTrial {
        void pass(RecordedDisk disk, CanaryProcess process) throws IOException;
    }

    private DiskCanaries(NodeDisks disks, Path scratch) {
        this.disks = disks;
        this.scratch = scratch;
    }

    private static void onDisk(boolean isDevice, DiskTrial trial) throws IOException {
        try (Scratch scratch = Scratch.create();
                NodeDisks disks = NodeDisks.open(scratch.directory().resolve("disks"), NODES, DISK_BYTES, isDevice)) {
            trial.pass(new DiskCanaries(disks, scratch.directory()));
        }
    }

    static void fullDisk() throws IOException {
        onDisk(false, DiskCanaries::fill);
    }

    static void readOnlyDevice() throws IOException {
        onDisk(true, DiskCanaries::turnReadOnly);
    }

    static void deviceWithoutPower() throws IOException {
        onDisk(true, DiskCanaries::shutDown);
    }

    static void powerCut() throws IOException {
        if (!List.of("amd64", "aarch64").contains(ARCHITECTURE)) {
            throw new Canary.Unavailable("needs an x86-64 or AArch64 processor");
        }
        if (HostNeed.programs("perl").missing(Host.HERE).isPresent()) {
            throw new Canary.Unavailable(Canary.NEEDS_PERL);
        }
        onDisk(false, canary -> canary.record(canary::cutPower));
    }

    static void failedSync() throws IOException {
        onDisk(false, canary -> canary.record(canary::failSync));
    }

    static void ioPoints() throws IOException {
        onDisk(false, canary -> {
            canary.failAndDelayCalls();
            canary.crashAtWrite(Effect.FREEZE, 0);
            canary.crashAtWrite(Effect.TEAR, PART_BYTES / 2);
        });
    }

    private void fill() throws IOException {
        if (!disks.bounded()) {
            throw new Canary.Unavailable("needs root or a user namespace, to mount a file system");
        }
        Ballast ballast = Ballast.load(disks.diskFromHere(NODE), 0);
        try {
            require(!takesWrite(), "a full disk takes a write");
        } finally {
            ballast.release();
        }
        require(takesWrite(), "a disk takes no write after it was full");
    }

    private void turnReadOnly() throws IOException {
        require(takesWrite(), "a new disk takes no write");
        disks.failing().turnReadOnly(NODE);
        require(!takesWrite(), "a read-only disk takes a write");
        disks.failing().mountAgain(NODE);
        require(takesWrite(), "a repaired disk takes no write");
    }

    private void shutDown() throws IOException {
        require(takesWrite(), "a new disk takes no write");
        disks.failing().cutPower(NODES);
        disks.failing().mountAgain(NODE);
        require(Files.exists(disks.diskFromHere(NODE).resolve(Devices.SYNCED)), "a power cut loses a synced file");
        require(!content("log").contains("u"), "unsynced bytes survive a power cut");
    }

    private boolean takesWrite() {
        try {
            Files.writeString(disks.dataDirFromHere(NODE).resolve("log"), "u".repeat(PART_BYTES));
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Runs the trial with a recorded process whose file {@code log} has one synced part, and one that is not. */
    private void record(RecordedTrial trial) throws IOException {
        try (var recorded = new RecordedDisks(disks, NodePaths.onThisMachine(disks), NODES, scratch);
                CanaryProcess process = startRecorded(recorded.of(NODE))) {
            succeed(process, "write log s " + PART_BYTES, "fsync log", "fsync .", "write log u " + PART_BYTES);
            trial.pass(recorded.of(NODE), process);
        }
    }

    private CanaryProcess startRecorded(RecordedDisk disk) throws IOException {
        disk.beforeStart();
        CanaryProcess process = null;
        try {
            process = new CanaryProcess(disks.wrap(disk.command(fileCalls())));
            disk.started(process.pid());
            require(process.awaitResponse(() -> !disk.hasRecorder()), "the process does not start");
            process.response();
            return process;
        } catch (IOException refused) {
            if (process != null) process.kill();
            throw new Canary.Unavailable(RECORDER_NEEDS);
        }
    }

    private void cutPower(RecordedDisk disk, CanaryProcess process) throws IOException {
        succeed(
                process,
                "write mapped o " + PART_BYTES,
                "fsync mapped",
                "fsync .",
                "msync mapped log " + PART_BYTES,
                "rename log renamed");
        process.kill();
        disk.cutPower(CrashState.NOTHING, true, List.of(), new SplittableRandom(0));
        require(disk.unseen().isEmpty(), "the recorder does not see how a file changes");
        require(content("renamed").isEmpty(), "an unsynced rename survives a power cut");
        require(content("log").startsWith(SYNCED_PART), "a power cut loses synced bytes");
        require(content("log").equals(SYNCED_PART), "unsynced bytes survive a power cut");
        int pageBytes = ProcFs.pageBytes();
        require(
                content("mapped").equals("s".repeat(pageBytes) + "o".repeat(PART_BYTES - pageBytes)),
                "an msync does not save exactly its page");
    }

    private void failSync(RecordedDisk disk, CanaryProcess process) throws IOException {
        try (IoTracer tracer = trace(process, IoRule.everySync(Duration.ZERO, Effect.EIO))) {
            require(process.call("fsync log").equals(EIO), failure(tracer, "a sync does not fail with EIO"));
        }
        succeed(process, "fsync log");
        process.kill();
        disk.beforeStart();
        require(content("log").startsWith(SYNCED_PART), "a failed sync loses pages that were synced before");
        require(!content("log").contains("u"), "the pages of a failed sync survive a restart");
    }

    private void failAndDelayCalls() throws IOException {
        try (CanaryProcess process = start()) {
            try (IoTracer tracer = trace(process, firstCall("write", Duration.ZERO, Effect.ENOSPC))) {
                require(
                        process.call("write log u 1").equals(ENOSPC),
                        failure(tracer, "a write does not fail with ENOSPC"));
                require(content("log").isEmpty(), "a write that fails changes its file");
            }
            try (IoTracer tracer = trace(process, firstCall("fsync", DELAY, Effect.EIO))) {
                long beganNanos = System.nanoTime();
                require(process.call("fsync log").equals(EIO), failure(tracer, "a sync does not fail with EIO"));
                require(System.nanoTime() - beganNanos >= DELAY.toNanos(), "a sync is not delayed");
            }
            succeed(process, "write log s 1");
        }
    }

    private void crashAtWrite(Effect effect, int writtenBytes) throws IOException {
        Files.delete(disks.dataDirFromHere(NODE).resolve("log"));
        try (CanaryProcess process = start();
                IoTracer tracer = trace(process, firstCall("write", Duration.ZERO, effect))) {
            process.send("write log u " + PART_BYTES);
            Deadline.await(
                    CanaryProcess.WITHIN,
                    () -> tracer.trace().hit().isPresent() || !tracer.isAlive() || process.hasResponse());
            require(
                    tracer.trace().hit().isPresent() && !process.hasResponse(),
                    failure(tracer, "a process does not stop at its crash point"));
            process.kill();
        }
        int found = content("log").length();
        require(found == writtenBytes, "a crash point leaves " + found + " bytes of a write, and not " + writtenBytes);
    }

    private IoRule firstCall(String call, Duration delay, Effect effect) {
        return new IoRule(List.of(call), List.of(disks.dataDir(NODE)), "log", 1, false, delay, effect, 0.5);
    }

    private IoTracer trace(CanaryProcess process, IoRule rule) throws IOException {
        IoTracer tracer = IoTracer.prepare(rule, scratch.resolve("trace"));
        tracer.attach(List.of(process.pid()));
        return tracer;
    }

    private static String failure(IoTracer tracer, String symptom) {
        return symptom
                + tracer.trace().errors().stream()
                        .findFirst()
                        .map(error -> " (" + error + ")")
                        .orElse("");
    }

    private CanaryProcess start() throws IOException {
        var process = new CanaryProcess(disks.wrap(fileCalls()));
        try {
            process.response();
            return process;
        } catch (IOException e) {
            process.kill();
            throw e;
        }
    }

    private List<String> fileCalls() {
        return List.of(
                "perl", "-e", FILE_CALLS, ARCHITECTURE, disks.dataDir(NODE).toString());
    }

    private static void succeed(CanaryProcess process, String... calls) throws IOException {
        for (String call : calls) {
            String result = process.call(call);
            require(!result.startsWith("-"), "'" + call + "' returns " + result + " without a fault");
        }
    }

    /** Returns the empty string for a file that does not exist. */
    private String content(String name) throws IOException {
        Path file = disks.dataDirFromHere(NODE).resolve(name);
        return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    }
}
