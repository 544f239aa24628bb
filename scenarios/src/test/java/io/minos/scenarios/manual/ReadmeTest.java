package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.registry.CheckRegistry;
import io.minos.scenarios.gate.PolicyFile;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.section.Abort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The manual is short, its lists are complete, and its examples parse. */
class ReadmeTest {
    private static final Path README = Path.of("README.md");
    private static final Path DOCS = Path.of("docs");
    private static final Path ARCHITECTURE = DOCS.resolve("ARCHITECTURE.md");
    /** A class in backticks, perhaps after its package or directory, and before a member or {@code .java}. */
    private static final Pattern CLASS =
            Pattern.compile("`(?:[^`\\s]*[a-z][./])??([A-Z]+[a-z0-9]\\w*)(?:\\.java|\\.(\\w+)(?:\\(\\))?)?`");
    /** These belong to libraries. */
    private static final Set<String> OTHER_NAMES = Set.of("Optional", "ServiceLoader", "ObjectMapper");
    private static final int TWO_SCREENS = 95;
    private static final String SMALL = "name: small\nworkloads: [{kind: register}]\n";

    @Test
    void the_readme_fits_on_two_screens_and_has_every_page_of_the_manual() {
        String readme = Manual.text(README);

        assertThat(readme.lines().count()).isLessThanOrEqualTo(TWO_SCREENS);
        assertThat(Manual.pages().stream().filter(page -> page.startsWith(DOCS))).isNotEmpty().allSatisfy(page -> {
            // A folder's pages are listed by its README, or else by the page that has the folder's name.
            Path own = page.resolveSibling("README.md");
            Path index = Files.exists(Manual.ROOT.resolve(own)) ? own : Path.of(page.getParent() + ".md");
            boolean inFolder = !page.getParent().equals(DOCS) && !page.equals(index);
            assertThat(inFolder ? Manual.text(index) : readme)
                    .contains("(" + (inFolder ? index.getParent().relativize(page) : page) + ")");
        });
    }

    /** {@code .ci/run} executes this block. */
    @Test
    void the_first_block_runs_and_tests_a_clone() {
        assertThat(Manual.commands().stream().filter(command -> command.page().equals(README)).map(Manual.Command::text))
                .startsWith("./minos run", "./minos test");
    }

    @Test
    void the_manual_has_every_scenario_and_check() {
        String checks = Manual.text(DOCS.resolve("reference/checks.md")).split("\n## ", 2)[0];

        assertThat(Catalogue.names()).isNotEmpty().allSatisfy(name -> assertThat(Manual.text(DOCS.resolve("reference/scenario.md"))).contains("`" + name + "`"));
        assertThat(CheckRegistry.names()).isNotEmpty().allSatisfy(name -> assertThat(checks).contains("`" + name + "`"));
    }

    @Test
    void the_classes_that_the_pages_for_contributors_name_exist() {
        Map<String, List<Path>> sources = Manual.files().stream()
                .filter(file -> file.toString().endsWith(".java"))
                .collect(Collectors.groupingBy(file -> file.getFileName().toString().replace(".java", "")));
        List<Path> pages = Manual.pages().stream()
                .filter(page -> page.toString().matches("(.*/)?(README|CONTRIBUTING|ARCHITECTURE)\\.md")).toList();

        assertThat(pages).contains(ARCHITECTURE);
        assertThat(pages.stream().flatMap(page -> CLASS.matcher(Manual.text(page)).results()
                .filter(name -> !OTHER_NAMES.contains(name.group(1)))
                .filter(name -> sources.getOrDefault(name.group(1), List.of()).stream()
                        .noneMatch(file -> name.group(2) == null || Manual.text(file).contains(name.group(2))))
                .map(name -> page + ": " + name.group()))).as("names without a source file, or not in it").isEmpty();
    }

    @Test
    void the_examples_of_scenarios_and_faults_are_some() {
        assertThat(ScenarioFile.parse("scenario.md", yaml("reference/scenario.md")).faults()).isNotEmpty();
        assertThat(ScenarioFile.parse("experiments.md", yaml("experiments.md")).experiment().abort()).isNotEqualTo(Abort.NEVER);
        assertThat(ScenarioFile.parse("overload.md", SMALL + yaml("overload.md")).openLoop()).isTrue();
        assertThat(ScenarioFile.parse("faults.md", SMALL + yaml("faults.md")).faults()).isNotEmpty();
        assertThat(ScenarioFile.parse("service.md", SMALL + yaml("reference/service.md")).limits()).isNotEmpty();
    }

    @Test
    void the_example_of_a_policy_is_one() {
        assertThat(PolicyFile.parse("policy.md", yaml("reference/policy.md"), check -> false).waivers()).isNotEmpty();
    }

    private static String yaml(String page) {
        List<String> block = Manual.blocks(DOCS.resolve(page)).stream().filter(found -> found.get(0).equals("```yaml")).findFirst().orElseThrow();
        return String.join("\n", block.subList(1, block.size())) + "\n";
    }
}
