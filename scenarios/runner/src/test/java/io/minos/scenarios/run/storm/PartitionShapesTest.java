package io.minos.scenarios.run.storm;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PartitionShapesTest {
    private static Stream<String> shapes(String... nodes) {
        var dice = new SplittableRandom(1);
        FaultSpec partition = FaultSpec.of(FaultKind.PARTITION, Target.parse("n1"));
        return Stream.generate(() -> PartitionShapes.shaped(partition, List.of(nodes), dice))
                .limit(50)
                .map(fault -> fault.parameters()
                        .getOrDefault(
                                "links", String.join(" ", fault.target().named().toList())));
    }

    @Test
    void three_nodes_get_a_bridge() {
        assertThat(shapes("n1", "n2", "n3")).containsOnly("n1-n2");
    }

    @Test
    void five_nodes_get_a_bridge_a_ring_and_a_leader_with_one_follower() {
        assertThat(shapes("n1", "n2", "n3", "n4", "n5"))
                .containsOnly("n1-n3,n1-n4,n2-n3,n2-n4", "n1-n3,n1-n4,n2-n4,n2-n5,n3-n5", "n1 n2");
    }
}
