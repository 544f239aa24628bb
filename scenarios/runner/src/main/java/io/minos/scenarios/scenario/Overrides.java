package io.minos.scenarios.scenario;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Trigger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the command line says in place of the file. */
public record Overrides(Optional<String> target, Optional<Integer> nodes, Optional<Duration> duration, Optional<Double> rate, Optional<Integer> concurrency, Optional<Hosts> hosts) {
    /** On the hosts that the file names. */
    public Overrides(Optional<String> target, Optional<Integer> nodes, Optional<Duration> duration, Optional<Double> rate, Optional<Integer> concurrency) {
        this(target, nodes, duration, rate, concurrency, Optional.empty());
    }

    public static Overrides none() {
        return new Overrides(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    public Overrides on(Optional<Hosts> others) {
        return new Overrides(target, nodes, duration, rate, concurrency, others);
    }

    /**
     * A new duration stretches or shrinks the faults' times with it, so that each still has its part of the load. What repeats
     * keeps its rhythm instead: a longer load has more of it. Limits stay: how long a store may be away is no matter of the load.
     *
     * @throws ScenarioException when a value is not allowed
     */
    public Scenario apply(Scenario s) {
        Duration newDuration = duration.orElse(s.duration());
        double factor = (double) newDuration.toNanos() / s.duration().toNanos();
        try {
            int hosted = hosts.filter(all -> !all.areNamespaces()).map(all -> all.places().size()).orElse(s.cluster().nodes());
            var cluster = new Scenario.Cluster(target.orElse(s.cluster().target()), nodes.orElse(hosted), s.cluster().flags(), s.cluster().diskBytes(), hosts.or(s.cluster()::hosts),
                    s.cluster().connections());
            List<FaultSpec> faults = factor == 1 ? s.faults() : s.faults().stream().map(fault -> stretched(fault, factor)).toList();
            return s.with(Map.of("cluster", cluster, "faults", faults, "duration", newDuration, "rate", rate.orElse(s.rate()), "concurrency", concurrency.orElse(s.concurrency()),
                    "promises", target.map(named -> PromisesSection.inherited(s, named)).orElse(s.promises())));
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    private static FaultSpec stretched(FaultSpec fault, double factor) {
        Duration lasts = fault.trigger().repetition().isPresent() ? fault.duration() : stretched(fault.duration(), factor);
        return new FaultSpec(fault.kind(), fault.target(), fault.parameters(), stretched(fault.trigger(), factor), lasts, fault.optional());
    }

    private static Trigger stretched(Trigger trigger, double factor) {
        if (trigger instanceof Trigger.Every every) {
            return new Trigger.Every(stretched(every.first(), Math.min(1, factor)), every.period(), every.overlaps());
        } else if (trigger instanceof Trigger.When when) {
            return new Trigger.When(when.awaited(), stretched(when.due(), factor));
        }
        return trigger instanceof Trigger.After after ? new Trigger.After(stretched(after.delay(), factor)) : trigger;
    }

    private static Duration stretched(Duration duration, double factor) {
        return Duration.ofNanos(Math.round(duration.toNanos() * factor));
    }

    /** {@code 500ms}, {@code 10s}, {@code 2m}; a bare number is seconds. */
    public static Duration duration(String text) {
        Duration duration = durationOrZero(text);
        if (duration.isZero()) {
            throw new ScenarioException("\"" + text + "\" is not a duration above zero; write 500ms, 10s or 2m");
        }
        return duration;
    }

    /** As {@link #duration}, for an option that may be zero. */
    public static Duration durationOrZero(String text) {
        try {
            return Fields.parseDuration(text.matches("\\d+(\\.\\d+)?") ? text + "s" : text);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("\"" + text + "\" is not a duration; write 500ms, 10s or 2m");
        }
    }
}
