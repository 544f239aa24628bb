package io.minos.scenarios.runner.internal;

import io.minos.reports.Reports;
import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.scenario.Passwords;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.internal.ConfiguredFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** The scenario in a run's directory: as it was run, after the command line and the plan, and with its seed. */
public final class ScenarioCopy {
    public static final String FILE = "scenario.yaml";
    /** {@code password: x} of YAML and JSON, and {@code requirepass x} of configuration files. */
    private static final Pattern SECRET_SETTING = Pattern.compile(
            "(?i)((?:pass(?:word|wd|phrase)|requirepass|masterauth|secret|token)\"?: ++|(?:password|secret|token)\":"
                    + "|(?:requirepass|masterauth) ++)(?!\\*\\*\\*)(?:\"(?:\\\\.|[^\"\\\\\\n])*+\"|'[^'\\n]*+'|[^\\s,}\"']++)");

    private ScenarioCopy() {}

    /** Masks the passwords in commands and in settings. */
    public static String masked(String text) {
        return SECRET_SETTING.matcher(Passwords.masked(text)).replaceAll("$1***");
    }

    /** Writes it, unless the directory has one or it holds a password: run directories are passed around. */
    public static void write(Path directory, Scenario scenario, long seed) throws IOException {
        write(directory, text(portable(scenario, seed)));
    }

    /** As {@link #write(Path, Scenario, long)}, for the text of a scenario file. */
    public static void write(Path directory, String text) throws IOException {
        if (!Files.exists(directory.resolve(FILE)) && masked(text).equals(text)) {
            Reports.replace(directory.resolve(FILE), text);
        }
    }

    public static String text(Scenario scenario) {
        return ScenarioText.withoutDefaults(scenario).toString();
    }

    /** Returns the scenario with this seed, and with a target that does not depend on the working directory. */
    public static Scenario portable(Scenario scenario, long seed) {
        String[] target = scenario.cluster().target().split(":", 2);
        Scenario.Cluster cluster = scenario.cluster();
        ConfiguredFile named = ConfiguredFile.parse(target[target.length - 1]);
        if (target.length == 2 && new File(named.file()).exists()) {
            String absolute = target[0] + ":" + named.path().toAbsolutePath().normalize() + named.query();
            cluster = Components.changed(cluster, Map.<String, Object>of("target", absolute)::getOrDefault);
        }
        return Components.changed(scenario,
                Map.<String, Object>of("cluster", cluster, "seed", OptionalLong.of(seed))::getOrDefault);
    }
}
