package io.minos.checker.linear;

import io.minos.checker.model.Span;
import java.util.List;

/**
 * Few spans that contradict each other. What was made pending on the way is pending here: its answer plays no part.
 *
 * @param finding on {@code spans}
 * @param excerpt whether the spans are taken from a longer history and prove nothing by themselves; the finding then says
 *     why they are impossible in it
 */
public record Counterexample<A>(List<Span<A>> spans, Finding.NotLinearizable finding, boolean excerpt) {
    public Counterexample(List<Span<A>> spans, Finding.NotLinearizable finding) {
        this(spans, finding, false);
    }

    public Counterexample {
        spans = List.copyOf(spans);
    }

    /** How many spans certainly took effect: what a person has to read. */
    public long definite() {
        return spans.stream().filter(span -> !span.optional()).count();
    }
}
