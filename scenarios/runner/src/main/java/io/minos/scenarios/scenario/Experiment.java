package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.internal.service.ServiceLimit;
import io.minos.checker.internal.service.ServiceLimit.Figure;
import io.minos.checker.internal.service.ServiceLimits;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Measure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a scenario states before it breaks anything.
 *
 * @param hypothesis what must stay true, in words; empty: nothing is stated
 * @param nodesMax how many nodes may be under faults at a time
 * @param serviceLimits the {@code limits} on errors, latency and throughput
 */
public record Experiment(String hypothesis, Abort abort, int nodesMax, ServiceLimits serviceLimits) {
    public static final Experiment NONE = new Experiment("", Abort.NEVER, Integer.MAX_VALUE);
    private static final String AFTER = "after";
    private static final String WITHIN = "within";

    static final List<String> FIELDS = List.of("hypothesis", "abort", "blastRadius");
    private static final Duration ERRORS_FOR = Duration.ofSeconds(10);

    public Experiment {
        hypothesis = hypothesis.strip();
    }

    public Experiment(String hypothesis, Abort abort, int nodesMax) {
        this(hypothesis, abort, nodesMax, ServiceLimits.NONE);
    }

    /** Whether there is a blast radius. */
    public boolean isBounded() {
        return nodesMax < Integer.MAX_VALUE;
    }

    static Experiment read(Fields top) {
        Abort abort = top.has("abort") ? top.mapping("abort", List.of("withoutSuccess", "errors", "for")).made(Experiment::abort) : Abort.NEVER;
        return new Experiment(top.text("hypothesis", ""), abort, top.has("blastRadius") ? top.mapping("blastRadius", List.of("nodes")).made(Experiment::nodes) : Integer.MAX_VALUE,
                serviceLimits(top));
    }

    private static int nodes(Fields radius) {
        radius.text("nodes"); // complains if it is missing
        int nodes = radius.integer("nodes", 1);
        if (nodes < 1) {
            throw radius.complaint(radius.pathOf("nodes"), "must be positive, not " + nodes);
        }
        return nodes;
    }

    private static Abort abort(Fields fields) {
        int percent = fields.optional("errors", "a percentage such as 50%", Experiment::percent).orElse(0);
        if (percent == 0 && (fields.has("for") || !fields.has("withoutSuccess"))) {
            throw fields.complaint(fields.pathOf("errors"), "is missing; an abort condition is {withoutSuccess: 20s} or {errors: 50%, for: 10s}");
        }
        return new Abort(fields.duration("withoutSuccess", Duration.ZERO), percent, percent == 0 ? Duration.ZERO : fields.duration("for", ERRORS_FOR));
    }

    private static int percent(String text) {
        if (!text.matches("[1-9]\\d{0,2}%")) {
            throw new IllegalArgumentException(text);
        }
        return Integer.parseInt(text.substring(0, text.length() - 1));
    }

    /** Returns the section {@code limits}, which also has the limits on outages. */
    static Fields limitsSection(Fields top) {
        return top.section("limits", Stream.of(Measure.texts(), Figure.keys(), List.of(AFTER)).flatMap(List::stream).toList());
    }

    private static ServiceLimits serviceLimits(Fields top) {
        Fields limits = limitsSection(top);
        Fields after = limits.section(AFTER, Stream.concat(Stream.of(WITHIN), Figure.keys().stream()).toList());
        var read = new ServiceLimits(bounds(limits), bounds(after), after.duration(WITHIN, Duration.ZERO));
        if (limits.has(AFTER) && read.after().isEmpty()) {
            throw limits.complaint(limits.pathOf(AFTER), "must bound something, as in {within: 5s, throughput: 80%}");
        }
        return read;
    }

    /** Returns the fields of {@code limits} that bound errors, latency and throughput. */
    Map<String, Object> writtenLimits() {
        Map<String, Object> fields = new LinkedHashMap<>();
        serviceLimits.during().forEach(limit -> fields.put(limit.figure().key(), limit.text()));
        Map<String, Object> after = new LinkedHashMap<>();
        if (!serviceLimits.within().isZero()) after.put(WITHIN, YamlText.duration(serviceLimits.within()));
        serviceLimits.after().forEach(limit -> after.put(limit.figure().key(), limit.text()));
        if (!after.isEmpty()) fields.put(AFTER, after);
        return fields;
    }

    private static List<ServiceLimit> bounds(Fields fields) {
        List<ServiceLimit> limits = new ArrayList<>();
        for (Figure figure : Figure.values()) {
            if (fields.has(figure.key()) && fields.optionalText(figure.key()).isEmpty()) {
                throw fields.complaint(fields.pathOf(figure.key()), "is empty; it must be " + figure.forms());
            }
            fields.optional(figure.key(), figure.forms(), text -> ServiceLimit.parse(figure, text)).ifPresent(limits::add);
        }
        return limits;
    }

    /** What {@link #read} reads. */
    void write(YamlText text) {
        if (!hypothesis.isEmpty()) {
            text.field("hypothesis", hypothesis);
        }
        Map<String, String> either = new LinkedHashMap<>();
        if (!abort.withoutSuccess().isZero()) {
            either.put("withoutSuccess", YamlText.duration(abort.withoutSuccess()));
        }
        if (abort.errorsPercent() > 0) {
            either.put("errors", abort.errorsPercent() + "%");
            either.put("for", YamlText.duration(abort.errorsFor()));
        }
        text.mapping("abort", either);
        if (isBounded()) {
            text.mapping("blastRadius", Map.of("nodes", Integer.toString(nodesMax)));
        }
    }

    /** For the run event. */
    void tell(ObjectNode run) {
        serviceLimits.writeTo(run);
        if (!hypothesis.isEmpty()) {
            run.put(Judge.HYPOTHESIS, hypothesis);
        }
        if (!abort.equals(Abort.NEVER)) {
            run.put("abortIf", abort.toString());
        }
        if (isBounded()) {
            run.put("blastRadiusNodes", nodesMax);
        }
    }
}
