package io.minos.scenarios.cluster.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.scenario.maelstrom.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkTest {
    @Test
    void every_message_gets_an_id_that_is_unique_in_the_cluster() {
        List<String> lines = new ArrayList<>();
        try (var network = new Network(List.of("n0", "n1"), Weather.FAIR, 1, new Traffic(System::nanoTime))) {
            network.join("n0", message -> lines.add(message.line()));
            network.join("n1", message -> lines.add(message.line()));
            network.send("c0", new Message("c0", "n0", Message.body("a")));
            network.send("n0", new Message("n0", "n1", Message.body("b")));
        }

        assertThat(lines)
                .extracting(line -> line.substring(0, line.indexOf(',')))
                .containsExactly("{\"id\":0", "{\"id\":1");
    }

    @Test
    void maelstroms_latency_delays_services_and_not_clients() {
        List<String> arrived = new ArrayList<>();
        Weather slow = new Weather(Duration.ofDays(1), 0, 0, LatencyDistribution.CONSTANT, true);
        try (var network = new Network(List.of("n0", "n1"), slow, 1, new Traffic(System::nanoTime))) {
            for (String party : List.of("n1", "lin-kv", "c0")) {
                network.join(party, message -> arrived.add(message.dest()));
                network.send("n0", new Message("n0", party, Message.body("a")));
            }
        }

        assertThat(arrived).containsExactly("c0");
    }

    @ParameterizedTest
    @CsvSource({"CONSTANT, 1", "UNIFORM, 2", "EXPONENTIAL, 7.6"})
    void latencies_have_the_mean_that_was_asked_for(LatencyDistribution distribution, double highest) {
        var drawn = IntStream.range(0, 1000)
                .mapToDouble(i -> distribution.draw((i + 0.5) / 1000))
                .summaryStatistics();

        assertThat(drawn.getAverage()).isBetween(0.99, 1.01);
        assertThat(drawn.getMax()).isBetween(highest - 0.01, highest + 0.01);
    }
}
