package io.minos.scenarios.gate;

import io.minos.scenarios.os.build.CandidateBuild;
import io.minos.scenarios.os.build.CandidateBuild.Match;
import io.minos.scenarios.os.build.CandidateBuild.Relation;
import io.minos.scenarios.os.build.TestedBuild;
import io.minos.scenarios.scenario.plan.BuildSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compares the settings of runs with those that a candidate ships with. */
final class ShippedSettings {
    private static final String STATED = "the settings that its description gives";

    private final CandidateBuild build;
    /** A suite may give several. There are none if the candidate is known by its files alone. */
    private final List<Map<String, String>> given;

    private final Function<String, Optional<Map<String, String>>> ofTarget;
    private final Map<String, Optional<Map<String, String>>> descriptions = new HashMap<>();
    /** Stands for a description that is not here: the settings of the newest run that overrides none. */
    private Optional<Map<String, String>> newest = Optional.empty();

    /** @param ofTarget returns the settings of a target now; nothing if they cannot be read */
    ShippedSettings(
            CandidateBuild build,
            List<Map<String, String>> given,
            Function<String, Optional<Map<String, String>>> ofTarget) {
        this.build = build;
        this.given = new ArrayList<>(given);
        this.ofTarget = ofTarget;
    }

    void add(List<Map<String, String>> more) {
        given.addAll(more);
    }

    /** Returns what the file that described the run's store says now, in the candidate's directory. */
    private Optional<Map<String, String>> description(BuildSettings run) {
        String[] parts = run.file().split(":", 2);
        return parts.length < 2
                ? Optional.empty()
                : descriptions.computeIfAbsent(
                        run.file(),
                        first -> ofTarget.apply(parts[0] + ":" + build.home().resolve(parts[1])));
    }

    /** A run is of another build if a setting that it took from the store's description has changed there. */
    Match compare(TestedBuild tested) {
        return BuildSettings.in(tested.run())
                .filter(run -> tested.isLast())
                .filter(run -> given.stream()
                        .noneMatch(one ->
                                BuildSettings.differences(run.values(), one).isEmpty()))
                .flatMap(run -> description(run).flatMap(run::changedIn))
                .map(name -> new Match(Relation.OTHER, "The setting " + name + " has changed since."))
                .orElse(Match.SAME);
    }

    /** Takes the candidate's runs, the newest first. */
    void learnFrom(TestedBuild tested) {
        newest = newest.or(() -> BuildSettings.in(tested.run())
                .filter(run -> run.overridden().isEmpty())
                .map(BuildSettings::values));
    }

    List<String> wanted() {
        return given.isEmpty()
                ? List.of(STATED)
                : given.stream().map(ShippedSettings::describe).distinct().toList();
    }

    private static String describe(Map<String, String> settings) {
        List<String> names = settings.keySet().stream()
                .filter(name -> !name.startsWith("cluster."))
                .toList();
        return names.isEmpty() ? STATED : text(names, settings);
    }

    /**
     * Returns those of {@link #wanted} that a run has used.
     *
     * @param free the flags that the run may add, since they are part of the test
     */
    List<String> met(BuildSettings run, Set<String> free) {
        if (given.isEmpty()) {
            return differences(run, free).isEmpty() ? wanted() : List.of();
        }
        return given.stream()
                .filter(one -> differences(run, one, free).isEmpty())
                .map(ShippedSettings::describe)
                .toList();
    }

    /** Returns a sentence on a run that has used none of them. */
    String objection(BuildSettings run, Set<String> free) {
        return "It ran with "
                + text(given.isEmpty() ? differences(run, free) : differences(run, given.get(0), free), run.values())
                + ", and the candidate has other settings. If those ship, give --candidate a scenario or "
                + "suite file that sets them"
                + (run.file().isEmpty()
                        ? "."
                        : ", or a target such as '" + run.file() + "?NAME=VALUE' for a parameter.");
    }

    private Set<String> differences(BuildSettings run, Set<String> free) {
        return description(run)
                .or(() -> newest)
                .map(stated -> differences(run, stated, free))
                .orElseGet(() -> run.overridden().stream()
                        .filter(name -> !free.contains(name))
                        .collect(Collectors.toSet()));
    }

    private static Set<String> differences(BuildSettings run, Map<String, String> wanted, Set<String> free) {
        Set<String> names = BuildSettings.differences(run.values(), wanted);
        names.removeIf(name -> free.contains(name) && !wanted.containsKey(name));
        return names;
    }

    /** A parameter changes the commands too, so it is named in their place. */
    private static String text(Collection<String> names, Map<String, String> values) {
        boolean hasValue = names.stream().anyMatch(name -> !name.startsWith("cluster."));
        return names.stream()
                .sorted()
                .filter(name -> !hasValue || !name.startsWith("cluster."))
                .map(name -> !values.containsKey(name)
                        ? "no " + name
                        : hasValue ? name + "=" + values.get(name) : "another " + name)
                .collect(Collectors.joining(", "));
    }
}
