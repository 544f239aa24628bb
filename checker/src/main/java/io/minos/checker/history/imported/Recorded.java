package io.minos.checker.history.imported;

import io.minos.checker.history.Datum;
import io.minos.checker.history.Event;
import org.jspecify.annotations.Nullable;

/**
 * An operation as somebody else recorded it.
 *
 * @param index of its invocation in the history: its name
 * @param line of its invocation in the file; 0: not known
 * @param key of the object it is about, where a history has several; null: the only one
 * @param asked the invocation's value
 * @param answered the completion's value; nil where there is none
 * @param outcome ok, fail (it did not happen) or info (nobody knows)
 * @param error what the completion says about its outcome; nil: nothing
 * @param invoked the place of its invocation, {@code returned} that of its completion; {@link #NEVER} without one
 * @param invokedNanos since the start; 0 where the history has no times
 * @param node that the request was sent to; null: not known
 * @param finalPhase whether the history marks it as one of the final reads, which begin when the cluster has recovered
 * @param malformed why no correct store can have given its response; null: nothing is known against it
 * @param annotations a map with the further fields of its events that a model reads; nil if it has none
 */
public record Recorded(long index, long line, String process, String f, @Nullable String key, Datum asked, Datum answered, Event.Type outcome, Datum error,
        long invoked, long returned, long invokedNanos, long returnedNanos, @Nullable String node, boolean finalPhase, @Nullable String malformed,
        Datum annotations) {
    public static final long NEVER = Long.MAX_VALUE;

    public Recorded(long index, long line, String process, String f, @Nullable String key, Datum asked, Datum answered,
            Event.Type outcome, Datum error, long invoked, long returned, long invokedNanos, long returnedNanos,
            @Nullable String node, boolean finalPhase, @Nullable String malformed) {
        this(index, line, process, f, key, asked, answered, outcome, error, invoked, returned, invokedNanos,
                returnedNanos, node, finalPhase, malformed, Datum.NIL);
    }

    public Recorded(long index, long line, String process, String f, @Nullable String key, Datum asked, Datum answered, Event.Type outcome, Datum error,
            long invoked, long returned, long invokedNanos, long returnedNanos) {
        this(index, line, process, f, key, asked, answered, outcome, error, invoked, returned, invokedNanos, returnedNanos, null, false, null);
    }

    public boolean ok() {
        return outcome == Event.Type.OK;
    }

    /** It certainly did not happen. */
    public boolean failed() {
        return outcome == Event.Type.FAIL;
    }

    /** What was asked for; some write that down only when it is done. */
    public Datum argument() {
        return ok() && asked.equals(Datum.NIL) ? answered : asked;
    }

    /** What was answered; some write down nothing where it is what was asked for. */
    public Datum answer() {
        return answered.equals(Datum.NIL) ? asked : answered;
    }

    Recorded about(@Nullable String other, Datum nowAsked, Datum nowAnswered) {
        return new Recorded(index, line, process, f, other, nowAsked, nowAnswered, outcome, error, invoked, returned, invokedNanos, returnedNanos, node, finalPhase, malformed, annotations);
    }

    /** The same as a final {@code read}. */
    Recorded asFinalRead() {
        return new Recorded(index, line, process, "read", key, asked, answered, outcome, error, invoked, returned, invokedNanos, returnedNanos, node, true, malformed, annotations);
    }

    Recorded asTransaction() {
        return new Recorded(index, line, process, "txn", key, asked, answered, outcome, error, invoked, returned, invokedNanos, returnedNanos, node, finalPhase, malformed, annotations);
    }

    Recorded withMalformedResponse(String why) {
        return new Recorded(index, line, process, f, key, asked, answered, outcome, error, invoked, returned, invokedNanos, returnedNanos, node, finalPhase, why, annotations);
    }

    /** The same as if its response had never come. */
    public Recorded indeterminate() {
        Datum request = Accesses.needsArgument(this) ? argument() : asked;
        return new Recorded(index, line, process, f, key, request, Datum.NIL, Event.Type.INFO, error, invoked, NEVER, invokedNanos, returnedNanos, node, finalPhase, null, annotations);
    }

    /** What was done, in words: {@code read → 5}, {@code cas [1 2]}. */
    public String words() {
        String object = key == null ? "" : " " + key;
        String arguments = asked.equals(Datum.NIL) ? "" : " " + asked;
        boolean repeats = answered.equals(asked) || answered.equals(Datum.NIL) && !asked.equals(Datum.NIL);
        return f + object + arguments + (outcome != Event.Type.OK || repeats ? "" : " → " + answered);
    }
}
