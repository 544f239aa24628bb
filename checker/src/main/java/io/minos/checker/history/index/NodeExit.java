package io.minos.checker.history.index;

import java.util.Optional;

/**
 * The end of a node's process.
 *
 * @param index of its event
 * @param startNanos when the process was started; {@link Long#MIN_VALUE} if the history does not say
 * @param facts empty for a simulated node, which has no exit status
 * @param logged the last error in the node's log; may be empty
 * @param restart is present if the node's restart policy applies to this exit
 */
public record NodeExit(
        String node,
        long index,
        long startNanos,
        long nanos,
        Optional<ExitFacts> facts,
        String logged,
        Optional<RestartFacts> restart) {

    /** The field of an unexpected exit that quotes the last error in the node's log. */
    public static final String LOGGED = "logged";

    /** Returns whether Minos is known to have ended the process. */
    public boolean isRequested() {
        return facts.filter(ExitFacts::requested).isPresent();
    }

    /** Returns whether the process is known to have ended by itself. */
    public boolean isUnexpected() {
        return facts.isPresent() && !isRequested();
    }

    /** Returns whether the process had the time to shut down. A handler of SIGTERM may end it by that signal. */
    public boolean isOrderly() {
        return facts.filter(exit -> exit.status() == 0 || exit.signal().equals("SIGTERM"))
                .isPresent();
    }

    /** Returns the signal that ended the process, or an empty text. */
    public String signal() {
        return facts.map(ExitFacts::signal).orElse("");
    }
}
