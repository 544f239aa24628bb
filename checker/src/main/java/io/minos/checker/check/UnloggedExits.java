package io.minos.checker.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.availability.Faults;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Prelude;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the exits of nodes that Minos did not ask for, since a process can die without a word in its log. */
final class UnloggedExits {
    private static final Pattern UNEXPECTED = Pattern.compile("unexpected, exit status (\\d+)");
    /** By exit status, the signals that only a bug of the process itself raises. */
    private static final Map<Integer, String> CRASHES = Map.of(132, "SIGILL", 134, "SIGABRT", 135, "SIGBUS", 136, "SIGFPE", 139, "SIGSEGV");
    /** The faults that may end a process, take away its files, or remove it from the cluster. */
    private static final Pattern ENDING = Pattern.compile("kill|power-cut|command|failpoint|disk-full|disk-error|read-only-disk|wipe|bit-flip|torn-end"
            + "|roll-back|member-.*|rolling-restart|upgrade");

    private UnloggedExits() {}

    /** @param reported the nodes whose logs already show a crash that no fault excuses */
    static void check(History history, Set<String> reported, Ruling ruling) {
        List<FaultRecord> faults = Faults.of(history);
        for (Event note : history.notes(F.NODE_STATE)) {
            JsonNode value = Objects.requireNonNull(note.value());
            String node = value.path("node").asText();
            Matcher exit = UNEXPECTED.matcher(value.path("detail").asText());
            if (!exit.matches() || reported.contains(node) || faults.stream().anyMatch(fault -> mayEnd(fault, node, note.timeNanos()))) continue;
            String signal = CRASHES.get(Integer.valueOf(exit.group(1)));
            String when = String.format(Locale.ROOT, " at %.1f s, under no fault that can end it", note.timeNanos() / 1e9);
            if (signal == null) {
                ruling.doubt(node + " exited with status " + exit.group(1) + when + ", and its log does not say why");
            } else {
                ruling.anomaly(new Anomaly("crash", node + " died of " + signal + when + ".", null, List.of(), List.of())
                        .after(new Prelude(note.timeNanos(), List.of())));
            }
        }
    }

    /** A change of members also ends the spare node, which is not the fault's target. */
    private static boolean mayEnd(FaultRecord fault, String node, long nanos) {
        Long healed = fault.healedNanos();
        return ENDING.matcher(FaultEffects.excusingKind(fault, node)).matches() && (fault.target().contains(node) || fault.target().isEmpty() || fault.kind().equals("member-add-learner"))
                && fault.injectedNanos() <= nanos && (healed == null || CrashExcuses.leavesDamage(fault) || nanos <= healed + CrashExcuses.GRACE_NANOS);
    }
}
