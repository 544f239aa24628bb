package io.minos.scenarios.scenario.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.os.build.BuildSource;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings with which a store runs: its flags, the parameters of its file, and the commands, variables and files
 * with which its nodes are started. A stored value has a mask in place of each secret, which then matches any.
 *
 * @param file the kind and the name of the store's file, as in {@code program:kv.yaml}; empty if there is none
 * @param overridden the names whose values are not those that the store's own description gives
 * @param ofScenario those of them that the scenario sets, and not an option
 */
public record BuildSettings(String file, Map<String, String> values, Set<String> overridden, Set<String> ofScenario) {
    private static final Pattern MASK = Pattern.compile("\\*{3}|MINOS_SECRET_[A-Z0-9_]+");
    private static final String SECRET = "(?:'[^']*+'|\"[^\"]*+\"|\\S*)";

    /** Returns the settings of a store as a target and these flags give them. */
    public static Map<String, String> of(StoreTarget target, Map<String, String> flags, BuildSource source) {
        Map<String, String> values = new TreeMap<>(ScenarioFile.flagsOfTarget(target));
        values.putAll(flags);
        values.entrySet()
                .removeIf(flag -> flag.getValue().equals(source.defaults().getOrDefault(flag.getKey(), "")));
        values.putAll(ScenarioFile.parametersOfTarget(target));
        values.putAll(source.settings());
        return values;
    }

    /** @param written the flags in the scenario's own file, before any option */
    public static BuildSettings ofRun(
            StoreTarget target, Map<String, String> flags, Map<String, String> written, BuildSource source) {
        Optional<ConfiguredFile> file = target.file();
        Map<String, String> values = of(target, flags, source);
        Map<String, String> stated = of(
                file.map(named -> target.describedBy(new ConfiguredFile(named.file(), Map.of())))
                        .orElse(target),
                Map.of(),
                source);
        Set<String> overridden = differences(values, stated);
        if (file.isPresent() && !file.get().values().isEmpty()) {
            overridden.addAll(source.settings().keySet()); // The parameters may be in any command.
        }
        return new BuildSettings(
                file.map(named -> target.kind() + ":" + named.path().getFileName())
                        .orElse(""),
                values,
                overridden,
                overridden.stream()
                        .filter(name ->
                                written.containsKey(name) && written.get(name).equals(flags.get(name)))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    public void addTo(ObjectNode facts) {
        ObjectNode json = facts.putObject(Provenance.SETTINGS).put("file", file);
        values.forEach(json.putObject("values")::put);
        overridden.forEach(json.putArray("overridden")::add);
        ofScenario.forEach(json.putArray("ofScenario")::add);
    }

    /** Returns nothing for a run of an older Minos, and for one whose nodes Minos did not start. */
    public static Optional<BuildSettings> in(Provenance run) {
        if (!(run.facts().get(Provenance.SETTINGS) instanceof Map<?, ?> json
                && json.get("values") instanceof Map<?, ?> recorded)) {
            return Optional.empty();
        }
        Map<String, String> values = new TreeMap<>();
        recorded.forEach((name, value) -> values.put(String.valueOf(name), String.valueOf(value)));
        return Optional.of(new BuildSettings(
                Objects.toString(json.get("file"), ""),
                values,
                names(json.get("overridden")),
                names(json.get("ofScenario"))));
    }

    private static Set<String> names(@Nullable Object list) {
        return list instanceof List<?> names
                ? names.stream().map(String::valueOf).collect(Collectors.toSet())
                : Set.of();
    }

    /** Returns the names that only one side has, or for which the recorded value is not the present one. */
    public static Set<String> differences(Map<String, String> recorded, Map<String, String> present) {
        return Stream.concat(recorded.keySet().stream(), present.keySet().stream())
                .filter(name -> !matches(recorded.get(name), present.get(name), SECRET))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns a setting that the run took from the store's description, and that has surely changed there since. */
    public Optional<String> changedIn(Map<String, String> description) {
        return differences(values, description).stream()
                .filter(name -> !overridden.contains(name) && !matches(values.get(name), description.get(name), ".*"))
                .findFirst();
    }

    private static boolean matches(@Nullable String recorded, @Nullable String present, String secret) {
        if (recorded == null || present == null || !MASK.matcher(recorded).find()) {
            return Objects.equals(recorded, present);
        }
        return MASK.matcher(recorded).matches()
                || present.matches(Stream.of(MASK.split(recorded, -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining(secret, "(?s)", "")));
    }
}
