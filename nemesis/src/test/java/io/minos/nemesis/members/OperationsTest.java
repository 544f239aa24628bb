package io.minos.nemesis.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Evidence.Weight;
import io.minos.nemesis.fault.Operators;
import io.minos.nemesis.process.fault.RollingRestart;
import io.minos.nemesis.process.fault.Upgrade;
import io.minos.nemesis.testkit.OperatedCluster;
import io.minos.nemesis.testkit.PaperCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What operators do while clients write, and what is seen of it. */
final class OperationsTest {
    private static final List<String> ALL = List.of("n1", "n2", "n3");

    private final OperatedCluster cluster = new OperatedCluster();
    private final List<Evidence> seen = new ArrayList<>();

    private List<String> details(Weight weight) {
        return seen.stream()
                .filter(one -> one.weight() == weight)
                .map(Evidence::detail)
                .toList();
    }

    @Test
    void the_leader_hands_over_to_the_target_or_if_that_leads_to_another() throws IOException {
        new HandOver(cluster.capabilities(), "n3").inject(seen::add);
        new HandOver(cluster.capabilities(), "n3").inject(seen::add);
        assertThat(details(Weight.FOR)).containsExactly("n1 → n3: asked", "n3 → n1: asked");
    }

    @Test
    @Tag("long")
    void a_leader_that_goes_on_leading_has_not_handed_over() throws IOException {
        cluster.handsOver = false;
        new HandOver(cluster.capabilities(), "n3").inject(seen::add);
        assertThat(Evidence.prove(seen)).isFalse();
        assertThat(details(Weight.AGAINST)).containsExactly("n1 was to hand over to n3, and n1 leads");
    }

    @Test
    void what_the_store_answers_is_the_evidence_and_a_store_that_cannot_be_asked_is_named() throws IOException {
        new Housekeeping(cluster.capabilities(), List.of("n2"), Operators::defragment).inject(seen::add);
        assertThat(details(Weight.FOR)).containsExactly("n2: 9 bytes → 8 bytes");
        assertThatThrownBy(
                        () -> new Housekeeping(new PaperCluster().capabilities(), List.of("n2"), Operators::defragment)
                                .inject(seen::add))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("does not know how to defragment it");
    }

    @Test
    void a_rolling_restart_restarts_one_node_after_the_other() throws IOException {
        var restart = new RollingRestart(cluster.capabilities(), ALL);
        restart.inject(seen::add);
        restart.heal(seen::add);
        assertThat(cluster.done).isEqualTo(ALL);
        assertThat(details(Weight.FOR))
                .containsExactly(
                        "n1: pid 1 with 1 → pid 11 with 1",
                        "n2: pid 2 with 1 → pid 12 with 1",
                        "n3: pid 3 with 1 → pid 13 with 1");
    }

    @Test
    void a_rolling_restart_waits_while_a_node_is_away_and_goes_on_when_it_is_back() throws IOException {
        var restart = new RollingRestart(cluster.capabilities(), ALL);
        cluster.away.add("n2");
        restart.inject(seen::add);
        assertThat(cluster.done).isEmpty();
        cluster.away.clear();
        restart.observe(seen::add);
        assertThat(cluster.done).isEqualTo(ALL);
        assertThat(Evidence.prove(seen)).isTrue();
    }

    @Test
    void a_rolling_restart_that_was_not_through_had_no_effect() throws IOException {
        var restart = new RollingRestart(cluster.capabilities(), ALL);
        cluster.away.add("n2");
        restart.inject(seen::add);
        restart.heal(seen::add);
        assertThat(details(Weight.AGAINST)).containsExactly("it timed out: n1 was not restarted: n2 does not serve");
    }

    @Test
    void a_node_that_ends_in_place_of_serving_ends_the_rolling_restart() throws IOException {
        cluster.endsWhenRestarted = true;
        var restart = new RollingRestart(cluster.capabilities(), ALL);
        restart.inject(seen::add);
        restart.heal(seen::add);
        assertThat(cluster.done).containsExactly("n1");
        assertThat(details(Weight.AGAINST)).containsExactly("it timed out: n1 was restarted, and ended");
    }

    @Test
    void an_upgrade_is_healed_by_the_way_back_the_last_first() throws IOException {
        var upgrade = new Upgrade(cluster.capabilities(), ALL, "2", true);
        upgrade.inject(seen::add);
        assertThat(cluster.versions.values()).containsOnly("2");
        assertThat(details(Weight.FOR)).first().isEqualTo("n1: pid 1 with 1 → pid 11 with 2");
        upgrade.heal(seen::add);
        assertThat(cluster.versions.values()).containsOnly("1");
        assertThat(cluster.done).containsExactly("n1", "n2", "n3", "n3", "n2", "n1");
        assertThat(Evidence.prove(seen)).isTrue();
    }

    @Test
    void without_a_way_back_nodes_stay_upgraded_and_it_says_why() throws IOException {
        cluster.noWayBack = Optional.of("1 does not start on data of 2");
        var upgrade = new Upgrade(cluster.capabilities(), List.of("n2"), "2", true);
        upgrade.inject(seen::add);
        upgrade.heal(seen::add);
        assertThat(cluster.versions).containsEntry("n2", "2");
        assertThat(details(Weight.NOTE)).containsExactly("n2 stays upgraded: 1 does not start on data of 2");
    }
}
