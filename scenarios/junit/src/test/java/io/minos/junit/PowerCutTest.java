package io.minos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.fault.FaultKind;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A cluster of the test's own, prepared for a fault that the test has declared. */
@Timeout(180)
class PowerCutTest {
    @RegisterExtension
    final MinosCluster cluster = MinosCluster.of(1).faults("power-cut");

    @BeforeAll
    static void this_machine_can_cut_the_power() {
        assumeTrue(FaultKind.POWER_CUT.missing().isEmpty(), "this machine cannot make disks that lose power");
    }

    @Test
    void an_acknowledged_write_outlasts_a_power_cut(StoreClient client, Nemesis nemesis) {
        client.put("k", "before");

        nemesis.inject("power-cut", "n1").close();

        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .ignoreException(CallFailedException.class)
                .untilAsserted(() -> assertThat(client.get("k")).contains("before"));
        assertThatThrownBy(() -> nemesis.inject("member-add-learner", "n1"))
                .isInstanceOf(MinosException.class)
                .hasMessageContaining("add .faults(\"member-add-learner\")");
    }
}
