package io.minos.checker.internal.excuse;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.availability.Faults;
import io.minos.checker.check.BackendNodes;
import io.minos.checker.check.CrashLoop;
import io.minos.checker.check.FaultEffects;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Prelude;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the exits of nodes that Minos did not ask for, since a process can die without a word in its log. */
public final class UnloggedExits {
    private static final Pattern EXIT = Pattern.compile("(unexpected|wanted), exit status (\\d+)");
    /** By exit status, the signals that only a bug of the process itself raises. */
    private static final Map<Integer, String> CRASHES = Map.of(132, "SIGILL", 134, "SIGABRT", 135, "SIGBUS", 136, "SIGFPE", 139, "SIGSEGV");
    /** A failed write to a mapped file raises SIGBUS, and many stores stop by SIGABRT. */
    private static final Set<String> FAIL_STOPS = Set.of("SIGABRT", "SIGBUS");
    /** The fault that runs foreign code, which may end a process in any way. */
    private static final String COMMAND = "command";
    /** The faults that damage files. A store that does not guarantee to survive them may crash on what it reads. */
    private static final Pattern DAMAGING = Pattern.compile("wipe|bit-flip|torn-end|roll-back");
    /** The faults to which a node may respond by stopping. */
    private static final Pattern STOPPING = Pattern.compile("disk-full|disk-error|read-only-disk|member-.*|failpoint|" + DAMAGING);
    /** The faults that can keep a node from a backend that is not their target. */
    private static final Pattern DISCONNECTING = Pattern.compile(
            "partition|partition-one-way|latency|slow-link|reset|flapping|clog|loss|dns-failure|" + COMMAND);
    /** The faults that end a process and start another, which has to recover. */
    private static final Pattern RESTARTING = Pattern.compile("kill|power-cut|rolling-restart|upgrade");

    /**
     * @param signal empty unless it is one of {@link #CRASHES}
     * @param startNanos when the process was started
     */
    private record Exit(String node, String signal, long startNanos, long nanos) {
        /** Returns whether a crash that was logged at this time was the one of the process that exited. */
        boolean mayFollow(long loggedNanos) {
            return loggedNanos + CrashExcuses.CLOCK_ERROR_NANOS >= startNanos && loggedNanos - CrashExcuses.CLOCK_ERROR_NANOS <= nanos;
        }
    }

    private final History history;
    private final List<FaultRecord> faults;
    private final List<String> backends;
    private final Guarantees guarantees;

    private UnloggedExits(History history) {
        this.history = history;
        faults = Faults.of(history);
        backends = BackendNodes.of(history);
        guarantees = Guarantees.of(history);
    }

    /**
     * Returns a clause for each exit that a fault excuses.
     *
     * @param reported the nodes whose logs already show a crash that no fault excuses
     * @param loggedNanos by node, when its log shows the crashes that are excused already
     */
    public static List<String> check(History history, Set<String> reported, Map<String, List<Long>> loggedNanos, Ruling ruling) {
        List<String> excused = new ArrayList<>();
        UnloggedExits exits = new UnloggedExits(history);
        Map<String, Long> startsNanos = new HashMap<>();
        for (Event note : history.notes(F.NODE_STATE)) {
            JsonNode value = Objects.requireNonNull(note.value());
            String node = value.path("node").asText();
            if (value.path("state").asText().equals("started")) startsNanos.put(node, note.timeNanos());
            Matcher detail = EXIT.matcher(value.path("detail").asText());
            if (!detail.matches() || reported.contains(node)) continue;
            String signal = CRASHES.getOrDefault(Integer.valueOf(detail.group(2)), "");
            Exit exit = new Exit(node, signal, startsNanos.getOrDefault(node, Long.MIN_VALUE), note.timeNanos());
            if (detail.group(1).equals("wanted") && signal.isEmpty()) continue;
            Optional<FaultRecord> cause = exits.cause(exit);
            if (cause.isEmpty()) {
                report(exit, detail.group(2), value.path(CrashLoop.LOGGED).asText(), ruling);
            } else if (loggedNanos.getOrDefault(node, List.of()).stream().noneMatch(exit::mayFollow)) {
                excused.add(node + " at " + CrashExcuses.seconds(exit.nanos()) + " under " + cause.get().describe() + ", because that fault may end it ("
                        + (signal.isEmpty() ? "exit status " + detail.group(2) : signal) + ")");
            }
        }
        return excused;
    }

    private static void report(Exit exit, String status, String logged, Ruling ruling) {
        String when = String.format(Locale.ROOT, " at %.1f s, under no fault that can end it", exit.nanos() / 1e9);
        if (exit.signal().isEmpty()) {
            ruling.doubt(exit.node() + " exited with status " + status + when
                    + (logged.isEmpty() ? ", and its log does not say why" : ", after it logged: " + logged));
        } else {
            List<String> steps = logged.isEmpty() ? List.of() : List.of("Logged before it: " + logged);
            ruling.anomaly(new Anomaly("crash", exit.node() + " died of " + exit.signal() + when + ".", null, List.of(), steps)
                    .after(new Prelude(exit.nanos(), List.of())));
        }
    }

    private Optional<FaultRecord> cause(Exit exit) {
        return CrashExcuses.faultsOf(exit.node(), history).stream().filter(fault -> isInForce(fault, exit) && mayCause(fault, exit))
                .reduce((earlier, later) -> later);
    }

    private static boolean isInForce(FaultRecord fault, Exit exit) {
        Long healed = fault.healedNanos();
        return fault.injectedNanos() <= exit.nanos()
                && (healed == null || CrashExcuses.leavesDamage(fault) || exit.nanos() <= healed + CrashExcuses.GRACE_NANOS);
    }

    private boolean mayCause(FaultRecord fault, Exit exit) {
        String kind = FaultEffects.excusingKind(fault, exit.node());
        if (kind.equals(COMMAND) || (DAMAGING.matcher(kind).matches() && !guarantees.covers(kind))) return true;
        if (!exit.signal().isEmpty() && !FAIL_STOPS.contains(exit.signal())) return false;
        return STOPPING.matcher(kind).matches() || (RESTARTING.matcher(kind).matches()
                && (exit.startNanos() < fault.injectedNanos() || mayLackBackend(exit)));
    }

    /** A node that cannot reach its backend when it starts may give up, and leave it to a supervisor to try again. */
    private boolean mayLackBackend(Exit exit) {
        return exit.signal().isEmpty() && !backends.isEmpty() && !backends.contains(exit.node())
                && faults.stream().anyMatch(fault -> isInForce(fault, exit)
                        && (DISCONNECTING.matcher(fault.kind()).matches() || fault.target().stream().anyMatch(backends::contains)));
    }
}
