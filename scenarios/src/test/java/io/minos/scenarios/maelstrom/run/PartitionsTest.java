package io.minos.scenarios.maelstrom.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.check.FaultsEffective;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.scenarios.maelstrom.Message;
import io.minos.scenarios.maelstrom.network.Network;
import io.minos.scenarios.maelstrom.network.Traffic;
import io.minos.scenarios.maelstrom.network.Weather;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PartitionsTest {
    private static final List<String> NODES = Plan.numbered(5);

    @Test
    void maelstroms_nemesis_draws_each_of_its_shapes() {
        Random random = new Random(1);
        List<PartitionShape> shapes = Stream.generate(() -> PartitionShape.ofMaelstrom(NODES, random)).limit(40)
                .toList();

        assertThat(shapes).extracting(shape -> shape.name() + " " + shape.ways().size())
                .containsOnly("one 8", "minority-third 8", "majority 12", "majorities-ring 10");
        assertThat(PartitionShape.ofMaelstrom(Plan.numbered(2), random).ways()).hasSize(2);
    }

    @Test
    void a_load_in_which_nodes_talk_and_no_partition_drops_a_message_has_a_fault_without_effect()
            throws InterruptedException {
        Journal journal = new Journal(JsonNodeFactory.instance.objectNode());
        Duration day = Duration.ofDays(1);
        Plan plan = new Plan(List.of("node"), 5, 1, 1, day, day, day, Weather.FAIR, 1, Path.of(""));
        try (var network = new Network(NODES, Weather.FAIR, 1, new Traffic(journal::nanos))) {
            Thread partitions = new Thread(new Partitions(network, plan, journal, new Random(1)));
            partitions.start();
            network.send("n0", new Message("n0", "n1", Message.body("gossip")));
            partitions.interrupt();
            partitions.join();
        }

        assertThat(new FaultsEffective().check(History.of(journal.events()), Budget.unlimited()).reason())
                .contains("has no evidence");
    }
}
