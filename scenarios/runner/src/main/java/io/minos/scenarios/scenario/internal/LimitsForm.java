package io.minos.scenarios.scenario.internal;

import io.minos.checker.internal.service.ServiceLimit;
import io.minos.checker.internal.service.ServiceLimit.Figure;
import io.minos.checker.internal.service.ServiceLimits;
import io.minos.checker.verdict.Measure;
import io.minos.scenarios.scenario.Fields;
import io.minos.scenarios.scenario.YamlText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads and writes the keys of a scenario's {@code limits} that bound errors, latency and throughput. */
public final class LimitsForm {
    private static final String FIELD = "limits";
    private static final String AFTER = "after";
    private static final String WITHIN = "within";

    private LimitsForm() {}

    /** Returns the section, which may also have the limits on outages. */
    public static Fields section(Fields top) {
        return top.section(FIELD, Stream.of(Measure.texts(), Figure.keys(), List.of(AFTER)).flatMap(List::stream).toList());
    }

    public static ServiceLimits read(Fields top) {
        Fields limits = section(top);
        Fields after = limits.section(AFTER, Stream.concat(Stream.of(WITHIN), Figure.keys().stream()).toList());
        var read = new ServiceLimits(list(limits), list(after), after.duration(WITHIN, Duration.ZERO));
        if (limits.has(AFTER) && read.after().isEmpty()) {
            throw limits.complaint(limits.pathOf(AFTER), "must bound something, as in {within: 5s, throughput: 80%}");
        }
        return read;
    }

    /** Returns what {@link #read} reads. */
    public static Map<String, Object> written(ServiceLimits limits) {
        Map<String, Object> fields = new LinkedHashMap<>();
        limits.during().forEach(limit -> fields.put(limit.figure().key(), limit.text()));
        Map<String, Object> after = new LinkedHashMap<>();
        if (!limits.within().isZero()) after.put(WITHIN, YamlText.duration(limits.within()));
        limits.after().forEach(limit -> after.put(limit.figure().key(), limit.text()));
        if (!after.isEmpty()) fields.put(AFTER, after);
        return fields;
    }

    private static List<ServiceLimit> list(Fields fields) {
        List<ServiceLimit> limits = new ArrayList<>();
        for (Figure figure : Figure.values()) {
            fields.optional(figure.key(), figure.forms(), text -> ServiceLimit.parse(figure, text)).ifPresent(limits::add);
        }
        return limits;
    }
}
