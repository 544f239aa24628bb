package io.minos.reports.compare;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.Recovery;
import io.minos.checker.verdict.Performance;
import io.minos.reports.runs.RecordedRun;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * What is compared: few figures, since each more makes it harder to tell any from noise. Speeds are compared as logarithms of
 * ratios, so that twice and half are equally far from the same; outages, which may be zero, as differences in milliseconds.
 */
public enum Quantity {
    LATENCY("latency", "Median latency", pair -> ratio(pair, Performance::p50Nanos)),
    TAIL("latencyP99", "p99 latency", pair -> ratio(pair, Performance::p99Nanos)),
    THROUGHPUT("throughput", "Throughput", pair -> ratio(pair, Performance::okPerSecond)),
    WITHOUT_SUCCESS("withoutSuccess", "Time without success", pair -> difference(pair, Quantity::withoutSuccess)),
    ELSEWHERE("elsewhere", "Outage after a fault", pair -> difference(pair, Quantity::elsewhere)),
    WITHOUT_WRITES("withoutWrites", "Time without writes", pair -> difference(pair, Quantity::withoutWrites));

    private static final double NANOS_PER_MILLI = 1_000_000;

    private final String text;
    private final String words;
    private final Function<Pair, OptionalDouble> change;

    Quantity(String text, String words, Function<Pair, OptionalDouble> change) {
        this.text = text;
        this.words = words;
        this.change = change;
    }

    /** As files call it. */
    public String text() {
        return text;
    }

    /** As people call it, at the beginning of a sentence. */
    public String words() {
        return words;
    }

    public boolean isRatio() {
        return this == LATENCY || this == TAIL || this == THROUGHPUT;
    }

    /** From A to B; empty: it was not measured in both. */
    OptionalDouble change(Pair pair) {
        return change.apply(pair);
    }

    /** Over the kinds of operation that both did, each by the number of its successes: another mix of operations is no other speed. */
    private static OptionalDouble ratio(Pair pair, ToDoubleFunction<Performance> figure) {
        double sum = 0;
        double weights = 0;
        for (Performance a : pair.a().judgement().performance()) {
            for (Performance b : pair.b().judgement().performance()) {
                if (a.f().equals(b.f()) && figure.applyAsDouble(a) > 0 && figure.applyAsDouble(b) > 0) {
                    double weight = Math.min(a.ok(), b.ok());
                    sum += weight * Math.log(figure.applyAsDouble(b) / figure.applyAsDouble(a));
                    weights += weight;
                }
            }
        }
        return weights == 0 ? OptionalDouble.empty() : OptionalDouble.of(sum / weights);
    }

    private static OptionalDouble difference(Pair pair, Function<RecordedRun, OptionalDouble> millis) {
        OptionalDouble a = millis.apply(pair.a());
        OptionalDouble b = millis.apply(pair.b());
        return a.isPresent() && b.isPresent()
                ? OptionalDouble.of(b.getAsDouble() - a.getAsDouble())
                : OptionalDouble.empty();
    }

    /** All spans of a second and more together. */
    private static OptionalDouble withoutSuccess(RecordedRun run) {
        Judgement judgement = run.judgement();
        return judgement.counts().ok() == 0
                ? OptionalDouble.empty()
                : millis(judgement.availability().windows());
    }

    /** A store may go on serving reads while it takes no writes. Older results do not show that. */
    private static OptionalDouble withoutWrites(RecordedRun run) {
        Judgement judgement = run.judgement();
        return judgement.counts().ok() == 0 || judgement.availability().service() == null
                ? OptionalDouble.empty()
                : millis(judgement.availability().writeOutages());
    }

    private static OptionalDouble millis(List<Judgement.Window> windows) {
        return OptionalDouble.of(windows.stream()
                .mapToDouble(window -> (window.toNanos() - window.fromNanos()) / NANOS_PER_MILLI)
                .sum());
    }

    /** The mean over the faults. */
    private static OptionalDouble elsewhere(RecordedRun run) {
        return run.judgement().availability().recoveries().stream()
                .map(Recovery::firstSuccessMillis)
                .filter(Objects::nonNull)
                .mapToDouble(Long::doubleValue)
                .average();
    }
}
