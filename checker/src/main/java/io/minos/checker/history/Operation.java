package io.minos.checker.history;

import org.jspecify.annotations.Nullable;

/**
 * An invocation with its completion.
 *
 * @param index the invocation's index in the history: the operation's name everywhere
 * @param completed the completion's index; {@link #NEVER} when it is indefinite, because it may take effect at any later time
 * @param completedNanos when the caller went on; of no meaning for real-time order when the outcome is info
 * @param outcome ok, fail or info; an invocation without a completion is info
 * @param facts of the answer's header, when there was one
 * @param node the node that the client turned to
 * @param answeredBy the node that answered; it differs from {@code node} where the client was redirected to the leader
 * @param errorText as in {@link Event}
 * @param arrivedNanos when the first attempt of the request was planned to arrive, or {@code invokedNanos} if nothing
 *     was planned. Latency counts from this time, and real-time order from the invocation.
 * @param attempt 1 for the first attempt of a request, 2 for its first retry, and so on
 */
public record Operation(
        long index,
        long completed,
        long invokedNanos,
        long completedNanos,
        String process,
        @Nullable String node,
        String f,
        Event.Type outcome,
        Action action,
        @Nullable String error,
        Event.@Nullable Facts facts,
        @Nullable String answeredBy,
        @Nullable String errorText,
        long arrivedNanos,
        int attempt) {
    public static final long NEVER = Long.MAX_VALUE;

    /** Creates a first attempt that arrived when it was invoked. */
    public Operation(long index, long completed, long invokedNanos, long completedNanos, String process,
            @Nullable String node, String f, Event.Type outcome, Action action, @Nullable String error,
            Event.@Nullable Facts facts, @Nullable String answeredBy, @Nullable String errorText) {
        this(index, completed, invokedNanos, completedNanos, process, node, f, outcome, action, error, facts, answeredBy,
                errorText, invokedNanos, 1);
    }

    /** Creates an operation that was not redirected. */
    public Operation(long index, long completed, long invokedNanos, long completedNanos, String process,
            @Nullable String node, String f, Event.Type outcome, Action action, @Nullable String error,
            Event.@Nullable Facts facts) {
        this(index, completed, invokedNanos, completedNanos, process, node, f, outcome, action, error, facts, node);
    }

    /** Creates an operation without an error's text. */
    public Operation(long index, long completed, long invokedNanos, long completedNanos, String process,
            @Nullable String node, String f, Event.Type outcome, Action action, @Nullable String error,
            Event.@Nullable Facts facts, @Nullable String answeredBy) {
        this(index, completed, invokedNanos, completedNanos, process, node, f, outcome, action, error, facts, answeredBy,
                null);
    }

    /** Returns the error with its text; null if there is no error. */
    public @Nullable String errorInWords() {
        return error == null || errorText == null ? error : error + ": " + errorText;
    }

    /** Returns whether another node answered than the one that the client turned to. */
    public boolean redirected() {
        return node != null && answeredBy != null && !node.equals(answeredBy);
    }

    public boolean ok() {
        return outcome == Event.Type.OK;
    }

    /** It certainly did not happen. */
    public boolean failed() {
        return outcome == Event.Type.FAIL;
    }

    /** It may have happened, at any time since its invocation, or never. */
    public boolean indefinite() {
        return outcome == Event.Type.INFO;
    }

    /** Whether a client asked it in the course of the load: what administers goes past the faults, and final reads come after them. A call that blocks says nothing about the service. */
    public boolean ofLoad() {
        Effects effects = effects();
        return !f.equals(F.FINAL_READ) && effects.subject() != Effects.Subject.CLUSTER && !effects.blocks();
    }

    /** Returns what the operation does if it takes effect. */
    public Effects effects() {
        return action.effects();
    }

    /** Returns whether the operation may have changed a key, by its outcome and its response. */
    public boolean mayHaveChanged() {
        return !failed() && effects().mayChange();
    }

    /** Returns whether the operation certainly changed a key. */
    public boolean didChange() {
        return ok() && effects().change() == Effects.Change.CERTAIN;
    }

    /** {@code header.revision} of the answer; 0 when not known. */
    public long revision() {
        return facts == null ? 0 : facts.revision();
    }

    /** What was asked and answered, in words: {@code read x → 5 (mod 7)}. */
    public String says() {
        String words = action.says();
        return !words.isEmpty() ? words : ok() ? "answered" : "asked";
    }

    /** One line for a person: {@code #12 process 3 on n2: write x=5, ok at revision 7}. */
    public String describe() {
        StringBuilder line = new StringBuilder("#").append(index).append(" process ").append(process);
        if (node != null) line.append(" on ").append(node);
        if (attempt > 1) line.append(", attempt ").append(attempt);
        if (isReplicaRead()) line.append(", at a replica");
        if (redirected()) line.append(", answered by ").append(answeredBy);
        line.append(": ").append(says()).append(", ").append(ok() ? "ok" : failed() ? "failed" : "indeterminate");
        if (errorText != null) line.append(" (").append(errorInWords()).append(')');
        if (revision() > 0) line.append(" at revision ").append(revision());
        return line.toString();
    }

    /** Returns whether the store has marked the response as a replica's. */
    public boolean isReplicaRead() {
        return facts != null && facts.replica() && action.readOnly();
    }
}
