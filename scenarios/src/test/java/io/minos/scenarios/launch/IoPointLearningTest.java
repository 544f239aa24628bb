package io.minos.scenarios.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.IoPoints;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.cli.common.CommandLineEnvironment;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.plan.Lack;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.plan.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IoPointLearningTest {
    private static final Scenario ETCD = ScenarioFile.parse(
            "etcd.yaml",
            "name: etcd\ncluster: {target: etcd, nodes: 1}\nworkloads: [{kind: register}]\nduration: 10s\n");
    private static final Offer WITHOUT_OPERATORS = new Offer() {
        @Override
        public Optional<Lack> lacks(FaultKind kind) {
            return kind == FaultKind.IO_POINT ? Optional.empty() : Lack.byNature("needs etcd's maintenance API");
        }
    };

    /** HuntCommandTest learns from a real store. */
    @Test
    void points_that_were_learned_are_not_learned_again(@TempDir Path directory) throws IOException {
        var learned = new IoPoints(List.of(new IoPoints.Point(IoActivity.DEFRAGMENTATION, "rename", "db.tmp.*", 1)));
        learned.write(directory.resolve(IoPointLearning.FILE));

        assertThat(IoPointLearning.table(IoPointLearning.cached(CommandLineEnvironment.INSTANCE, ETCD, directory)))
                .containsPattern("defragmentation +rename +1 +db.tmp.\\*");
        assertThat(directory.resolve(IoPointLearning.RUN)).doesNotExist();
    }

    @Test
    @Tag("programs")
    void the_run_is_checked_only_for_what_the_store_guarantees() {
        StoreRuns.assumeInstalled("redis-server");
        Scenario redis = ScenarioFile.parse(
                "redis.yaml", "name: redis\ncluster: {target: redis}\nworkloads: [{kind: register}]\nduration: 10s\n");

        assertThat(IoPointLearning.scenario(IoPointLearning.configured(redis), "n1", WITHOUT_OPERATORS)
                        .promises())
                .matches(promises -> promises.stated() && !promises.durable());
    }

    @Test
    void only_the_activities_that_a_store_has_are_recorded() {
        assertThat(IoPointLearning.scenario(ETCD, "n1", WITHOUT_OPERATORS).faults())
                .extracting(fault -> fault.parameters().get("during"))
                .containsExactly("load", "start");
    }

    @Test
    void a_point_in_an_activity_that_the_store_lacks_is_refused() {
        Scenario scenario = ETCD.withFaults(IoPointLearning.scenario(ETCD, "n1", WITHOUT_OPERATORS).faults().stream()
                .map(fault -> fault.with("during", "compaction"))
                .toList());

        assertThatThrownBy(() -> Plan.of(scenario, WITHOUT_OPERATORS))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("this io-point includes compact, which needs etcd's maintenance API");
    }
}
