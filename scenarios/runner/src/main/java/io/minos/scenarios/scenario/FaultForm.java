package io.minos.scenarios.scenario;

import io.minos.format.FormatSchema;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Declares the {@code faults} and the {@code storm} of a scenario file. The storm's faults follow the others. */
final class FaultForm {
    static final ValueType<FaultKind> ANY_KIND = Types.choice(List.of(FaultKind.values()), FaultKind::text)
            .described("[kind of fault](faults.md#kinds)", Map.of());
    static final ValueType<Target> ONE_TARGET = Types.TEXT
            .pattern(String.join("|", Target.WORDS) + "|node|peers?|[nb]\\d+( *, *[nb]\\d+)*")
            .keywords(Map.of("examples", Target.WORDS))
            .mapAt((text, at) -> Target.parse(text), ScenarioText::target);
    static final ValueType<Target> TARGETS = Types.either(
            ONE_TARGET,
            target -> !(target instanceof Target.OneOf),
            Types.list(ONE_TARGET).mapAt((all, at) -> new Target.OneOf(all), one -> ((Target.OneOf) one).targets()));

    static final Section<FaultSpec> FAULT = new Section<>("fault", FaultForm::fault).rules(FaultForm::parameterRules);
    static final Key<FaultKind> KIND = FAULT.key("kind", ANY_KIND, "Minos injects a fault of this kind.")
            .required()
            .from(FaultSpec::kind);
    static final Key<Target> TARGET = FAULT.key(
                    "target",
                    TARGETS,
                    "The fault hits [these nodes](faults.md#targets),"
                            + " which are chosen anew for each injection. From a list, one entry is drawn each time.")
            .byDefault("`random` for most kinds")
            .needsValue()
            .from(FaultSpec::target);
    static final Key<Map<String, String>> PARAMETERS = FAULT.key(
                    "parameters",
                    Types.TEXTS,
                    "These values replace the defaults of the [kind's parameters](faults.md#parameters).")
            .orElse(Map.of())
            .from(FaultSpec::parameters);
    private static final Key<Duration> AT = FAULT.key(
                    "at",
                    Types.DURATION,
                    "The fault is due this long after the load starts, or after the last episode ends.")
            .orElse(Duration.ZERO)
            .fromOptional(fault -> fault.trigger() instanceof Trigger.Operations
                    ? Optional.empty()
                    : Optional.of(fault.trigger().first()))
            .always();
    private static final Key<Long> AFTER_OPERATIONS = FAULT.key(
                    "afterOperations",
                    Types.LONG,
                    "The fault is due after this many operations. This key excludes `at`, `when` and `every`.")
            .fromOptional(fault -> fault.trigger() instanceof Trigger.Operations after
                    ? Optional.of(after.count())
                    : Optional.empty());
    private static final Key<Moment> WHEN = FAULT.key(
                    "when",
                    TriggerForm.WHEN,
                    "Once the fault is due, it waits for"
                            + " the one [trigger](faults.md#triggers) that this mapping names.")
            .fromOptional(fault -> fault.trigger().moment());
    private static final Key<Duration> EVERY = FAULT.key(
                    "every",
                    Types.DURATION,
                    "The fault is repeated at this interval until the load ends. This key needs `for`.")
            .byDefault("once")
            .fromOptional(fault -> fault.trigger().repetition().map(Trigger.Every::period));
    private static final Key<Boolean> OVERLAPS = FAULT.key(
                    "overlaps",
                    Types.BOOLEAN,
                    "With `true`, this repeated fault may be in force together with others. Otherwise they take turns.")
            .orElse(false)
            .fromOptional(fault -> fault.trigger().repetition().map(Trigger.Every::overlaps));
    private static final Key<Duration> FOR = FAULT.key(
                    "for", Types.DURATION, "Minos heals the fault this long after it has taken effect.")
            .orElse(Duration.ZERO, "until the load ends")
            .from(FaultSpec::duration);
    private static final Key<Boolean> OPTIONAL = FAULT.key(
                    "optional",
                    Types.BOOLEAN,
                    "With `true`, the run can be"
                            + " VALID even if this fault finds no target, its trigger never comes, or it has no visible effect.")
            .orElse(false)
            .from(FaultSpec::optional);
    static final List<Key<String>> COMMANDS = Stream.of("inject", "heal", "evidence")
            .<Key<String>>map(name -> FAULT.key(
                    name,
                    Types.TEXT,
                    "This is short for `parameters." + name + "` of a [`command`](faults.md#commands)."))
            .toList();

    /** These keys stand at the top level of a scenario. */
    static final Section<List<FaultSpec>> SCHEDULE = new Section<>("schedule", FaultForm::schedule);

    private static final Key<List<FaultSpec>> FAULTS = SCHEDULE.key(
                    "faults",
                    Types.list(FAULT).inLines(),
                    "Minos injects these [faults](faults.md#keys-of-a-fault) during the load, each at its own time.")
            .orElse(List.of())
            .from(all -> all.stream().filter(fault -> !fault.isOfStorm()).toList());
    private static final Key<List<FaultSpec>> STORM = SCHEDULE.key(
                    "storm",
                    Types.lazy(() -> StormForm.STORM).inLines(),
                    "A [storm](faults.md#fields-of-a-storm) injects random faults in quick succession, after those of `faults`.")
            .orElse(List.of())
            .from(all -> new StormTable(all).entries());

    /** Faults, storms and steps refer to one definition of each kind's parameters in the schema. */
    private static final Map<FaultKind, Section<?>> DESCRIBED = new ConcurrentHashMap<>();

    private FaultForm() {}

    static List<FaultSpec> schedule(Mapping top) {
        return Stream.concat(top.get(FAULTS).stream(), top.get(STORM).stream()).toList();
    }

    private static FaultSpec fault(Mapping fault) {
        FaultKind kind = fault.get(KIND);
        if (fault.has(AFTER_OPERATIONS)) {
            fault.refuse(List.of(AT, EVERY, WHEN), "and afterOperations are mutually exclusive");
        }
        if (fault.has(EVERY) && !fault.has(FOR)) {
            throw fault.wrong(EVERY, "needs a for, since each must end before the next");
        } else if (fault.has(OVERLAPS) && !fault.has(EVERY)) {
            throw fault.wrong(OVERLAPS, "is for faults with every; those that come once overlap as their times say");
        }
        Trigger due = fault.has(EVERY)
                ? new Trigger.Every(fault.get(AT), fault.get(EVERY), fault.get(OVERLAPS))
                : fault.find(AFTER_OPERATIONS)
                        .<Trigger>map(Trigger.Operations::new)
                        .orElseGet(() -> new Trigger.After(fault.get(AT)));
        return new FaultSpec(
                kind,
                fault.find(TARGET).orElseGet(kind::usualTarget),
                parameters(fault, COMMANDS),
                fault.has(WHEN) ? new Trigger.When(fault.get(WHEN), due) : due,
                fault.get(FOR),
                fault.get(OPTIONAL));
    }

    /** @param beside the parameters that may stand beside the kind */
    static Map<String, String> parameters(Mapping fault, List<Key<String>> beside) {
        Map<String, String> values = new TreeMap<>(fault.get(PARAMETERS));
        beside.forEach(key -> fault.find(key).ifPresent(line -> values.put(key.name(), line)));
        for (Parameter<?> parameter : fault.get(KIND).parameters()) {
            String given = fault.at(PARAMETERS).spelling(parameter.name());
            if (values.containsKey(given) && !values.containsKey(parameter.name())) {
                values.put(parameter.name(), values.remove(given));
            }
            if (List.of("true", "false").contains(parameter.otherwise())) { // A fault knows only these two spellings.
                values.computeIfPresent(
                        parameter.name(),
                        (name, text) -> Types.truth(text).map(String::valueOf).orElse(text));
            }
        }
        return values;
    }

    /** Returns the rules of the schema by which the kind of a fault decides the names of its parameters. */
    static Map<String, Object> parameterRules(FormatSchema schemas) {
        return Map.of(
                "allOf",
                Stream.of(FaultKind.values())
                        .map(kind -> Map.of(
                                "if", Map.of("properties", Map.of(KIND.name(), Map.of("const", kind.text()))),
                                "then",
                                        Map.of(
                                                "properties",
                                                Map.of(
                                                        PARAMETERS.name(),
                                                        DESCRIBED
                                                                .computeIfAbsent(kind, FaultForm::parametersOf)
                                                                .schema(schemas)))))
                        .toList());
    }

    /** Describes the parameters that a kind of fault declares and reads itself. */
    static Section<Mapping> parametersOf(FaultKind kind) {
        Section<Mapping> section = Section.of("parameters-of-" + kind.text());
        for (Parameter<?> parameter : kind.parameters()) {
            // The form is worded for a message, in which it follows "must".
            String type = parameter.form().replaceFirst("^(be|look|name) ", "").replace(", and be ", ", and ");
            section.key(parameter.name(), Types.TEXT.described(type, Map.of()), parameter.meaning())
                    .orElse(parameter.otherwise());
        }
        return section;
    }
}
