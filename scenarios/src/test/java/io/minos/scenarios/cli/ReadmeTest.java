package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.registry.CheckRegistry;
import io.minos.node.sim.EventLog;
import io.minos.scenarios.catalogue.Catalogue;
import io.minos.scenarios.policy.PolicyFile;
import io.minos.scenarios.scenario.Abort;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.sim.search.MutantSearch;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The README and the pages behind it: their links lead somewhere, and what they list is all there is. Their commands: {@link ManualCommandsTest}. */
class ReadmeTest {
    private static final Path README = Path.of("README.md");
    private static final Path DOCS = Path.of("docs");
    private static final int TWO_SCREENS = 95;
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern ELSEWHERE = Pattern.compile("[a-z]+:.*");
    private static final String SMALL = "name: small\nworkloads: [{kind: register}]\n";

    static List<Path> pages() {
        return Manual.pages();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void every_link_leads_to_a_file_and_a_heading(Path page) {
        List<String> links = LINK.matcher(Manual.prose(page)).results().map(found -> found.group(1)).filter(link -> !ELSEWHERE.matcher(link).matches()).toList();

        assertThat(links).allSatisfy(link -> {
            String[] parts = link.split("#", 2);
            Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
            assertThat(Manual.ROOT.resolve(target)).exists();
            if (parts.length == 2) {
                assertThat(anchors(target)).contains(parts[1]);
            }
        });
    }

    /** As GitHub makes them. */
    private static List<String> anchors(Path page) {
        return HEADING.matcher(Manual.text(page).replaceAll("(?ms)^```.*?^```$", "")).results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-')).toList();
    }

    @Test
    void the_readme_fits_on_two_screens_and_has_every_page_of_the_manual() {
        String readme = Manual.text(README);

        assertThat(readme.lines().count()).isLessThanOrEqualTo(TWO_SCREENS);
        assertThat(pages().stream().filter(page -> page.startsWith(DOCS))).isNotEmpty().allSatisfy(page -> {
            // A folder of the manual has a README of its own, which lists its other pages.
            Path index = page.resolveSibling("README.md");
            boolean inFolder = !page.getParent().equals(DOCS) && !page.equals(index);
            assertThat(inFolder ? Manual.text(index) : readme).contains("(" + (inFolder ? page.getFileName() : page) + ")");
        });
    }

    @Test
    void the_manual_has_every_scenario_check_and_planted_bug() {
        assertThat(Catalogue.names()).isNotEmpty().allSatisfy(name -> assertThat(Manual.text(DOCS.resolve("scenarios.md"))).contains("\n| `" + name + "` |"));
        assertThat(CheckRegistry.names()).isNotEmpty().allSatisfy(name -> assertThat(Manual.text(DOCS.resolve("verdicts.md"))).contains("\n| `" + name + "` |"));
        assertThat(MutantSearch.catalogue()).isNotEmpty().allSatisfy(bug -> assertThat(Manual.text(Path.of("node/mutants/README.md"))).contains("\n| `" + bug.id() + "` |"));
        assertThat(MutantSearch.setAside()).isNotEmpty().doesNotContainAnyElementsOf(MutantSearch.catalogue())
                .allMatch(bug -> Manual.text(Path.of("node/mutants/README.md")).contains("\n| `" + bug.id() + "` |"));
    }

    @Test
    void the_legend_of_simulations_is_the_one_their_logs_begin_with() {
        assertThat(Manual.text(Path.of("scenarios/sim/README.md"))).contains(String.join("\n", EventLog.legend()));
    }

    @Test
    void the_examples_of_scenarios_and_faults_are_some() {
        assertThat(ScenarioFile.parse("scenarios.md", yaml("scenarios.md")).faults()).isNotEmpty();
        assertThat(ScenarioFile.parse("experiments.md", yaml("experiments.md")).experiment().abort()).isNotEqualTo(Abort.NEVER);
        assertThat(ScenarioFile.parse("faults.md", SMALL + yaml("faults.md")).faults()).isNotEmpty();
        assertThat(ScenarioFile.parse("verdicts.md", SMALL + yaml("verdicts.md")).limits()).isNotEmpty();
    }

    @Test
    void the_example_of_a_policy_is_one() {
        assertThat(PolicyFile.parse("gate.md", yaml("gate.md")).waivers()).isNotEmpty();
    }

    private static String yaml(String page) {
        List<String> block = Manual.blocks(DOCS.resolve(page)).stream().filter(found -> found.get(0).equals("```yaml")).findFirst().orElseThrow();
        return String.join("\n", block.subList(1, block.size())) + "\n";
    }
}
