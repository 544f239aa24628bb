package io.minos.scenarios.cli.internal.results;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.gate.CandidatePattern;
import io.minos.reports.gate.Decision;
import io.minos.reports.gate.Finding;
import io.minos.reports.gate.Finding.Place;
import io.minos.reports.gate.ListedRun;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.scenarios.runner.internal.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.internal.ConfiguredFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Demands a counted run with the values that a candidate gives to its parameters, since they can switch on a bug. */
final class TestedParameters {
    private static final Pattern TARGET = Pattern.compile("target: \"(?:program|maelstrom):([^\"]*+)\"");

    private final String target;
    private final ConfiguredFile file;
    private final Map<String, String> defaults;
    private final Map<String, String> wanted;

    private TestedParameters(String target, ConfiguredFile file) {
        this.target = target;
        this.file = file;
        defaults = ScenarioFile.parametersOfTarget(target(Map.of()));
        wanted = ScenarioFile.parametersOfTarget(target);
    }

    /** @param picks begins with the pattern that matches the runs of each target's build */
    static Decision demandedIn(Decision decision, List<String> targets, List<CandidatePattern> picks,
            List<RecordedRun> runs) {
        Set<String> counted = decision.runs().stream().filter(ListedRun::counted).map(ListedRun::directory)
                .collect(Collectors.toSet());
        List<Finding> findings = new ArrayList<>(decision.findings());
        for (int i = 0; i < targets.size(); i++) {
            String target = targets.get(i);
            CandidatePattern build = picks.get(i);
            List<RecordedRun> own = runs.stream().filter(run -> counted.contains(run.directory().toString())
                    && build.matches(new Provenance(run).candidate())).toList();
            ConfiguredFile.ofTarget(target).flatMap(file -> new TestedParameters(target, file).objection(own))
                    .ifPresent(findings::add);
        }
        return new Decision(decision.policy(), decision.day(), findings, decision.waivers(), decision.clean(),
                decision.candidates(), decision.runs(), decision.triage());
    }

    /** Without any counted run, the gate has an objection already. */
    private Optional<Finding> objection(List<RecordedRun> counted) {
        if (counted.isEmpty() || wanted.isEmpty() || counted.stream().map(this::tested).anyMatch(wanted::equals)) {
            return Optional.empty();
        }
        Map<String, String> tested = tested(counted.get(0));
        String other = target(without(tested, defaults)).replace("'", "'\\''");
        String says = "No counted run tested the candidate's values: " + text(wanted) + ". Test those, or, if the"
                + " tested values ship, name them with --candidate '" + other + "'.";
        return Optional.of(new Finding("parameters", String.valueOf(file.path().getFileName()), Verdict.UNKNOWN, says,
                counted.stream().map(run -> new Place(run.directory().toString(), text(without(tested(run), wanted))))
                        .toList()));
    }

    private Map<String, String> tested(RecordedRun run) {
        Map<?, ?> recorded = run.judgement().run().get(Provenance.PARAMETERS) instanceof Map<?, ?> values ? values
                : changedIn(run.directory().resolve(ScenarioCopy.FILE));
        Map<String, String> tested = new TreeMap<>(defaults);
        tested.replaceAll((name, usual) -> recorded.containsKey(name) ? String.valueOf(recorded.get(name)) : usual);
        return tested;
    }

    /** An older run has only the values that differed from the defaults, in the target of its scenario. */
    private static Map<String, String> changedIn(Path scenario) {
        return !Files.isRegularFile(scenario) ? Map.of() : TARGET.matcher(ScenarioFile.text(scenario)).results()
                .findFirst().map(found -> ConfiguredFile.parse(found.group(1)).values()).orElse(Map.of());
    }

    private String target(Map<String, String> values) {
        return target.split(":", 2)[0] + ":" + file.file() + new ConfiguredFile(file.file(), values).query();
    }

    private static Map<String, String> without(Map<String, String> values, Map<String, String> others) {
        Map<String, String> rest = new TreeMap<>(values);
        others.forEach(rest::remove);
        return rest;
    }

    private static String text(Map<String, String> values) {
        return values.entrySet().stream().map(value -> value.getKey() + "=" + value.getValue())
                .collect(Collectors.joining(", "));
    }
}
