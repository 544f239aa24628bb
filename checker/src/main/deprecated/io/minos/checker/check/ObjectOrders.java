package io.minos.checker.check;

import io.minos.checker.linear.Span;
import io.minos.checker.model.named.NamedModel;
import io.minos.checker.verdict.Linearization;
import java.util.List;
import java.util.Map;

/** @deprecated this is a part of the checks, which {@link io.minos.checker.judge.Judge} runs */
@Deprecated
public final class ObjectOrders {
    private ObjectOrders() {}

    public static <S, A> List<Linearization> of(NamedModel<S, A> named, Map<String, List<Span<A>>> objects) {
        return io.minos.checker.linear.internal.check.ObjectOrders.of(named, objects);
    }
}
