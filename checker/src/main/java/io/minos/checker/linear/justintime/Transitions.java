package io.minos.checker.linear.justintime;

import io.minos.checker.history.txn.PairMap;
import io.minos.checker.model.Footprint.Fact;
import io.minos.checker.model.Model;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A model in numbers: states and actions as they are first met, and what was found out of the one by the other. */
final class Transitions<S, A> {
    static final int NONE = -1;

    private final Model<S, A> model;
    private final List<A> actions = new ArrayList<>();
    private final Map<A, Integer> actionNumbers = new HashMap<>();
    private final List<S> states = new ArrayList<>();
    private final Map<S, Integer> stateNumbers = new HashMap<>();
    /** By state and action: the state after it, and 1; 0: it cannot be there. */
    private final PairMap results = new PairMap(16);

    Transitions(Model<S, A> model) {
        this.model = model;
    }

    int initial() {
        return number(model.initial());
    }

    int numberOf(A action) {
        Integer number = actionNumbers.putIfAbsent(action, actions.size());
        if (number != null) return number;
        actions.add(action);
        return actions.size() - 1;
    }

    int actions() {
        return actions.size();
    }

    private int number(S state) {
        Integer number = stateNumbers.putIfAbsent(state, states.size());
        if (number != null) return number;
        states.add(state);
        return states.size() - 1;
    }

    /** The state after the action; {@link #NONE}: it cannot be there. */
    int step(int state, int action) {
        int known = results.get(state, action);
        if (known != PairMap.NONE) return known - 1;
        S next = model.step(states.get(state), actions.get(action));
        int result = next == null ? NONE : number(next);
        results.put(state, action, result + 1);
        return result;
    }

    boolean pure(int action) {
        return model.footprint(actions.get(action), Set.of()).pure();
    }

    /** The state that the action leaves, whatever was there; {@link #NONE}: that depends. */
    int always(int action) {
        S always = model.always(actions.get(action));
        return always == null ? NONE : number(always);
    }

    @Nullable Fact tellable(int state) {
        return model.tellable(states.get(state));
    }

    String describe(int state) {
        return model.describe(states.get(state));
    }

    String describeAction(int action) {
        return model.describeAction(actions.get(action));
    }
}
