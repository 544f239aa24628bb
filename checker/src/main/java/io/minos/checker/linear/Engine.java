package io.minos.checker.linear;

import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether some order of the spans, within their times and by their ranks, makes every answer the model's. Every engine
 * gives the same verdict on the same spans, unless its budget runs out. Pure.
 */
public interface Engine {
    <S, A> Finding check(List<Span<A>> spans, Model<S, A> model, Budget budget);

    /** Returns a few operations that show a violation, if the engine can name them without a search. */
    default <S, A> Optional<Counterexample<A>> excerpt(List<Span<A>> spans, Model<S, A> model) {
        return Optional.empty();
    }
}
