package io.minos.checker.txn;

import io.minos.checker.history.txn.Txns;
import io.minos.checker.model.Phenomenon;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Anomalies in the order in which they are found: all are counted, some of each kind are explained. */
final class Findings {
    static final int EXPLAINED_MAX = 8;

    private final Txns txns;
    private final int explainedMax;
    private final Map<Phenomenon, Long> counts = new EnumMap<>(Phenomenon.class);
    private final Set<Phenomenon> byValues = EnumSet.noneOf(Phenomenon.class);
    private final Set<Phenomenon> undecided = EnumSet.noneOf(Phenomenon.class);
    private final List<TxnAnomaly> explained = new ArrayList<>();

    /** @param explainedMax of each kind */
    Findings(Txns txns, int explainedMax) {
        this.txns = txns;
        this.explainedMax = explainedMax;
    }

    /** One more, of this key. @param words asked for only if it is explained */
    void add(Phenomenon kind, int key, Function<Story, String> words) {
        byValues.add(kind);
        if (counts.merge(kind, 1L, Long::sum) > explainedMax) return;
        Story story = new Story(txns);
        String summary = words.apply(story);
        explained.add(new TxnAnomaly(kind, kind == Phenomenon.REVISION_ORDER, txns.names().key(key), story.ids(), List.of(), summary, story.cast()));
    }

    /** One more cycle; it is explained already. */
    void add(TxnAnomaly cycle) {
        counts.merge(cycle.kind(), 1L, Long::sum);
        if (!cycle.byRevisions()) byValues.add(cycle.kind());
        explained.add(cycle);
    }

    /** Notes that the search for this kind of cycle has reached its limit of steps. */
    void giveUp(Phenomenon kind) {
        undecided.add(kind);
    }

    Set<Phenomenon> undecided() {
        return undecided;
    }

    boolean full(Phenomenon kind) {
        return counts.getOrDefault(kind, 0L) >= explainedMax;
    }

    Map<Phenomenon, Long> counts() {
        return counts;
    }

    /** Those that the values show, whatever the revisions say. */
    Set<Phenomenon> byValues() {
        return byValues;
    }

    List<TxnAnomaly> explained() {
        return explained;
    }
}
