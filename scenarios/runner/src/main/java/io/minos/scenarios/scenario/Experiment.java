package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.internal.service.ServiceLimits;
import io.minos.checker.judge.Judge;
import io.minos.scenarios.scenario.internal.LimitsForm;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a scenario states before it breaks anything.
 *
 * @param hypothesis what must stay true, in words; empty: nothing is stated
 * @param nodesMax how many nodes may be under faults at a time
 * @param serviceLimits the {@code limits} on errors, latency and throughput
 */
public record Experiment(String hypothesis, Abort abort, int nodesMax, ServiceLimits serviceLimits) {
    public static final Experiment NONE = new Experiment("", Abort.NEVER, Integer.MAX_VALUE);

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
                LimitsForm.read(top));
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
