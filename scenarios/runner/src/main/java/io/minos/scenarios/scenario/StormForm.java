package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.internal.StormTable;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Reads and writes the {@code storm} of a scenario file. Its kinds follow the scenario's other faults. */
final class StormForm {
    static final String FIELD = "storm";
    private static final double RATE_MIN = 0.01;
    private static final double RATE_MAX = 100;
    private static final int WEIGHT_MAX = 1_000;
    private static final Duration TIME_MAX = Duration.ofMinutes(5);
    private static final List<String> OF_KIND =
            List.of("kind", "weight", "target", "for", "parameters", "inject", "heal", "evidence");

    private StormForm() {}

    static List<FaultSpec> read(Fields top) {
        if (!top.has(FIELD)) return List.of();
        Fields storm = top.mapping(FIELD, List.of("kinds", "rate", "for", "round", "calm"));
        List<FaultSpec> entries = storm.list("kinds", element -> entry(storm, Fields.of(element.file(), element.path(),
                element.node().isTextual() ? JsonNodeFactory.instance.objectNode().set("kind", element.node())
                        : element.node(), OF_KIND)));
        if (entries.isEmpty()) throw storm.complaint(storm.pathOf("kinds"), "must list faults, such as [kill, partition]");
        return entries;
    }

    private static FaultSpec entry(Fields storm, Fields fault) {
        FaultKind kind = fault.oneOf("kind", fault.text("kind"), List.of(FaultKind.values()), FaultKind::text);
        double rate = storm.number("rate", StormTable.DEFAULTS.rate());
        int weight = fault.integer("weight", 1);
        if (!StormTable.allows(kind)) {
            throw fault.complaint(fault.pathOf("kind"),
                    "cannot be " + kind.text() + ", which needs the other nodes to be well; list it under faults");
        } else if (!(rate >= RATE_MIN && rate <= RATE_MAX)) {
            throw storm.complaint(storm.pathOf("rate"), "must be from 0.01 to 100 faults a second");
        } else if (weight < 1 || weight > WEIGHT_MAX) {
            throw fault.complaint(fault.pathOf("weight"), "must be from 1 to " + WEIGHT_MAX);
        }
        List<Duration> lengths = (fault.has("for") ? fault : storm)
                .optional("for", "a length or a range such as 10ms..2s, each end with its unit and from 1ms to 5m", StormForm::range)
                .orElse(List.of(StormTable.DEFAULTS.shortest(), Duration.ZERO));
        var trigger = new Trigger.Storm(weight, lengths.get(0), rate, time(storm, "round", StormTable.DEFAULTS.round()),
                time(storm, "calm", StormTable.DEFAULTS.calm()));
        return fault.made(one -> new FaultSpec(kind, ScenarioFile.target(one), ScenarioFile.parameters(one), trigger,
                lengths.get(1), true));
    }

    private static Duration time(Fields storm, String field, Duration otherwise) {
        return storm.optional(field, "a time from 1ms to 5m", StormForm::time).orElse(otherwise);
    }

    private static Duration time(String text) {
        Duration time = Fields.parseDuration(text.strip());
        if (time.toMillis() < 1 || time.compareTo(TIME_MAX) > 0) throw new IllegalArgumentException(text);
        return time;
    }

    private static List<Duration> range(String text) {
        String[] ends = text.split("\\.\\.", 2);
        List<Duration> range = List.of(time(ends[0]), time(ends[ends.length - 1]));
        if (range.get(0).compareTo(range.get(1)) > 0) throw new IllegalArgumentException(text);
        return range;
    }

    static void write(StormTable storm, YamlText text) {
        if (storm.entries().isEmpty()) return;
        text.heading(FIELD);
        text.field("  rate", YamlText.number(storm.settings().rate()));
        text.field("  round", YamlText.duration(storm.settings().round()));
        text.field("  calm", YamlText.duration(storm.settings().calm()));
        text.list("  kinds", storm.entries().stream().map(StormForm::written).toList());
    }

    private static Map<String, Object> written(FaultSpec entry) {
        Map<String, Object> fields = ScenarioText.fault(entry);
        fields.keySet().retainAll(OF_KIND);
        if (entry.kind().usualTarget() instanceof Target.Any) fields.remove("target", "random");
        Duration shortest = Collections.min(List.of(StormTable.trigger(entry).shortest(), entry.duration()));
        fields.computeIfPresent("for", (field, longest) -> YamlText.duration(shortest) + ".." + longest);
        fields.put("weight", StormTable.trigger(entry).weight());
        return fields;
    }
}
