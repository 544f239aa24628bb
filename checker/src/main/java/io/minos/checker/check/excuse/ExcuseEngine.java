package io.minos.checker.check.excuse;

import static io.minos.checker.history.index.FaultTrait.CHANGES_MEMBERS;
import static io.minos.checker.history.index.FaultTrait.CUTS_LINKS;
import static io.minos.checker.history.index.FaultTrait.DAMAGES_CHOSEN_FILES;
import static io.minos.checker.history.index.FaultTrait.DAMAGES_FILES;
import static io.minos.checker.history.index.FaultTrait.ENDS_PROCESS;
import static io.minos.checker.history.index.FaultTrait.FAILS_DISK;
import static io.minos.checker.history.index.FaultTrait.FILLS_DISK;
import static io.minos.checker.history.index.FaultTrait.LEAVES_DAMAGE;
import static io.minos.checker.history.index.FaultTrait.RUNS_COMMAND;
import static io.minos.checker.history.index.FaultTrait.SETS_FAILPOINT;
import static io.minos.checker.history.index.FaultTrait.WRITE_PROTECTS_DISK;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.excuse.Excuse.Subject;
import io.minos.checker.check.excuse.ExcusePeriods.Period;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.ExitFacts;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.history.index.RestartFacts;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which faults can excuse what, and for how long. Each rule names its causes by their traits, and gives each
 * of them a period: from the injection until some time after the heal, and for ever if the fault left damage behind.
 * A check says what it observed and when, and gets an {@link Excuse} if that is within a period.
 */
public final class ExcuseEngine {

    /** A write that began under the fault may fail after it, and a busy machine starts a node slowly. */
    static final long GRACE_NANOS = 5_000_000_000L;
    /** Logs use the wall clock, some in whole seconds, and a history uses a monotonic clock. */
    static final long CLOCK_ERROR_NANOS = 2_000_000_000L;

    static final String NOT_COVERED = "the guarantees do not cover the fault";

    private static final long FOR_EVER = Long.MAX_VALUE;
    /** The signals that only a bug of the process itself raises. */
    private static final Set<String> CRASH_SIGNALS = Set.of("SIGILL", "SIGABRT", "SIGBUS", "SIGFPE", "SIGSEGV");
    /** A failed write to a mapped file raises SIGBUS, and many stores stop by SIGABRT. */
    private static final Set<String> FAIL_STOP_SIGNALS = Set.of("SIGABRT", "SIGBUS");
    /** The statuses for SIGHUP, SIGINT and SIGKILL, with which a command ends a process. */
    private static final Set<Integer> KILLED_FROM_OUTSIDE = Set.of(129, 130, 137);
    /** How runtimes name an exception that nothing has caught, and how Rust reports a panic. */
    private static final Pattern UNCAUGHT =
            Pattern.compile("^[\\w.$]*(\\wError|Exception)\\b|^Error: |\\(\\w+Error\\)$| panicked at ");
    /** The faults to which a node may respond by stopping, if it says why. */
    private static final Set<FaultTrait> STOPPING =
            Set.of(FILLS_DISK, FAILS_DISK, WRITE_PROTECTS_DISK, DAMAGES_FILES, CHANGES_MEMBERS, RUNS_COMMAND);
    /** The faults after which a node cannot trust its files, so that it may also abort. */
    private static final Set<FaultTrait> BREAKING_DISK = Set.of(FAILS_DISK, WRITE_PROTECTS_DISK, DAMAGES_FILES);

    private final History history;
    private final EventIndex events;
    private final Guarantees guarantees;
    private final StopReasons reasons;

    public ExcuseEngine(History history) {
        this.history = history;
        events = EventIndex.of(history);
        guarantees = Guarantees.of(history);
        reasons = history.derived(StopReasons.class, StopReasons::new);
    }

    /** Returns the periods in which the node may crash with this line in its log. */
    ExcusePeriods forCrash(String node, String line) {
        List<RecordedFault> faults = events.faultsOf(node);
        List<Period> periods = new ArrayList<>();
        for (RecordedFault fault : faults) {
            reasons.excuse(line, had(fault, node))
                    .ifPresent(because -> periods.add(period(fault, GRACE_NANOS, Subject.CRASH, because)));
        }
        faults.stream()
                .filter(fault -> fault.has(DAMAGES_CHOSEN_FILES, LEAVES_DAMAGE) && !isCovered(fault))
                .forEach(fault -> periods.add(period(
                        fault, GRACE_NANOS, Subject.CRASH, "the store does not guarantee to detect such damage")));
        periods.addAll(forLostServer(node, fault -> reasons.reportsLostServer(line, fault::mayHave)));
        return new ExcusePeriods(periods);
    }

    /** Returns the periods of the faults at which this line only hints. They leave its crash undecided. */
    ExcusePeriods forHint(String node, String line) {
        List<Period> periods = new ArrayList<>(forLostServer(node, any -> StopReasons.hintsAtLostServer(line)));
        events.faultsOf(node).stream()
                .filter(fault -> reasons.hintsAt(line, had(fault, node)))
                .forEach(fault -> periods.add(period(fault, GRACE_NANOS, Subject.CRASH, "")));
        return new ExcusePeriods(periods);
    }

    /** Returns the periods in which the node may crash because it misses a service on which it depends. */
    private List<Period> forLostServer(String node, Predicate<RecordedFault> isCause) {
        return events.exits(node).stream()
                .filter(exit -> exit.restart().isPresent())
                .findFirst()
                .map(exit -> restartPeriods(exit, Subject.CRASH, isCause).all())
                .orElse(List.of());
    }

    /**
     * Returns the excuse for an exit.
     *
     * @param lastWords returns the lines in which the process may have said why it ended
     */
    Optional<Excuse> forExit(NodeExit exit, String what, Supplier<List<String>> lastWords) {
        return exitPeriod(exit, fault -> mayEnd(fault, exit) || explains(fault, exit, lastWords))
                .or(() -> restartPeriods(exit, Subject.EXIT, fault -> reliesOnRestart(fault, exit, lastWords))
                        .last(exit.nanos(), exit.nanos()))
                .map(period -> period.grant(exit.node(), what, exit.nanos()));
    }

    /** A signal of a crash is a bug whatever the process has said. */
    private boolean reliesOnRestart(RecordedFault ofServer, NodeExit exit, Supplier<List<String>> lastWords) {
        return !isCrash(exit)
                && lastWords.get().stream().anyMatch(line -> reasons.reportsLostServer(line, ofServer::mayHave));
    }

    /** Returns the periods in which a node that has a restart policy may miss a service on which it depends. */
    private ExcusePeriods restartPeriods(NodeExit exit, Subject subject, Predicate<RecordedFault> isCause) {
        List<String> servers = exit.restart().map(RestartFacts::dependsOn).orElse(List.of());
        return new ExcusePeriods(events.faults().stream()
                .filter(fault -> fault.targets().stream().anyMatch(servers::contains)
                        || (!servers.isEmpty()
                                && fault.has(CUTS_LINKS)
                                && fault.targets().contains(exit.node())))
                .filter(isCause)
                .map(fault -> period(
                        fault,
                        GRACE_NANOS,
                        subject,
                        "it depends on " + String.join(", ", servers) + ", and its restart policy "
                                + exit.restart().orElseThrow().policy() + " starts it again"))
                .toList());
    }

    /** Returns a fault of its server that the process lived through, which an idle client notices only later. */
    Optional<FaultRecord> lostServer(NodeExit exit) {
        boolean mayRelyOnRestart =
                !isCrash(exit) && (!isUncaught(exit) || StopReasons.hintsAtLostServer(exit.logged()));
        return restartPeriods(exit, Subject.EXIT, any -> mayRelyOnRestart).all().stream()
                .filter(period -> period.fromNanos() <= exit.nanos()
                        && (exit.nanos() <= period.toNanos() || exit.startNanos() < period.toNanos() - GRACE_NANOS))
                .map(Period::fault)
                .reduce((earlier, later) -> later);
    }

    /**
     * Returns a fault that does not excuse the exit, and yet may be behind it. An abort must have hinted at the fault,
     * unless the fault breaks the disk. So must an uncaught exception, unless the fault damages files. A command
     * may be behind any exit, because it can send any signal.
     */
    Optional<FaultRecord> suspectFor(NodeExit exit, Supplier<List<String>> lastWords, boolean mayBeExplained) {
        return exitPeriod(exit, fault -> {
                    if (fault.has(RUNS_COMMAND)) return true;
                    if (!hadAny(fault, exit.node(), STOPPING) || (isCrash(exit) && !isAbort(exit))) return false;
                    boolean hints =
                            lastWords.get().stream().anyMatch(line -> reasons.hintsAt(line, had(fault, exit.node())));
                    return hints
                            || ((!isAbort(exit) || hadAny(fault, exit.node(), BREAKING_DISK))
                                    && (mayBeExplained
                                            || !isUncaught(exit)
                                            || fault.hadOn(exit.node(), DAMAGES_FILES)));
                })
                .map(Period::fault);
    }

    /** Returns the last fault to which the node may have responded by this exit, had it said so. */
    public Optional<RecordedFault> stoppingFault(NodeExit exit) {
        return exitPeriod(exit, fault -> hadAny(fault, exit.node(), STOPPING))
                .flatMap(period -> events.fault(period.fault().id()));
    }

    /** Returns the lines of a profile that would excuse the exit, as one line of YAML; nothing if none can. */
    public Optional<String> entryToExcuse(NodeExit exit) {
        return stoppingFault(exit)
                .filter(fault -> mayBeDeliberate(fault, exit))
                .flatMap(fault -> StopReasons.entry(exit.logged(), stoppingTraits(fault, exit.node())));
    }

    /** Returns advice, which begins with a semicolon, for a node that has stopped with this line under a fault. */
    String howToExcuse(String node, String line, FaultRecord suspect) {
        return events.fault(suspect.id())
                .flatMap(fault -> StopReasons.entry(line, stoppingTraits(fault, node)))
                .map(entry -> "; if it is right to stop, add this to the store's profile: " + entry)
                .orElse("; if it is right to stop, have it log why, and list that message under logs.excused in the"
                        + " store's profile");
    }

    /** A fault of another service has none of the traits that stop a node, so all its own count. */
    private static List<FaultTrait> stoppingTraits(RecordedFault fault, String node) {
        boolean stops = hadAny(fault, node, STOPPING);
        return Stream.of(FaultTrait.values())
                .filter(trait -> stops ? STOPPING.contains(trait) && fault.hadOn(node, trait) : fault.has(trait))
                .toList();
    }

    private Optional<Period> exitPeriod(NodeExit exit, Predicate<RecordedFault> isCause) {
        return exitPeriods(events.faultsOf(exit.node()), isCause).last(exit.nanos(), exit.nanos());
    }

    /**
     * Returns the excuse for a node that has started without its earlier votes. A user's command may do anything to a
     * node's files. Lasting damage is either one that the store guarantees to detect, or it excuses the whole check.
     *
     * @param nanos the time of the start in the node's log; {@link Long#MAX_VALUE} if it is not known
     */
    public Optional<Excuse> forVotes(String node, String what, long nanos) {
        return new ExcusePeriods(events.faults().stream()
                        .filter(fault -> fault.targets().contains(node)
                                && fault.has(DAMAGES_FILES, RUNS_COMMAND)
                                && !fault.has(LEAVES_DAMAGE))
                        .map(fault -> new Period(
                                fault.record(),
                                fault.injectedNanos(),
                                nanos == Long.MAX_VALUE ? FOR_EVER : recoveredNanos(node, fault),
                                Subject.VOTES,
                                "that fault may have damaged its files"))
                        .toList())
                .last(plus(nanos, CLOCK_ERROR_NANOS), nanos)
                .map(period -> period.grant(node, what, nanos));
    }

    /** Returns by when a process that started after the heal had served, and so had read what the fault left. */
    private long recoveredNanos(String node, RecordedFault fault) {
        long exited = events.exits(node).stream()
                .mapToLong(NodeExit::nanos)
                .filter(nanos -> nanos > fault.healedNanos())
                .min()
                .orElse(FOR_EVER);
        boolean isSkewed = events.faultsOf(node).stream().anyMatch(other -> other.has(FaultTrait.SKEWS_CLOCK));
        return isSkewed
                ? FOR_EVER
                : history.operations().stream()
                        .filter(one -> one.ok() && node.equals(one.answeredBy()) && one.invokedNanos() > exited)
                        .mapToLong(one -> one.completedNanos() + CLOCK_ERROR_NANOS)
                        .findFirst()
                        .orElse(FOR_EVER);
    }

    /** Returns the periods in which faults may violate a guarantee, each until the store had to settle. */
    ExcusePeriods forViolations() {
        long settle = guarantees.settle().toNanos();
        return new ExcusePeriods(events.faults().stream()
                .filter(fault -> LossWindows.mayLose(fault, history))
                .map(fault -> isCovered(fault)
                        ? period(fault, settle, Subject.LOSS, "writes are not guaranteed to be durable")
                        : period(fault, settle, Subject.VIOLATION, NOT_COVERED))
                .toList());
    }

    public static boolean isCrash(NodeExit exit) {
        return CRASH_SIGNALS.contains(exit.signal());
    }

    /** Returns whether the last error of the process is an exception that nothing has caught. */
    static boolean isUncaught(NodeExit exit) {
        return UNCAUGHT.matcher(exit.logged()).find();
    }

    static boolean isAbort(NodeExit exit) {
        return exit.signal().equals("SIGABRT");
    }

    /** Returns whether the fault may end the process in this way, whatever its log says. */
    private boolean mayEnd(RecordedFault fault, NodeExit exit) {
        // A store that does not guarantee to survive damage may crash on what it reads.
        if (fault.has(DAMAGES_FILES) && !isCovered(fault)) return true;
        if (fault.has(RUNS_COMMAND)) {
            return exit.isOrderly()
                    || exit.facts()
                            .map(ExitFacts::status)
                            .filter(KILLED_FROM_OUTSIDE::contains)
                            .isPresent();
        }
        if (isCrash(exit) && !FAIL_STOP_SIGNALS.contains(exit.signal())) return false;
        if (fault.hadOn(exit.node(), SETS_FAILPOINT)) return true;
        // A wrapper reports the kill of its child in a way of its own.
        if (hitProcess(fault, EvidenceKind.OOM_KILL, exit)) return !isCrash(exit);
        if (fault.has(CHANGES_MEMBERS, DAMAGES_FILES)) { // The heal of damage replaces the member.
            return exit.isOrderly() || (fault.has(ENDS_PROCESS) && exit.signal().equals("SIGKILL"));
        }
        // A process that a fault has started must recover, and only a power cut takes the disk from a running one.
        return fault.has(ENDS_PROCESS)
                && (!isCrash(exit) || fault.has(FaultTrait.LOSES_UNSYNCED_DATA))
                && (exit.startNanos() < fault.injectedNanos() || mayLackBackend(exit));
    }

    /** Returns whether the fault has such evidence of the node, and the process that exited was the one that it hit. */
    private static boolean hitProcess(RecordedFault fault, EvidenceKind kind, NodeExit exit) {
        return exit.startNanos() < fault.inForceNanos()
                && fault.evidence(kind).stream()
                        .anyMatch(seen -> seen.facts().node().equals(exit.node()));
    }

    /** Returns whether the way in which the process ended shows that the fault stopped it. */
    private boolean explains(RecordedFault fault, NodeExit exit, Supplier<List<String>> lastWords) {
        boolean breaksDisk = hadAny(fault, exit.node(), BREAKING_DISK);
        if (exit.signal().equals("SIGBUS")) return breaksDisk || fault.hadOn(exit.node(), FILLS_DISK);
        return hadAny(fault, exit.node(), STOPPING)
                && mayBeDeliberate(fault, exit)
                && lastWords.get().stream()
                        .anyMatch(line ->
                                reasons.excuse(line, had(fault, exit.node())).isPresent());
    }

    /** Returns whether a node that stops on purpose under this fault may end in this way. */
    private static boolean mayBeDeliberate(RecordedFault fault, NodeExit exit) {
        return !isCrash(exit)
                || (isAbort(exit) && (fault.has(RUNS_COMMAND) || hadAny(fault, exit.node(), BREAKING_DISK)));
    }

    private static Predicate<FaultTrait> had(RecordedFault fault, String node) {
        return trait -> fault.hadOn(node, trait);
    }

    /**
     * Returns whether a fault may have made the node stop on purpose. Some stores do that when they lose their peers,
     * their backend or their clock, and some when a peer is missing at their start.
     */
    boolean mayHaveGivenUp(NodeExit exit) {
        return exitPeriods(
                        events.faults(),
                        fault -> fault.has(CUTS_LINKS, RUNS_COMMAND, FaultTrait.SKEWS_CLOCK, FaultTrait.STALLS)
                                || hitProcess(fault, EvidenceKind.MEMORY_RECLAIM, exit)
                                || fault.targets().stream()
                                        .anyMatch(other -> !other.equals(exit.node())
                                                && (fault.injectedNanos() < exit.startNanos()
                                                        || events.header()
                                                                .backends()
                                                                .contains(other))))
                .last(exit.nanos(), exit.nanos())
                .isPresent();
    }

    /** A node that cannot reach its backend when it starts may give up, and leave it to a supervisor to try again. */
    private boolean mayLackBackend(NodeExit exit) {
        List<String> backends = events.header().backends();
        return !isCrash(exit)
                && !backends.isEmpty()
                && !backends.contains(exit.node())
                && exitPeriods(
                                events.faults(),
                                fault -> fault.has(CUTS_LINKS, RUNS_COMMAND)
                                        || fault.targets().stream().anyMatch(backends::contains))
                        .last(exit.nanos(), exit.nanos())
                        .isPresent();
    }

    private static ExcusePeriods exitPeriods(List<RecordedFault> faults, Predicate<RecordedFault> isCause) {
        return new ExcusePeriods(faults.stream()
                .filter(isCause)
                .map(fault -> period(fault, GRACE_NANOS, Subject.EXIT, "that fault may end it"))
                .toList());
    }

    private static boolean hadAny(RecordedFault fault, String node, Set<FaultTrait> traits) {
        return traits.stream().anyMatch(trait -> fault.hadOn(node, trait));
    }

    private boolean isCovered(RecordedFault fault) {
        return fault.kinds().stream().allMatch(guarantees::covers);
    }

    private static Period period(RecordedFault fault, long graceNanos, Subject subject, String because) {
        return new Period(
                fault.record(),
                fault.injectedNanos(),
                fault.leftDamage() ? FOR_EVER : plus(fault.healedNanos(), graceNanos),
                subject,
                because);
    }

    private static long plus(long nanos, long moreNanos) {
        return nanos > FOR_EVER - moreNanos ? FOR_EVER : nanos + moreNanos;
    }
}
