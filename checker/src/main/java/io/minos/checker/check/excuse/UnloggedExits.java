package io.minos.checker.check.excuse;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EmptiedNodes;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Prelude;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Checks the exits of nodes that Minos did not ask for, since a process can die without a word in its log. */
public final class UnloggedExits {

    /** A success, a command that a shell cannot run, and SIGHUP, SIGINT, SIGQUIT, SIGKILL and SIGTERM from outside. */
    private static final Set<Integer> NO_FAILURE = Set.of(0, 126, 127, 129, 130, 131, 137, 143);

    private static final Pattern OF_MACHINE =
            Pattern.compile("(?i)address (already )?in use|no space left on device|cannot allocate memory");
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

        /** Returns what tells the crash of such an anomaly from others, and is the same in its repetitions. */
        String identity(Anomaly anomaly);
    }

    private final History history;
    private final ExcuseEngine engine;
    private final Ruling ruling;
    private final RepeatedCrashes repeats;
    private final Function<String, ? extends NodeLog> logs;
    private final Set<List<String>> reportedCrashes = new HashSet<>();

    /**
     * @param repeats receives the exits that stay undecided
     * @param logs returns a node's log
     */
    public UnloggedExits(
            History history, Ruling ruling, RepeatedCrashes repeats, Function<String, ? extends NodeLog> logs) {
        this.history = history;
        this.engine = new ExcuseEngine(history);
        this.ruling = ruling;
        this.repeats = repeats;
        this.logs = logs;
    }

    /**
     * Reports the exits that no fault excuses, and returns the excuses of the others.
     *
     * @param reported the nodes whose logs already show a crash that no fault excuses
     * @param undecided those whose logs may hold an excuse, in a part that was not read or could not be dated
     * @param loggedNanos by node, when its log shows the crashes that are excused already
     */
    public List<Excuse> check(Set<String> reported, Set<String> undecided, Map<String, List<Long>> loggedNanos) {
        List<Excuse> excuses = new ArrayList<>();
        for (NodeExit exit : EventIndex.of(history).exits()) {
            boolean crashed = ExcuseEngine.isCrash(exit);
            if (reported.contains(exit.node()) || !(crashed || exit.isUnexpected())) continue;
            Supplier<List<String>> lastWords =
                    () -> lastWords(exit, logs.apply(exit.node()).lastLines(exit));
            Optional<Excuse> excuse =
                    engine.forExit(exit, crashed ? exit.signal() : "exit status " + status(exit), lastWords);
            boolean isLogged =
                    loggedNanos.getOrDefault(exit.node(), List.of()).stream().anyMatch(at -> isOf(exit, at));
            if (excuse.isPresent()) {
                if (!isLogged) excuses.add(excuse.get());
                continue;
            }
            boolean mayBeExplained = isLogged || undecided.contains(exit.node());
            Optional<FaultRecord> suspect = engine.suspectFor(
                    exit,
                    lastWords,
                    mayBeExplained || OF_SHUTDOWN.matcher(exit.logged()).find());
            // The crash is excused, and this is how it ended the process.
            if (isLogged && ((suspect.isPresent() && !crashed) || ExcuseEngine.isAbort(exit))) continue;
            Optional<FaultRecord> ofServer = engine.lostServer(exit).filter(any -> !hasOutsideCause(exit));
            if (suspect.isPresent()) {
                // No message excuses a signal such as SIGSEGV, so there is no entry to suggest for it.
                doubt(
                        exit,
                        " under the fault " + suspect.get().describe() + ", which may not be the cause",
                        crashed && !ExcuseEngine.isAbort(exit) ? Optional.empty() : suspect);
            } else if (ofServer.isPresent()) {
                if (!isLogged) doubt(exit, ", perhaps because of a fault of a service on which it depends", ofServer);
            } else if (crashed || (!mayBeExplained && isFailureOfStore(exit))) {
                report(exit);
            } else {
                doubt(exit, circumstance(exit), Optional.empty());
            }
        }
        return excuses;
    }

    /** An uncaught exception has its own reason, so the errors before it do not explain it. */
    private static List<String> lastWords(NodeExit exit, List<String> lastLines) {
        List<String> words = new ArrayList<>(List.of(exit.logged()));
        boolean hasOwnReason = ExcuseEngine.isUncaught(exit) || ExcuseEngine.isCrash(exit);
        lastLines.stream()
                .dropWhile(line -> hasOwnReason && !line.contains(exit.logged()))
                .forEach(words::add);
        return words;
    }

    /** Returns whether a crash that was logged at this time was the one of the process that exited. */
    private static boolean isOf(NodeExit exit, long loggedNanos) {
        return loggedNanos + ExcuseEngine.CLOCK_ERROR_NANOS >= exit.startNanos()
                && loggedNanos - ExcuseEngine.CLOCK_ERROR_NANOS <= exit.nanos();
    }

    /** A failing status is a crash in any language, unless something other than a bug can be behind it. */
    private boolean isFailureOfStore(NodeExit exit) {
        if (NO_FAILURE.contains(status(exit)) || hasOutsideCause(exit)) return false;
        // On another host, the status may be that of ssh or kubectl.
        return ExcuseEngine.isUncaught(exit)
                || !(EventIndex.of(history).header().remote() || engine.mayHaveGivenUp(exit));
    }

    /** Returns whether the machine or Minos is known to be behind the exit. */
    private boolean hasOutsideCause(NodeExit exit) {
        return OF_MACHINE.matcher(exit.logged()).find()
                || exit.index() > history.phaseIndex("done").orElse(Long.MAX_VALUE)
                || history.notes(F.HARNESS_FAILURE).stream().anyMatch(note -> note.index() < exit.index())
                || EmptiedNodes.of(history).getOrDefault(exit.node(), Long.MAX_VALUE) < exit.nanos();
    }

    private String circumstance(NodeExit exit) {
        return engine.stoppingFault(exit)
                        .map(fault -> " under the fault " + fault.record().describe())
                        .orElse(exit.isRequested() ? " while it shut down" : "")
                + exit.restart()
                        .map(restart -> " (its restart policy " + restart.policy()
                                + " excuses only the loss of a service on which it depends)")
                        .orElse("");
    }

    private void report(NodeExit exit) {
        Anomaly crash = anomaly(exit, circumstance(exit));
        String identity = identity(exit, crash);
        repeats.violation(identity);
        if (reportedCrashes.add(List.of(exit.node(), identity))) ruling.anomaly(crash);
    }

    /** @param suspect the fault that a profile could let excuse the exit */
    private void doubt(NodeExit exit, String circumstance, Optional<FaultRecord> suspect) {
        repeats.doubt(
                exit.node(),
                identity(exit, anomaly(exit, circumstance)),
                summary(exit, circumstance),
                suspect.map(fault -> engine.howToExcuse(exit.node(), exit.logged(), fault))
                        .orElse(""),
                suspect.isPresent() || !hasOutsideCause(exit));
    }

    /** A process that is killed from outside has the same last words as one that fails, but another status. */
    private String identity(NodeExit exit, Anomaly crash) {
        return logs.apply(exit.node()).identity(crash) + " " + status(exit);
    }

    private Anomaly anomaly(NodeExit exit, String circumstance) {
        boolean bySignal = ExcuseEngine.isCrash(exit);
        Anomaly crash = new Anomaly(
                        "crash",
                        bySignal ? ending(exit) + circumstance + "." : summary(exit, circumstance),
                        null,
                        List.of(),
                        bySignal && !exit.logged().isEmpty()
                                ? List.of("Logged before it: " + exit.logged())
                                : List.of())
                .at(List.of(exit.node()))
                .after(new Prelude(exit.nanos(), List.of()));
        return logs.apply(exit.node()).addTo(crash, exit, bySignal ? exit.signal() : exit.logged());
    }

    private static int status(NodeExit exit) {
        return exit.facts().orElseThrow().status();
    }

    private static String ending(NodeExit exit) {
        String how = ExcuseEngine.isCrash(exit) ? " died of " + exit.signal() : " exited with status " + status(exit);
        return exit.node() + how + " at " + Excuse.seconds(exit.nanos());
    }

    private static String summary(NodeExit exit, String circumstance) {
        return ending(exit)
                + circumstance
                + (exit.logged().isEmpty() ? ", and its log does not say why" : ", after it logged: " + exit.logged());
    }
}
