package io.minos.scenarios.scenario;

import io.minos.format.YamlOutput;
import io.minos.reports.Reports;
import io.minos.scenarios.scenario.section.StoreAge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The scenario in a run's directory: as it was run, after the command line and the plan, and with its seed. */
public final class ScenarioCopy {
    public static final String FILE = "scenario.yaml";
    /** The kept state from which the run has started, beside its scenario. */
    public static final String STATE = "start.zip";

    private ScenarioCopy() {}

    /** Writes it, unless the directory has one. */
    public static void write(Path directory, Scenario scenario, long seed) throws IOException {
        if (!Files.exists(directory.resolve(FILE))) {
            write(directory, text(carriedTo(directory, portable(scenario, seed))));
        }
    }

    /** Gives the directory the kept state from which the scenario starts, and returns it as a file there names it. */
    public static Scenario carriedTo(Path directory, Scenario scenario) throws IOException {
        Optional<Path> state = scenario.age().state();
        if (state.isPresent()) link(state.get(), directory.resolve(STATE));
        return besideState(scenario);
    }

    /** Returns the scenario as it is written if its kept state lies beside its file. */
    public static Scenario besideState(Scenario scenario) {
        return scenario.age().state().isEmpty() ? scenario : scenario.withAge(StoreAge.from(Path.of(STATE)));
    }

    /** A state is never changed, so all that name it can share its blocks. */
    private static void link(Path state, Path link) throws IOException {
        if (Files.exists(link) && Files.isSameFile(state, link)) return;
        Files.deleteIfExists(link);
        try {
            Files.createLink(link, state);
        } catch (IOException | UnsupportedOperationException otherFileSystem) {
            Files.copy(state, link);
        }
    }

    /** Makes the aged scenario in a run's directory start from this kept state, which the directory gets too. */
    public static void startFrom(Path directory, Path state) throws IOException {
        link(state, directory.resolve(STATE));
        replaceAge(directory, STATE);
    }

    /** Deletes the kept state in a run's directory, whose scenario then ages its own store. */
    public static void dropState(Path directory) throws IOException {
        if (Files.exists(directory.resolve(STATE))) {
            replaceAge(directory, StoreAge.AGED_IN_RUN.text());
            Files.delete(directory.resolve(STATE));
        }
    }

    private static void replaceAge(Path directory, String value) throws IOException {
        Path file = directory.resolve(FILE);
        if (Files.exists(file)) {
            Reports.replace(
                    file,
                    Files.readString(file)
                            .replaceFirst(
                                    "(?m)^" + StoreAge.FIELD + ": .*$",
                                    StoreAge.FIELD + ": " + YamlOutput.quoted(value)));
        }
    }

    /** As {@link #write(Path, Scenario, long)}, for the text of a scenario file. */
    public static void write(Path directory, String text) throws IOException {
        if (!Files.exists(directory.resolve(FILE))) {
            Reports.replace(directory.resolve(FILE), text);
        }
    }

    public static String text(Scenario scenario) {
        return ScenarioText.brief(scenario);
    }

    /** Returns the scenario with this seed, and with a target that does not depend on the working directory. */
    public static Scenario portable(Scenario scenario, long seed) {
        Scenario.Cluster cluster = Components.changed(
                scenario.cluster(),
                Map.<String, Object>of("target", scenario.cluster().target().absolute())::getOrDefault);
        return Components.changed(
                scenario, Map.<String, Object>of("cluster", cluster, "seed", OptionalLong.of(seed))::getOrDefault);
    }
}
