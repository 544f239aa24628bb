package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.scenario.catalogue.Catalogue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Policies pin the digest of a written scenario, so its bytes must stay as they are. {@code -Drewrite=true} writes the
 * golden files, which is right only after a scenario has been added or edited.
 */
class WrittenScenariosTest {
    private static final Path HOME =
            Path.of(System.getProperty("minos.home")).toAbsolutePath().normalize();
    private static final Path GOLDEN = HOME.resolve("scenarios/runner/src/test/resources/io/minos/scenarios/scenario");

    /** The inputs have every key, and some scenarios that a hunt has drawn. */
    @Test
    void every_key_is_written_as_before() throws IOException {
        StringBuilder written = new StringBuilder();
        for (String yaml :
                Files.readString(GOLDEN.resolve("written-inputs.txt")).split("(?m)^---\n", -1)) {
            Scenario scenario = ScenarioFile.parse(HOME.resolve("f.yaml").toString(), yaml);
            written.append(bothForms(scenario));
            String full = ScenarioText.full(scenario);
            assertThat(ScenarioText.full(ScenarioFile.parse("f.yaml", full))).isEqualTo(full);
        }

        assertGolden("written-outputs.txt", written.toString());
    }

    /** Some examples name Python, which the reader looks for. */
    @Test
    @Tag("programs")
    void the_built_in_scenarios_and_the_examples_are_written_as_before() throws IOException {
        StringBuilder digests = new StringBuilder();
        Catalogue.names().forEach(name -> digests.append(digest(name, Catalogue.scenario(name))));
        try (Stream<Path> files = Files.walk(HOME.resolve("examples"))) {
            files.filter(file -> file.toString().endsWith(".yaml")
                            && !file.toString().contains("/target/"))
                    .sorted()
                    .filter(file -> !file.endsWith("ledger.yaml")) // Its workload is a class of the example.
                    .filter(file -> ScenarioFile.text(file).lines().anyMatch(line -> line.startsWith("workloads:")))
                    .forEach(file -> digests.append(digest(HOME.relativize(file).toString(), ScenarioFile.read(file))));
        }

        assertGolden("written-digests.txt", digests.toString());
    }

    @Test
    void a_key_without_a_value_keeps_its_released_meaning() {
        Scenario scenario = ScenarioFile.parse("f.yaml", """
                name: empty-values
                workloads: [{kind: set}]
                storm: {for: 1s, kinds: [{kind: kill, for: }]}
                episodes: [{name: one, steps: [{kind: pause, target: }, {wait: }]}]
                """);

        assertThat(ScenarioText.full(scenario)).contains("{kind: kill, weight: 1}", "{kind: pause}", "{wait: 0s}");
    }

    private static String bothForms(Scenario scenario) {
        return ("--- full\n" + ScenarioText.full(scenario) + "--- brief\n" + ScenarioText.brief(scenario))
                .replace(HOME.toString(), "HOME");
    }

    private static String digest(String name, Scenario scenario) {
        return UUID.nameUUIDFromBytes(bothForms(scenario).getBytes(StandardCharsets.UTF_8)) + " " + name + "\n";
    }

    private static void assertGolden(String file, String content) throws IOException {
        if (Boolean.getBoolean("rewrite")) Files.writeString(GOLDEN.resolve(file), content);
        assertThat(GOLDEN.resolve(file)).hasContent(content);
    }
}
