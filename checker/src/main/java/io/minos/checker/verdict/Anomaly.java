package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A violation as data; drawing it is someone else's job.
 *
 * @param kind "nonlinearizable", "lost", "stale", "duplicate", "unordered", …
 * @param summary one or two sentences a person can put into a bug report
 * @param key the key concerned, if there is one
 * @param operations indices (of the invocation) of the operations that contradict each other, in order of invocation
 * @param steps the explanation: possible states, and why no next operation can follow, one sentence each
 * @param impasse of operations that no order explains; null: something else is wrong with them
 * @param calls the operations, and those that the impasse says may have taken effect, as far as the judge gives them; in order
 *     of invocation
 * @param shape which way to be of its kind this is, of {@link Shapes} or in the words of the engine that found it; null: the kind says it all
 * @param looksLike a known bug of the store in that version which shows like this; null: none that Minos knows
 * @param impossible what of it cannot be; null: no operation shows it
 * @param cycle of transactions, each before the next and the last before the first; empty: it is none
 * @param prelude what happened to the cluster before it was seen; null: nothing did, or its time is not known
 * @param linearization a longest valid order with its states; null if the violation is of another kind, or none was found
 * @param wording the words that the check states for its kind; null if the kind is one that checks share
 * @param nodes those that it is about, such as one that crashed or two that differ; empty if only its calls name nodes
 * @param excerpt what one of these nodes logged about it; null if its log has no part in it
 * @param crash why that node died; null if it did not, or left no reason
 * @param variant which way to be of its kind and shape this is, for known bugs; no part of a fingerprint; may be null
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Anomaly(String kind, String summary, @Nullable String key, List<Long> operations, List<String> steps, @Nullable Impasse impasse, List<Call> calls,
        @Nullable String shape, @Nullable KnownBug looksLike, @Nullable Impossible impossible, List<Precedence> cycle, @Nullable Prelude prelude,
        @Nullable Linearization linearization, @Nullable AnomalyKind wording, List<String> nodes,
        @Nullable NodeExcerpt excerpt, @Nullable Crash crash, @Nullable String variant) {
    /** The prefix of the keys with which Minos itself probes a cluster. No workload uses it. */
    public static final String PROBE_PREFIX = "p/";

    public Anomaly {
        summary = Brief.of(summary);
        operations = Parts.list(operations);
        steps = Brief.each(steps);
        calls = Parts.list(calls);
        cycle = Parts.list(cycle);
        nodes = Parts.list(nodes);
    }

    public Anomaly(String kind, String summary, @Nullable String key, List<Long> operations, List<String> steps, @Nullable Impasse impasse, List<Call> calls,
            @Nullable String shape, @Nullable KnownBug looksLike, @Nullable Impossible impossible, List<Precedence> cycle, @Nullable Prelude prelude,
            @Nullable Linearization linearization, @Nullable AnomalyKind wording) {
        this(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, wording,
                List.of(), null, null, null);
    }

    public Anomaly(String kind, String summary, @Nullable String key, List<Long> operations, List<String> steps, @Nullable Impasse impasse, List<Call> calls,
            @Nullable String shape, @Nullable KnownBug looksLike, @Nullable Impossible impossible, List<Precedence> cycle, @Nullable Prelude prelude,
            @Nullable Linearization linearization) {
        this(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, null);
    }

    /** Creates an anomaly of a kind that the check states itself. */
    public Anomaly(AnomalyKind kind, String summary, @Nullable String key, List<Long> operations, List<String> steps) {
        this(kind.id(), summary, key, operations, steps, null, List.of(), null, null, null, List.of(), null, null, kind);
    }

    public Anomaly(String kind, String summary, @Nullable String key, List<Long> operations, List<String> steps, @Nullable Impasse impasse, List<Call> calls,
            @Nullable String shape, @Nullable KnownBug looksLike, @Nullable Impossible impossible, List<Precedence> cycle, @Nullable Prelude prelude) {
        this(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, null);
    }

    public Anomaly(String kind, String summary, @Nullable String key, List<Long> operations, List<String> steps, @Nullable Impasse impasse, List<Call> calls,
            @Nullable String shape, @Nullable KnownBug looksLike, @Nullable Impossible impossible, List<Precedence> cycle) {
        this(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, null);
    }

    public Anomaly(String kind, String summary, @Nullable String key, List<Long> operations, List<String> steps, @Nullable Impasse impasse, List<Call> calls) {
        this(kind, summary, key, operations, steps, impasse, calls, null, null, null, List.of());
    }

    public Anomaly(String kind, String summary, @Nullable String key, List<Long> operations, List<String> steps) {
        this(kind, summary, key, operations, steps, null, List.of());
    }

    /** The same, with its operations as they are to be drawn. */
    public Anomaly with(List<Call> calls) {
        return new Anomaly(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, wording,
                nodes, excerpt, crash, variant);
    }

    /** Returns whether a probe of Minos shows it. That is usually a consequence of something that happened to the load's keys. */
    public boolean onProbeKey() {
        return key != null && key.startsWith(PROBE_PREFIX);
    }

    /** Returns the same anomaly with this key. */
    public Anomaly about(@Nullable String key) {
        return new Anomaly(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, wording,
                nodes, excerpt, crash, variant);
    }

    /** The same, of this shape. */
    public Anomaly shaped(@Nullable String shape) {
        return new Anomaly(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, wording,
                nodes, excerpt, crash, variant);
    }

    /** The same, with what it looks like; null: no known bug. */
    public Anomaly like(@Nullable KnownBug bug) {
        return new Anomaly(kind, summary, key, operations, steps, impasse, calls, shape, bug, impossible, cycle, prelude, linearization, wording,
                nodes, excerpt, crash, variant);
    }

    /** The same, and what of it cannot be. */
    public Anomaly with(@Nullable Impossible impossible) {
        return new Anomaly(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, wording,
                nodes, excerpt, crash, variant);
    }

    /** The same, with the cycle that it is. */
    public Anomaly around(List<Precedence> cycle) {
        return new Anomaly(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, wording,
                nodes, excerpt, crash, variant);
    }

    /** Returns the same with a longest valid order. */
    public Anomaly ordered(@Nullable Linearization linearization) {
        return new Anomaly(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, wording,
                nodes, excerpt, crash, variant);
    }

    /** Returns the same anomaly of this variant. */
    public Anomaly ofVariant(@Nullable String variant) {
        return new Anomaly(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, wording,
                nodes, excerpt, crash, variant);
    }

    /** Returns the same anomaly about these nodes. */
    public Anomaly at(List<String> nodes) {
        return new Anomaly(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, wording,
                nodes, excerpt, crash, variant);
    }

    /** Returns the same anomaly about those of these nodes that are known. */
    public Anomaly at(@Nullable String... nodes) {
        return at(Stream.of(nodes).filter(Objects::nonNull).distinct().toList());
    }

    /** Returns the same with what a node logged about it, and with that node's crash. */
    public Anomaly showing(NodeExcerpt excerpt, @Nullable Crash crash) {
        return new Anomaly(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, wording,
                nodes, excerpt, crash, variant);
    }

    /** Returns the same under another title. Its kind, and so its fingerprint, stay. */
    public Anomaly worded(AnomalyKind wording) {
        return new Anomaly(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, wording,
                nodes, excerpt, crash, variant);
    }

    /** Returns the same with what happened before it. */
    public Anomaly after(Prelude prelude) {
        return new Anomaly(kind, summary, key, operations, steps, impasse, calls, shape, looksLike, impossible, cycle, prelude, linearization, wording,
                nodes, excerpt, crash, variant);
    }
}
