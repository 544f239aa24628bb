package io.minos.scenarios.policy;

import io.minos.checker.certificate.internal.Certification;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.internal.workload.PlannedWorkloads;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Measure;
import io.minos.reports.gate.Amount;
import io.minos.reports.gate.CandidatePattern;
import io.minos.reports.gate.CoverageDemand;
import io.minos.reports.gate.Finding;
import io.minos.reports.gate.HuntDemand;
import io.minos.reports.gate.Policy;
import io.minos.reports.gate.Policy.Bugs;
import io.minos.reports.gate.Policy.Performance;
import io.minos.reports.gate.Policy.RunLimits;
import io.minos.reports.gate.Policy.Waiver;
import io.minos.reports.gate.Sensitivity;
import io.minos.reports.gate.Speed;
import io.minos.reports.internal.finding.Baseline;
import io.minos.scenarios.scenario.Fields;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.sweep.internal.SweepCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads policies, as strictly as scenarios are read. */
public final class PolicyFile {
    static final String MAX_AGE = "maxAge";
    static final String MIN_DURATION = "minDuration";

    private static final String SCENARIOS = "scenarios";
    private static final String TARGETS = "targets";
    private static final String CHECKS = "checks";
    private static final String PROVED = "proved";
    private static final String ASSERTIONS = "assertions";
    private static final String LOST_WRITES = "lostWrites";
    private static final String LIMITS = "limits";
    private static final String PERFORMANCE = "performance";
    private static final String BASELINE = "baseline";
    private static final String BUGS = "bugs";
    private static final String ONE_RUN_IN = "oneRunIn";
    private static final String CONFIDENCE = "confidence";
    private static final String WAIVERS = "waivers";

    private static final List<String> TOP = Stream.of(
            List.of(SCENARIOS, TARGETS, MAX_AGE, MIN_DURATION, CHECKS, PROVED, CoverageDemand.RULE, HuntDemand.RULE),
            List.of(ASSERTIONS), Amount.texts(),
            List.of("unknown", LOST_WRITES, LIMITS, PERFORMANCE, BUGS, WAIVERS)).flatMap(List::stream).toList();
    private static final List<String> HUNT = List.of("runs", "load", "unknown");
    private static final List<String> WAIVER =
            List.of("finding", "with", "fingerprint", "reason", "owner", "until", "matching");

    static final String COUNT = "a whole number of at least 1";
    private static final String PERCENT = "a percentage such as 20%";
    /** Runs list spans without success from this length on. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private PolicyFile() {}

    /** @throws ScenarioException one line with the place, if it is no policy */
    public static Policy read(Path file) {
        return parse(file.toString(), ScenarioFile.text(file));
    }

    /** @param file how complaints and reports name it */
    public static Policy parse(String file, String yaml) {
        return parse(file, yaml, check -> false);
    }

    /** @param hasRun whether a run has a check that is not built in, so that every drafted policy can be read */
    public static Policy parse(String file, String yaml, Predicate<String> hasRun) {
        Predicate<String> isCheck = name -> name.startsWith(PlannedWorkloads.CHECK_PREFIX)
                || checkNames().contains(name) || hasRun.test(name);
        return ScenarioException.located(yaml, () -> policy(file, ScenarioFile.fields(file, yaml, TOP), isCheck));
    }

    private static Policy policy(String file, Fields top, Predicate<String> isCheck) {
        Map<Amount, Long> least = new EnumMap<>(Amount.class);
        for (Amount amount : Amount.values()) {
            requireValue(top, amount.text());
            boolean mayBeZero = amount == Amount.FAULTS;
            top.optional(amount.text(), mayBeZero ? "a whole number such as 20" : COUNT,
                    text -> mayBeZero && text.equals("0") ? 0L : count(text))
                    .ifPresent(count -> least.put(amount, count));
        }
        Map<String, Integer> scenarios = pinned(top, SCENARIOS);
        return new Policy(file, scenarios, pinned(top, TARGETS), checks(top, CHECKS, isCheck), least,
                top.optional("unknown", "a whole number such as 2", Integer::parseUnsignedInt).orElse(0),
                limits(top.section(LIMITS, Measure.texts())),
                top.has(PERFORMANCE) ? performance(top.mapping(PERFORMANCE, Stream.concat(Stream.of(BASELINE), Speed.texts().stream()).toList())) : null,
                top.has(BUGS) ? bugs(top.mapping(BUGS, List.of(ONE_RUN_IN, CONFIDENCE))) : null,
                top.list(WAIVERS, element ->
                        waiver(Fields.of(element.file(), element.path(), element.node(), WAIVER), isCheck)),
                runLimits(top, scenarios.keySet()), CoverageDemands.read(top),
                top.has(HuntDemand.RULE) ? hunt(top.mapping(HuntDemand.RULE, HUNT)) : HuntDemand.NONE,
                proved(top, isCheck), allowsLostWrites(top), assertions(top));
    }

    private static List<String> assertions(Fields top) {
        if (!top.has(ASSERTIONS) || top.isList(ASSERTIONS)) {
            return top.list(ASSERTIONS, Fields.Element::text);
        }
        if (!top.isText(ASSERTIONS) || !top.optionalText(ASSERTIONS).orElse("").equals("all")) {
            throw top.complaint(ASSERTIONS, "must be all, or a list of the assertions' messages");
        }
        return List.of("all");
    }

    private static List<String> proved(Fields top, Predicate<String> isCheck) {
        if (top.has(PROVED) && !top.isList(PROVED)) {
            throw top.complaint(PROVED, "must be a list of checks, as in [linearizable-register]");
        }
        return List.copyOf(checks(top, PROVED, isCheck).keySet());
    }

    private static boolean allowsLostWrites(Fields top) {
        requireValue(top, LOST_WRITES);
        return top.optional(LOST_WRITES, "allow or unknown", text -> switch (text) {
            case "allow" -> true;
            case "unknown" -> false;
            default -> throw new IllegalArgumentException(text);
        }).orElse(true);
    }

    private static HuntDemand hunt(Fields fields) {
        HUNT.forEach(name -> requireValue(fields, name));
        var demand = new HuntDemand(fields.optional("runs", COUNT, PolicyFile::count).orElse(0L),
                fields.duration("load", Duration.ZERO),
                fields.optional("unknown", PERCENT, PolicyFile::percent).stream().mapToDouble(each -> each).findAny());
        if (demand.equals(HuntDemand.NONE)) {
            throw fields.complaint(HuntDemand.RULE, "must have runs, load or unknown, as in {runs: 100, load: 20m}");
        }
        return demand;
    }

    /** Returns the line of the policy that a finding is about, or its first if the finding holds without a field. */
    public static int line(String yaml, Finding finding) {
        boolean wholeField = finding.subject().isEmpty() || List.of(CoverageDemand.RULE, ASSERTIONS).contains(finding.rule());
        return ScenarioFile.line(yaml, finding.rule() + (wholeField ? "" : "." + finding.subject()));
    }

    /** As {@link #runs}, of names that may end in {@code @} and a digest. */
    private static Map<String, Integer> pinned(Fields top, String name) {
        Map<String, Integer> runs = runs(top, name);
        for (String key : runs.keySet()) {
            try {
                CandidatePattern.parse(key);
            } catch (IllegalArgumentException e) {
                throw top.complaint(name, "cannot have \"" + key
                        + "\": write a name, and after an @, if any, 8 to 64 hex digits of a SHA-256");
            }
        }
        return runs;
    }

    private static RunLimits runLimits(Fields top, Set<String> scenarios) {
        requireValue(top, MAX_AGE);
        Map<String, Duration> minDurations = new LinkedHashMap<>();
        if (top.isText(MIN_DURATION)) {
            requireValue(top, MIN_DURATION);
            minDurations.put(RunLimits.EVERY_SCENARIO, top.duration(MIN_DURATION, Duration.ZERO));
        } else if (top.has(MIN_DURATION)) {
            if (scenarios.isEmpty()) {
                throw top.complaint(MIN_DURATION,
                        "must be a duration such as 30s, since the policy names no scenarios");
            }
            List<String> names = scenarios.stream().map(demand -> demand.replaceFirst("@.*", "")).distinct().toList();
            Fields each = top.mapping(MIN_DURATION, names);
            for (String name : names.stream().filter(each::has).toList()) {
                requireValue(each, name);
                minDurations.put(name, each.duration(name, Duration.ZERO));
            }
        }
        return new RunLimits(top.optional(MAX_AGE, "an age such as 14d or 36h", PolicyFile::age), minDurations);
    }

    private static Duration age(String text) {
        if (!text.matches("[1-9]\\d{0,4}[dh]")) {
            throw new IllegalArgumentException(text);
        }
        long count = Long.parseLong(text.substring(0, text.length() - 1));
        return text.endsWith("d") ? Duration.ofDays(count) : Duration.ofHours(count);
    }

    /** {@code [smoke, default]} is one run of each, {@code {smoke: 5}} at least five. */
    private static Map<String, Integer> runs(Fields top, String name) {
        Map<String, Integer> runs = new LinkedHashMap<>();
        if (top.isList(name)) {
            top.list(name, Fields.Element::text).forEach(each -> runs.put(each, 1));
        } else if (top.has(name)) {
            Map<String, String> counts = top.texts(name);
            Fields each = top.mapping(name, List.copyOf(counts.keySet()));
            counts.keySet().forEach(key -> runs.put(key, each.optional(key, COUNT, text -> Math.toIntExact(count(text))).orElse(1)));
        }
        return runs;
    }

    /** The registry lacks the checks of models, of a certificate, of a long run and of a sweep. */
    private static List<String> checkNames() {
        return Stream.of(CheckRegistry.names(), ModelSpec.names(),
                        List.of(Certification.NAME, SegmentEnd.SEGMENTS, SweepCheck.NAME))
                .flatMap(List::stream).distinct().sorted().toList();
    }

    private static Map<String, Integer> checks(Fields top, String field, Predicate<String> isCheck) {
        Map<String, Integer> checks = runs(top, field);
        checks.keySet().forEach(check -> {
            if (checkNames().stream().noneMatch(check::equalsIgnoreCase) && !isCheck.test(check)) {
                throw top.unknown(field, check, checkNames());
            }
        });
        return checks;
    }

    private static Map<Measure, Duration> limits(Fields fields) {
        Map<Measure, Duration> limits = ScenarioFile.limits(fields);
        if (limits.getOrDefault(Measure.WITHOUT_SUCCESS, SHORTEST).compareTo(SHORTEST) < 0) {
            throw fields.complaint(fields.pathOf(Measure.WITHOUT_SUCCESS.text()), "must be 1s at least: runs do not list shorter spans");
        }
        return limits;
    }

    private static Performance performance(Fields fields) {
        String baseline = fields.text(BASELINE);
        if (!Files.isDirectory(Path.of(baseline))) {
            throw fields.complaint(fields.pathOf(BASELINE), "must be a directory with runs, and there is no directory " + baseline);
        }
        Map<Speed, Double> budget = new EnumMap<>(Speed.class);
        for (Speed speed : Speed.values()) {
            requireValue(fields, speed.text());
            fields.optional(speed.text(), PERCENT, PolicyFile::percent).ifPresent(percent -> budget.put(speed, percent));
        }
        if (budget.isEmpty()) {
            throw fields.complaint(PERFORMANCE, "must say how much worse is allowed of " + String.join(", ", Speed.texts()) + ", as in p50: 20%");
        }
        return new Performance(baseline, budget);
    }

    private static Bugs bugs(Fields fields) {
        long oneRunIn = fields.optional(ONE_RUN_IN, COUNT, PolicyFile::count).orElseThrow(() -> missing(fields, ONE_RUN_IN));
        double confidence = fields.optional(CONFIDENCE, PERCENT, PolicyFile::percent).map(percent -> percent / 100).orElse(Sensitivity.CONFIDENCE);
        if (oneRunIn < 2) {
            throw fields.complaint(fields.pathOf(ONE_RUN_IN), "must be 2 at least, not " + oneRunIn);
        }
        if (confidence <= 0 || confidence >= 1) {
            throw fields.complaint(fields.pathOf(CONFIDENCE), "must be above 0% and below 100%: nothing makes it certain");
        }
        return new Bugs(oneRunIn, confidence);
    }

    private static Waiver waiver(Fields fields, Predicate<String> isCheck) {
        boolean byId = fields.has("finding");
        for (String name : byId ? List.of("fingerprint", "matching") : List.of("with")) {
            if (fields.has(name)) {
                throw fields.complaint(fields.pathOf(name), byId ? "does not go with finding; remove one of the two"
                        : "lists the consequences of a finding, so the waiver needs the field finding");
            }
        }
        Optional<Fingerprint> fingerprint = byId ? Optional.empty() : Optional.of(fingerprint(fields, isCheck));
        String reason = said(fields, "reason");
        String owner = said(fields, "owner");
        if (reason.equals("WHY") || owner.equals("WHO")) {
            throw fields.complaint(fields.pathOf("owner"), "and the reason must be filled in, in place of WHO and WHY");
        }
        LocalDate until = fields.optional("until", "a day such as 2026-12-31", LocalDate::parse)
                .orElseThrow(() -> missing(fields, "until"));
        String matching = fields.has("matching") ? said(fields, "matching") : "";
        return fingerprint.map(named -> new Waiver(named, reason, owner, until, matching))
                .orElseGet(() -> Waiver.of(new Baseline.Accepted(said(fields, "finding"), "",
                        fields.list("with", Fields.Element::text), reason, until.toString()), owner));
    }

    private static Fingerprint fingerprint(Fields fields, Predicate<String> isCheck) {
        Fingerprint fingerprint = fields.optional("fingerprint", "check/operation/what, as reports have it",
                Fingerprint::of).orElseThrow(() -> missing(fields, "finding"));
        if (!isCheck.test(fingerprint.promise())) {
            throw fields.unknown("fingerprint", fingerprint.promise(), checkNames());
        }
        return fingerprint;
    }

    /** A demand whose value was forgotten, or left empty by a template, must not vanish from the gate. */
    static void requireValue(Fields fields, String name) {
        if (fields.has(name) && fields.optionalText(name).isEmpty()) {
            throw fields.complaint(fields.pathOf(name), "has no value; give one, or remove the field");
        }
    }

    private static String said(Fields fields, String name) {
        return fields.optionalText(name).filter(text -> !text.isBlank()).orElseThrow(() -> missing(fields, name));
    }

    private static ScenarioException missing(Fields fields, String name) {
        return fields.complaint(fields.pathOf(name), "is missing");
    }

    static long count(String text) {
        long count = Long.parseLong(text);
        if (count < 1) {
            throw new IllegalArgumentException(text);
        }
        return count;
    }

    private static double percent(String text) {
        if (!text.matches("\\d{1,4}(\\.\\d{1,4})?%")) {
            throw new IllegalArgumentException(text);
        }
        return Double.parseDouble(text.substring(0, text.length() - 1));
    }
}
