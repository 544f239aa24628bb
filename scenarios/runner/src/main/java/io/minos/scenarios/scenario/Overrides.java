package io.minos.scenarios.scenario;

import io.minos.format.Mapping;
import io.minos.format.Typos;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Changes a scenario as the options of a run demand. */
public record Overrides(RunOptions options) {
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
        return apply(
                s,
                filled,
                store -> TargetFile.of(store)
                        .map(described -> described.complete(s.cluster(), ClusterSection.in(file), builtIn, options))
                        .orElse(s.cluster()));
    }

    private Scenario apply(Scenario s, Set<String> filled, Function<StoreTarget, Scenario.Cluster> clusterForTarget) {
        Set<String> parameters = new TreeSet<>(filled);
        StoreTarget chosen =
                options.target().map(StoreTarget::parse).orElse(s.cluster().target());
        Optional<Endpoints> existing = chosen.endpoints()
                .map(all -> all.through(s.cluster().target()).through(chosen))
                .filter(all -> !all.client().isEmpty());
        StoreTarget store = configured(existing.flatMap(Endpoints::client).orElse(chosen), parameters);
        Duration newDuration = options.duration().orElse(s.duration());
        double factor = (double) newDuration.toNanos() / s.duration().toNanos();
        try {
            Scenario.Cluster base = existing.isPresent() ? s.cluster() : clusterForTarget.apply(store);
            var cluster = new Scenario.Cluster(
                    existing.map(all -> all.through(store).target()).orElse(store),
                    options.nodeCount().orElse(base.nodes()),
                    flags(s.withFlags(base.flags()), store, parameters),
                    base.diskBytes(),
                    options.hosts().or(base::hosts),
                    base.connections());
            List<FaultSpec> faults = factor == 1
                    ? s.faults()
                    : s.faults().stream().map(fault -> stretched(fault, factor)).toList();
            return s.with(Map.of(
                    "cluster",
                    cluster,
                    "faults",
                    faults,
                    "duration",
                    newDuration,
                    "rate",
                    options.rate().orElse(s.rate()),
                    "concurrency",
                    options.concurrency().orElse(s.concurrency()),
                    "workloads",
                    options.target()
                            .map(named -> WorkloadForm.inherited(s, store))
                            .orElse(s.workloads()),
                    "promises",
                    PromisesSection.inherited(s, store)));
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    /** Puts the values that differ from their defaults into a target that names a file, and adds its parameters. */
    private StoreTarget configured(StoreTarget store, Set<String> parameters) {
        return store.file()
                .filter(source -> !options.set().isEmpty())
                .map(source -> {
                    Map<String, String> defaults =
                            ScenarioFile.defaults(source.file(), ScenarioFile.text(source.path()));
                    parameters.addAll(defaults.keySet());
                    Map<String, String> values = new TreeMap<>(options.set());
                    values.keySet().retainAll(defaults.keySet());
                    source.values().forEach(values::putIfAbsent);
                    defaults.forEach(values::remove);
                    return store.describedBy(new ConfiguredFile(source.file(), values));
                })
                .orElse(store);
    }

    /** A name that is no parameter must be one of the scenario's flags, or a setting that the store declares. */
    private Map<String, String> flags(Scenario s, StoreTarget store, Set<String> parameters) {
        Map<String, String> flags = new TreeMap<>(s.cluster().flags());
        if (parameters.containsAll(options.set().keySet())) {
            return flags;
        }
        Set<String> known = new TreeSet<>(parameters);
        if (Stores.isTarget(store.toString())) {
            known.addAll(flags.keySet());
            known.addAll(settingsOf(store.toString()));
        } else if (store.endpoints().flatMap(Endpoints::store).isPresent()) {
            known.addAll(options.set().keySet()); // The plug-in refuses the names that it does not know.
        }
        options.set().forEach((name, value) -> {
            if (!known.contains(name)) {
                throw new ScenarioException(name + " is neither a parameter of " + s.name()
                        + " nor a setting of its store; "
                        + (known.isEmpty()
                                ? "declare it under parameters"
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
        Duration lasts =
                fault.trigger().repetition().isPresent() ? fault.duration() : stretched(fault.duration(), factor);
        return new FaultSpec(
                fault.kind(),
                fault.target(),
                fault.parameters(),
                stretched(fault.trigger(), factor),
                lasts,
                fault.optional());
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
}
