package io.minos.checker.internal.excuse;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.internal.events.EventIndex;
import io.minos.checker.internal.events.NodeExit;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Prelude;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks the exits of nodes that Minos did not ask for, since a process can die without a word in its log. */
public final class UnloggedExits {

    private UnloggedExits() {}

    /**
     * Reports the exits that no fault excuses, and returns the excuses of the others.
     *
     * @param reported the nodes whose logs already show a crash that no fault excuses
     * @param loggedNanos by node, when its log shows the crashes that are excused already
     */
    public static List<Excuse> check(History history, Set<String> reported, Map<String, List<Long>> loggedNanos,
            Ruling ruling) {
        List<Excuse> excuses = new ArrayList<>();
        var engine = new ExcuseEngine(history);
        for (NodeExit exit : EventIndex.of(history).exits()) {
            boolean crashed = ExcuseEngine.isCrash(exit);
            if (reported.contains(exit.node()) || !(crashed || exit.isUnexpected())) continue;
            int status = exit.facts().orElseThrow().status();
            Optional<Excuse> excuse = engine.forExit(exit, crashed ? exit.signal() : "exit status " + status);
            if (excuse.isEmpty()) {
                report(exit, status, ruling);
            } else if (loggedNanos.getOrDefault(exit.node(), List.of()).stream().noneMatch(at -> isOf(exit, at))) {
                excuses.add(excuse.get());
            }
        }
        return excuses;
    }

    /** Returns whether a crash that was logged at this time was the one of the process that exited. */
    private static boolean isOf(NodeExit exit, long loggedNanos) {
        return loggedNanos + ExcuseEngine.CLOCK_ERROR_NANOS >= exit.startNanos()
                && loggedNanos - ExcuseEngine.CLOCK_ERROR_NANOS <= exit.nanos();
    }

    private static void report(NodeExit exit, int status, Ruling ruling) {
        String when = " at " + Excuse.seconds(exit.nanos()) + ", under no fault that can end it";
        String logged = exit.logged();
        if (ExcuseEngine.isCrash(exit)) {
            List<String> steps = logged.isEmpty() ? List.of() : List.of("Logged before it: " + logged);
            String summary = exit.node() + " died of " + exit.signal() + when + ".";
            ruling.anomaly(new Anomaly("crash", summary, null, List.of(), steps)
                    .after(new Prelude(exit.nanos(), List.of())));
        } else {
            ruling.doubt(exit.node() + " exited with status " + status + when
                    + (logged.isEmpty() ? ", and its log does not say why" : ", after it logged: " + logged));
        }
    }
}
