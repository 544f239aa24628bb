package io.minos.scenarios.scenario.catalogue;

import io.minos.format.Typos;
import io.minos.reports.document.Resources;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioValidator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The scenarios that come with Minos, by name. */
public final class Catalogue {
    private static final String SUFFIX = ".yaml";

    private Catalogue() {}

    /** The default first. */
    public static List<String> names() {
        return resource("index").lines().toList();
    }

    /** @throws ScenarioException there is none of this name */
    public static Scenario scenario(String name) {
        if (!names().contains(name)) {
            throw new ScenarioException("there is no scenario " + name + "; there are " + String.join(", ", names()) + ", or give a YAML file" + Typos.hint(name, names()));
        }
        return ScenarioFile.parse(name + SUFFIX, yaml(name));
    }

    /** The file as it is shipped. */
    public static String yaml(String name) {
        return resource(name + SUFFIX);
    }

    /** A file when there is one; otherwise one of the catalogue, by its name or its file's name. */
    public static Scenario find(String fileOrName) {
        Path file = Path.of(fileOrName);
        if (isFile(fileOrName)) {
            return ScenarioFile.read(file);
        }
        String last = file.getFileName() == null ? fileOrName : file.getFileName().toString();
        return scenario(last.endsWith(SUFFIX) ? last.substring(0, last.length() - SUFFIX.length()) : fileOrName);
    }

    /** As {@link #find}, changed, and fit for a run of real processes; a complaint says where in the file. */
    public static Scenario find(String fileOrName, RunOptions overrides) {
        String yaml = text(fileOrName);
        return ScenarioException.located(yaml, () -> ScenarioValidator.checked(new Overrides(overrides).apply(
                Rehearsal.of(written(fileOrName, overrides.set()), overrides),
                ScenarioFile.defaults(fileOrName, yaml).keySet(),
                ScenarioFile.open(fileOrName, yaml, overrides.set()), !isFile(fileOrName)), fileOrName));
    }

    /** As {@link #find(String)}, with these values for those of its parameters that they name. */
    public static Scenario written(String fileOrName, Map<String, String> set) {
        return set.isEmpty() ? find(fileOrName)
                : ScenarioFile.scenario(ScenarioFile.open(fileOrName, text(fileOrName), set));
    }
    /** The text of what {@link #find} finds. */
    public static String text(String fileOrName) {
        return isFile(fileOrName) ? ScenarioFile.text(Path.of(fileOrName)) : yaml(find(fileOrName).name());
    }

    public static boolean isFile(String fileOrName) {
        return Files.isRegularFile(Path.of(fileOrName));
    }

    private static String resource(String name) {
        return Resources.text(Catalogue.class, name);
    }
}
