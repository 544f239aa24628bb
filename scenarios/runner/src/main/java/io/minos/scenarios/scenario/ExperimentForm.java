package io.minos.scenarios.scenario;

import io.minos.checker.measure.service.ServiceLimit;
import io.minos.checker.measure.service.ServiceLimit.Figure;
import io.minos.checker.measure.service.ServiceLimit.Scope;
import io.minos.checker.measure.service.ServiceLimits;
import io.minos.checker.verdict.Measure;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Quantities;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.scenarios.scenario.section.Abort;
import io.minos.scenarios.scenario.section.OutageKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Declares the keys of a scenario that state an experiment: its limits, hypothesis, abort and blast radius. */
final class ExperimentForm {
    record Limits(Map<Measure, Duration> outages, ServiceLimits service) {
        static final Limits NONE = new Limits(Map.of(), ServiceLimits.NONE);
    }

    private static final Section<List<ServiceLimit>> OF_KIND =
            new Section<>("bounds", kind -> bounds(kind, ExperimentForm.FIGURES));
    private static final List<Key<ServiceLimit>> FIGURES = figures(OF_KIND, limits -> limits);

    static final Section<Limits> LIMITS =
            new Section<>("limits", ExperimentForm::limits).include(OutageKeys.SECTION, Limits::outages);
    private static final Bounds DURING =
            Bounds.in(LIMITS, limits -> limits.service().during());
    private static final Key<Duration> WINDOW = LIMITS.key(
                    "window",
                    Types.DURATION.check(window -> window.toMillis() > 0, "must be at least 1ms"),
                    "The limits on errors, latency and throughput must hold in every [window](service.md#windows) of this much load.")
            .orElse(ServiceLimits.NONE.window())
            .from(limits -> limits.service().window());
    private static final Section<ServiceLimits> RECOVERY = new Section<>("after", ExperimentForm::recovery);
    private static final Key<Duration> WITHIN = RECOVERY.key(
                    "within",
                    Types.DURATION,
                    "The store has this long after each heal to recover, before the limits beside this key apply.")
            .orElse(Duration.ZERO)
            .from(ServiceLimits::within);
    private static final Bounds AFTERWARDS = Bounds.in(RECOVERY, ServiceLimits::after);
    private static final Key<ServiceLimits> AFTER = LIMITS.key(
                    "after",
                    RECOVERY,
                    "These limits apply after each heal. The others on errors, latency and throughput apply during each fault, and between faults.")
            .orElse(ServiceLimits.NONE, "none")
            .from(limits -> new ServiceLimits(
                    List.of(), limits.service().after(), limits.service().within(), ServiceLimits.NONE.window()));

    private static final Section<Abort> CONDITIONS = new Section<>("abort", ExperimentForm::abort);
    private static final Key<Duration> WITHOUT_SUCCESS = CONDITIONS
            .key("withoutSuccess", Types.DURATION, "Minos aborts the run if no operation has succeeded for this long.")
            .orElse(Duration.ZERO, "none")
            .from(Abort::withoutSuccess);
    private static final Key<Integer> ERRORS = CONDITIONS
            .key(
                    "errors",
                    Types.percent(1, 100)
                            .checkedLater()
                            .check(percent -> percent > 0, "must be a percentage such as 50%, not \"0%\""),
                    "Minos aborts the run if this share of the operations that ended within `for` were errors.")
            .orElse(0, "none")
            .from(Abort::errorsPercent);
    private static final Key<Duration> ERRORS_FOR = CONDITIONS
            .key("for", Types.DURATION, "The share of errors is measured over a sliding window of this length.")
            .orElse(Duration.ofSeconds(10))
            .fromOptional(abort -> Optional.of(abort.errorsFor()).filter(any -> abort.errorsPercent() > 0))
            .always();

    private static final Section<Integer> RADIUS = new Section<>("blastRadius", all -> all.get(ExperimentForm.NODES));
    private static final Key<Integer> NODES = RADIUS.key(
                    "nodes",
                    Types.INTEGER.within("positive", nodes -> nodes > 0).keywords(Map.of("minimum", 1)),
                    "At most this many nodes may be under faults at a time.")
            .required()
            .from(nodes -> nodes);

    /** These keys stand at the top level of a scenario. */
    static final Section<Experiment> SECTION = new Section<>("experiment", top -> read(top, ServiceLimits.NONE));

    private static final Key<String> HYPOTHESIS = SECTION.key(
                    "hypothesis",
                    Types.TEXT,
                    "This sentence says what a"
                            + " [chaos experiment](../experiments.md) expects. Reports show it, but Minos does not test it:"
                            + " `limits` and `checks` decide the verdict.")
            .orElse("")
            .from(Experiment::hypothesis);
    private static final Key<Abort> ABORT = SECTION.key(
                    "abort",
                    CONDITIONS,
                    "As soon as one of these conditions holds, Minos heals all faults and stops the load.")
            .orElse(Abort.NEVER, "none")
            .from(Experiment::abort);
    private static final Key<Integer> BLAST_RADIUS = SECTION.key(
                    "blastRadius",
                    RADIUS,
                    "This bounds the harm of the"
                            + " faults. Minos then also injects no fault while"
                            + " [another member is down](attach.md#members-that-are-down).")
            .orElse(Integer.MAX_VALUE, "none")
            .from(Experiment::nodesMax);

    /** The keys of one section that bound all requests, the reads, and the writes. */
    private record Bounds(List<Key<ServiceLimit>> all, Key<List<ServiceLimit>> reads, Key<List<ServiceLimit>> writes) {
        static <T> Bounds in(Section<T> section, Function<T, List<ServiceLimit>> limits) {
            return new Bounds(
                    figures(section, limits.andThen(each -> of(Scope.ALL, each))),
                    kind(section, Scope.READS, limits),
                    kind(section, Scope.WRITES, limits));
        }

        private static <T> Key<List<ServiceLimit>> kind(
                Section<T> section, Scope scope, Function<T, List<ServiceLimit>> limits) {
            String name = scope.key();
            return section.key(
                            name,
                            OF_KIND,
                            "These limits on errors, latency and throughput count only the " + name + ".")
                    .orElse(List.of(), "none")
                    .from(whole -> of(scope, limits.apply(whole)));
        }

        private static List<ServiceLimit> of(Scope scope, List<ServiceLimit> limits) {
            return limits.stream().filter(limit -> limit.scope() == scope).toList();
        }

        List<ServiceLimit> read(Mapping limits) {
            List<ServiceLimit> bounds = new ArrayList<>(bounds(limits, all));
            limits.get(reads).forEach(limit -> bounds.add(limit.on(Scope.READS)));
            limits.get(writes).forEach(limit -> bounds.add(limit.on(Scope.WRITES)));
            return bounds;
        }
    }

    private ExperimentForm() {}

    static Experiment read(Mapping top, ServiceLimits limits) {
        return new Experiment(top.get(HYPOTHESIS), top.get(ABORT), top.get(BLAST_RADIUS), limits);
    }

    private static String meaning(Figure figure) {
        return switch (figure) {
            case ERRORS ->
                "At most this share of the requests may fail or time out, as in `5%`. `2x` means twice the"
                        + " share before the first fault.";
            case THROUGHPUT ->
                "At least this many requests must succeed each second, as in `100/s`. `80%` means that"
                        + " share of the throughput before the first fault.";
            default ->
                figure.key().substring(1).replace("999", "99.9") + "% of the requests must take at most this"
                        + " long, as in `200ms`. `2x` means twice as long as before the first fault.";
        };
    }

    private static <T> List<Key<ServiceLimit>> figures(Section<T> section, Function<T, List<ServiceLimit>> limits) {
        return Stream.of(Figure.values())
                .<Key<ServiceLimit>>map(figure -> section.key(
                                figure.key(),
                                Types.parsed(
                                                "bound",
                                                figure.forms(),
                                                text -> ServiceLimit.parse(figure, text),
                                                ServiceLimit::text)
                                        .keywords(Map.of("type", "string"))
                                        .pattern(Quantities.NUMBER + " ?(%|x|ms|s|/s)|" + Quantities.DURATION),
                                meaning(figure))
                        .needsValue()
                        .fromOptional(whole -> limits.apply(whole).stream()
                                .filter(limit -> limit.figure() == figure)
                                .findAny()))
                .toList();
    }

    private static List<ServiceLimit> bounds(Mapping limits, List<Key<ServiceLimit>> keys) {
        return keys.stream().flatMap(key -> limits.find(key).stream()).toList();
    }

    private static Limits limits(Mapping limits) {
        Map<Measure, Duration> outages = OutageKeys.read(limits);
        ServiceLimits after = limits.get(AFTER);
        return new Limits(
                outages, new ServiceLimits(DURING.read(limits), after.after(), after.within(), limits.get(WINDOW)));
    }

    private static ServiceLimits recovery(Mapping after) {
        List<ServiceLimit> bounds = AFTERWARDS.read(after);
        if (bounds.isEmpty()) throw after.wrong("must bound something, as in {within: 5s, throughput: 80%}");
        return new ServiceLimits(List.of(), bounds, after.get(WITHIN), ServiceLimits.NONE.window());
    }

    private static Abort abort(Mapping abort) {
        int percent = abort.get(ERRORS);
        if (percent == 0 && (abort.has(ERRORS_FOR) || !abort.has(WITHOUT_SUCCESS))) {
            throw abort.wrong(
                    ERRORS, "is missing; an abort condition is {withoutSuccess: 20s} or {errors: 50%, for: 10s}");
        }
        return new Abort(abort.get(WITHOUT_SUCCESS), percent, percent == 0 ? Duration.ZERO : abort.get(ERRORS_FOR));
    }
}
