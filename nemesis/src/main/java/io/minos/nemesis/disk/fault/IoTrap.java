package io.minos.nemesis.disk.fault;

import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.disk.IoRule;
import io.minos.nemesis.disk.IoTrace;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.disk.crash.NodePaths;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.IoAction;
import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.IoPoints;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.fault.Restarts;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.IoPointSpec;
import io.minos.nemesis.process.fault.Kill;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fault {@code io-point} on one node. The tracer freezes the node at the call, so the crash is exact although the
 * nemesis thread carries it out later.
 */
final class IoTrap {
    /** After this the trap stays set, but the activity is not repeated and other faults go on. */
    private static final Duration REACHED_WITHIN = Duration.ofSeconds(1);
    /** A store may answer a request first, and do its work afterwards. */
    private static final Duration AFTERMATH = Duration.ofMillis(300);
    /** Longer than a start or an operator's request can take. */
    private static final Duration ACTIVITY_WITHIN = Duration.ofSeconds(150);

    private static final Duration ENDS_WITHIN = Duration.ofSeconds(3);
    /** Short, because another fault may keep the node from its peers, and cannot be healed meanwhile. */
    private static final Duration CATCH_UP_WITHIN = Duration.ofSeconds(4);

    private static final Duration RECORDED_CATCH_UP_WITHIN = Duration.ofSeconds(15);
    private static final Duration LAUNCHED_WITHIN = Duration.ofSeconds(20);

    private final Injection injection;
    private final Capabilities cluster;
    private final IoPointSpec spec;
    private final String node;
    private @Nullable IoTracer tracer;
    private @Nullable PowerCut powerCut;
    /** The crash that healing has to undo. */
    private @Nullable Fault crash;
    /** Whether the hit, or the lack of one, has been reported. */
    private boolean decided;

    private boolean callFailed;

    IoTrap(Injection injection, IoPointSpec spec, String node) {
        this.injection = injection;
        this.cluster = injection.cluster();
        this.spec = spec;
        this.node = node;
    }

    void inject(Consumer<Evidence> seen) throws IOException {
        if (spec.action().cutsPower()) {
            powerCut = new PowerCut(injection, List.of(node));
        }
        Path data = injection.disks().dataDir(node);
        NodePaths paths = cluster.find(NodePaths.class).orElse(NodePaths.onThisMachine(injection.disks()));
        Path top = paths.data(node);
        Stream<Path> real = paths.volumes(node).stream()
                .map(volume -> volume.equals(top) ? top : top.resolve(".").resolve(top.relativize(volume)));
        IoRule rule = spec.rule(
                Stream.concat(Stream.of(data), real).distinct().toList(),
                injection.random().nextDouble());
        Path output =
                cluster.nodes().commandOutputs().resolve(IoPoints.traceName(injection.id(), node, spec.activity()));
        if (spec.activity() == IoActivity.START) {
            traceStart(rule, output, seen);
        } else {
            tracer = IoTracer.of(
                    cluster.pid(node).orElseThrow(() -> new IOException(node + " does not run")), rule, output);
            provoke(seen);
        }
        if (spec.action() == IoAction.RECORD && spec.activity() != IoActivity.LOAD) {
            disarm(seen); // what follows is the load's
        }
    }

    private void traceStart(IoRule rule, Path output, Consumer<Evidence> seen) throws IOException {
        IoTracer prepared = IoTracer.prepare(rule, output);
        tracer = prepared;
        var kill = new Kill(cluster, List.of(node));
        crash = kill;
        kill.inject(one -> {
            if (one.weight() == Evidence.Weight.AGAINST) { // this kill does not prove that the point was reached
                seen.accept(one);
            }
        });
        Deadline.pause(spec.down().toMillis());
        crash = null;
        CompletableFuture<?> start = inBackground(() -> {
            kill.heal(started -> {});
            awaitCatchUp(prepared);
        });
        Deadline deadline = Deadline.after(LAUNCHED_WITHIN);
        while (cluster.pid(node).isEmpty() && !start.isDone() && !deadline.hasPassed()) {
            Deadline.pause(1);
        }
        try {
            prepared.attach(List.of(cluster.pid(node).orElseThrow(() -> new IOException(node + " did not start"))));
        } finally {
            accompany(start, seen);
        }
    }

    /** Some stores, such as ZooKeeper, answer before they have recovered and joined the others. */
    private void awaitCatchUp(IoTracer started) {
        Duration within = spec.action() == IoAction.RECORD ? RECORDED_CATCH_UP_WITHIN : CATCH_UP_WITHIN;
        cluster.find(Restarts.class)
                .ifPresent(restarts -> Deadline.await(
                        within,
                        () -> (spec.action() != IoAction.RECORD
                                        && started.trace().hit().isPresent())
                                || cluster.pid(node).isEmpty()
                                || restarts.serves(node)));
    }

    /** Has the node do the activity, again and again while the point is not reached. */
    private void provoke(Consumer<Evidence> seen) throws IOException {
        if (spec.activity() == IoActivity.LOAD) {
            awaitHit(spec.action() == IoAction.RECORD ? Duration.ZERO : REACHED_WITHIN.plus(spec.delay()), seen);
            return;
        }
        Deadline deadline = Deadline.after(REACHED_WITHIN);
        boolean again;
        do {
            again = accompany(inBackground(this::request), seen) && spec.action() != IoAction.RECORD;
        } while (again && !decided && !deadline.hasPassed());
    }

    private void request() throws IOException {
        Operators operators = cluster.get(Operators.class);
        switch (spec.activity()) {
            case COMPACTION -> operators.compact(node, spec.keep());
            case DEFRAGMENTATION -> operators.defragment(node);
            case SNAPSHOT -> operators.snapshot(node);
            case LOAD, START ->
                throw new IllegalStateException(
                        "no operator asks for " + spec.activity().text());
        }
    }

    private static CompletableFuture<?> inBackground(Attempts.Step activity) {
        var done = new CompletableFuture<Boolean>();
        Daemons.start("io-point-activity", () -> {
            try {
                activity.run();
                done.complete(true);
            } catch (IOException | RuntimeException e) {
                done.completeExceptionally(e);
            }
        });
        return done;
    }

    /**
     * Acts on a hit while the activity runs, and waits for its end, so that the cluster has one operator at a time.
     *
     * @return whether the activity succeeded
     */
    private boolean accompany(CompletableFuture<?> activity, Consumer<Evidence> seen) throws IOException {
        Deadline.await(ACTIVITY_WITHIN, () -> activity.isDone() || hit().isPresent());
        awaitHit(AFTERMATH, seen);
        if (callFailed && spec.activity() == IoActivity.START && !Deadline.await(ENDS_WITHIN, activity::isDone)) {
            killSurvivor(seen); // a start that has failed may hang instead of ending
        }
        Deadline.await(ACTIVITY_WITHIN, activity::isDone);
        Optional<String> failure = activity.handle(
                        (result, e) -> Optional.ofNullable(e).map(Throwable::getMessage))
                .getNow(Optional.of("it did not end"));
        if (!decided) {
            failure.ifPresent(why -> seen.accept(Evidence.note(spec.activity().text(), node + ": " + why)));
        }
        return failure.isEmpty();
    }

    private void awaitHit(Duration within, Consumer<Evidence> seen) throws IOException {
        Deadline.await(within, () -> hit().isPresent());
        observe(seen);
    }

    private Optional<IoTrace.Hit> hit() {
        // A recording has no hit, and is too long to be read again and again.
        return tracer == null || spec.action() == IoAction.RECORD
                ? Optional.empty()
                : tracer.trace().hit();
    }

    void observe(Consumer<Evidence> seen) throws IOException {
        Optional<IoTrace.Hit> hit = decided ? Optional.empty() : hit();
        if (hit.isEmpty()) {
            return;
        }
        decided = true;
        callFailed = spec.action().failsCall();
        EvidenceFacts facts = !callFailed
                ? aboutCall()
                : aboutCall(spec.action() == IoAction.EIO ? FaultTrait.FAILS_DISK : FaultTrait.FILLS_DISK);
        seen.accept(Evidence.proof("system-call", describe(hit.get()))
                .stating(facts)
                .hitAt(Objects.requireNonNull(tracer).hitNanos().orElseThrow()));
        if (powerCut != null
                && spec.action() == IoAction.TORN_WRITE
                && !hit.get().name().equals("msync")) {
            powerCut.keep(hit.get().file());
        }
        if (powerCut != null || spec.action() == IoAction.KILL) {
            crash = powerCut != null ? powerCut : new Kill(cluster, List.of(node));
            crash.inject(seen);
        }
    }

    private EvidenceFacts aboutCall(FaultTrait... done) {
        return EvidenceFacts.of(EvidenceKind.SYSTEM_CALL, node, done);
    }

    private String describe(IoTrace.Hit hit) {
        String call = IoPointSpec.describe(List.of(hit.name()), hit.file());
        String position = (spec.after() ? "after " : "before ") + call;
        String held = "held for " + spec.delay().toMillis() + " ms";
        String what = switch (spec.action()) {
            case KILL -> "killed " + position;
            case POWER_CUT -> "lost power " + position;
            case TORN_WRITE -> "lost power in " + call + ", when " + hit.torn() + " were on the disk";
            case EIO, ENOSPC -> call + (spec.after() ? " was executed and then" : "") + " failed with " + spec.action();
            case DELAY, RECORD -> "a thread was " + held + " " + position;
        };
        return node + ": " + what + " (call " + spec.count() + " of " + spec.selection() + ", during "
                + spec.activity().text() + ")"
                + (spec.delay().isZero() || spec.action() == IoAction.DELAY ? "" : "; its thread was first " + held);
    }

    /** Ends the tracing, and says what came of it. */
    void disarm(Consumer<Evidence> seen) throws IOException {
        if (tracer == null) {
            return;
        }
        try (IoTracer ending = tracer) {
            ending.disarm();
            observe(seen);
            if (!decided) {
                decided = true;
                seen.accept(withoutHit(ending.trace()));
            }
        } finally {
            tracer = null;
        }
    }

    private Evidence withoutHit(IoTrace trace) {
        String counted = trace.calls().size() + " of " + spec.selection() + " during "
                + spec.activity().text();
        if (!trace.errors().isEmpty()) {
            return Evidence.malfunction("system-call", node + ": " + String.join("; ", trace.errors()))
                    .stating(aboutCall());
        }
        if (spec.action() == IoAction.RECORD) {
            return Evidence.note("system-call", node + ": calls were only recorded, " + counted)
                    .stating(aboutCall());
        }
        return Evidence.against(
                        "system-call",
                        node + " did not reach call " + spec.count() + ": it made " + counted
                                + (spec.action() == IoAction.TORN_WRITE ? " that span sectors" : ""))
                .stating(EvidenceFacts.of(EvidenceKind.SYSTEM_CALL));
    }

    /** A store may keep an error and fail of it much later, so a node whose call has failed starts anew. */
    private void killSurvivor(Consumer<Evidence> seen) throws IOException {
        boolean survived = callFailed && cluster.pid(node).isPresent();
        callFailed = false;
        if (survived) {
            crash = new Kill(cluster, List.of(node));
            crash.inject(one -> seen.accept(Evidence.note(one.what(), "it survived the error; " + one.detail())));
        }
    }

    void restart(Consumer<Evidence> seen) throws IOException {
        BadSyncs.reportFailedWrites(cluster, node, seen);
        killSurvivor(seen);
        if (crash != null) {
            crash.heal(seen);
        }
        if (cluster.pid(node).isEmpty()) {
            cluster.processes().start(node);
            seen.accept(Evidence.note("process", node + " had ended and was started again"));
        }
    }
}
