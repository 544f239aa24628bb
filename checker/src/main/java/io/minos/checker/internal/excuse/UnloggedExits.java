package io.minos.checker.internal.excuse;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.internal.events.EmptiedNodes;
import io.minos.checker.internal.events.EventIndex;
import io.minos.checker.internal.events.NodeExit;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Prelude;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Checks the exits of nodes that Minos did not ask for, since a process can die without a word in its log. */
public final class UnloggedExits {

    static final String HOW_TO_EXCUSE = "; if it is right to stop, list its message under logs.excused in a profile,"
            + " as docs/reference/checks.md shows";
    /** A success, a command that a shell cannot run, and SIGHUP, SIGINT, SIGQUIT, SIGKILL and SIGTERM from outside. */
    private static final Set<Integer> NO_FAILURE = Set.of(0, 126, 127, 129, 130, 131, 137, 143);
    private static final Pattern OF_MACHINE = Pattern.compile(
            "(?i)address (already )?in use|no space left on device|cannot allocate memory");
    /** A node that stops on purpose may log these as it closes its files and connections. */
    private static final Pattern OF_SHUTDOWN = Pattern.compile(
            "^(java\\.(io|net|nio)\\.|java\\.lang\\.InterruptedException|(OS|IO|Connection\\w*|BrokenPipe)Error)");

    /** What a node's log says about its exits. */
    public interface NodeLog {

        /** Returns the last lines of the process that exited; none if the log has no times. */
        List<String> lastLines(NodeExit exit);

        /**
         * Returns the anomaly with the crash that ended a process.
         *
         * @param quoted what the anomaly's summary gives as the cause
         */
        Anomaly addTo(Anomaly anomaly, NodeExit exit, String quoted);
    }

    private UnloggedExits() {}

    /**
     * Reports the exits that no fault excuses, and returns the excuses of the others.
     *
     * @param reported the nodes whose logs already show a crash that no fault excuses
     * @param undecided those whose logs may hold an excuse, in a part that was not read or could not be dated
     * @param loggedNanos by node, when its log shows the crashes that are excused already
     * @param logs returns a node's log
     */
    public static List<Excuse> check(History history, Set<String> reported, Set<String> undecided,
            Map<String, List<Long>> loggedNanos, Ruling ruling, Function<String, ? extends NodeLog> logs) {
        List<Excuse> excuses = new ArrayList<>();
        var engine = new ExcuseEngine(history);
        for (NodeExit exit : EventIndex.of(history).exits()) {
            boolean crashed = ExcuseEngine.isCrash(exit);
            if (reported.contains(exit.node()) || !(crashed || exit.isUnexpected())) continue;
            int status = exit.facts().orElseThrow().status();
            Supplier<List<String>> lastWords = () -> lastWords(exit, logs.apply(exit.node()).lastLines(exit));
            Optional<Excuse> excuse =
                    engine.forExit(exit, crashed ? exit.signal() : "exit status " + status, lastWords);
            boolean isLogged = loggedNanos.getOrDefault(exit.node(), List.of()).stream().anyMatch(at -> isOf(exit, at));
            if (excuse.isPresent()) {
                if (!isLogged) excuses.add(excuse.get());
                continue;
            }
            boolean mayBeExplained = isLogged || undecided.contains(exit.node());
            Optional<FaultRecord> suspect =
                    engine.suspectFor(exit, lastWords, mayBeExplained || OF_SHUTDOWN.matcher(exit.logged()).find());
            // The crash is excused, and this is how it ended the process.
            if (isLogged && (suspect.isPresent() || ExcuseEngine.isAbort(exit))) continue;
            if (suspect.isPresent()) {
                ruling.suspect(summary(exit, status, " under " + suspect.get().describe()
                        + ", which may not be the cause") + HOW_TO_EXCUSE);
            } else if (engine.mayHaveLostServer(exit) && !hasOutsideCause(exit, history)) {
                if (!isLogged) {
                    ruling.suspect(summary(exit, status, ", perhaps because of a fault of a service on which it depends")
                            + HOW_TO_EXCUSE);
                }
            } else {
                report(exit, status, !mayBeExplained && isFailureOfStore(exit, status, history, engine), history,
                        ruling, logs);
            }
        }
        return excuses;
    }

    /** An uncaught exception has its own reason, so the errors before it do not explain it. */
    private static List<String> lastWords(NodeExit exit, List<String> lastLines) {
        List<String> words = new ArrayList<>(List.of(exit.logged()));
        boolean hasOwnReason = ExcuseEngine.isUncaught(exit) || ExcuseEngine.isCrash(exit);
        lastLines.stream().dropWhile(line -> hasOwnReason && !line.contains(exit.logged())).forEach(words::add);
        return words;
    }

    /** Returns whether a crash that was logged at this time was the one of the process that exited. */
    private static boolean isOf(NodeExit exit, long loggedNanos) {
        return loggedNanos + ExcuseEngine.CLOCK_ERROR_NANOS >= exit.startNanos()
                && loggedNanos - ExcuseEngine.CLOCK_ERROR_NANOS <= exit.nanos();
    }

    /** A failing status is a crash in any language, unless something other than a bug can be behind it. */
    private static boolean isFailureOfStore(NodeExit exit, int status, History history, ExcuseEngine engine) {
        if (NO_FAILURE.contains(status) || hasOutsideCause(exit, history)) return false;
        // On another host, the status may be that of ssh or kubectl.
        return ExcuseEngine.isUncaught(exit)
                || !(EventIndex.of(history).header().remote() || engine.mayHaveGivenUp(exit));
    }

    /** Returns whether the machine or Minos is known to be behind the exit. */
    private static boolean hasOutsideCause(NodeExit exit, History history) {
        return OF_MACHINE.matcher(exit.logged()).find()
                || exit.index() > history.phaseIndex("done").orElse(Long.MAX_VALUE)
                || history.notes(F.HARNESS_FAILURE).stream().anyMatch(note -> note.index() < exit.index())
                || EmptiedNodes.of(history).getOrDefault(exit.node(), Long.MAX_VALUE) < exit.nanos();
    }

    private static void report(NodeExit exit, int status, boolean isFailureOfStore, History history, Ruling ruling,
            Function<String, ? extends NodeLog> logs) {
        String cause = ", under no fault that can end it" + exit.restart().map(restart -> " (its restart policy "
                + restart.policy() + " excuses only the loss of a service on which it depends)").orElse("");
        String logged = exit.logged();
        if (ExcuseEngine.isCrash(exit)) {
            List<String> steps = logged.isEmpty() ? List.of() : List.of("Logged before it: " + logged);
            Anomaly crash = crash(exit, ending(exit, status) + cause + ".", steps);
            ruling.anomaly(logs.apply(exit.node()).addTo(crash, exit, exit.signal()));
        } else if (isFailureOfStore) {
            Anomaly crash = crash(exit, summary(exit, status, cause), List.of());
            ruling.anomaly(logs.apply(exit.node()).addTo(crash, exit, logged));
        } else if (hasOutsideCause(exit, history)) {
            ruling.doubt(summary(exit, status, cause));
        } else {
            ruling.suspect(summary(exit, status, cause));
        }
    }

    private static String ending(NodeExit exit, int status) {
        String how = ExcuseEngine.isCrash(exit) ? " died of " + exit.signal() : " exited with status " + status;
        return exit.node() + how + " at " + Excuse.seconds(exit.nanos());
    }

    private static String summary(NodeExit exit, int status, String cause) {
        return ending(exit, status) + cause
                + (exit.logged().isEmpty() ? ", and its log does not say why" : ", after it logged: " + exit.logged());
    }

    private static Anomaly crash(NodeExit exit, String summary, List<String> steps) {
        return new Anomaly("crash", summary, null, List.of(), steps).at(List.of(exit.node()))
                .after(new Prelude(exit.nanos(), List.of()));
    }
}
