package io.minos.scenarios.scenario;

import io.minos.format.Mapping;
import io.minos.format.Quantities;
import io.minos.format.Typos;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.scenario.section.ScenarioParameters;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * What the command line says in place of the file.
 *
 * @param set values for the parameters of the scenario, and for the parameters and settings of its store
 */
public record Overrides(Optional<String> target, Optional<Integer> nodes, Optional<Duration> duration, Optional<Double> rate, Optional<Integer> concurrency, Optional<Hosts> hosts,
        Map<String, String> set) {
    public Overrides {
        set = Collections.unmodifiableMap(new TreeMap<>(set));
        set.forEach((name, value) -> ScenarioParameters.flaw(value).ifPresent(flaw -> {
            throw new ScenarioException("the value of " + name + " " + flaw);
        }));
    }

    /** Leaves all parameters at their defaults. */
    public Overrides(Optional<String> target, Optional<Integer> nodes, Optional<Duration> duration,
            Optional<Double> rate, Optional<Integer> concurrency, Optional<Hosts> hosts) {
        this(target, nodes, duration, rate, concurrency, hosts, Map.of());
    }

    /** On the hosts that the file names. */
    public Overrides(Optional<String> target, Optional<Integer> nodes, Optional<Duration> duration, Optional<Double> rate, Optional<Integer> concurrency) {
        this(target, nodes, duration, rate, concurrency, Optional.empty());
    }

    public static Overrides none() {
        return new Overrides(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    public Overrides on(Optional<Hosts> others) {
        return new Overrides(target, nodes, duration, rate, concurrency, others, set);
    }

    /** Returns the same with these values for parameters and settings. */
    public Overrides setting(Map<String, String> values) {
        return new Overrides(target, nodes, duration, rate, concurrency, hosts, values);
    }

    /** Reads texts such as {@code level=serializable}. Of two values for one name, the later counts. */
    public static Map<String, String> assignments(List<String> texts) {
        Map<String, String> values = new TreeMap<>();
        for (String text : texts) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw new ScenarioException("--set takes NAME=VALUE, such as level=serializable, not \"" + text + "\"");
            }
            values.put(text.substring(0, equals), text.substring(equals + 1));
        }
        return values;
    }
    /**
     * A new duration stretches or shrinks the faults' times with it, so that each still has its part of the load. What repeats
     * keeps its rhythm instead: a longer load has more of it. Limits stay: how long a store may be away is no matter of the load.
     *
     * @throws ScenarioException when a value is not allowed
     */
    public Scenario apply(Scenario s) {
        return apply(s, Set.of());
    }

    /** @param filled the names of the scenario's own parameters, which have their values already */
    public Scenario apply(Scenario s, Set<String> filled) {
        return apply(s, filled, store -> s.cluster());
    }

    /**
     * Also completes the cluster from the file that the target names.
     *
     * @param file the scenario's own, which shows what it states
     * @param builtIn whether the scenario comes with Minos
     */
    public Scenario apply(Scenario s, Set<String> filled, Mapping file, boolean builtIn) {
        return apply(s, filled, store -> TargetFile.of(store)
                .map(described -> described.complete(s.cluster(), ClusterSection.in(file), builtIn, this))
                .orElse(s.cluster()));
    }

    /** Returns the number of nodes that the options demand, if they do. */
    Optional<Integer> nodeCount() {
        return nodes.or(() -> hosts.filter(all -> !all.areNamespaces()).map(all -> all.places().size()));
    }

    private Scenario apply(Scenario s, Set<String> filled, Function<StoreTarget, Scenario.Cluster> clusterForTarget) {
        Set<String> parameters = new TreeSet<>(filled);
        StoreTarget chosen = target.map(StoreTarget::parse).orElse(s.cluster().target());
        Optional<Endpoints> existing = chosen.endpoints().map(all -> all.through(s.cluster().target()).through(chosen))
                .filter(all -> !all.client().isEmpty());
        StoreTarget store = configured(existing.flatMap(Endpoints::client).orElse(chosen), parameters);
        Duration newDuration = duration.orElse(s.duration());
        double factor = (double) newDuration.toNanos() / s.duration().toNanos();
        try {
            Scenario.Cluster base = existing.isPresent() ? s.cluster() : clusterForTarget.apply(store);
            var cluster = new Scenario.Cluster(existing.map(all -> all.through(store).target()).orElse(store),
                    nodeCount().orElse(base.nodes()),
                    flags(s.withFlags(base.flags()), store, parameters), base.diskBytes(), hosts.or(base::hosts),
                    base.connections());
            List<FaultSpec> faults = factor == 1 ? s.faults() : s.faults().stream().map(fault -> stretched(fault, factor)).toList();
            return s.with(Map.of("cluster", cluster, "faults", faults, "duration", newDuration, "rate", rate.orElse(s.rate()), "concurrency", concurrency.orElse(s.concurrency()),
                    "workloads", target.map(named -> WorkloadForm.inherited(s, store)).orElse(s.workloads()),
                    "promises", PromisesSection.inherited(s, store)));
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    /** Puts the values that differ from their defaults into a target that names a file, and adds its parameters. */
    private StoreTarget configured(StoreTarget store, Set<String> parameters) {
        return store.file().filter(source -> !set.isEmpty()).map(source -> {
            Map<String, String> defaults = ScenarioFile.defaults(source.file(), ScenarioFile.text(source.path()));
            parameters.addAll(defaults.keySet());
            Map<String, String> values = new TreeMap<>(set);
            values.keySet().retainAll(defaults.keySet());
            source.values().forEach(values::putIfAbsent);
            defaults.forEach(values::remove);
            return store.describedBy(new ConfiguredFile(source.file(), values));
        }).orElse(store);
    }

    /** A name that is no parameter must be one of the scenario's flags, or a setting that the store declares. */
    private Map<String, String> flags(Scenario s, StoreTarget store, Set<String> parameters) {
        Map<String, String> flags = new TreeMap<>(s.cluster().flags());
        if (parameters.containsAll(set.keySet())) {
            return flags;
        }
        Set<String> known = new TreeSet<>(parameters);
        if (Stores.isTarget(store.toString())) {
            known.addAll(flags.keySet());
            known.addAll(settingsOf(store.toString()));
        } else if (store.endpoints().flatMap(Endpoints::store).isPresent()) {
            known.addAll(set.keySet()); // The plug-in refuses the names that it does not know.
        }
        set.forEach((name, value) -> {
            if (!known.contains(name)) {
                throw new ScenarioException(name + " is neither a parameter of " + s.name()
                        + " nor a setting of its store; " + (known.isEmpty() ? "declare it under parameters"
                        : "there are " + String.join(", ", known) + Typos.hint(name, known)));
            } else if (!parameters.contains(name)) {
                flags.put(name, value);
            }
        });
        return flags;
    }

    private static Set<String> settingsOf(String store) {
        try {
            StoreProgram program = Stores.program(store);
            Set<String> names = new TreeSet<>(program.flagsWhenJudged().keySet());
            program.settingRanges().forEach(range -> range.choices().forEach(choice -> names.addAll(choice.keySet())));
            return names;
        } catch (IOException e) {
            throw new ScenarioException(String.valueOf(e.getMessage()));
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

    /** Reads a positive size such as {@code 512MiB}, in bytes. */
    public static long size(String option, String text) {
        try {
            long bytes = Quantities.parseSize(text);
            if (bytes > 0) return bytes;
        } catch (IllegalArgumentException e) {
            // The complaint below serves both cases.
        }
        throw new ScenarioException(option + " must be a size such as 512MiB, not \"" + text + "\"");
    }

    /** As {@link #duration}, for an option that may be zero. */
    public static Duration durationOrZero(String text) {
        try {
            return Quantities.parseDuration(text.matches("\\d+(\\.\\d+)?") ? text + "s" : text);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("\"" + text + "\" is not a duration; write 500ms, 10s or 2m");
        }
    }
}
