package io.minos.checker.model;

import io.minos.checker.model.Footprint.Fact;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A sequential object: what a store would do if it did one thing after the other. Pure.
 *
 * @param <S> the state, a value with equals and hashCode
 * @param <A> what is done, together with what was answered; a value with equals and hashCode
 */
public interface Model<S, A> {
    S initial();

    /** The state after {@code action}; null when its answer cannot be given in {@code state}. */
    @Nullable S step(S state, A action);

    /**
     * Returns whether the actions are possible one after the other, from the initial state. A model with a large state
     * overrides this, so that it need not copy the state in each step.
     */
    default boolean allows(List<A> actions) {
        S state = initial();
        for (A action : actions) {
            state = step(state, action);
            if (state == null) return false;
        }
        return true;
    }

    /** Which values the action leaves behind and which it looks at. */
    Footprint footprint(A action);

    /** Returns a footprint that may be coarser and cheaper, but still shows which changes of these keys can be seen. */
    default Footprint footprint(A action, Set<String> keys) {
        return footprint(action);
    }

    /** The action as if nothing had been answered, which is possible in every state; null when it then says nothing at all. */
    @Nullable A unanswered(A action);

    /**
     * The action with one part of its answer forgotten, in every way there is, where more than one part was answered: each does
     * to the state what {@code action} does, and is possible wherever that is.
     */
    default List<A> weaker(A action) {
        return List.of();
    }

    /** The action with every revision of a store forgotten: what the values alone say. A fence, or the version of a value, is an answer and stays. */
    default A withoutRevisions(A action) {
        return action;
    }

    /** The state in words: {@code x is 5 (mod 7)}. */
    String describe(S state);

    /** Returns why the action is impossible in this state, in words. */
    default String describeObstacle(S state, A action) {
        return describe(state);
    }

    /** The action in words: {@code read x → 5}. */
    String describeAction(A action);

    /**
     * The same object in a history that has these actions and no others. It may refuse states from which what is certain cannot all be
     * answered any more, and do so early; what it explains in the end stays the same.
     *
     * @param certain those that took effect
     * @param perhaps those that may have
     */
    default Model<S, A> within(Collection<A> certain, Collection<A> perhaps) {
        return this;
    }

    /**
     * For actions of unknown outcome, the same in a form that it shares with all others that are as good, in a history of {@code all}
     * actions: what they leave behind is looked at by none, and only that they took effect may count.
     */
    default UnaryOperator<A> alike(Collection<A> all) {
        return UnaryOperator.identity();
    }

    /** The state after {@code action} whatever was there before; null: it depends on that, or whether it can be at all does. */
    default @Nullable S always(A action) {
        return null;
    }

    /**
     * What a later action must name to tell {@code state} from any other that has such a fact: two states whose facts no action
     * to come {@link #tells} are as good as one. Null: there is no such fact.
     */
    default @Nullable Fact tellable(S state) {
        return null;
    }

    /** Every fact that the action can tell from others: by its answer, or by what it expects. */
    default List<Fact> tells(A action) {
        return List.of();
    }
}
