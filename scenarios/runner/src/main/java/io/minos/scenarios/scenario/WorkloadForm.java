package io.minos.scenarios.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** How a scenario file has a workload: its kind, then the components of its record by their names, each with a default. */
final class WorkloadForm {
    /** Every kind there is, as it is when a file says nothing but that. */
    private static final List<Workload> DEFAULTS = kinds(Workload.class).map(WorkloadForm::byDefault).toList();
    private static final String KIND = "kind";

    /**
     * By kind, the parameters that are written only where they differ from their default. A parameter that is added to
     * a released kind belongs here, since policies pin the digest of the written form ({@link ScenarioContent}).
     */
    private static final Map<String, List<String>> OMITTED_AT_DEFAULT = Map.of("register", List.of("lastingKeys"));

    private WorkloadForm() {}

    private static Stream<Class<?>> kinds(Class<?> family) {
        return family.isRecord() ? Stream.of(family) : Arrays.stream(family.getPermittedSubclasses()).flatMap(WorkloadForm::kinds);
    }

    private static Workload byDefault(Class<?> kind) {
        try {
            return (Workload) kind.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(kind + " wants a public constructor with its defaults", e);
        }
    }

    static List<Workload> all() {
        return DEFAULTS;
    }

    static List<String> kinds() {
        return DEFAULTS.stream().map(Workload::kind).toList();
    }

    static Workload read(Fields.Element element) {
        String kind = element.node().path(KIND).asText("");
        Workload byDefault = DEFAULTS.stream().filter(one -> one.kind().equals(kind)).findFirst().orElseThrow(() -> anyFields(element).unknown(KIND, kind, kinds()));
        List<String> allowed = new ArrayList<>(List.of(KIND));
        allowed.addAll(Components.of((Record) byDefault).keySet());
        return Fields.of(element.file(), element.path(), element.node(), allowed)
                .made(fields -> (Workload) Components.changed((Record) byDefault, (name, value) -> value(fields, name, value)));
    }

    /** Whatever it has: the kind is what is wrong with it. */
    private static Fields anyFields(Fields.Element element) {
        List<String> names = new ArrayList<>();
        element.node().fieldNames().forEachRemaining(names::add);
        return Fields.of(element.file(), element.path(), element.node(), names);
    }

    private static Object value(Fields fields, String name, Object byDefault) {
        if (byDefault instanceof Integer number) {
            return fields.integer(name, number);
        }
        return byDefault instanceof Boolean truth ? fields.truth(name, truth) : fields.duration(name, (Duration) byDefault);
    }

    /** Returns the kind, and the fields that differ from their defaults. */
    static Map<String, Object> withoutDefaults(Workload workload) {
        Map<String, Object> fields = written(workload);
        DEFAULTS.stream().filter(workload.getClass()::isInstance).map(WorkloadForm::written).forEach(defaults ->
                fields.entrySet().removeIf(field -> !field.getKey().equals(KIND) && defaults.entrySet().contains(field)));
        return fields;
    }

    /** What {@link #read} reads. */
    static Map<String, Object> written(Workload workload) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(KIND, workload.kind());
        Components.of((Record) workload).forEach((name, value) -> fields.put(name, value instanceof Duration duration ? YamlText.duration(duration) : value.toString()));
        DEFAULTS.stream().filter(workload.getClass()::isInstance).forEach(byDefault -> {
            Map<String, ?> defaults = Components.of((Record) byDefault);
            for (String name : OMITTED_AT_DEFAULT.getOrDefault(workload.kind(), List.of())) {
                fields.remove(name, defaults.get(name).toString());
            }
        });
        return fields;
    }
}
