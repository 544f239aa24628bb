package io.minos.scenarios.scenario;

import io.minos.checker.internal.assertion.TestCommandsWorkload;
import io.minos.checker.internal.assertion.TestTemplate;
import io.minos.checker.internal.discovery.WorkloadRegistry;
import io.minos.checker.internal.workload.CompanionWorkload;
import io.minos.checker.internal.workload.WorkloadBounds;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.Specification;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.process.Placeholders;
import io.minos.scenarios.scenario.internal.ConfiguredFile;
import io.minos.scenarios.workload.internal.AdapterWorkload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** How a scenario file has a workload: its kind, then the components of its record by their names, each with a default. */
final class WorkloadForm {
    private static final String KIND = "kind";

    private WorkloadForm() {}

    /** Returns every kind there is, as it is when a file says nothing but that. */
    static List<Workload> all() {
        return WorkloadRegistry.all().stream().sorted(ReleasedWorkloads.ORDER).map(Workload::of).toList();
    }

    static List<String> kinds() {
        return Stream.concat(all().stream().map(Workload::kind), Stream.of(TestCommandsWorkload.KIND)).toList();
    }

    static Workload read(Fields.Element element) {
        Record byDefault = (Record) anyFields(element).made(WorkloadForm::defaults);
        List<String> allowed = Stream.concat(Stream.of(KIND), Components.of(byDefault).keySet().stream()).distinct()
                .toList();
        return Fields.of(element.file(), element.path(), element.node(), allowed).made(fields -> {
            var workload =
                    (WorkloadDefinition) Components.changed(byDefault, (name, value) -> value(fields, name, value));
            if (workload instanceof AdapterWorkload defined) {
                defined.flaw().ifPresent(flaw -> {
                    throw new IllegalArgumentException(flaw);
                });
            } else if (workload instanceof TestCommandsWorkload commands) {
                requireUsable(commands, fields);
            }
            if (workload instanceof CustomWorkload custom
                    && custom.specification() instanceof Specification.BuiltIn named
                    && CheckRegistry.model(named.model()).isEmpty()) {
                throw new IllegalArgumentException("names the built-in model " + named.model() + ", and there are only "
                        + String.join(", ", ModelSpec.names()));
            }
            return Workload.of(workload);
        });
    }

    private static void requireUsable(TestCommandsWorkload commands, Fields fields) {
        TestTemplate.read(commands.directory());
        commands.environment().forEach((name, value) ->
                Placeholders.unknown(value, TestCommandsWorkload.PLACEHOLDERS).ifPresent(unknown -> {
                    throw fields.complaint(fields.pathOf("environment") + "." + name, "cannot have {" + unknown
                            + "}; the placeholders are " + String.join(", ", TestCommandsWorkload.PLACEHOLDERS));
                }));
    }

    private static Optional<WorkloadDefinition> named(String kind) {
        return kind.equals(TestCommandsWorkload.KIND) ? Optional.of(TestCommandsWorkload.defaults())
                : WorkloadRegistry.named(kind);
    }

    /** Returns a scenario's workloads, followed by those that are particular to the store of another file. */
    static List<Workload> inherited(Scenario scenario, String target) {
        if (!target.startsWith(Programs.TARGET)) return scenario.workloads();
        List<String> kinds = scenario.workloads().stream().map(Workload::kind).toList();
        List<Workload> ofStore = ScenarioFile.read(ConfiguredFile.ofTarget(target).orElseThrow(),
                top -> top.list("workloads", WorkloadForm::read));
        return Stream.concat(scenario.workloads().stream(), ofStore.stream()
                .filter(own -> own.definition() instanceof CustomWorkload && !kinds.contains(own.kind()))).toList();
    }

    /** The kind is the name of a class, or one that Minos knows, or one that these fields define. */
    private static WorkloadDefinition defaults(Fields fields) {
        String kind = fields.isText(KIND) ? fields.text(KIND, "") : "";
        if (kind.contains(".")) {
            try {
                return WorkloadRegistry.ofClass(kind);
            } catch (IllegalArgumentException e) {
                throw fields.complaint(fields.pathOf(KIND), "cannot be used: " + e.getMessage());
            }
        }
        Optional<WorkloadDefinition> known = named(kind);
        Set<String> parameters = known.map(workload -> Components.of((Record) workload).keySet()).orElse(Set.of());
        return AdapterWorkload.DEFINING_FIELDS.stream()
                .anyMatch(field -> fields.has(field) && !parameters.contains(field))
                ? AdapterWorkload.defaults() : known.orElseThrow(() -> fields.unknown(KIND, kind, kinds()));
    }

    /** Whatever it has: the kind is what is wrong with it. */
    private static Fields anyFields(Fields.Element element) {
        List<String> names = new ArrayList<>(element.node().isObject() ? List.of() : List.of("a kind, such as {kind: register}"));
        element.node().fieldNames().forEachRemaining(names::add);
        return Fields.of(element.file(), element.path(), element.node(), names);
    }

    private static Object value(Fields fields, String name, Object byDefault) {
        if (byDefault instanceof Integer number) {
            return fields.integer(name, number);
        } else if (byDefault instanceof Boolean truth) {
            return fields.truth(name, truth);
        } else if (byDefault instanceof Duration duration) {
            return fields.duration(name, duration);
        } else if (byDefault instanceof Path path) {
            return Path.of(fields.file()).toAbsolutePath().resolveSibling(fields.text(name, path.toString()))
                    .normalize();
        } else if (!fields.has(name)) {
            return byDefault;
        } else if (byDefault instanceof List) {
            // A command is usually written as one text.
            return fields.isText(name) ? Template.words(fields.text(name)) : fields.list(name, Fields.Element::text);
        }
        return byDefault instanceof Map ? fields.texts(name) : fields.text(name);
    }

    /** Returns the kind, and the fields that differ from their defaults. */
    static Map<String, Object> withoutDefaults(Workload workload) {
        return written(workload.definition(), name -> true);
    }

    /** What {@link #read} reads. */
    static Map<String, Object> written(Workload workload) {
        return written(workload.definition(), workload.definition().omittedAtDefault()::contains);
    }

    private static Map<String, Object> written(WorkloadDefinition workload, Predicate<String> omittedAtDefault) {
        Optional<WorkloadDefinition> known = named(workload.kind()).filter(workload.getClass()::isInstance);
        String kind = known.isPresent() ? workload.kind() : workload.getClass().getName();
        Map<String, Object> defaults = Components.of((Record) known.orElseGet(
                () -> workload instanceof AdapterWorkload ? AdapterWorkload.defaults()
                        : WorkloadRegistry.ofClass(kind)));
        Map<String, Object> fields = new LinkedHashMap<>(Map.of(KIND, kind));
        Components.of((Record) workload).forEach((name, value) -> {
            if (!omittedAtDefault.test(name) || !value.equals(defaults.get(name))) {
                fields.put(name, value instanceof Duration duration ? YamlText.duration(duration)
                        : value instanceof List || value instanceof Map ? value : value.toString());
            }
        });
        return fields;
    }

    /** Returns the text of a scenario without its workloads' paths, which differ from one checkout to another. */
    static String withoutPaths(String text, List<WorkloadDefinition> workloads) {
        return workloads.stream().flatMap(workload -> Components.of((Record) workload).values().stream())
                .filter(Path.class::isInstance).map(path -> YamlText.quoted(path.toString()))
                .reduce(text, (shorter, path) -> shorter.replace(path, "path"));
    }

    /** Any workload for which {@link Workload} has no record. */
    record DefinedWorkload(WorkloadDefinition definition) implements Workload.Operating {
        DefinedWorkload {
            WorkloadBounds.positive("share", definition.share());
        }

        /** One that takes no share of the load. */
        record Companion(CompanionWorkload definition) implements Workload {
            @Override
            public String kind() {
                return definition.kind();
            }
        }
    }
}
