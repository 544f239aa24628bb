package io.minos.scenarios.scenario;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.internal.RetryPolicy;
import io.minos.scenarios.scenario.internal.StoreAge;
import io.minos.scenarios.scenario.internal.StormTable;
import io.minos.scenarios.scenario.internal.SweepAim;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes what {@link ScenarioFile} reads: what comes back is equal. */
public final class ScenarioText {
    private ScenarioText() {}

    /** A whole file, to which sections may be added. */
    public static YamlText of(Scenario s) {
        return of(s, false);
    }

    /** Returns a file for people to read, which has the options of workloads and the like only where they differ. */
    public static YamlText withoutDefaults(Scenario s) {
        return of(s, true);
    }

    private static YamlText of(Scenario s, boolean brief) {
        YamlText text = new YamlText();
        text.field("name", s.name());
        if (!brief || !s.description().isEmpty()) {
            text.field("description", s.description());
        }
        text.field("cluster", ClusterSection.TYPE.write(s.cluster(), brief));
        text.list("workloads", s.workloads().stream().map(brief ? WorkloadForm::withoutDefaults : ScenarioText::workload).toList());
        text.field("duration", YamlText.duration(s.duration()));
        text.field("rate", Rate.text(s.rate()));
        text.field("concurrency", Integer.toString(s.concurrency()));
        text.field("timeout", YamlText.duration(s.timeout()));
        if (s.openLoop()) {
            text.field(ScenarioFile.ARRIVALS, ScenarioFile.OPEN_LOOP);
        }
        text.mapping(RetryPolicy.FIELD, retry(s.retry()));
        if (!brief || !s.compactEvery().isZero()) {
            text.field("compactEvery", YamlText.duration(s.compactEvery()));
        }
        if (!s.checks().isEmpty()) {
            text.field("checks", s.checks());
        }
        if (s.avoidKnownBugs()) {
            text.field(Scenario.AVOID_KNOWN_BUGS, "true");
        }
        if (s.aged()) {
            text.field(StoreAge.FIELD, s.age().text());
        }
        if (s.majorityFirst()) {
            text.field(ScenarioFile.HEAL, ScenarioFile.MAJORITY_FIRST);
        }
        if (!s.sweep().isZero()) {
            text.field(ScenarioFile.SWEEP, YamlText.duration(s.sweep()));
        }
        if (!s.swept().isEmpty()) {
            text.field(ScenarioFile.SWEPT, s.swept());
        }
        s.sweepAt().ifPresent(aim -> text.mapping(SweepAim.FIELD, aim.written()));
        if (s.leaks()) {
            text.field(ScenarioFile.LEAKS, "true");
        }
        s.shapes().ifPresent(words -> text.field(ScenarioFile.SHAPES, words));
        PromisesSection.write(s.promises(), text);
        Map<String, Object> limits = new LinkedHashMap<>();
        s.limits().forEach((measure, limit) -> limits.put(measure.text(), YamlText.duration(limit)));
        limits.putAll(s.experiment().writtenLimits());
        text.mapping("limits", limits);
        s.experiment().write(text);
        s.seed().ifPresent(seed -> text.field("seed", Long.toString(seed)));
        EpisodeForm.write(s.episodes(), text);
        return withFaults(s.faults(), text);
    }

    private static Map<String, String> retry(RetryPolicy retry) {
        Map<String, String> fields = new LinkedHashMap<>();
        if (!retry.equals(RetryPolicy.NONE)) fields.put("attempts", Integer.toString(retry.attempts()));
        if (!retry.backoff().isZero()) fields.put("backoff", YamlText.duration(retry.backoff()));
        if (!retry.maxBackoff().equals(RetryPolicy.NONE.maxBackoff())) {
            fields.put("maxBackoff", YamlText.duration(retry.maxBackoff()));
        }
        retry.budgetPercent().ifPresent(percent -> fields.put("budget", percent + "%"));
        return fields;
    }

    private static YamlText withFaults(List<FaultSpec> faults, YamlText text) {
        text.list("faults", faults.stream().filter(fault -> !fault.isOfStorm()).map(ScenarioText::fault).toList());
        StormForm.write(new StormTable(faults), text);
        return text;
    }

    /** Its fields as in a file, the kind first. */
    public static Map<String, Object> workload(Workload workload) {
        return WorkloadForm.written(workload);
    }

    /** Returns the part of a file that has its episodes. */
    public static String episodes(Scenario scenario) {
        var text = new YamlText();
        EpisodeForm.write(scenario.episodes(), text);
        return text.toString();
    }

    /** The part of a file that has these. */
    public static String faults(List<FaultSpec> faults) {
        return withFaults(faults, new YamlText()).toString();
    }

    static Map<String, Object> fault(FaultSpec fault) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("kind", fault.kind().text());
        fields.put("target", fault.target() instanceof Target.OneOf one ? one.targets().stream().map(ScenarioText::target).toList() : target(fault.target()));
        if (!fault.parameters().isEmpty()) {
            fields.put("parameters", fault.parameters());
        }
        if (fault.trigger() instanceof Trigger.Operations operations) {
            fields.put("afterOperations", Long.toString(operations.count()));
        } else {
            fields.put("at", YamlText.duration(fault.trigger().first()));
        }
        fault.trigger().moment().ifPresent(moment -> fields.put("when", MomentForm.written(moment)));
        fault.trigger().repetition().ifPresent(every -> {
            fields.put("every", YamlText.duration(every.period()));
            if (every.overlaps()) {
                fields.put("overlaps", "true");
            }
        });
        if (!fault.duration().isZero()) {
            fields.put("for", YamlText.duration(fault.duration()));
        }
        if (fault.optional()) {
            fields.put("optional", "true");
        }
        return fields;
    }

    /** As a file has it. */
    public static String target(Target target) {
        if (target instanceof Target.Leader) {
            return "leader";
        } else if (target instanceof Target.Follower) {
            return "follower";
        } else if (target instanceof Target.Any) {
            return "random";
        } else if (target instanceof Target.All) {
            return "all";
        } else if (target instanceof Target.Named named) {
            return String.join(",", named.nodes());
        }
        return target.group().orElseThrow(() ->
                new IllegalArgumentException("a choice within a choice cannot be written: " + target));
    }
}
