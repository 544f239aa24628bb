package io.minos.scenarios.policy;

import io.minos.reports.RunFacts;
import io.minos.reports.gate.CoverageDemand;
import io.minos.reports.gate.Draft;
import io.minos.reports.gate.HuntDemand;
import io.minos.reports.gate.Policy;
import io.minos.reports.internal.finding.Baseline;
import io.minos.reports.plot.Markup;
import io.minos.scenarios.logs.internal.PlainText;
import io.minos.scenarios.scenario.YamlText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A draft as a file that explains itself. */
public final class PolicyText {
    private PolicyText() {}

    public static String of(Draft draft) {
        return of(draft, Baseline.NONE);
    }

    /** Suggests waivers only for what the baseline does not accept. */
    public static String of(Draft draft, Baseline baseline) {
        Policy policy = draft.policy();
        YamlText yaml = new YamlText();
        yaml.comment("Whether a release ships: " + RunFacts.launcher() + " gate THIS-FILE RUNS --candidate PROGRAM");
        draft.warnings().forEach(warning -> yaml.comment("Warning: " + PlainText.line(warning)));
        yaml.comment("Every field is optional, and every demand holds for one build of each target.");
        draft.candidates().forEach(build -> yaml.comment("To accept only the build of these runs, write "
                + YamlText.quoted(Markup.visible(build.id())) + "."));
        yaml.field("targets", List.copyOf(policy.targets().keySet()));
        yaml.comment("Runs with different seeds, at least. A digest pins the content of a scenario of your own.");
        if (draft.candidates().size() > 1) {
            yaml.comment("Only the scenarios that every target has run are demanded.");
        }
        yaml.mapping("scenarios", policy.scenarios());
        policy.hunt().unknownPercent().ifPresent(percent -> {
            yaml.comment("Drawn runs of a hunt, at least, and the share of them that may be UNKNOWN. Also: load: 20m");
            yaml.mapping(HuntDemand.RULE,
                    new TreeMap<>(Map.of("runs", policy.hunt().runs(), "unknown", YamlText.number(percent) + "%")));
        });
        yaml.comment("Older or shorter runs do not count. Without minDuration, a run must last as its scenario says.");
        policy.runLimits().maxAge().ifPresent(age -> yaml.field(PolicyFile.MAX_AGE, age.toDays() + "d"));
        Map<String, String> lengths = new LinkedHashMap<>();
        policy.runLimits().minDurations().forEach((name, least) -> lengths.put(name, YamlText.duration(least)));
        yaml.mapping(PolicyFile.MIN_DURATION, lengths);
        yaml.comment("Checks that must have come to a verdict.");
        yaml.field("checks", List.copyOf(policy.checks().keySet()));
        yaml.comment("To demand that a check passes by a proof in every run: proved: [linearizable-register]");
        if (!policy.coverage().isEmpty()) {
            yaml.comment("What the store must have answered. Also: {answered: Txn.*, times: 10, under: [kill]}");
            yaml.field(CoverageDemand.RULE, policy.coverage().stream().map(CoverageDemand::subject).toList());
        }
        yaml.comment("At least so much in all counted runs together: half of what these runs have.");
        policy.least().forEach((amount, count) -> yaml.field(amount.text(), count));
        yaml.comment("Runs that may be UNKNOWN. With lostWrites: unknown, a run that lost writes is one of them.");
        yaml.field("unknown", policy.unknown());
        Map<String, String> limits = new LinkedHashMap<>();
        policy.limits().forEach((measure, limit) -> limits.put(measure.text(), YamlText.duration(limit)));
        if (!limits.isEmpty()) {
            yaml.comment("The longest outage and recovery: twice what these runs measured, and at least 10s.");
            yaml.mapping("limits", limits);
        }
        yaml.comment("How much slower than in earlier runs the store may be.");
        yaml.comment("performance: {baseline: DIRECTORY, p50: 25%}");
        waivers(yaml, baseline.missing(draft.findings(), "", ""));
        return yaml.toString();
    }

    private static void waivers(YamlText yaml, List<Baseline.Accepted> found) {
        yaml.comment("Findings that do not hold up the release, beside those of --baseline"
                + (found.isEmpty() ? ", such as:" : "; these runs have:"));
        yaml.comment("waivers:");
        List<String> subjects = found.isEmpty() ? List.of("stale-read") : found.stream()
                .map(entry -> YamlText.quoted(entry.finding()) + (entry.with().isEmpty() ? "" : entry.with().stream()
                        .map(YamlText::quoted).collect(Collectors.joining(", ", ", with: [", "]")))).toList();
        subjects.forEach(each ->
                yaml.comment("  - {finding: " + each + ", reason: WHY, owner: WHO, until: YYYY-MM-DD}"));
    }
}
