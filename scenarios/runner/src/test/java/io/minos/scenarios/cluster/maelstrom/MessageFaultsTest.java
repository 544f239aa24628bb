package io.minos.scenarios.cluster.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Event;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Messages;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.fault.ActiveFault;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ordinary nemesis on the network in memory. */
class MessageFaultsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    private final Network network = new Network(NODES, Weather.FAIR, 1, new Traffic(System::nanoTime));
    private final List<String> arrived = new CopyOnWriteArrayList<>();
    private final Nemesis nemesis = new Nemesis(
            Capabilities.of(new Nodes() {
                        @Override
                        public List<String> nodes() {
                            return NODES;
                        }

                        @Override
                        public boolean answers(String node, Duration deadline) {
                            return true;
                        }
                    })
                    .with(Messages.class, network.faults()),
            (process, node, type, f, value, error, facts) ->
                    new Event(0, 0, process, node, type, f, value, error, facts),
            new Random(1));

    @BeforeEach
    void joinParties() {
        List.of("n1", "n2", "n3", "lin-kv")
                .forEach(name -> network.join(name, message -> arrived.add(message.src() + ">" + name)));
    }

    @AfterEach
    void closeNetwork() {
        network.close();
    }

    private void send(String... links) {
        for (String link : links) {
            String[] ends = link.split(">", -1);
            network.send(ends[0], new Message(ends[0], ends[1], Message.body("gossip")));
        }
    }

    private static FaultSpec ofN1(String kind) {
        return FaultSpec.of(FaultKind.parse(kind), new Target.Named(List.of("n1")));
    }

    @ParameterizedTest
    @CsvSource({
        "partition,         ,        ,   n2>n3 c0>n1 n1>lin-kv",
        "partition-one-way, ,        ,   n2>n1 n2>n3 c0>n1 n1>lin-kv",
        "client-partition,  ,        ,   n1>n2 n2>n1 n2>n3 n1>lin-kv",
        "loss,              rate,    1,  n2>n3 c0>n1 n1>lin-kv",
        "duplicate,         rate,    1,  n1>n2 n1>n2 n2>n1 n2>n1 n2>n3 c0>n1 n1>lin-kv",
        "latency,           latency, 600s, n2>n3 c0>n1 n1>lin-kv",
    })
    void a_fault_hits_its_links_alone_and_only_until_it_is_healed(
            String kind, String parameter, String value, String expected) {
        String[] links = {"n1>n2", "n2>n1", "n2>n3", "c0>n1", "n1>lin-kv"};
        ActiveFault fault =
                nemesis.inject(parameter == null ? ofN1(kind) : ofN1(kind).with(parameter, value));
        send(links);
        nemesis.heal(fault);

        assertThat(String.join(" ", arrived)).isEqualTo(expected);
        assertThat(fault.effective()).isTrue();

        arrived.clear();
        send(links);
        assertThat(arrived).containsExactly(links);
    }

    @ParameterizedTest
    @CsvSource({"response-loss, , ", "client-latency, latency, 600s"})
    void a_fault_of_responses_lets_the_requests_pass(String kind, String parameter, String value) {
        network.join("c0", message -> arrived.add(message.src() + ">c0"));
        ActiveFault fault =
                nemesis.inject(parameter == null ? ofN1(kind) : ofN1(kind).with(parameter, value));
        send("c0>n1", "n1>c0", "n2>c0", "n1>n2");
        nemesis.heal(fault);

        assertThat(arrived).containsExactly("c0>n1", "n2>c0", "n1>n2");
        assertThat(fault.effective()).isTrue();
    }

    @Test
    void a_fault_has_no_evidence_if_another_dropped_all_that_it_would_have_hit() {
        ActiveFault duplicate = nemesis.inject(ofN1("duplicate").with("rate", "1"));
        nemesis.inject(ofN1("partition"));
        send("n1>n2");
        Thread.currentThread().interrupt(); // as at an abort, the heal then does not wait for a first message
        nemesis.heal(duplicate);
        Thread.interrupted();

        assertThat(duplicate.effective()).isFalse();
    }
}
