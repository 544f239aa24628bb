package io.minos.checker.rule.queue;

import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.Specification;
import java.util.List;

/** A workload for the built-in model of the same name. A store supports it by listing that name among its operations. */
interface ModelWorkload extends CustomWorkload {
    @Override
    default Specification specification() {
        return new Specification.BuiltIn(kind());
    }

    @Override
    default List<String> asks() {
        return List.of(kind());
    }

    @Override
    default Draw huntDraw() {
        return new Draw(0.5, dice -> this);
    }
}
