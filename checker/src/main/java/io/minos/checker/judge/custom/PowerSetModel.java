package io.minos.checker.judge.custom;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.model.Footprint;
import io.minos.checker.model.Model;
import io.minos.checker.workload.NondeterministicModel;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Presents a user's model to the engines, which need one state after each step: the set of the possible states. */
final class PowerSetModel implements Model<Set<Object>, PowerSetModel.Move> {
    private static final int STATES_MAX = 10_000;
    private static final int STATE_SHOWN_MAX = 300;
    private static final int STATE_IN_SUMMARY_MAX = 100;

    /** @param request as the user's model takes it */
    record Move(CustomAction action, Object request, boolean readOnly) {
        Move with(@Nullable JsonNode result) {
            return new Move(
                    result == null ? action.withRequest(action.request()) : action.answered(result), request, readOnly);
        }
    }

    /** A step has left more states than this model allows. */
    static final class TooManyStates extends RuntimeException {}

    private final String key;
    private final NondeterministicModel<Object, Object> model;
    private final UserCode code;
    private final boolean branches;
    private final Set<Object> initial;
    private final Set<String> triedWithoutResult = new HashSet<>();

    /**
     * @param branches whether a step may leave several states. A read then rules some of them out, so the engines must
     *     order it like a write, which is slower.
     */
    PowerSetModel(String key, NondeterministicModel<Object, Object> model, UserCode code, boolean branches) {
        this.key = key;
        this.model = model;
        this.code = code;
        this.branches = branches;
        Object state = code.call(() -> "its initial state", model::initial);
        if (state == null || !state.equals(code.call(() -> "its initial state", model::initial))) {
            throw code.defect("needs a state that is not null and has equals, such as a record or a Map");
        }
        initial = Set.of(state);
    }

    /** Creates the same object, which begins in any of these states. */
    PowerSetModel(PowerSetModel object, Set<Object> initial) {
        key = object.key;
        model = object.model;
        code = object.code;
        branches = true;
        this.initial = initial;
    }

    @Override
    public Set<Object> initial() {
        return initial;
    }

    @Override
    public @Nullable Set<Object> step(Set<Object> states, Move move) {
        Set<Object> after = new LinkedHashSet<>();
        states.forEach(state -> after.addAll(next(state, move)));
        if (after.size() > (branches ? STATES_MAX : 1)) throw new TooManyStates();
        return after.isEmpty() ? null : after.size() == 1 ? Set.copyOf(after) : after;
    }

    /** Each of the mistakes that this finds would make a correct store INVALID, or a wrong one VALID. */
    private List<Object> next(Object state, Move move) {
        Supplier<String> what =
                () -> move.action().says() + " in the state " + CustomJson.brief(state, STATE_SHOWN_MAX);
        int hash = state.hashCode();
        List<Object> after = code.call(
                what,
                () -> List.copyOf(
                        model.next(state, move.request(), move.action().result())));
        if (state.hashCode() != hash) {
            throw code.defect("modified its state on " + move.action().says() + "; return a changed copy instead");
        } else if (move.readOnly() && !after.stream().allMatch(state::equals)) {
            throw code.defect("changes the state on " + what.get() + ", although that operation is declared a read");
        } else if (!after.stream().allMatch(state::equals)
                && triedWithoutResult.add(move.action().name())
                && next(state, move.with(null)).stream().allMatch(state::equals)) {
            throw code.defect("lets " + what.get() + " take effect, but not without its result; an indeterminate"
                    + " operation has no result, and may take effect too");
        }
        return after;
    }

    /** Nothing is known about what a step depends on, so every step senses the whole object. */
    @Override
    public Footprint footprint(Move move) {
        return new Footprint(
                move.readOnly() && !branches ? List.of() : List.of(new Footprint.Fact(key, null)),
                List.of(),
                List.of(key));
    }

    @Override
    public @Nullable Move unanswered(Move move) {
        return move.readOnly() ? null : move.with(null);
    }

    @Override
    public String describe(Set<Object> states) {
        return key + " is "
                + CustomJson.brief(
                        states.stream().map(Object::toString).collect(Collectors.joining(" or ")), STATE_SHOWN_MAX);
    }

    @Override
    public String describeAction(Move move) {
        return move.action().says();
    }

    @Override
    public String describeObstacle(Set<Object> states, Move move) {
        Optional<JsonNode> expected = states.size() > 1
                ? Optional.empty()
                : code.call(
                        move.action()::says,
                        () -> model.expected(states.iterator().next(), move.request()));
        return expected.map(result -> "the model returns " + CustomJson.brief(result, STATE_SHOWN_MAX) + " when ")
                        .orElse("")
                + CustomJson.brief(describe(states), STATE_IN_SUMMARY_MAX);
    }
}
