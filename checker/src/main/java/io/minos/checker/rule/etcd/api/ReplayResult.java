package io.minos.checker.rule.etcd.api;

import io.minos.checker.history.ByteText;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.model.etcd.Difference;
import io.minos.checker.model.etcd.KeySpace;
import io.minos.checker.model.etcd.KeyValue;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the replay of one key space has found: violations, what it could not judge, and the changes of its keys. */
final class ReplayResult {
    /**
     * A change of one key, with one character for each byte of keys and values.
     *
     * @param before null if the key did not exist
     * @param after null if the revision deleted the key
     */
    record KeyChange(String key, @Nullable KeyValue before, @Nullable KeyValue after) {}

    private static final int SHOWN_MAX = 300;

    private final List<Anomaly> anomalies = new ArrayList<>();
    private final NavigableMap<Long, List<KeyChange>> changes = new TreeMap<>();
    private final Set<Long> uncertain = new HashSet<>();
    private final Set<Long> notJudged = new HashSet<>();
    private long reached;
    private boolean tooManyStates;
    private boolean outOfTime;

    List<Anomaly> anomalies() {
        return anomalies;
    }

    /** Returns the changes that are certain, by revision and in the order of their keys. */
    NavigableMap<Long, List<KeyChange>> changes() {
        return changes;
    }

    /** Returns whether the keys changed at this revision exactly as {@link #changes} says, which may be not at all. */
    boolean isCertain(long revision) {
        return revision <= reached && !uncertain.contains(revision);
    }

    /** Returns how many calls came while the state was unknown, after a violation or with too many possible states. */
    int notJudged() {
        return notJudged.size();
    }

    /** Returns whether a replay that keeps more states could judge more. */
    boolean hadTooManyStates() {
        return tooManyStates;
    }

    boolean wasOutOfTime() {
        return outOfTime;
    }

    void outOfTime() {
        outOfTime = true;
    }

    void reached(long revision) {
        reached = revision;
    }

    void notJudged(ModelledCall call, boolean becauseStatesWereDropped) {
        notJudged.add(call.operation().index());
        tooManyStates |= becauseStatesWereDropped;
    }

    /** Records a revision that may have changed keys, with all possible states around it, or none if they are unknown. */
    void passed(long revision, List<KeySpace> before, List<KeySpace> after) {
        if (before.size() != 1 || after.size() != 1) {
            uncertain.add(revision);
        } else if (!before.equals(after)) {
            changes.put(revision, before.get(0).changedIn(after.get(0)).stream()
                    .map(key -> new KeyChange(key, before.get(0).get(key).orElse(null), after.get(0).get(key).orElse(null)))
                    .toList());
        }
    }

    void wrongResponse(ModelledCall call, long revision, Difference difference, List<KeySpace> possible,
            @Nullable ModelledCall lastWrite) {
        Operation operation = call.operation();
        String expected = shown(difference.expected());
        List<String> steps = new ArrayList<>(List.of(describe(revision, possible.get(0))));
        if (possible.size() > 1) {
            steps.add("Indeterminate writes allow " + Quantity.of(possible.size() - 1, "other state")
                    + ", and none gives this response.");
        }
        steps.add(operation.describe() + ".");
        List<Long> involved = Stream.concat(Stream.ofNullable(lastWrite), Stream.of(call))
                .map(one -> one.operation().index()).distinct().sorted().toList();
        anomalies.add(new Anomaly("wrong-" + difference.field().replace('_', '-'), "In the response to #" + operation.index()
                + " (" + call.call().rpc() + "), " + shown(difference.path()) + " is " + shown(difference.observed())
                + "; at revision " + revision + " it must be " + expected + ".", null, involved, steps)
                .with(new Impossible(operation.index(), null, shown(difference.path()) + ": " + expected)));
    }

    /** @param keys the likeliest state at the end of the call; null if no state could explain the error */
    void wrongRefusal(ModelledCall call, @Nullable KeySpace keys) {
        Operation operation = call.operation();
        List<String> steps = new ArrayList<>(List.of(operation.describe() + "."));
        if (keys != null) {
            steps.add("When it ended, the keys were: " + shown(keys.all().toString()) + ".");
        }
        anomalies.add(new Anomaly("wrong-refusal", "#" + operation.index() + " (" + call.call().rpc()
                + ") was refused with the error " + operation.error() + ", for which there was no cause at any time "
                + "during the call.", null, List.of(operation.index()), steps).shaped("wrong-" + operation.error())
                .with(new Impossible(operation.index(), null, null)));
    }

    private static String describe(long revision, KeySpace keys) {
        return "At revision " + revision + " the keys were: " + ByteText.escape(keys.all().toString()) + ".";
    }

    private static String shown(String text) {
        String escaped = ByteText.escape(text);
        return escaped.length() <= SHOWN_MAX ? escaped : escaped.substring(0, SHOWN_MAX) + "…";
    }
}
