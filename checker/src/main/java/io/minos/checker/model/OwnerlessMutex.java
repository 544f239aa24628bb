package io.minos.checker.model;

import io.minos.checker.model.Footprint.Fact;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A lock that anybody can release, as Knossos' mutex is. It is free at first. The state is whether it is held. */
public record OwnerlessMutex(String name) implements Model<Boolean, OwnerlessMutex.Action> {
    private static final String HELD = "held";

    /**
     * @param acquires or releases
     * @param done false: it was turned away; null: not told, then it takes effect where it can
     */
    public record Action(boolean acquires, @Nullable Boolean done) {}

    @Override
    public Boolean initial() {
        return false;
    }

    @Override
    public @Nullable Boolean step(Boolean held, Action action) {
        boolean can = held != action.acquires();
        if (action.done() != null && action.done() != can) return null;
        return can ? (Boolean) action.acquires() : held;
    }

    @Override
    public Footprint footprint(Action action) {
        if (Boolean.FALSE.equals(action.done())) {
            return new Footprint(List.of(), List.of(fact(action.acquires())), List.of());
        }
        return new Footprint(List.of(fact(action.acquires())), List.of(fact(!action.acquires())), List.of());
    }

    private Fact fact(boolean held) {
        return new Fact(name, held ? HELD : null);
    }

    @Override
    public @Nullable Action unanswered(Action action) {
        return Boolean.FALSE.equals(action.done()) ? null : new Action(action.acquires(), null);
    }

    @Override
    public String describe(Boolean held) {
        return name + (held ? " is held" : " is free");
    }

    @Override
    public String describeAction(Action action) {
        String told = action.done() == null
                ? ""
                : !action.done() ? " → refused" : action.acquires() ? " → acquired" : " → released";
        return (action.acquires() ? "acquire " : "release ") + name + told;
    }
}
