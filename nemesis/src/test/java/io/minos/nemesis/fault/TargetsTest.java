package io.minos.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.testkit.PaperCluster;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Chance must not aim a fault at where it has no effect. */
final class TargetsTest {
    private final PaperCluster cluster = new PaperCluster();
    private final Map<String, Set<FaultKind>> inForce = new HashMap<>();
    private final Targets targets = new Targets(
            cluster.capabilities(),
            (kind, node) -> inForce.getOrDefault(node, Set.of()).contains(kind),
            nodes -> true);

    private static FaultSpec spec(FaultKind kind, String target) {
        return FaultSpec.of(kind, Target.parse(target));
    }

    private void hit(FaultKind kind, String node) {
        inForce.computeIfAbsent(node, any -> new HashSet<>()).add(kind);
    }

    /** All that fifty choices come to. */
    private Set<String> chosen(FaultSpec spec) {
        var random = new SplittableRandom(3);
        Set<String> all = new TreeSet<>();
        for (int i = 0; i < 50; i++) {
            all.addAll(targets.choose(spec, cluster.capabilities().leaders(), random));
        }
        return all;
    }

    @ParameterizedTest
    @CsvSource({
        "KILL,KILL",
        "KILL,PAUSE",
        "PAUSE,KILL",
        "PAUSE,PAUSE",
        "PARTITION,PARTITION",
        "PARTITION,PARTITION_ONE_WAY",
        "PARTITION_ONE_WAY,PARTITION",
        "PARTITION,LATENCY",
        "CLIENT_PARTITION,CLIENT_PARTITION",
        "DISK_FULL,DISK_FULL"
    })
    void who_is_hit_already_in_a_way_that_would_hide_it_is_not_chosen(FaultKind there, FaultKind next) {
        hit(there, "n2");

        assertThat(chosen(spec(next, "random"))).containsExactly("n1", "n3");
        assertThat(chosen(spec(next, "follower"))).containsExactly("n3");
        assertThat(targets.any(spec(next, "random"), List.of())).isTrue();
        assertThat(targets.any(spec(next, "n2"), List.of()))
                .as("waits until it is healed")
                .isFalse();
        hit(there, "n1");
        assertThat(targets.any(spec(next, "leader"), cluster.capabilities().leaders()))
                .as("waits for the next leader")
                .isFalse();
    }

    @Test
    void faults_that_do_not_hide_each_other_may_meet_at_a_node() {
        hit(FaultKind.LATENCY, "n1");
        hit(FaultKind.KILL, "n1");
        hit(FaultKind.DISK_FULL, "n1");

        assertThat(targets.any(
                        spec(FaultKind.PARTITION, "leader"),
                        cluster.capabilities().leaders()))
                .isTrue();
        assertThat(chosen(spec(FaultKind.PARTITION, "random"))).containsExactly("n1", "n2", "n3");
    }

    @Test
    void who_does_not_run_is_neither_killed_nor_paused() {
        cluster.running.remove("n3");

        assertThat(chosen(spec(FaultKind.KILL, "random"))).containsExactly("n1", "n2");
        assertThat(chosen(spec(FaultKind.PAUSE, "all"))).containsExactly("n1", "n2");
        assertThat(chosen(spec(FaultKind.PARTITION, "all"))).containsExactly("n1", "n2", "n3");
        assertThat(targets.any(spec(FaultKind.KILL, "n2,n3"), List.of())).isFalse();
    }

    @Test
    void without_a_leader_there_is_neither_leader_nor_follower_to_hit() {
        assertThat(targets.any(spec(FaultKind.PARTITION, "leader"), List.of())).isFalse();
        assertThat(targets.any(spec(FaultKind.PARTITION, "follower"), List.of()))
                .isFalse();
        assertThat(targets.any(spec(FaultKind.PARTITION, "random"), List.of())).isTrue();
    }

    /** Waiting for it would tell nobody of the mistake. */
    @Test
    void a_name_that_no_node_has_is_not_waited_for() {
        assertThat(targets.any(spec(FaultKind.KILL, "n9"), List.of())).isTrue();
    }

    /** What is broken already may be broken in another way as well. */
    @Test
    void no_more_nodes_are_chosen_than_the_blast_radius_leaves() {
        Targets one = new Targets(
                cluster.capabilities(),
                (kind, node) -> false,
                nodes -> List.of("n2").containsAll(nodes));

        assertThat(one.any(spec(FaultKind.KILL, "random"), List.of())).isTrue();
        assertThat(one.choose(spec(FaultKind.KILL, "random"), List.of(), new SplittableRandom(3)))
                .containsExactly("n2");
        assertThat(one.any(
                        spec(FaultKind.KILL, "leader"), cluster.capabilities().leaders()))
                .as("n1 leads")
                .isFalse();
        assertThat(one.any(spec(FaultKind.KILL, "n2,n3"), List.of())).isFalse();
        assertThat(one.any(spec(FaultKind.LATENCY, "all"), List.of())).isFalse();
        assertThat(one.any(spec(FaultKind.PARTITION, "random").with("links", "n1-n2"), List.of()))
                .isFalse();
        assertThatThrownBy(() -> one.choose(
                        spec(FaultKind.KILL, "leader"), cluster.capabilities().leaders(), new SplittableRandom(3)))
                .as("a new leader, in the last moment")
                .hasMessageContaining("blast radius");
    }

    @Test
    void only_backends_have_data_and_only_the_others_have_clients() {
        cluster.backends = List.of("n1");

        assertThat(chosen(spec(FaultKind.POWER_CUT, "random"))).containsExactly("n1");
        assertThat(chosen(spec(FaultKind.CLIENT_PARTITION, "all"))).containsExactly("n2", "n3");
        assertThat(chosen(spec(FaultKind.KILL, "random"))).containsExactly("n1", "n2", "n3");
    }

    @ParameterizedTest
    @CsvSource({"1,0,1,0", "2,0,2,2", "3,1,2,2", "4,1,3,2", "5,2,3,2", "6,2,4,2", "7,3,4,2"})
    void a_group_has_the_size_that_it_states(int members, int minority, int majority, int pair) {
        List<String> nodes =
                IntStream.rangeClosed(1, members).mapToObj(i -> "n" + i).toList();
        Map.of("minority", minority, "majority", majority, "leader-and-follower", pair)
                .forEach((word, size) -> {
                    Target group = Target.parse(word);
                    assertThat(group.nodesMax(members)).isEqualTo(size);
                    assertThat(group.missingGroup(members).isPresent()).isEqualTo(size == 0);
                    if (size > 0) {
                        assertThat(group.chooseAmong(nodes, List.of("n1"), new SplittableRandom(3)))
                                .hasSize(size)
                                .doesNotHaveDuplicates();
                    }
                });
    }

    private Set<List<String>> groups(Targets among, FaultKind kind, String target) {
        var random = new SplittableRandom(3);
        return Stream.generate(() -> among.choose(spec(kind, target), List.of("n1"), random))
                .limit(50)
                .collect(Collectors.toSet());
    }

    @Test
    void a_group_is_drawn_among_the_free_nodes_and_waits_until_all_of_it_can_be_hit() {
        assertThat(groups(targets, FaultKind.KILL, "majority")).hasSize(3);
        assertThat(groups(targets, FaultKind.KILL, "leader-and-follower"))
                .containsOnly(List.of("n1", "n2"), List.of("n1", "n3"));
        assertThat(targets.any(spec(FaultKind.KILL, "leader-and-follower"), List.of()))
                .isFalse();

        hit(FaultKind.PAUSE, "n1");
        assertThat(groups(targets, FaultKind.KILL, "majority")).containsOnly(List.of("n2", "n3"));
        assertThat(targets.any(spec(FaultKind.KILL, "leader-and-follower"), List.of("n1")))
                .isFalse();

        hit(FaultKind.PAUSE, "n2");
        assertThat(groups(targets, FaultKind.KILL, "minority")).containsOnly(List.of("n3"));
        assertThat(targets.any(spec(FaultKind.KILL, "majority"), List.of())).isFalse();
        assertThatThrownBy(() -> groups(targets, FaultKind.KILL, "majority"))
                .hasMessage("too few nodes can be hit for the target majority");
    }

    @Test
    void a_group_keeps_to_the_blast_radius_by_including_a_node_that_is_under_a_fault_already() {
        IntFunction<Targets> within = radius -> new Targets(
                cluster.capabilities(),
                (kind, node) -> false,
                nodes -> Stream.concat(nodes.stream(), Stream.of("n3"))
                                .distinct()
                                .count()
                        <= radius);

        assertThat(groups(within.apply(2), FaultKind.KILL, "majority"))
                .containsOnly(List.of("n1", "n3"), List.of("n2", "n3"));
        assertThat(groups(within.apply(2), FaultKind.KILL, "leader-and-follower"))
                .containsOnly(List.of("n1", "n3"));
        assertThat(within.apply(1).any(spec(FaultKind.KILL, "majority"), List.of()))
                .isFalse();
    }

    @Test
    void a_group_does_not_mix_backends_with_other_nodes() {
        cluster.backends = List.of("n1");

        assertThat(groups(targets, FaultKind.KILL, "majority")).containsOnly(List.of("n2", "n3"));
        assertThat(groups(targets, FaultKind.POWER_CUT, "majority")).containsOnly(List.of("n1"));
    }

    @Test
    void a_kind_for_one_node_refuses_a_group() {
        assertThatThrownBy(() -> spec(FaultKind.FAILOVER, "minority"))
                .hasMessage("failover takes one node, so its target cannot be minority");
    }

    @Test
    void with_shards_any_free_leader_is_hit_and_no_leader_is_a_follower() {
        var random = new SplittableRandom(3);
        Function<String, Stream<String>> hits = target -> Stream.generate(
                        () -> targets.choose(spec(FaultKind.KILL, target), List.of("n1", "n3"), random)
                                .get(0))
                .limit(50);

        assertThat(hits.apply("leader")).containsOnly("n1", "n3");
        assertThat(hits.apply("follower")).containsOnly("n2");
        hit(FaultKind.PAUSE, "n1");
        assertThat(hits.apply("leader")).containsOnly("n3");
    }
}
