package io.minos.scenarios.gate;

import io.minos.format.Key;
import io.minos.format.YamlOutput;
import io.minos.reports.document.Markup;
import io.minos.reports.finding.Baseline;
import io.minos.reports.gate.Doubt;
import io.minos.reports.gate.Draft;
import io.minos.reports.gate.Policy;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.os.terminal.PlainText;
import java.util.List;
import java.util.Map;

/** A draft as a file that explains itself. */
public final class PolicyText {
    private final StringBuilder text = new StringBuilder();
    private final Map<String, Object> written;

    private PolicyText(Policy policy) {
        written = PolicyForm.SECTION.write(policy, false);
    }

    /** Suggests waivers only for what the baseline does not accept. */
    public static String of(Draft draft, Baseline baseline) {
        var yaml = new PolicyText(draft.policy());
        yaml.comment(
                "Whether a release ships: " + NextCommands.launcher() + " gate THIS-FILE RUNS --candidate PROGRAM");
        draft.warnings().forEach(warning -> yaml.comment("Warning: " + PlainText.line(warning)));
        yaml.comment("Every field is optional, and every demand holds for one build of each target.");
        draft.candidates()
                .forEach(build -> yaml.comment("To accept only the build of these runs, write "
                        + YamlOutput.quoted(Markup.visible(build.id())) + "."));
        yaml.field(PolicyForm.TARGETS);
        yaml.comment("Runs with different seeds, at least. A digest pins the content of a scenario of your own.");
        if (draft.candidates().size() > 1) {
            yaml.comment("Only the scenarios that every target has run are demanded.");
        }
        yaml.field(PolicyForm.SCENARIOS);
        yaml.field(
                PolicyForm.HUNT,
                "Drawn runs of a hunt, at least, and the share of them that may be UNKNOWN. Also: load: 20m");
        yaml.comment("Older or shorter runs do not count. Without minDuration, a run must last as its scenario says.");
        yaml.field(PolicyForm.MAX_AGE);
        yaml.field(PolicyForm.MIN_DURATION);
        yaml.field(PolicyForm.CHECKS, "Checks that must have come to a verdict.");
        yaml.comment("To demand that a check passes by a proof in every run: proved: [linearizable-register]");
        yaml.field(
                PolicyForm.COVERAGE,
                "What the store must have answered. Also: {answered: Txn.*, times: 10, under: [kill]}");
        yaml.comment("At least so much in all counted runs together: half of what these runs have.");
        PolicyForm.AMOUNTS.forEach(yaml::field);
        yaml.field(
                PolicyForm.UNKNOWN,
                "Runs that may be UNKNOWN. With lostWrites: unknown, a run that lost writes is one of them.");
        yaml.field(
                PolicyForm.LIMITS,
                "The longest outage and recovery: twice what these runs measured, and at least 10s.");
        yaml.comment("How much slower than in earlier runs the store may be.");
        yaml.comment("performance: {baseline: DIRECTORY, p50: 25%}");
        yaml.waivers(baseline.missing(draft.findings(), "", ""), draft.doubts());
        return yaml.text.toString();
    }

    private void comment(String comment) {
        text.append("# ").append(comment).append('\n');
    }

    /** Writes the key below its comments, or nothing if the policy does not have the key. */
    private void field(Key<?> key, String... comments) {
        Object value = written.get(key.name());
        if (value == null) return;
        List.of(comments).forEach(this::comment);
        text.append(YamlOutput.lines(Map.of(key.name(), value)));
    }

    private void waivers(List<Baseline.Accepted> found, List<Doubt> doubts) {
        comment("Findings and doubts that do not hold up the release, beside those of --baseline"
                + (found.isEmpty() && doubts.isEmpty() ? ", such as:" : "; these runs have:"));
        comment("waivers:");
        List<String> subjects = found.isEmpty() && doubts.isEmpty()
                ? List.of("stale-read")
                : found.stream()
                        .map(entry -> YamlOutput.quoted(entry.finding())
                                + (entry.with().isEmpty() ? "" : ", with: " + YamlOutput.inBraces(entry.with())))
                        .toList();
        subjects.forEach(each -> comment("  - {finding: " + each + ", reason: WHY, owner: WHO, until: YYYY-MM-DD}"));
        doubts.forEach(each -> comment("  - {doubt: " + each.text() + ", reason: WHY, owner: WHO, until: YYYY-MM-DD}"));
    }
}
