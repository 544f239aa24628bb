package io.minos.verifier.replay;

import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Comparison;
import io.minos.verifier.action.EntryField;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions.Delete;
import io.minos.verifier.action.KeyInstructions.Get;
import io.minos.verifier.action.KeyInstructions.Put;
import io.minos.verifier.action.ObjectInstructions;
import io.minos.verifier.action.ObjectInstructions.Append;
import io.minos.verifier.action.ObjectInstructions.Elements;
import io.minos.verifier.history.Rejection;
import io.minos.verifier.replay.CertificateStep.Commit;
import io.minos.verifier.replay.KeyStates.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Compares the values in one response with the states that its step names, and collects what it reads and writes. */
final class WeakExecution {
    /** @param followsAppend whether the read shows the operation's own appends, which nothing may then precede */
    record Sighting(String key, int before, State state, boolean followsAppend) {}

    final List<Sighting> sightings = new ArrayList<>();
    /** The last value that the operation writes to each key. For a list, that is all that it appends. */
    final Map<String, @Nullable String> written = new LinkedHashMap<>();

    private final Function<String, KeyStates> keys;
    private final int snapshot;
    private final List<Commit.Read> unread;
    private final boolean comparesOutcomes;

    /** @param comparesOutcomes whether a refusal and the count of a deletion are claims about the state */
    WeakExecution(Function<String, KeyStates> keys, Commit step, boolean comparesOutcomes) {
        this.keys = keys;
        this.snapshot = step.snapshot();
        this.unread = new ArrayList<>(step.reads());
        this.comparesOutcomes = comparesOutcomes;
    }

    void perform(Instruction instruction) {
        if (instruction instanceof Instruction.Sequence sequence) {
            sequence.parts().forEach(this::perform);
        } else if (instruction instanceof Get get) {
            String shown = get.shown() == null ? null : get.shown().value();
            require(Objects.equals(shown, value(get.key(), true)), get.key());
        } else if (instruction instanceof Put put) {
            written.put(put.key(), put.value());
        } else if (instruction instanceof Delete delete) {
            delete(delete.keys().first(), delete.deleted());
        } else if (instruction instanceof Branch branch) {
            branch(branch);
        } else if (instruction instanceof Append append) {
            written.merge(append.key(), ObjectInstructions.encode(List.of(append.element())), String::concat);
        } else if (instruction instanceof Elements list) {
            String seen = Objects.requireNonNullElse(see(list.key(), true), "");
            require(list.encoded().equals(seen + written.getOrDefault(list.key(), "")), list.key());
        } else {
            throw new Rejection("its response does not fit its request");
        }
    }

    private static void require(boolean holds, String key) {
        if (!holds) throw new Rejection("its response does not fit the state in which it sees " + key);
    }

    private void delete(String key, long deleted) {
        if (deleted == 0) require(value(key, false) == null, key);
        else if (deleted > 0 && comparesOutcomes) require(deleted == 1 && value(key, false) != null, key);
        if (deleted != 0) written.put(key, null);
    }

    /** A request without a response has a step only if its comparisons hold. */
    private void branch(Branch branch) {
        boolean succeeds = !Boolean.FALSE.equals(branch.succeeded());
        for (Comparison comparison : branch.comparisons()) {
            if (comparison.field() == EntryField.MOD || !(succeeds || comparesOutcomes)) continue;
            String key = comparison.keys().first();
            String expected = comparison.field() == EntryField.VALUE
                    ? comparison.operand().value()
                    : null;
            require(Objects.equals(expected, value(key, false)) == succeeds, key);
        }
        perform(succeeds ? branch.success() : branch.failure());
    }

    private @Nullable String value(String key, boolean isShown) {
        return written.containsKey(key) ? written.get(key) : see(key, isShown);
    }

    /** @param isShown false for a comparison, which sees the same state as the next read of its key */
    private @Nullable String see(String key, boolean isShown) {
        List<Commit.Read> named =
                unread.stream().filter(read -> read.key().equals(key)).toList();
        if (named.size() > 1 && isShown) unread.remove(named.get(0));
        int before = named.isEmpty() ? snapshot : named.get(0).step();
        State state = keys.apply(key).from(before).get(0);
        sightings.add(new Sighting(key, before, state, written.containsKey(key)));
        return state.value();
    }
}
