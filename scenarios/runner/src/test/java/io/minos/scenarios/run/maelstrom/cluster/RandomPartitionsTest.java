package io.minos.scenarios.run.maelstrom.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.network.Way;
import io.minos.scenarios.cluster.maelstrom.Network;
import io.minos.scenarios.cluster.maelstrom.Traffic;
import io.minos.scenarios.cluster.maelstrom.Weather;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RandomPartitionsTest {
    private static final List<String> NODES = MaelstromProgram.numbered(0, 5);
    private static final RandomPartitions PARTITIONS = new RandomPartitions(Duration.ofSeconds(10), true);
    private static final List<FaultSpec> SCHEDULE = PARTITIONS.schedule(1);

    private final Network network = new Network(NODES, Weather.FAIR, 1, new Traffic(System::nanoTime));
    private final List<FaultSpec> injected = new ArrayList<>();
    private final Faults faults = PARTITIONS.aim(
            new Faults() {
                @Override
                public boolean hasTarget(FaultSpec spec) {
                    return true;
                }

                @Override
                public Injected inject(FaultSpec spec) {
                    injected.add(spec);
                    return null;
                }

                @Override
                public void observe() {}

                @Override
                public void healAll() {}
            },
            NODES,
            network,
            new Random(1));

    @AfterEach
    void closeNetwork() {
        network.close();
    }

    private static List<Way> ways(FaultSpec shape) {
        return shape.ways(NODES, shape.target().named().toList());
    }

    private void gossip() {
        network.send("n0", new Message("n0", "n1", Message.body("gossip")));
    }

    @Test
    void maelstroms_nemesis_draws_each_of_its_shapes() {
        Random random = new Random(1);

        assertThat(Stream.generate(() -> PARTITIONS.draw(NODES, random)).limit(40))
                .extracting(shape -> shape.kind().text() + " " + ways(shape).size())
                .containsOnly("partition 8", "partition 12", "partition-one-way 10");
    }

    @Test
    void the_seed_decides_the_times_and_the_first_partition_starts_with_the_load() {
        assertThat(SCHEDULE).isEqualTo(PARTITIONS.schedule(1)).isNotEqualTo(PARTITIONS.schedule(2));
        assertThat(SCHEDULE.get(0).trigger().first()).isZero();
    }

    @Test
    void each_partition_waits_for_a_message_and_cuts_its_link() {
        for (int i = 0; i < 30; i++) {
            assertThat(faults.hasTarget(SCHEDULE.get(0))).isFalse();
            gossip();
            assertThat(faults.hasTarget(SCHEDULE.get(0))).isTrue();
            faults.inject(SCHEDULE.get(0));
        }

        assertThat(injected).hasSize(30).allMatch(shape -> ways(shape).contains(new Way("n0", "n1")));
        assertThat(faults.missed(SCHEDULE)).isEmpty();
    }

    @Test
    void a_load_without_a_partition_counts_against_the_run_only_if_the_nodes_talked() {
        assertThat(faults.hasTarget(SCHEDULE.get(0))).isFalse();
        assertThat(faults.missed(SCHEDULE)).isEmpty();

        gossip();

        assertThat(faults.missed(SCHEDULE)).hasSize(1);
    }

    @Test
    void a_message_that_no_partition_followed_arrives_at_the_heal() {
        List<Message> arrived = new ArrayList<>();
        network.join("n1", arrived::add);
        faults.hasTarget(SCHEDULE.get(0));
        gossip();
        assertThat(arrived).isEmpty();

        faults.healAll();

        assertThat(arrived).hasSize(1);
    }
}
