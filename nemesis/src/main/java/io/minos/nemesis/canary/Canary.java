package io.minos.nemesis.canary;

import io.minos.nemesis.clock.ProcessClocks;
import io.minos.nemesis.disk.Devices;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.process.Debugging;
import io.minos.nemesis.process.HostNeed;
import io.minos.nemesis.process.fault.MemoryCgroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The one way to learn whether a mechanism works on this machine: it is applied to a throwaway process, and its whole
 * effect is checked. Neither a version nor a privilege says that, since a filter of system calls or another processor
 * can take a part of the effect away. A canary runs when it is first asked, and once in a JVM. Thread-safe.
 */
public enum Canary {
    SMALL_DISKS("tmpfs", Mechanism.SMALL_DISKS, HostNeed.NONE, DiskCanaries::fullDisk),
    READ_ONLY("loop devices", Mechanism.DEVICES, here -> Devices.missing(), DiskCanaries::readOnlyDevice),
    /** Power cuts use it where the recorder does not work. */
    SHUTDOWN("ext4 shutdown", Mechanism.DEVICES, here -> Devices.missing(), DiskCanaries::deviceWithoutPower),
    RECORDER("seccomp", Mechanism.RECORDER, HostNeed.NONE, DiskCanaries::powerCut),
    IO_POINTS("ptrace", Mechanism.IO_POINTS, IoTracer::missing, DiskCanaries::ioPoints),
    FAILED_SYNCS("failed syncs", Mechanism.FAILED_SYNCS, IoTracer::missing, Canary::failedSync),
    STALL("strace", Mechanism.STRACE, HostNeed.programs("strace").and(Debugging::missing), ProcessCanaries::stall),
    THROTTLE("cpu limit", Mechanism.CPU_LIMIT, HostNeed.NONE, ProcessCanaries::throttle),
    MEMORY("memory limit", Mechanism.MEMORY_LIMIT, MemoryCgroup::missing, ProcessCanaries::memoryLimit),
    CLOCK("vdso", Mechanism.VDSO, ProcessClocks::missing, ProcessCanaries::clock),
    RANDOM_PACKETS("nft numgen", Mechanism.RANDOM_PACKETS, HostNeed.NONE, PacketCanaries::loss),
    COPIED_PACKETS("nft dup", Mechanism.COPIED_PACKETS, HostNeed.NONE, PacketCanaries::duplication),
    REJECTED_PACKETS("nft reject", Mechanism.REJECTED_PACKETS, HostNeed.NONE, PacketCanaries::rejection),
    SLOW_LANE("htb", Mechanism.TRAFFIC_CONTROL, HostNeed.NONE, PacketCanaries::slowLane);

    /**
     * Why a mechanism does not count.
     *
     * @param reason continues a sentence that begins with the name of a fault
     * @param remediable whether the reason names a program, a privilege or a kernel that the user can supply
     */
    public record Failure(String reason, boolean remediable) {}

    /** Says that a mechanism cannot even be set up. The message is a {@link Failure#reason}. */
    static final class Unavailable extends IOException {
        private static final long serialVersionUID = 1;

        Unavailable(String reason) {
            super(reason);
        }
    }

    private interface Trial {
        /** @throws IOException if a part of the effect is missing; the message says which */
        void pass() throws IOException;
    }

    /** The {@link Failure#reason} of every canary that lacks Perl. */
    public static final String NEEDS_PERL = "needs perl: apt install perl-base";

    /** Begins the {@link Failure#reason} of a mechanism that has only a part of its effect. */
    public static final String FAILS = "fails its canary on this machine: ";

    private static final Map<Canary, Optional<Failure>> RESULTS = new ConcurrentHashMap<>();

    private final String subject;
    private final Mechanism mechanism;

    @SuppressWarnings("ImmutableEnumChecker") // It has no state.
    private final HostNeed prerequisites;

    @SuppressWarnings("ImmutableEnumChecker") // It has no state.
    private final Trial trial;

    Canary(String subject, Mechanism mechanism, HostNeed prerequisites, Trial trial) {
        this.subject = subject;
        this.mechanism = mechanism;
        this.prerequisites = prerequisites;
        this.trial = trial;
    }

    /** Returns the canaries of the mechanisms that the fault uses. */
    public static List<Canary> of(FaultDefinition fault) {
        return Stream.of(values())
                .filter(canary -> fault.uses(canary.mechanism))
                .toList();
    }

    /** Returns why the fault does not have its whole effect on this machine. */
    public static Optional<Failure> failureOf(FaultDefinition fault) {
        for (Canary canary : of(fault)) {
            if (!canary.passes() && !(canary == RECORDER && SHUTDOWN.passes())) {
                return canary.failure();
            }
        }
        return Optional.empty();
    }

    /** Returns the programs and privileges that the fault needs on another host, where no canary runs. */
    public static HostNeed prerequisitesOf(FaultDefinition fault) {
        return of(fault).stream().map(canary -> canary.prerequisites).reduce(HostNeed.NONE, HostNeed::and);
    }

    /** Returns the name by which {@code minos doctor} lists it. */
    public String subject() {
        return subject;
    }

    public boolean passes() {
        return failure().isEmpty();
    }

    public synchronized Optional<Failure> failure() {
        Optional<Failure> known = RESULTS.get(this);
        if (known != null) {
            return known;
        }
        Optional<Failure> found = HostNeed.missingHere(prerequisites)
                .map(lack -> new Failure(lack, true))
                .or(this::attempt);
        if (!Thread.currentThread().isInterrupted()) { // An interrupt says nothing about the machine.
            RESULTS.put(this, found);
        }
        return found;
    }

    private Optional<Failure> attempt() {
        try {
            trial.pass();
            return Optional.empty();
        } catch (Unavailable e) {
            return Optional.of(new Failure(String.valueOf(e.getMessage()), true));
        } catch (IOException | UncheckedIOException e) {
            return Optional.of(
                    new Failure(FAILS + String.valueOf(e.getMessage()).strip().replaceAll("\\s+", " "), false));
        }
    }

    private static void failedSync() throws IOException {
        Optional<Failure> recorder = RECORDER.failure();
        if (recorder.isPresent()) {
            throw new IOException("a failed sync loses no pages without the recorder, which "
                    + recorder.get().reason());
        }
        DiskCanaries.failedSync();
    }

    /** @param otherwise says what was seen in place of the effect */
    static void require(boolean isShown, String otherwise) throws IOException {
        if (!isShown) {
            throw new IOException(otherwise);
        }
    }
}
