package io.minos.scenarios.identity.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.scenarios.store.internal.FileCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a file in a program's directory is. A file with an unfamiliar name is data, and belongs to the build. */
enum FileKind {
    CODE, CONFIGURATION, DATA,
    /** Logs, reports, documents, and the scenarios, suites, policies, baselines and schemas of Minos. */
    UNRELATED;

    private static final Pattern SCRIPT = Pattern.compile(".*\\.((ba)?sh|py[cz]?|[cm]?[jt]s|[jt]sx|rb|p[lm]|php|lua)");
    private static final Pattern COMPILED = Pattern.compile(".*\\.(class|jar|so(\\.[\\d.]+)?|node|wasm|dll|beam)");
    private static final Pattern SETTINGS =
            Pattern.compile(".*\\.(conf|config|cfg|cnf|ini|json[5c]?|properties|toml|ya?ml|xml"
                    + "|env|hcl|pth)|\\.env\\..*");
    private static final Pattern OUTPUT = Pattern.compile("(?i).*\\.(log(\\.\\d+)?|out|err|pid|tmp|swp|md|html"
            + "|sarif|png|svg)|classpath-[0-9a-f]{8}\\.jar|\\.coverage|\\.git|minos-[a-z]+\\.schema\\.json"
            + "|(.*[-_.])?(out|output|log)\\.txt|(gate|compare|TEST-.*)\\.(json|xml)"
            + "|(.*[-_.])?(reports?|results?|summary|junit|coverage)([-_.].*)?\\.(json|xml|txt)");
    private static final Pattern POLICY_FIELD = Pattern.compile("scenarios|targets|maxAge|minDuration|checks|proved"
            + "|coverage|hunt|assertions|operations|faults|leaderChanges|unknown|lostWrites|limits|performance|bugs"
            + "|waivers|accepted");
    private static final int YAML_BYTES_MAX = 1 << 20;
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final FileCache<Boolean> OF_MINOS = new FileCache<>();

    static FileKind of(Path file) {
        String name = BuildFile.nameOf(file);
        if (OUTPUT.matcher(name).matches() || ((name.endsWith(".yaml") || name.endsWith(".yml"))
                && OF_MINOS.get(file, () -> Optional.of(isOfMinos(file))).orElse(false))) {
            return UNRELATED;
        } else if (isScript(name) || COMPILED.matcher(name).matches()) {
            return CODE;
        } else if (SETTINGS.matcher(name).matches()) {
            return CONFIGURATION;
        }
        return !name.contains(".") && Files.isExecutable(file) ? CODE : DATA;
    }

    static boolean isScript(String name) {
        return SCRIPT.matcher(name).matches();
    }

    private static boolean isOfMinos(Path file) {
        try {
            if (Files.size(file) > YAML_BYTES_MAX) {
                return false;
            }
            JsonNode top = YAML.readTree(file.toFile());
            return top.isMissingNode() || Stream.of("workloads", "scenarios", "episodes").anyMatch(top::has)
                    || (top.path("faults").isArray() && top.has("duration"))
                    || Stream.of("adapter", "maelstrom", "compose", "attach", "target")
                            .anyMatch(top.path("cluster")::has)
                    || (top.isObject() && top.properties().stream()
                            .allMatch(each -> POLICY_FIELD.matcher(each.getKey()).matches()));
        } catch (IOException other) {
            return false;
        }
    }
}
