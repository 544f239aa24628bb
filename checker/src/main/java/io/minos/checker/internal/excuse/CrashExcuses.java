package io.minos.checker.internal.excuse;

import io.minos.checker.availability.Faults;
import io.minos.checker.check.BackendNodes;
import io.minos.checker.check.FaultEffects;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.internal.RunPlace;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether a fault excuses a crash of one node. It does only if it hit this node, if the crash has the message
 * that this kind of fault causes, and if the crash came while the fault was in force or soon after it was healed.
 */
public final class CrashExcuses {
    /** A write that began under the fault may fail after it, and a busy machine starts a node slowly. */
    static final long GRACE_NANOS = 5_000_000_000L;
    /** Logs use the wall clock, some in whole seconds, and a history uses a monotonic clock. */
    public static final long CLOCK_ERROR_NANOS = 2_000_000_000L;
    private static final String ADDS_SPARE = "member-add-learner";
    /** These remove the node from the cluster, or are healed by replacing it. */
    private static final String REMOVING = "member-.*|torn-end|roll-back|bit-flip|wipe";

    /**
     * @param kinds a pattern for the kinds of faults that cause the message
     * @param byPattern whether they do so only if they damage files by a pattern, or leave the damage
     */
    private record Excuse(Pattern message, String kinds, String why, boolean byPattern) {
        Excuse(String message, String kinds, String why) {
            this(message, kinds, why, false);
        }

        Excuse(String message, String kinds, String why, boolean byPattern) {
            this(Pattern.compile(message), kinds, why, byPattern);
        }

        boolean isCausedBy(FaultRecord fault, String node) {
            return FaultEffects.excusingKind(fault, node).matches(kinds)
                    && (!byPattern || fault.parameters().containsKey("files") || asksToStay(fault));
        }
    }

    private static final List<Excuse> EXCUSES = List.of(
            new Excuse("(?i)no space left on device", "disk-full", "it could not write to its full disk"),
            new Excuse("(?i)input/output error", "disk-error", "a node must stop when its disk fails"),
            // Some kernels, such as Linux 6.12, answer a write to such a disk with EIO.
            new Excuse("(?i)read-only file system|input/output error", "read-only-disk", "a node must stop when its disk turns read-only"),
            new Excuse("failpoint panic", "failpoint", "the failpoint was set to panic"),
            new Excuse("has already been bootstrapped", "wipe", "a member that lost its data must not start as a new one"),
            new Excuse("crc mismatch|\\bproto: |\\bwal(pb)?: ", "bit-flip", "a member must not start on a damaged log"),
            new Excuse("(?i)corrupt(ed|ion)?\\b|checksum|crc mismatch|\\bsnap: ", "bit-flip|torn-end|wipe",
                    "a node must stop when it finds its files damaged", true),
            // A wiped member gets this far if no peer says that it has been bootstrapped, as after an earlier replacement.
            new Excuse("Was the raft log corrupted, truncated, or lost", "torn-end|roll-back|bit-flip|wipe",
                    "etcd stops when its log lacks entries that it acknowledged"),
            new Excuse("\"Verification failed\"", "torn-end|roll-back|bit-flip|wipe",
                    "with ETCD_VERIFY, etcd checks the damaged files when it stops"),
            // etcd does not sync a commit index alone, so after a crash the WAL's may lag until the next start is over.
            new Excuse("\"Verification failed\".*must be <= WAL\\.HardState\\.commit.*embed\\.StartEtcd", "disk-full|disk-error",
                    "with ETCD_VERIFY, a start that fails checks files that it has not recovered yet"),
            new Excuse("failed to find local ID", REMOVING, "etcd stops when it gets a request after its removal"),
            new Excuse("\"listener failed\",\"error\":\"server is stopping\"", REMOVING,
                    "etcd stops when it learns of its removal while it starts"));

    public enum Outcome { EXCUSED, UNDECIDED, NOT_EXCUSED }

    /**
     * @param why a clause for a person; empty if no fault comes into question
     * @param nanos when the crash came, if that is known
     */
    public record Decision(Outcome outcome, String why, OptionalLong nanos) {}

    private record Candidate(FaultRecord fault, Excuse excuse) {
        boolean covers(long nanos, long errorNanos) {
            return nanos >= fault.injectedNanos() - errorNanos
                    && (fault.healedNanos() == null || leavesDamage(fault) || nanos <= fault.healedNanos() + GRACE_NANOS);
        }
    }

    private final String node;
    private final List<Excuse> excuses = new ArrayList<>(EXCUSES);
    private final List<FaultRecord> faults;
    private final boolean clockIsOurs;
    /** The times of the node's exits that no crash in its log accounts for yet, those that Minos did not ask for. */
    private final List<Long> exits = new ArrayList<>();

    public CrashExcuses(History history, String node) {
        this.node = node;
        Stream.of("bit-flip", "torn-end", "wipe").filter(kind -> !Guarantees.of(history).covers(kind)).forEach(kind ->
                excuses.add(new Excuse("", kind, "the store does not guarantee to detect such damage", true)));
        this.faults = faultsOf(node, history);
        this.clockIsOurs = !RunPlace.isRemote(history.run().path("hosts").asText()) && faults.stream().noneMatch(fault -> fault.kind().startsWith("clock-"));
        for (Event note : history.notes(F.NODE_STATE)) {
            if (note.value().path("node").asText().equals(node) && note.value().path("state").asText().equals("exited")
                    && !note.value().path("detail").asText().startsWith("wanted")) {
                exits.add(note.timeNanos());
            }
        }
    }

    /** Returns the faults that have hit the node. The learner that a fault adds is a node of its own, and not that fault's target. */
    static List<FaultRecord> faultsOf(String node, History history) {
        List<String> founders = new ArrayList<>(BackendNodes.of(history));
        history.run().path("nodes").forEach(name -> founders.add(name.asText()));
        return Faults.of(history).stream().filter(fault -> !fault.target().isEmpty()
                && (fault.kind().equals(ADDS_SPARE) ? !founders.contains(node) : fault.target().contains(node))).toList();
    }

    public static boolean asksToStay(FaultRecord fault) {
        return "true".equals(String.valueOf(fault.parameters().get("stays")));
    }

    /** Returns whether the fault's target has kept its damaged files after the heal. */
    static boolean leavesDamage(FaultRecord fault) {
        return asksToStay(fault) && fault.evidence().stream().anyMatch(line -> line.startsWith("damage-stays:"));
    }

    /** Returns whether the line has a message that some fault on this node causes, whenever that fault was. */
    public boolean mayExplain(String line) {
        return !candidates(line).isEmpty();
    }

    private List<Candidate> candidates(String line) {
        return excuses.stream().flatMap(excuse -> faults.stream().filter(fault -> excuse.isCausedBy(fault, node))
                .map(fault -> new Candidate(fault, excuse))).filter(one -> one.excuse().message().matcher(line).find()).toList();
    }

    /**
     * Decides on the log's next crash. Without a timestamp that can be trusted, the node's exits in the history date
     * it: the first one after the log's previous timestamp or, if there is no such timestamp, any of them.
     *
     * @param stamp the line's own time
     * @param previous the time of the last line before it that has one
     */
    public Decision decide(String line, OptionalLong stamp, OptionalLong previous) {
        List<Candidate> candidates = candidates(line);
        Optional<Long> exitThen = exits.stream()
                .filter(exit -> stamp.isPresent() && Math.abs(exit - stamp.getAsLong()) <= CLOCK_ERROR_NANOS).findFirst();
        if (exitThen.isPresent() || (clockIsOurs && stamp.isPresent())) {
            exitThen.ifPresent(exits::remove);
            return dated(candidates, stamp.getAsLong(), CLOCK_ERROR_NANOS);
        }
        if (candidates.isEmpty()) {
            return new Decision(Outcome.NOT_EXCUSED, "", OptionalLong.empty());
        }
        List<Long> possible = clockIsOurs && previous.isPresent()
                ? exits.stream().filter(exit -> exit >= previous.getAsLong() - CLOCK_ERROR_NANOS).limit(1).toList()
                : List.copyOf(exits);
        List<Decision> decisions = possible.stream().map(exit -> dated(candidates, exit, 0)).toList();
        if (decisions.stream().map(Decision::outcome).distinct().count() != 1) {
            return new Decision(Outcome.UNDECIDED, "neither its log nor its exits show whether that was during "
                    + candidates.get(0).fault().describe(), OptionalLong.empty());
        }
        exits.remove(possible.get(0));
        return decisions.get(0);
    }

    private Decision dated(List<Candidate> candidates, long nanos, long errorNanos) {
        OptionalLong when = OptionalLong.of(nanos);
        Optional<Candidate> cause = candidates.stream().filter(one -> one.covers(nanos, errorNanos)).reduce((earlier, later) -> later);
        if (cause.isPresent()) {
            return new Decision(Outcome.EXCUSED, node + " at " + seconds(nanos) + " under " + cause.get().fault().describe()
                    + ", because " + cause.get().excuse().why(), when);
        }
        return new Decision(Outcome.NOT_EXCUSED, candidates.isEmpty() ? "" : "no " + candidates.get(0).fault().kind() + " of "
                + node + " was in force at " + seconds(nanos) + " or in the " + GRACE_NANOS / 1_000_000_000 + " s before", when);
    }

    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}
