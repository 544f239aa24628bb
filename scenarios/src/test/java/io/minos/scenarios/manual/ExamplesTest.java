package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.scenarios.campaign.SuiteFile;
import io.minos.scenarios.cli.Main;
import io.minos.scenarios.gate.PolicyFile;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.ScenarioValidator;
import io.minos.scenarios.scenario.plan.Place;
import io.minos.scenarios.scenario.plan.Plan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The files in {@code examples}: what they start exists, and what they say twice is the same. */
class ExamplesTest {
    private static final Path EXAMPLES = Manual.ROOT.resolve("examples");
    private static final CommandLine PARSER = new CommandLine(new Main());
    private static final Pattern COMMAND =
            Pattern.compile("(?:(?<![\\w/])(?:\\./)?minos|args:) ((?:campaign|hunt|merge|run|gate) [^\"|\n]*)");

    private static JsonNode yaml(String file) throws Exception {
        return new YAMLMapper().readTree(EXAMPLES.resolve(file).toFile());
    }

    @Test
    void the_suite_is_one() {
        assertThat(SuiteFile.read(EXAMPLES.resolve("suite.yaml")).runs()).hasSize(40);
        assertThat(SuiteFile.read(EXAMPLES.resolve("ci/pull-request.yaml")).runs())
                .hasSize(2);
    }

    @Test
    void the_policy_demands_the_runs_of_the_suite() {
        Map<String, Integer> planned = SuiteFile.read(EXAMPLES.resolve("suite.yaml")).runs().stream()
                .collect(Collectors.toMap(run -> run.scenario().name(), run -> 1, Integer::sum));

        String policy = ScenarioFile.text(EXAMPLES.resolve("policy.yaml"));
        assertThat(PolicyFile.parse("policy.yaml", policy, check -> false).scenarios())
                .isEqualTo(planned);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "github-actions.yaml",
                "github-verdict.yaml",
                "github-hunt.yaml",
                "gitlab-ci.yml",
                "kubernetes-job.yaml",
                "slurm.sbatch"
            })
    void the_commands_are_understood(String file) throws Exception {
        List<String> commands = COMMAND.matcher(Files.readString(EXAMPLES.resolve(file)))
                .results()
                .map(found -> found.group(1).strip() + (found.group().startsWith("args:") ? " --out verdict" : ""))
                .toList();

        assertThat(commands)
                .isNotEmpty()
                .allSatisfy(command -> assertThat(
                                PARSER.parseArgs(command.split(" ")).hasSubcommand())
                        .isTrue());
    }

    @ParameterizedTest
    @ValueSource(strings = {"consul", "mongodb"})
    void a_real_store_takes_a_scenario_and_an_adapter_of_at_most_60_lines_together(String store) throws Exception {
        Path scenario = EXAMPLES.resolve(store).resolve(store + ".yaml");

        assertThat(ScenarioFile.read(scenario).faults()).isNotEmpty();
        assertThat(scenario.getParent().toFile().list()).containsExactlyInAnyOrder(store + ".yaml", "adapter.py");
        assertThat(Files.readAllLines(scenario).size()
                        + Files.readAllLines(scenario.resolveSibling("adapter.py"))
                                .size())
                .isLessThanOrEqualTo(60);
    }

    @Test
    void the_job_tells_its_pods_how_many_they_are() throws Exception {
        JsonNode job = yaml("kubernetes-job.yaml").path("spec");

        assertThat(job.path("completionMode").asText()).isEqualTo("Indexed");
        assertThat(job.at("/template/spec/containers/0/env/0/name").asText()).isEqualTo("JOB_COMPLETIONS");
        assertThat(job.at("/template/spec/containers/0/env/0/value").asInt())
                .isEqualTo(job.path("completions").asInt())
                .isPositive();
    }

    @Test
    void the_shards_of_the_matrix_are_numbered_from_one() throws Exception {
        JsonNode shards = yaml("github-actions.yaml").at("/jobs/shard/strategy/matrix/shard");

        assertThat(shards).isNotEmpty().extracting(JsonNode::asInt).first().isEqualTo(1);
        assertThat(shards.get(shards.size() - 1).asInt()).isEqualTo(shards.size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "io-points.yaml",
                "crash-before-wal.yaml",
                "crash-in-compaction.yaml",
                "crash-in-defragmentation.yaml",
                "faults.yaml",
                "files.yaml",
                "links.yaml",
                "packets.yaml",
                "operators.yaml",
                "disks.yaml",
                "failpoints.yaml",
                "experiment.yaml",
                "episodes.yaml"
            })
    void a_scenario_is_fit_for_real_nodes_and_is_read_as_it_is_written(String file) {
        Scenario scenario = ScenarioFile.read(EXAMPLES.resolve(file));
        ScenarioValidator.checked(scenario, file);
        Plan.of(scenario, Place.of(scenario.cluster()));

        assertThat(ScenarioFile.parse(file, ScenarioText.full(scenario))).isEqualTo(scenario);
    }
}
