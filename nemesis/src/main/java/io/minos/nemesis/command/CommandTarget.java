package io.minos.nemesis.command;

import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.disk.crash.RecordedDisks;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.HostProcess;
import io.minos.nemesis.process.Shell;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A command fault on one node, from the start of its inject command to its heal. The fault is in force once its
 * evidence shows, whether or not inject has returned by then. A shutdown hook may heal it at any time.
 */
final class CommandTarget {
    /** What was done to another machine may take a while to be seen from here. */
    private static final Duration SEEN_WITHIN = Duration.ofSeconds(10);

    private static final Duration LOOK_AGAIN = Duration.ofMillis(200);
    /** An evidence command that waits for the fault must not keep it from being injected. */
    private static final Duration LOOK_WITHIN = Duration.ofSeconds(3);
    /** An evidence command may take so many times as long as when it proved the fault, since the machine may be busy. */
    private static final int TIMES_AS_LONG = 4;
    /** A heal command that fails quickly is tried again, since a connection may have dropped. */
    private static final int HEAL_ATTEMPTS = 3;

    private static final Duration HEAL_AGAIN_WITHIN = Duration.ofSeconds(5);
    /** How long an inject command that still runs has to notice the heal. */
    private static final Duration RETURNS_WITHIN = Duration.ofSeconds(1);

    /**
     * The commands for one node, without placeholders.
     *
     * @param evidence is empty if the user gave none
     * @param healPid the process that the heal command names
     */
    record Lines(Host host, String inject, String heal, String evidence, Duration timeout, OptionalLong healPid) {}

    /** What is known of a node before it is hit. */
    record Before(boolean evidenceSucceeded, Optional<NodeSymptoms> symptoms, ProcessEnd process) {}

    private final Injection injection;
    private final Capabilities cluster;
    private final String node;
    private final Lines lines;
    private final Before before;
    private final PendingHeal will;
    private final EvidenceWatch watch;
    private final RunningInject inject;
    /** The node's symptom, from when it is seen until it is reported. */
    private volatile NodeSymptoms.@Nullable Symptom symptom;

    private volatile boolean awaitsSymptom;
    /** How long the evidence command took to prove the fault. It is null unless that command must fail after the heal. */
    private volatile @Nullable Duration proofTook;

    private volatile boolean injectIsReported;
    private volatile boolean healing;
    private volatile boolean mayLinger = true;
    private boolean healedOnce;

    /** Starts the inject command. */
    CommandTarget(Injection injection, String node, Lines lines, Before before) throws IOException {
        this.injection = injection;
        this.cluster = injection.cluster();
        this.node = node;
        this.lines = lines;
        this.before = before;
        awaitsSymptom = before.symptoms().isPresent();
        will = new PendingHeal(lines.host(), lines.heal(), output(), lines.timeout());
        watch = new EvidenceWatch(node, injection.duration(), before.process());
        inject = new RunningInject(lines.host(), lines.inject(), output(), () -> {
            will.settle();
            cluster.find(RecordedDisks.class).ifPresent(disks -> disks.of(node).assumeSynced());
        });
    }

    /** Looks at the node before it is hit. Without an evidence command that fails now, the node must show the fault. */
    static Before before(Injection injection, String node, Lines lines) throws IOException {
        boolean succeeded = !lines.evidence().isEmpty()
                && Shell.run(lines.host(), lines.evidence(), evidenceOutput(injection, node), LOOK_WITHIN)
                        .succeeded();
        Optional<NodeSymptoms> symptoms = lines.evidence().isEmpty() || succeeded
                ? Optional.of(new NodeSymptoms(injection.cluster(), node))
                : Optional.empty();
        return new Before(succeeded, symptoms, new ProcessEnd(injection.cluster(), node));
    }

    private Path output() {
        return cluster.nodes().commandOutputs().resolve(injection.id() + "-" + node + ".txt");
    }

    /** The evidence command has a file of its own, since it runs while inject may still print. */
    private static Path evidenceOutput(Injection injection, String node) {
        return injection.cluster().nodes().commandOutputs().resolve(injection.id() + "-" + node + "-evidence.txt");
    }

    private Shell.Ended runEvidence(Duration within) throws IOException {
        return Shell.run(lines.host(), lines.evidence(), evidenceOutput(injection, node), within);
    }

    /** Returns when the fault shows, or when inject has ended and the evidence command has had its time. */
    void awaitEffect(Consumer<Evidence> seen) throws IOException {
        boolean shows = false;
        Optional<Shell.Ended> looked = Optional.empty();
        while (!shows && !inject.await(LOOK_AGAIN)) {
            requireGoingOn();
            if (inject.age().compareTo(lines.timeout()) >= 0) {
                inject.end(new Shell.Ended(
                        false, "did not end within " + lines.timeout().toMillis() + " ms"));
            } else if (awaitsSymptom) {
                shows = lookForSymptom();
            } else {
                looked = Optional.of(lookByCommand()).filter(Shell.Ended::succeeded);
                shows = looked.isPresent();
            }
        }
        inject.await(LOOK_AGAIN); // The evidence of most commands shows just before they return.
        before.process().look();
        if (before.symptoms().isEmpty()) {
            reportEvidenceCommand(looked.isPresent() ? looked.get() : awaitEvidenceCommand(), seen);
        } else if (before.evidenceSucceeded()) {
            seen.accept(Evidence.note(
                    "evidence",
                    node + ": it succeeded before inject, so it proves nothing; now: "
                            + runEvidence(lines.timeout()).words()));
        } else if (inject.outcome().filter(ended -> !ended.succeeded()).isPresent()) {
            awaitsSymptom = false;
            reportInject(seen);
        }
    }

    private void requireGoingOn() throws IOException {
        if (healing || Thread.currentThread().isInterrupted()) {
            throw new IOException("interrupted while a command was running");
        }
    }

    private Shell.Ended awaitEvidenceCommand() throws IOException {
        Deadline deadline = Deadline.after(SEEN_WITHIN);
        Shell.Ended looked = lookByCommand();
        while (!looked.succeeded() && !deadline.hasPassed() && Deadline.pause(LOOK_AGAIN.toMillis())) {
            looked = lookByCommand();
        }
        return looked;
    }

    private Shell.Ended lookByCommand() throws IOException {
        long startNanos = System.nanoTime();
        Shell.Ended looked = runEvidence(lines.timeout());
        if (looked.succeeded()) {
            Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
            proofTook = took;
            watch.followCommand(() -> runEvidence(LOOK_WITHIN.plus(took.multipliedBy(TIMES_AS_LONG))));
        } else {
            watch.absentAt(startNanos);
        }
        return looked;
    }

    private void reportEvidenceCommand(Shell.Ended looked, Consumer<Evidence> seen) {
        String detail = node + ": " + looked.words();
        // The verdict quotes only this evidence, and the cause of a miss is mostly in the output of inject.
        seen.accept(
                looked.succeeded()
                        ? Evidence.proof("evidence", detail)
                        : Evidence.against(
                                "evidence",
                                detail + "; inject: "
                                        + inject.outcome()
                                                .map(Shell.Ended::words)
                                                .orElse("still runs")));
        reportInject(seen);
    }

    /** Returns whether the node has shown a symptom. One that another fault may have caused does not count. */
    private boolean lookForSymptom() {
        if (symptom == null && !injection.overlapped().getAsBoolean()) {
            long startNanos = System.nanoTime();
            NodeSymptoms symptoms = before.symptoms().orElseThrow();
            Optional<NodeSymptoms.Symptom> found = symptoms.look();
            symptom = found.orElse(null);
            if (found.isEmpty()) {
                watch.absentAt(startNanos);
            } else if (found.get().isSilence()) {
                watch.followSilence(() -> new Shell.Ended(!symptoms.answers(), "the node answers again"));
            }
        }
        return symptom != null;
    }

    /** Reports what is new. The end of inject comes after the symptom, because the console shows the first evidence. */
    void observe(Consumer<Evidence> seen) {
        if (awaitsSymptom && lookForSymptom()) {
            awaitsSymptom = false;
            seen.accept(Evidence.proof(
                    "node",
                    node + " " + Optional.ofNullable(symptom).orElseThrow().words()));
        }
        watch.take().ifPresent(seen);
        if (!awaitsSymptom) reportInject(seen);
    }

    /** Without an evidence command, an inject that fails speaks against the fault, unless the heal made it fail. */
    private void reportInject(Consumer<Evidence> seen) {
        Optional<Shell.Ended> ended = inject.outcome();
        if (ended.isPresent() && !injectIsReported) {
            injectIsReported = true;
            boolean against = !ended.get().succeeded() && lines.evidence().isEmpty() && !healing;
            seen.accept(new Evidence(
                    "inject",
                    node + ": " + ended.get().words(),
                    against ? Evidence.Weight.AGAINST : Evidence.Weight.NOTE));
        }
    }

    /** Gives the last word on a node that has shown no symptom. Must be called before the heal. */
    void conclude(Consumer<Evidence> seen) {
        if (awaitsSymptom) {
            awaitsSymptom = false;
            String why = injection.overlapped().getAsBoolean()
                    ? " showed no symptom that another fault in force could not have caused;"
                    : " did not end, stop answering or lose its leadership;";
            seen.accept(Evidence.against(
                    "node",
                    node + why + " give the fault an evidence command that fails before inject and succeeds after it"));
            reportInject(seen);
        }
    }

    /** Stops checking the evidence, which the heal is about to end. */
    void beginHeal(Consumer<Evidence> seen) {
        healing = true;
        watch.stop();
        watch.take().ifPresent(seen);
    }

    boolean isInjecting() {
        return inject.isRunning();
    }

    /** Runs the heal command while inject still runs, since inject may be waiting for that. */
    void healDuringInject(Consumer<Evidence> seen) throws IOException {
        Shell.Ended healed = runHeal();
        healedOnce |= healed.succeeded();
        seen.accept(Evidence.note("heal", node + ": while inject was running: " + healed.words()));
    }

    /**
     * Waits for inject to return, and otherwise ends it. An inject that is merely slow, such as a graceful stop, gets
     * its whole timeout while the fault still shows, unless the heal comes early as in an abort.
     */
    void endInject(BooleanSupplier hurries) {
        boolean isOnTime = watch.hasLasted();
        boolean waits = true;
        while (waits && !inject.await(RETURNS_WITHIN)) {
            waits = isOnTime
                    && !hurries.getAsBoolean()
                    && !Thread.currentThread().isInterrupted()
                    && inject.age().compareTo(lines.timeout()) < 0
                    && stillShows();
        }
        inject.end(new Shell.Ended(true, "it was still running after heal, so Minos ended it"));
    }

    private boolean stillShows() {
        return before.symptoms()
                .map(symptoms -> !symptoms.answers())
                .orElseGet(() -> doubtAboutHeal(System.nanoTime()).isPresent());
    }

    /**
     * Runs the heal command after inject has ended. It runs even if it has run during inject, which may have broken
     * something since, but it need not succeed twice.
     */
    void heal(Consumer<Evidence> seen) throws IOException {
        reportInject(seen);
        try {
            seen.accept(Evidence.note("heal", node + ": " + healWithRetries()));
            will.revoke();
        } finally {
            will.lapse()
                    .ifPresent(
                            why -> seen.accept(Evidence.malfunction("heartbeat", "the fault on " + node + " " + why)));
        }
    }

    private String healWithRetries() throws IOException {
        Deadline deadline = Deadline.after(HEAL_AGAIN_WITHIN);
        Shell.Ended healed = runHeal();
        for (int attempt = 2;
                attempt <= HEAL_ATTEMPTS
                        && !healed.succeeded()
                        && !healedOnce
                        && !deadline.hasPassed()
                        && Deadline.pause(LOOK_AGAIN.toMillis());
                attempt++) {
            healed = runHeal();
        }
        if (healed.succeeded() || healedOnce) {
            return healed.words();
        } else if (namedProcessHasEnded()) {
            return "the process that the command names has ended; " + healed.words();
        }
        throw new IOException(node + ": " + healed.words());
    }

    private Shell.Ended runHeal() throws IOException {
        return Shell.run(lines.host(), lines.heal(), output(), lines.timeout());
    }

    /** Another fault or the end of Minos may have killed the process that the heal command was to resume. */
    private boolean namedProcessHasEnded() throws IOException {
        return lines.healPid().isPresent()
                && HostProcess.of(cluster.nodes().machine(node), lines.healPid().getAsLong())
                        .hasEnded();
    }

    /** Returns the evidence that the fault is still in force at this time, although its heal command has succeeded. */
    Optional<Evidence> doubtAboutHeal(long endNanos) {
        Duration took = proofTook;
        Optional<String> doubt = took == null ? Optional.empty() : doubt(LOOK_WITHIN.plus(took), endNanos);
        if (doubt.isEmpty() && !inject.isRunning()) proofTook = null;
        return doubt.map(why -> Evidence.note(
                        "heal-unconfirmed", node + ": the heal command succeeded, but the evidence command " + why)
                .stating(EvidenceFacts.of(EvidenceKind.HEAL_UNCONFIRMED)));
    }

    private Optional<String> doubt(Duration lookWithin, long endNanos) {
        try {
            Shell.Ended looked;
            do {
                looked = runEvidence(lookWithin);
            } while (looked.succeeded() && System.nanoTime() - endNanos < 0 && Deadline.pause(LOOK_AGAIN.toMillis()));
            return looked.succeeded() ? Optional.of("still succeeds: " + looked.words()) : Optional.empty();
        } catch (IOException e) {
            return Optional.of("cannot be run: " + e.getMessage());
        }
    }

    /** Returns whether a node without an evidence command has not responded since the heal. */
    boolean lingers() {
        mayLinger =
                mayLinger && before.symptoms().filter(NodeSymptoms::isSilent).isPresent();
        return mayLinger;
    }

    /** Returns the command line with which a person heals the node. */
    String remedy() {
        return lines.host().commandLine(lines.heal());
    }
}
