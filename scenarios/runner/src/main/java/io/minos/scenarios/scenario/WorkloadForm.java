package io.minos.scenarios.scenario;

import io.minos.checker.judge.ModelSpec;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.checker.measure.assertion.TestTemplate;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.workload.ClientWorkload;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.Specification;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.WorkloadRegistry;
import io.minos.format.FileValue;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.format.YamlOutput;
import io.minos.nemesis.process.Placeholders;
import io.minos.scenarios.scenario.workload.AdapterWorkload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Declares a workload of a scenario file: its kind, and then a key for each component of its record. */
final class WorkloadForm {
    private static final String KIND = "kind";
    /** Lists and the draws of seeds have these kinds first, and the others by their names. */
    private static final List<String> FIRST_KINDS = List.of(
            "register",
            "set",
            "txn",
            "api",
            "kubernetes",
            "auth",
            "bank",
            "list-append",
            "counter",
            "long-fork",
            "lease",
            "lock",
            "lock-service",
            "election",
            "maintenance",
            "sessions",
            "watch",
            "readers");

    private static final String SHARE =
            "The workloads divide the scenario's `rate` and `concurrency` in proportion to" + " their shares.";
    /** The lists and maps of a user's workload may hold other values than texts. */
    private static final ValueType<Object> PLAIN = Types.parsed("text", "a text", text -> text, String::valueOf);

    private static final ValueType<List<Object>> WORDS =
            Types.either(Types.TEXT.map(command -> List.copyOf(Template.words(command))), Types.list(PLAIN));
    /** Minos cannot know the parameters of a user's class before it has loaded the class. */
    private static final ValueType<WorkloadDefinition> OF_CLASS = Types.TEXTS
            .<WorkloadDefinition>map(any -> {
                throw new UnsupportedOperationException("only describes");
            })
            .described(
                    "mapping",
                    Map.of(
                            "required",
                            List.of(KIND),
                            "additionalProperties",
                            true,
                            "properties",
                            Map.of(KIND, Map.of("type", "string", "pattern", "\\."))));

    static final ValueType<WorkloadDefinition> TYPE = Types.<WorkloadDefinition>variants(
            WorkloadForm::documented,
            value -> section(defaults(value), false),
            workload -> section(defaults(workload), false));

    private WorkloadForm() {}

    /** Returns every kind there is, as it is when a file says nothing but that. */
    static List<WorkloadDefinition> all() {
        return WorkloadRegistry.all().stream()
                .sorted(Comparator.<WorkloadDefinition>comparingInt(workload -> FIRST_KINDS.contains(workload.kind())
                                ? FIRST_KINDS.indexOf(workload.kind())
                                : FIRST_KINDS.size())
                        .thenComparing(WorkloadDefinition::kind))
                .toList();
    }

    static List<String> kinds() {
        return Stream.concat(all().stream().map(WorkloadDefinition::kind), Stream.of(TestCommandsWorkload.KIND))
                .toList();
    }

    private static List<ValueType<WorkloadDefinition>> documented() {
        return Stream.concat(
                        Stream.concat(
                                        all().stream(),
                                        Stream.of(TestCommandsWorkload.defaults(), AdapterWorkload.defaults()))
                                .map(workload -> section(workload, true)),
                        Stream.of(OF_CLASS))
                .toList();
    }

    /** @param documented whether the keys get their sentences and ranges, which are slow to load */
    private static Section<WorkloadDefinition> section(WorkloadDefinition byDefault, boolean documented) {
        Map<String, Key<?>> keys = new HashMap<>();
        boolean defined = byDefault instanceof AdapterWorkload;
        String kind = defined
                ? "adapter-defined"
                : named(byDefault.kind())
                        .filter(byDefault.getClass()::isInstance)
                        .map(WorkloadDefinition::kind)
                        .orElse(byDefault.getClass().getName());
        Section<WorkloadDefinition> section = new Section<>("workload-" + kind, given -> read(given, byDefault, keys));
        keys.put(
                KIND,
                section.key(
                                KIND,
                                defined ? Types.TEXT : Types.choice(kind),
                                defined
                                        ? "The workload gets this name, which no other workload may have."
                                        : "This selects the workload.")
                        .required()
                        .from(workload -> defined ? workload.kind() : kind));
        if (defined) section.rules(any -> Map.of("required", List.of(KIND, "writes")));
        Components.of((Record) byDefault)
                .forEach((name, value) -> keys.computeIfAbsent(name, absent -> {
                    Optional<Meaning> meaning = documented ? meaning(byDefault, name) : Optional.empty();
                    var key = section.key(
                                    name,
                                    type(value, meaning),
                                    meaning.map(Meaning::value).orElse(name.equals("share") ? SHARE : ""))
                            .orElse(value, value.equals(Path.of("")) ? "the scenario's directory" : "")
                            .fromOptional(workload -> Optional.ofNullable(
                                    Components.of((Record) workload).get(name)));
                    if (value instanceof List || value instanceof String) key.needsValue();
                    return byDefault.omittedAtDefault().contains(name) ? key : key.inFull();
                }));
        return section;
    }

    private static Optional<Meaning> meaning(WorkloadDefinition workload, String name) {
        return Stream.of(workload.getClass().getRecordComponents())
                .filter(part -> part.getName().equals(name))
                .findAny()
                .map(part -> part.getAnnotation(Meaning.class));
    }

    @SuppressWarnings("unchecked") // The type is that of the component, and so of all its values.
    private static ValueType<Object> type(Object byDefault, Optional<Meaning> meaning) {
        ValueType<?> type = byDefault instanceof Integer
                ? Types.integer(
                                meaning.map(Meaning::min).orElse(1),
                                meaning.map(Meaning::max).orElse(Integer.MAX_VALUE))
                        .checkedLater()
                : byDefault instanceof Boolean
                        ? Types.BOOLEAN
                        : byDefault instanceof Duration
                                ? Types.DURATION
                                : byDefault instanceof Path
                                        ? Types.parsed("path", "a path", Path::of, Path::toString)
                                        : byDefault instanceof List
                                                ? WORDS
                                                : byDefault instanceof Map ? Types.TEXTS : PLAIN;
        return (ValueType<Object>) type;
    }

    private static WorkloadDefinition read(Mapping given, WorkloadDefinition byDefault, Map<String, Key<?>> keys) {
        var workload = (WorkloadDefinition) Components.changed((Record) byDefault, (name, old) -> {
            Object value = given.get(Objects.requireNonNull(keys.get(name)));
            return value instanceof Path path
                    ? Path.of(given.file())
                            .toAbsolutePath()
                            .resolveSibling(path)
                            .normalize()
                    : value;
        });
        if (!(workload instanceof ClientWorkload)) WorkloadBounds.positive("share", workload.share());
        if (workload instanceof AdapterWorkload defined && defined.flaw().isPresent()) {
            throw given.wrong(defined.flaw().orElseThrow());
        } else if (workload instanceof TestCommandsWorkload commands) {
            requireUsable(commands, given.place().entry("environment"));
        }
        if (workload instanceof CustomWorkload custom
                && custom.specification() instanceof Specification.BuiltIn named
                && CheckRegistry.model(named.model()).isEmpty()) {
            throw given.wrong("names the built-in model " + named.model() + ", and there are only "
                    + String.join(", ", ModelSpec.names()));
        }
        return workload;
    }

    private static void requireUsable(TestCommandsWorkload commands, FileValue environment) {
        TestTemplate.read(commands.directory());
        commands.environment()
                .forEach((name, value) -> Placeholders.unknown(value, TestCommandsWorkload.PLACEHOLDERS)
                        .ifPresent(unknown -> {
                            throw environment
                                    .entry(name)
                                    .wrong("cannot have {" + unknown + "}; the placeholders are "
                                            + String.join(", ", TestCommandsWorkload.PLACEHOLDERS));
                        }));
    }

    private static Optional<WorkloadDefinition> named(String kind) {
        return kind.equals(TestCommandsWorkload.KIND)
                ? Optional.of(TestCommandsWorkload.defaults())
                : WorkloadRegistry.named(kind);
    }

    /** Returns a scenario's workloads, followed by those that are particular to the store of another file. */
    static List<WorkloadDefinition> inherited(Scenario scenario, StoreTarget target) {
        if (!target.isProgram()) return scenario.workloads();
        List<String> kinds =
                scenario.workloads().stream().map(WorkloadDefinition::kind).toList();
        List<WorkloadDefinition> ofStore =
                ScenarioFile.readTarget(target.file().orElseThrow(), top -> top.get(ScenarioForm.WORKLOADS));
        return Stream.concat(
                        scenario.workloads().stream(),
                        ofStore.stream().filter(own -> own instanceof CustomWorkload && !kinds.contains(own.kind())))
                .toList();
    }

    /** The kind is the name of a class, or one that Minos knows, or one that the other keys define. */
    private static WorkloadDefinition defaults(FileValue workload) {
        if (!workload.node().isObject()) {
            throw workload.wrong("must be a mapping with a kind, such as {kind: register}");
        }
        FileValue place = workload.entryInAnyCase(KIND);
        String kind = place.node().isNull() ? "" : place.node().asText();
        if (kind.contains(".")) {
            try {
                return WorkloadRegistry.ofClass(kind);
            } catch (IllegalArgumentException e) {
                throw place.wrong("cannot be used: " + e.getMessage());
            }
        }
        Optional<WorkloadDefinition> known = named(kind);
        Set<String> parameters =
                known.map(one -> Components.of((Record) one).keySet()).orElse(Set.of());
        return AdapterWorkload.DEFINING_FIELDS.stream()
                        .anyMatch(field ->
                                !workload.entryInAnyCase(field).node().isMissingNode() && !parameters.contains(field))
                ? AdapterWorkload.defaults()
                : known.orElseThrow(() -> place.unknown(kind, kinds()));
    }

    private static WorkloadDefinition defaults(WorkloadDefinition workload) {
        return named(workload.kind())
                .filter(workload.getClass()::isInstance)
                .orElseGet(() -> workload instanceof AdapterWorkload
                        ? AdapterWorkload.defaults()
                        : WorkloadRegistry.ofClass(workload.getClass().getName()));
    }

    static Map<String, Object> written(WorkloadDefinition workload) {
        return section(defaults(workload), false).write(workload, false);
    }

    /** Returns the text of a scenario without its workloads' paths, which differ from one checkout to another. */
    static String withoutPaths(String text, List<WorkloadDefinition> workloads) {
        return workloads.stream()
                .flatMap(workload -> Components.of((Record) workload).values().stream())
                .filter(Path.class::isInstance)
                .map(path -> YamlOutput.quoted(path.toString()))
                .reduce(text, (shorter, path) -> shorter.replace(path, "path"));
    }
}
