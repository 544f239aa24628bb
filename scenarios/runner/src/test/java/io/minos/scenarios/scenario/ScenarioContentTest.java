package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.plan.Plan;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScenarioContentTest {
    private static final Scenario KILLS = Catalogue.scenario("kills");
    private static final String CONTENT = ScenarioContent.of(KILLS, KILLS);

    private static Scenario on(String target, int nodes) {
        return new Overrides(RunOptions.NONE
                        .with(RunOption.TARGET, target)
                        .with(RunOption.NODES, nodes)
                        .with(RunOption.TIME_LIMIT, Duration.ofSeconds(7))
                        .with(RunOption.RATE, 50.0)
                        .with(RunOption.CONCURRENCY, 2))
                .apply(KILLS);
    }

    private static String contentOf(String yaml) {
        Scenario scenario = ScenarioFile.parse("file", yaml);
        return ScenarioContent.of(scenario, scenario);
    }

    @Test
    void target_length_rate_more_nodes_and_an_upgrade_leave_the_scenario_the_same() {
        assertThat(ScenarioContent.of(KILLS, Upgrades.over(on("etcd", 5), List.of("etcd:new"))))
                .isEqualTo(CONTENT);
    }

    @Test
    void a_copy_with_another_name_and_comments_is_the_same_scenario() {
        assertThat(contentOf("# mine\nseed: 3\n" + Catalogue.yaml("kills").replace("name: kills", "name: mine")))
                .isEqualTo(CONTENT);
    }

    @Test
    void fewer_nodes_other_workloads_skipped_faults_and_an_edited_file_make_another_scenario() {
        Endpoints endpoints = Endpoints.parse("http://a:1,http://b:1,http://c:1");
        Scenario attached =
                Plan.of(on(endpoints.target().toString(), 3), endpoints, false).scenario();

        assertThat(List.of(
                        ScenarioContent.of(KILLS, on("etcd", 1)),
                        ScenarioContent.of(
                                KILLS, KILLS.with(ScenarioFile.workloads("--workload", List.of("register")))),
                        ScenarioContent.of(KILLS, attached),
                        contentOf(Catalogue.yaml("kills").replace("for: 3s", "for: 1ms")),
                        contentOf(Catalogue.yaml("kills") + "checks: [set]\n")))
                .doesNotContain(CONTENT);
    }

    /** Policies pin the digest of this text. */
    @Test
    void the_canonical_text_of_a_file_does_not_change() {
        assertThat(contentOf("name: a\nworkloads: [{kind: set}]\nfaults: [{kind: kill, at: 1s, for: 2s}]"))
                .isEqualTo("""
                name: scenario
                description: ""
                cluster: {target: any, nodes: 3, disk: 1024MiB}
                workloads:
                  - {kind: set, share: 2, elementsPerSet: 300}
                duration: 30s
                rate: 200
                concurrency: 6
                timeout: 3s
                compactEvery: 0s
                faults:
                  - {kind: kill, target: random, at: 1s, for: 2s}
                """);
    }

    @Test
    void a_run_ends_on_the_last_program_that_all_nodes_keep_until_the_load_ends() {
        String file = "name: a\nduration: 30s\nworkloads: [{kind: set}]\ncluster: {target: etcd}\nfaults:\n"
                + "  - {kind: upgrade, at: 1s, parameters: {to: 'etcd:new'}, %s}";

        assertThat(Upgrades.finalTargets(Upgrades.over(KILLS, List.of("etcd:a", "etcd:b"))))
                .containsExactly("etcd:b");
        assertThat(Upgrades.finalTargets(ScenarioFile.parse("file", file.formatted("for: 10s"))))
                .containsExactly("etcd");
        assertThat(Upgrades.finalTargets(ScenarioFile.parse("file", file.formatted("target: n1"))))
                .containsExactly("etcd", "etcd:new");
        assertThat(Upgrades.finalTargets(ScenarioFile.parse("file", file.formatted("target: leader"))))
                .containsExactly("etcd", "etcd:new");
    }
}
