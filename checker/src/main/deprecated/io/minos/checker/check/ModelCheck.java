package io.minos.checker.check;

import io.minos.checker.linear.Crew;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.Span;
import io.minos.checker.model.named.NamedModel;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** @deprecated use {@link io.minos.checker.judge.ModelSpec} */
@Deprecated
public final class ModelCheck<S, A> extends ForwardingCheck {
    public static final String DISAGREEMENTS = io.minos.checker.linear.internal.check.ModelCheck.DISAGREEMENTS;

    public ModelCheck(NamedModel<S, A> model, Map<String, List<Span<A>>> objects, Engine engine,
            Optional<Engine> second, Crew crew) {
        super(new io.minos.checker.linear.internal.check.ModelCheck<>(model, objects, engine, second, crew));
    }
}
