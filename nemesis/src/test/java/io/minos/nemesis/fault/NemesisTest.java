package io.minos.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.disk.fault.DiskFull;
import io.minos.nemesis.fault.Evidence.Weight;
import io.minos.nemesis.network.Fabric;
import io.minos.nemesis.network.NodeAddress;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.Signal;
import io.minos.nemesis.testkit.EmbeddedToxiproxy;
import io.minos.nemesis.testkit.FakeCluster;
import io.minos.nemesis.testkit.IdleToxiproxy;
import io.minos.nemesis.testkit.ListRecorder;
import io.minos.nemesis.testkit.Prerequisites;
import io.minos.nemesis.testkit.TcpClient;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Faults on real processes and real connections, their evidence, and what is written down of them. */
@Timeout(120)
@Execution(ExecutionMode.CONCURRENT)
final class NemesisTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final long SEED = 7;

    private final ListRecorder history = new ListRecorder();
    private FakeCluster cluster;
    private EmbeddedToxiproxy toxiproxy;
    private Fabric fabric;
    private NodeDisks disks;
    private Nemesis nemesis;

    @TempDir
    Path directory;

    @BeforeEach
    void open() throws Exception {
        use(new FakeCluster(NODES));
    }

    private void use(FakeCluster next) throws Exception {
        if (cluster != null) {
            close();
        }
        cluster = next;
        toxiproxy = new EmbeddedToxiproxy(SEED);
        fabric = Fabric.external(toxiproxy.uri(), addresses(), cluster::pids);
        disks = NodeDisks.open(directory, NODES, 2 << 20);
        nemesis = new Nemesis(cluster.capabilities(fabric).with(NodeDisks.class, disks), history, new SplittableRandom(SEED));
    }

    private List<NodeAddress> addresses() {
        return NODES.stream().map(name -> new NodeAddress(name, cluster.address(name), cluster.address(name))).toList();
    }

    @AfterEach
    void close() throws Exception {
        try {
            nemesis.healAll();
        } finally {
            fabric.close();
            toxiproxy.close();
            cluster.close();
            disks.close();
        }
    }

    private static FaultSpec spec(FaultKind kind, String target) {
        return FaultSpec.of(kind, Target.parse(target));
    }

    private static List<String> details(ActiveFault fault, Weight weight) {
        return fault.evidence().stream().filter(one -> one.weight() == weight).map(Evidence::detail).toList();
    }

    private static List<String> whats(ActiveFault fault, Weight weight) {
        return fault.evidence().stream().filter(one -> one.weight() == weight).map(Evidence::what).toList();
    }

    private static List<String> probes(ActiveFault fault) {
        return details(fault, Weight.FOR).stream().filter(detail -> detail.contains("probe")).toList();
    }

    @Test
    void a_heal_leaves_a_node_down_until_the_last_fault_that_has_it_down_is_healed() {
        ActiveFault first = nemesis.inject(spec(FaultKind.KILL, "n1,n2"));
        ActiveFault second = nemesis.inject(spec(FaultKind.KILL, "n2"));

        nemesis.heal(first);

        assertThat(first.healed()).isTrue();
        assertThat(cluster.pid("n1")).isPresent();
        assertThat(cluster.pid("n2")).isEmpty();
        nemesis.heal(second);
        assertThat(cluster.pid("n2")).isPresent();
    }

    @Test
    void a_brief_partition_is_probed_while_the_schedule_goes_on() throws Exception {
        ActiveFault fault = nemesis.inject(new FaultSpec(FaultKind.CLIENT_PARTITION, Target.parse("n1"), Map.of(),
                new Trigger.After(Duration.ZERO), Duration.ofMillis(30)));
        assertThat(probes(fault)).isEmpty();

        try (var client = new Socket()) {
            client.connect(fabric.clientProxy("n1"));
            client.getOutputStream().write(1);
            nemesis.heal(fault);
        }

        assertThat(probes(fault)).hasSize(1);
        assertThat(fault.effective()).isTrue();
    }

    // What is written down

    @Test
    void a_pause_is_five_events_of_the_nemesis_with_the_shapes_of_the_history() {
        ActiveFault fault = nemesis.inject(spec(FaultKind.PAUSE, "n2"));
        nemesis.heal(fault);
        assertThat(history.events()).extracting(Event::f).containsExactly(F.FAULT_INJECT, F.FAULT_HIT, F.FAULT_ACTIVE, F.FAULT_HEAL, F.FAULT_HEALED);
        assertThat(history.events()).allMatch(event -> event.process().equals(Event.NEMESIS) && event.type() == Event.Type.INFO && event.node() == null);
        assertThat(history.events().get(0).value()).hasToString("{\"id\":\"f1\",\"kind\":\"pause\",\"target\":[\"n2\"],\"parameters\":{},\"traits\":[\"stalls\"]}");
        JsonNode active = history.last(F.FAULT_ACTIVE).value();
        assertThat(active.path("id").textValue()).isEqualTo("f1");
        assertThat(active.path("evidence").path(0).path("what").textValue()).isEqualTo("process-state");
        assertThat(active.path("evidence").path(0).path("detail").textValue()).contains("is in state T");
        assertThat(history.events().get(3).value()).hasToString("{\"id\":\"f1\"}");
        assertThat(history.last(F.FAULT_HEALED).value().path("effective").booleanValue()).isTrue();
        assertThat(fault.healed()).isTrue();
        assertThat(fault.describe()).isEqualTo("pause of n2");
    }

    @Test
    void healing_twice_heals_once() {
        ActiveFault fault = nemesis.inject(spec(FaultKind.PAUSE, "n2"));
        nemesis.heal(fault);
        nemesis.heal(fault);
        nemesis.healAll();
        assertThat(history.events()).hasSize(5);
    }

    @Test
    void without_a_leader_a_fault_of_the_leader_is_recorded_as_ineffective_and_the_run_goes_on() {
        cluster.lead(null);
        ActiveFault fault = nemesis.inject(spec(FaultKind.KILL, "leader"));
        assertThat(fault.effective()).isFalse();
        assertThat(fault.targets()).isEmpty();
        assertThat(details(fault, Weight.AGAINST)).containsExactly("no target: no node says that it leads");
        nemesis.heal(fault);
        assertThat(history.last(F.FAULT_HEALED).value().path("effective").booleanValue()).isFalse();
    }

    @Test
    void heal_all_heals_the_others_when_one_cannot_be_and_works_in_an_interrupted_thread() throws Exception {
        use(new FakeCluster(NODES) {
            @Override
            public void start(String node) throws IOException {
                throw new IOException(node + " will not start");
            }
        });
        ActiveFault kill = nemesis.inject(spec(FaultKind.KILL, "n1"));
        ActiveFault pause = nemesis.inject(spec(FaultKind.PAUSE, "n2"));
        Thread.currentThread().interrupt();
        nemesis.healAll();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(ProcFs.state(cluster.node("n2").pid())).hasValueSatisfying(state -> assertThat(state).isNotEqualTo('T'));
        assertThat(pause.healed()).isTrue();
        assertThat(kill.healed()).isTrue();
        assertThat(kill.effective()).as("it was killed all the same").isTrue();
        assertThat(details(kill, Weight.NOTE)).contains("heal: n1 will not start");
    }

    // Processes

    @Test
    void a_pause_stops_the_process_and_its_heal_continues_it() {
        ActiveFault fault = nemesis.inject(spec(FaultKind.PAUSE, "leader"));
        assertThat(fault.targets()).containsExactly("n1");
        assertThat(ProcFs.state(cluster.node("n1").pid())).hasValue('T');
        assertThat(whats(fault, Weight.FOR)).containsExactly("process-state", "answer");
        nemesis.heal(fault);
        assertThat(cluster.answers("n1", Duration.ofSeconds(20))).isTrue();
        assertThat(fault.effective()).isTrue();
    }

    @Test
    void a_pause_of_another_process_than_the_node_is_not_effective() throws Exception {
        use(new FakeCluster(NODES) {
            @Override
            public OptionalLong pid(String node) {
                return super.pid("n3");
            }
        });
        ActiveFault fault = nemesis.inject(spec(FaultKind.PAUSE, "n2"));
        nemesis.heal(fault);
        assertThat(fault.effective()).isFalse();
        assertThat(details(fault, Weight.AGAINST)).containsExactly("n2 still answers");
    }

    @Test
    void a_pause_that_someone_ends_early_is_not_effective() throws Exception {
        ActiveFault fault = nemesis.inject(spec(FaultKind.PAUSE, "n2"));
        Signal.CONT.send(cluster.node("n2").pid());
        assertThat(Deadline.await(Duration.ofSeconds(20), () -> cluster.answers("n2", Duration.ofSeconds(1)))).isTrue();
        nemesis.observe();
        assertThat(fault.effective()).isFalse();
    }

    @Test
    void a_kill_ends_the_process_and_its_heal_starts_another() throws Exception {
        long before = cluster.node("n2").pid();
        ActiveFault fault = nemesis.inject(spec(FaultKind.KILL, "n2"));
        assertThat(ProcFs.alive(before)).isFalse();
        assertThat(details(fault, Weight.FOR)).containsExactly("n2: pid " + before + " ended with exit status 137");
        nemesis.heal(fault);
        assertThat(cluster.pid("n2")).isPresent();
        assertThat(cluster.pid("n2").getAsLong()).isNotEqualTo(before);
        assertThat(fault.effective()).isTrue();
    }

    @Test
    void a_kill_that_kills_nobody_is_not_effective() throws Exception {
        use(new FakeCluster(NODES) {
            @Override
            public int kill(String node) {
                return 137;
            }
        });
        ActiveFault fault = nemesis.inject(spec(FaultKind.KILL, "n2"));
        nemesis.heal(fault);
        assertThat(fault.effective()).isFalse();
        assertThat(details(fault, Weight.AGAINST)).first().asString().contains("its process is still there");
    }

    @Test
    void a_kill_after_which_the_node_still_answers_is_not_effective() throws Exception {
        use(new FakeCluster(NODES) {
            @Override
            public boolean answers(String node, Duration deadline) {
                return true; // as a container does whose client was killed
            }
        });

        ActiveFault fault = nemesis.inject(spec(FaultKind.KILL, "n2"));

        assertThat(details(fault, Weight.AGAINST)).singleElement().asString().startsWith("n2 still answers");
    }

    @Test
    void a_process_that_takes_its_time_to_die_was_killed_all_the_same() throws Exception {
        use(new FakeCluster(NODES) {
            @Override
            public int kill(String node) throws IOException {
                super.kill(node);
                throw new IOException(node + " does not end");
            }
        });
        ActiveFault fault = nemesis.inject(spec(FaultKind.KILL, "n2"));
        nemesis.heal(fault);
        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        assertThat(cluster.pid("n2")).isPresent();
    }

    @Test
    void a_leader_that_steps_down_once_it_was_found_is_hit_all_the_same() throws Exception {
        FaultSpec pause = spec(FaultKind.PAUSE, "leader");
        assertThat(nemesis.hasTarget(pause)).isTrue();
        cluster.lead(null);
        ActiveFault fault = nemesis.inject(pause);
        nemesis.heal(fault);
        assertThat(fault.targets()).containsExactly("n1");
        assertThat(fault.effective()).isTrue();
        assertThat(nemesis.hasTarget(pause)).isFalse();
    }

    @Test
    void an_end_by_another_signal_is_not_a_kill() throws Exception {
        use(new FakeCluster(NODES) {
            @Override
            public int kill(String node) throws IOException {
                super.kill(node);
                return 0;
            }
        });
        ActiveFault fault = nemesis.inject(spec(FaultKind.KILL, "n2"));
        assertThat(fault.effective()).isFalse();
        assertThat(details(fault, Weight.AGAINST)).first().asString().endsWith("exit status 0, not by SIGKILL");
    }

    @Test
    void all_nodes_can_be_killed_and_started() {
        ActiveFault fault = nemesis.inject(spec(FaultKind.KILL, "all"));
        assertThat(details(fault, Weight.FOR)).hasSize(3);
        assertThat(cluster.pids()).isEmpty();
        nemesis.heal(fault);
        assertThat(cluster.pids()).hasSize(3);
    }

    // The network

    /** n1 streams to n2 on a connection that n2 dialed. */
    private void streamFrom1To2() throws Exception {
        cluster.node("n2").dial("stream", fabric.advertisedPeers("n1").getFirst().getPort());
        cluster.node("n2").send("stream", "stream");
        assertThat(cluster.node("n2").receive("stream", 20_000)).isEqualTo("line tick");
    }

    @Test
    void a_partition_is_proved_by_probes_and_by_the_bytes_it_swallows() throws Exception {
        streamFrom1To2();
        ActiveFault fault = nemesis.inject(spec(FaultKind.PARTITION, "n1"));
        assertThat(Deadline.await(Duration.ofSeconds(20), () -> {
            nemesis.observe();
            return whats(fault, Weight.FOR).contains("bytes-swallowed");
        })).isTrue();
        nemesis.heal(fault);
        assertThat(fault.evidence()).noneMatch(one -> one.weight() == Weight.AGAINST);
        assertThat(whats(fault, Weight.FOR).stream().filter("probe"::equals)).as("n1 with n2 and n3, each dialing").hasSize(4);
        assertThat(details(fault, Weight.FOR)).anyMatch(detail -> detail.matches("n1→n2: \\d+ bytes went in, none came out"));
        assertThat(details(fault, Weight.NOTE)).contains("probes pass again");
        assertThat(fault.effective()).isTrue();
    }

    @Test
    void a_one_way_partition_out_cuts_what_the_target_sends_and_in_what_it_receives() throws Exception {
        streamFrom1To2();
        ActiveFault out = nemesis.inject(spec(FaultKind.PARTITION_ONE_WAY, "n1"));
        assertThat(cluster.node("n2").awaitQuiet("stream", 300)).isEqualTo("silence");
        nemesis.heal(out);
        assertThat(out.effective()).isTrue();
        streamFrom1To2();
        // Only a run's first fault of a kind sends probes.
        nemesis = new Nemesis(cluster.capabilities(fabric).with(NodeDisks.class, disks), history, new SplittableRandom(SEED));
        ActiveFault in = nemesis.inject(spec(FaultKind.PARTITION_ONE_WAY, "n1").with("direction", "in"));
        cluster.node("n2").send("stream", "swallowed");
        cluster.node("n2").awaitQuiet("stream", 1);
        assertThat(cluster.node("n2").receive("stream", 20_000)).isEqualTo("line tick");
        nemesis.heal(in);
        assertThat(in.effective()).isTrue();
        assertThat(details(in, Weight.FOR)).anyMatch(detail -> detail.startsWith("n2→n1: a probe passed upstream before"));
    }

    @Test
    void groups_say_the_sides_of_a_partition() throws Exception {
        streamFrom1To2();
        ActiveFault fault = nemesis.inject(spec(FaultKind.PARTITION, "all").with("groups", "n1,n3|n2"));
        nemesis.heal(fault);
        assertThat(fault.effective()).isTrue();
        assertThat(probes(fault)).extracting(detail -> detail.substring(0, 5))
                .containsExactlyInAnyOrder("n1→n2", "n2→n1", "n3→n2", "n2→n3");
    }

    @Test
    void clients_can_be_cut_off() throws IOException {
        ActiveFault fault = nemesis.inject(spec(FaultKind.CLIENT_PARTITION, "n3"));
        try (TcpClient client = new TcpClient(fabric.clientProxy("n3"))) {
            client.send("ping\n");
            nemesis.heal(fault);
        }

        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        assertThat(probes(fault)).singleElement().asString().startsWith("clients→n3: a probe passed upstream before");
    }

    /** The probes succeed in each case. Each fault waits 3 s for traffic, so there is one of each class. */
    @Test
    @Tag("long")
    void a_network_fault_that_no_traffic_runs_into_has_no_effect() {
        for (FaultKind kind : List.of(FaultKind.PARTITION, FaultKind.LATENCY, FaultKind.RESET)) {
            ActiveFault fault = nemesis.inject(spec(kind, "n1"));
            nemesis.heal(fault);

            assertThat(probes(fault)).as(kind.text()).isNotEmpty();
            assertThat(whats(fault, Weight.AGAINST)).as(kind.text()).containsExactly("own-traffic");
        }
    }

    @Test
    void a_partition_has_no_effect_if_a_direct_connection_across_it_carries_bytes() throws Exception {
        streamFrom1To2();
        cluster.node("n3").dial("direct", cluster.address("n1").getPort());
        ActiveFault fault = nemesis.inject(spec(FaultKind.PARTITION, "n1"));
        assertThat(cluster.node("n3").ask("direct", "hello")).isEqualTo("line echo:hello");
        nemesis.heal(fault);

        assertThat(fault.effective()).isFalse();
        assertThat(details(fault, Weight.AGAINST)).anyMatch(detail -> detail.matches("n3 .* to n1 past the proxies, on the direct connection .*:"
                + cluster.address("n1").getPort() + "; .* --hosts namespaces.*"));
        assertThat(history.last(F.FAULT_HEALED).value().findValues("against")).isNotEmpty();
    }

    @Test
    void latency_is_proved_by_how_long_probes_take() throws Exception {
        streamFrom1To2();
        ActiveFault fault = nemesis.inject(spec(FaultKind.LATENCY, "n1").with("latency", "80ms").with("jitter", "10ms"));
        nemesis.heal(fault);
        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        assertThat(whats(fault, Weight.FOR)).as("two links with each of two nodes, both ways").hasSize(8);
    }

    /** One probe in a few is early then, as without a fault; a run has a dozen of them. */
    @Test
    @Tag("long")
    void latency_with_jitter_as_large_is_proved_every_time() throws Exception {
        streamFrom1To2();
        for (int i = 0; i < 6; i++) {
            ActiveFault fault = nemesis.inject(spec(FaultKind.LATENCY, "all").with("latency", "40ms").with("jitter", "40ms"));
            nemesis.heal(fault);
            assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        }
    }

    @Test
    void a_slow_link_is_proved_by_how_long_large_probes_take() throws Exception {
        streamFrom1To2();
        ActiveFault fault = nemesis.inject(spec(FaultKind.SLOW_LINK, "n1").with("rate", "64KiB").with("links", "n1-n2"));
        nemesis.heal(fault);
        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        assertThat(details(fault, Weight.FOR)).as("two links, both ways").hasSize(4).allMatch(detail -> detail.matches("n\\d→n\\d: a probe of 19660 bytes took \\d+.*"));
    }

    @Test
    void a_flapping_link_is_seen_down_and_up_and_goes_on_like_that() throws Exception {
        streamFrom1To2();
        ActiveFault fault = nemesis.inject(spec(FaultKind.FLAPPING, "n1").with("down", "20ms").with("up", "200ms").with("links", "n1-n2"));
        cluster.node("n2").dial("stream", fabric.advertisedPeers("n1").getFirst().getPort());
        assertThat(cluster.node("n2").awaitQuiet("stream", 20_000)).isEqualTo("closed");
        nemesis.heal(fault);
        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        assertThat(probes(fault)).hasSize(2);
        assertThat(details(fault, Weight.NOTE)).anyMatch(detail -> detail.matches("[1-9]\\d* more times")).contains("when the links are up probes pass again", "probes pass again");
        streamFrom1To2();
    }

    @Test
    void connections_are_reset_again_and_again_and_the_first_time_a_probe_shows_it() throws Exception {
        ActiveFault fault = nemesis.inject(spec(FaultKind.RESET, "n1").with("interval", "300ms").with("links", "n1-n2"));
        for (int i = 0; i < 2; i++) {
            cluster.node("n2").dial("stream", fabric.advertisedPeers("n1").getFirst().getPort());
            cluster.node("n2").send("stream", "stream");
            assertThat(cluster.node("n2").awaitQuiet("stream", 20_000)).isEqualTo("closed");
        }
        nemesis.heal(fault);
        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        assertThat(details(fault, Weight.FOR)).hasSize(2).allMatch(detail -> detail.endsWith("the connection of a probe is reset, and was not before"));
    }

    @Test
    @Tag("long")
    void what_a_clogged_link_holds_arrives_in_the_end() throws Exception {
        streamFrom1To2();
        ActiveFault fault = nemesis.inject(spec(FaultKind.CLOG, "n1").with("links", "n1-n2"));
        assertThat(cluster.node("n2").awaitQuiet("stream", 300)).isEqualTo("silence");
        nemesis.heal(fault);
        assertThat(cluster.node("n2").receive("stream", 20_000)).isEqualTo("line tick");
        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        assertThat(details(fault, Weight.NOTE)).contains("the buffered traffic has arrived");
    }

    @Test
    void a_clog_in_one_direction_lets_the_other_pass() throws Exception {
        streamFrom1To2();
        ActiveFault fault = nemesis.inject(spec(FaultKind.CLOG, "n2").with("direction", "in"));
        assertThat(cluster.node("n2").awaitQuiet("stream", 300)).isEqualTo("silence");
        assertThat(fault.spec().ways(List.of("n1", "n2", "n3"), fault.targets()))
                .containsExactly(new Way("n1", "n2"), new Way("n3", "n2"));
        nemesis.heal(fault);
        assertThat(cluster.node("n2").receive("stream", 20_000)).isEqualTo("line tick");
        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
    }

    @Test
    void a_clog_is_not_blamed_for_what_another_clog_still_holds() throws Exception {
        streamFrom1To2();
        ActiveFault first = nemesis.inject(spec(FaultKind.CLOG, "n1"));
        ActiveFault second = nemesis.inject(spec(FaultKind.CLOG, "n2"));
        nemesis.heal(first);
        nemesis.heal(second);
        assertThat(first.effective()).as(first.evidence().toString()).isTrue();
        assertThat(details(first, Weight.NOTE)).contains("the buffered traffic is still delayed by another fault");
    }

    @Test
    @Tag("long")
    void faults_can_be_in_force_together_and_healed_in_any_order() throws Exception {
        streamFrom1To2();
        ActiveFault out = nemesis.inject(spec(FaultKind.PARTITION_ONE_WAY, "n1"));
        ActiveFault late = nemesis.inject(spec(FaultKind.LATENCY, "n2").with("latency", "30ms"));
        nemesis.heal(out);
        nemesis.heal(late);
        assertThat(out.effective()).isTrue();
        assertThat(nemesis.faults()).containsExactly(out, late);
    }

    @Test
    @Tag("long")
    void what_is_cut_already_or_cannot_be_cut_proves_nothing() throws Exception {
        streamFrom1To2();
        ActiveFault first = nemesis.inject(spec(FaultKind.PARTITION, "n1"));
        ActiveFault again = nemesis.inject(spec(FaultKind.PARTITION, "n2").with("groups", "n1|n3"));
        ActiveFault nothing = nemesis.inject(spec(FaultKind.PARTITION_ONE_WAY, "all"));
        nemesis.healAll();
        assertThat(first.effective()).isTrue();
        assertThat(probes(again)).isEmpty();
        assertThat(again.effective()).as(again.evidence().toString()).isFalse();
        assertThat(nothing.effective()).isFalse();
    }

    @Test
    @Tag("long")
    void a_network_nemesis_that_does_nothing_has_no_evidence() throws Exception {
        fabric.close();
        try (IdleToxiproxy idle = new IdleToxiproxy(toxiproxy.uri())) {
            fabric = Fabric.external(idle.uri(), addresses(), cluster::pids);
            nemesis = new Nemesis(cluster.capabilities(fabric).with(NodeDisks.class, disks), history, new SplittableRandom(SEED));
            streamFrom1To2();
            for (FaultKind kind : List.of(FaultKind.PARTITION, FaultKind.PARTITION_ONE_WAY, FaultKind.CLIENT_PARTITION, FaultKind.LATENCY,
                    FaultKind.SLOW_LINK, FaultKind.FLAPPING, FaultKind.RESET, FaultKind.CLOG, FaultKind.RESPONSE_LOSS)) {
                ActiveFault fault = nemesis.inject(spec(kind, "n1"));
                nemesis.heal(fault);
                assertThat(fault.effective()).as(kind.text()).isFalse();
                assertThat(details(fault, Weight.FOR)).as(kind.text()).isEmpty();
            }
            fabric.close();
        }
    }

    @Test
    void a_toxiproxy_that_is_gone_is_recorded_and_does_not_end_the_run() {
        toxiproxy.close();
        ActiveFault fault = nemesis.inject(spec(FaultKind.PARTITION, "n1"));
        nemesis.healAll();
        assertThat(fault.effective()).isFalse();
        assertThat(whats(fault, Weight.AGAINST)).contains("exception");
        assertThat(whats(fault, Weight.NOTE)).contains("heal-failed");
        assertThat(fault.healed()).isTrue();
    }

    @Test
    void a_new_leader_while_the_old_one_is_cut_off_is_noted_once() throws Exception {
        streamFrom1To2();
        ActiveFault fault = nemesis.inject(spec(FaultKind.PARTITION, "leader"));
        nemesis.observe();
        cluster.lead("n3");
        nemesis.observe();
        nemesis.observe();
        assertThat(fault.evidence().stream().filter(one -> one.what().equals("leader-change")).map(Evidence::detail)).containsExactly("n1 → n3");
    }

    // The disk

    @Test
    void a_full_disk_is_proved_by_a_refused_write_and_heals() throws Exception {
        Prerequisites.assumeMounts();
        cluster.putDisk("n2", disks.dataDirFromHere("n2"));
        ActiveFault fault = nemesis.inject(spec(FaultKind.DISK_FULL, "n2"));
        assertThat(details(fault, Weight.FOR)).singleElement().asString().contains("a write fails: ");
        cluster.raiseAlarm("n2");
        nemesis.observe();
        nemesis.observe();
        assertThat(whats(fault, Weight.NOTE)).containsExactly("alarm");
        assertThat(details(fault, Weight.FOR)).contains("n2 has raised an alarm");
        nemesis.heal(fault);
        assertThat(cluster.put("n2", "key", new byte[1])).isEmpty();
        assertThat(cluster.recovered()).containsExactly(DiskFull.PROBE_KEY);
        assertThat(fault.effective()).isTrue();
    }

    @Test
    void a_full_disk_is_proved_though_its_node_writes_and_frees_all_the_time() throws Exception {
        Prerequisites.assumeMounts();
        Path file = disks.dataDirFromHere("n2").resolve("segment");
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Void> node = CompletableFuture.runAsync(() -> {
            while (!done.get()) {
                writeAndFree(file);
            }
        }, Thread.ofPlatform().daemon()::start);
        cluster.raiseAlarm("n2");
        for (int i = 0; i < 20; i++) {
            ActiveFault fault = nemesis.inject(spec(FaultKind.DISK_FULL, "n2"));
            nemesis.heal(fault);
            assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        }
        done.set(true);
        node.join();
    }

    private static void writeAndFree(Path file) {
        try {
            Files.write(file, new byte[200_000]);
        } catch (IOException e) {
            // full, as it should be
        }
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_node_that_dies_of_its_full_disk_is_noted_and_started_again() throws Exception {
        Prerequisites.assumeMounts();
        ActiveFault fault = nemesis.inject(spec(FaultKind.DISK_FULL, "n2"));
        cluster.kill("n2");
        nemesis.heal(fault);
        assertThat(cluster.pid("n2")).isPresent();
        assertThat(details(fault, Weight.NOTE)).contains("n2's process has ended while its disk was full", "n2 was started again");
    }
}
