package io.minos.scenarios.scenario;

import io.minos.checker.internal.discovery.WorkloadRegistry;
import io.minos.checker.workload.WorkloadDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** How a scenario file has a workload: its kind, then the components of its record by their names, each with a default. */
final class WorkloadForm {
    private static final String KIND = "kind";

    private WorkloadForm() {}

    /** Returns every kind there is, as it is when a file says nothing but that. */
    static List<Workload> all() {
        return WorkloadRegistry.all().stream().sorted(ReleasedWorkloads.ORDER).map(Workload::of).toList();
    }

    static List<String> kinds() {
        return all().stream().map(Workload::kind).toList();
    }

    static Workload read(Fields.Element element) {
        String kind = element.node().path(KIND).asText("");
        Record byDefault = (Record) WorkloadRegistry.named(kind)
                .orElseThrow(() -> anyFields(element).unknown(KIND, kind, kinds()));
        List<String> allowed = new ArrayList<>(List.of(KIND));
        allowed.addAll(Components.of(byDefault).keySet());
        return Fields.of(element.file(), element.path(), element.node(), allowed).made(fields -> Workload.of(
                (WorkloadDefinition) Components.changed(byDefault, (name, value) -> value(fields, name, value))));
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
        return written(workload.definition(), name -> true);
    }

    /** What {@link #read} reads. */
    static Map<String, Object> written(Workload workload) {
        return written(workload.definition(), workload.definition().omittedAtDefault()::contains);
    }

    private static Map<String, Object> written(WorkloadDefinition workload, Predicate<String> omittedAtDefault) {
        Map<String, Object> defaults = Components.of((Record) WorkloadRegistry.named(workload.kind()).orElseThrow());
        Map<String, Object> fields = new LinkedHashMap<>(Map.of(KIND, workload.kind()));
        Components.of((Record) workload).forEach((name, value) -> {
            if (!omittedAtDefault.test(name) || !value.equals(defaults.get(name))) {
                fields.put(name, value instanceof Duration duration ? YamlText.duration(duration) : value.toString());
            }
        });
        return fields;
    }
}
