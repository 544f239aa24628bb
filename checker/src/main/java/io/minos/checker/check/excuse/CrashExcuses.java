package io.minos.checker.check.excuse;

import static io.minos.checker.check.excuse.ExcuseEngine.CLOCK_ERROR_NANOS;

import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.NodeExit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Dates the crashes in one node's log, so that {@link ExcuseEngine} can decide whether a fault caused them. */
public final class CrashExcuses {

    private static final int LINE_KEPT_MAX = 300;

    public enum Outcome {
        EXCUSED,
        UNDECIDED,
        NOT_EXCUSED
    }

    /**
     * @param why a clause that says why there is no excuse; empty if there is one, or if no fault comes into question
     * @param nanos when the crash came, if that is known
     */
    public record Decision(Outcome outcome, String why, OptionalLong nanos, Optional<Excuse> excuse) {}

    private final String node;
    private final ExcuseEngine engine;
    /** The times of the node's exits that no crash in its log accounts for yet, those that Minos did not ask for. */
    private final List<Long> exits = new ArrayList<>();

    public CrashExcuses(History history, String node) {
        EventIndex events = EventIndex.of(history);
        this.node = node;
        this.engine = new ExcuseEngine(history);
        events.exits(node).stream()
                .filter(exit -> !exit.isRequested())
                .map(NodeExit::nanos)
                .forEach(exits::add);
    }

    /** Returns whether the line has a message that some fault on this node causes, whenever that fault was. */
    public boolean mayExplain(String line) {
        return !engine.forCrash(node, line).all().isEmpty();
    }

    /**
     * Decides on the log's next crash. Without a time that can be trusted, the node's exits in the history date
     * it: the first one after the log's previous timestamp or, if there is no such timestamp, any of them.
     *
     * @param stamp the line's own time
     * @param previous the time of the last line before it that has one
     * @param clockIsOurs whether these times can be trusted
     */
    public Decision decide(String line, OptionalLong stamp, OptionalLong previous, boolean clockIsOurs) {
        ExcusePeriods periods = engine.forCrash(node, line);
        ExcusePeriods hinted = engine.forHint(node, line);
        if (!periods.all().isEmpty() || hinted.all().isEmpty()) {
            return decide(line, periods, stamp, previous, clockIsOurs);
        }
        Decision byHint = decide(line, hinted, stamp, previous, clockIsOurs);
        return byHint.excuse().isEmpty()
                ? byHint
                : new Decision(
                        Outcome.UNDECIDED,
                        "that is no known error for "
                                + hinted.all().get(0).fault().describe(),
                        byHint.nanos(),
                        Optional.empty());
    }

    /** Returns how to excuse an undecided crash with this line; empty if its words are not the obstacle. */
    public String advice(String line) {
        return mayExplain(line)
                ? ""
                : engine.forHint(node, line).all().stream()
                        .findFirst()
                        .map(period -> engine.howToExcuse(node, line, period.fault()))
                        .orElse("");
    }

    private Decision decide(
            String line, ExcusePeriods periods, OptionalLong stamp, OptionalLong previous, boolean clockIsOurs) {
        Optional<Long> exitThen = exits.stream()
                .filter(exit -> stamp.isPresent() && Math.abs(exit - stamp.getAsLong()) <= CLOCK_ERROR_NANOS)
                .findFirst();
        if (exitThen.isPresent() || (clockIsOurs && stamp.isPresent())) {
            exitThen.ifPresent(exits::remove);
            return dated(line, periods, stamp.getAsLong(), CLOCK_ERROR_NANOS);
        }
        if (periods.all().isEmpty()) {
            return new Decision(Outcome.NOT_EXCUSED, "", OptionalLong.empty(), Optional.empty());
        }
        List<Long> possible = clockIsOurs && previous.isPresent()
                ? exits.stream()
                        .filter(exit -> exit >= previous.getAsLong() - CLOCK_ERROR_NANOS)
                        .limit(1)
                        .toList()
                : List.copyOf(exits);
        List<Decision> decisions =
                possible.stream().map(exit -> dated(line, periods, exit, 0)).toList();
        if (decisions.stream().map(Decision::outcome).distinct().count() != 1) {
            return new Decision(
                    Outcome.UNDECIDED,
                    "neither its log nor its exits show whether that was during "
                            + periods.all().get(0).fault().describe(),
                    OptionalLong.empty(),
                    Optional.empty());
        }
        exits.remove(possible.get(0));
        return decisions.get(0);
    }

    private Decision dated(String line, ExcusePeriods periods, long nanos, long errorNanos) {
        String what = line.substring(0, Math.min(line.length(), LINE_KEPT_MAX));
        Optional<Excuse> excuse =
                periods.last(nanos + errorNanos, nanos).map(period -> period.grant(node, what, nanos));
        String why = excuse.isPresent() || periods.all().isEmpty()
                ? ""
                : "no " + periods.all().get(0).fault().kind()
                        + " of " + node + " was in force at " + Excuse.seconds(nanos) + " or in the "
                        + ExcuseEngine.GRACE_NANOS / 1_000_000_000 + " s before";
        return new Decision(
                excuse.isPresent() ? Outcome.EXCUSED : Outcome.NOT_EXCUSED, why, OptionalLong.of(nanos), excuse);
    }
}
