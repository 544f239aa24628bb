package io.minos.scenarios.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberTrialsTest {
    private record Trial(List<String> paused, long seconds, boolean hasCommitted) {
        @Override
        public String toString() {
            if (paused.isEmpty()) return "rest " + seconds;
            return String.join("+", paused) + " " + seconds + (hasCommitted ? " ok" : " failed");
        }
    }

    private static List<String> nodes(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(number -> "n" + number).toList();
    }

    /** The nodes with lower numbers had the later faults. */
    private static List<Trial> trials(
            int size, String leader, boolean isGuaranteed, Predicate<List<String>> commitsWithout)
            throws InterruptedException {
        return trials(size, leader, isGuaranteed, commitsWithout, size);
    }

    private static List<Trial> trials(
            int size, String leader, boolean isGuaranteed, Predicate<List<String>> commitsWithout, int pausedMax)
            throws InterruptedException {
        List<Trial> trials = new ArrayList<>();
        new MemberTrials(
                        new MemberTrials.Cluster() {
                            @Override
                            public Duration recoveryBound() {
                                return Duration.ofSeconds(60);
                            }

                            @Override
                            public Optional<String> leader() {
                                return Optional.of(leader).filter(name -> !name.isEmpty());
                            }

                            @Override
                            public void rest(Duration time) {
                                trials.add(new Trial(List.of(), time.toSeconds(), true));
                            }

                            @Override
                            public MemberTrials.Outcome writeWithout(List<String> paused, Duration within) {
                                boolean commits = commitsWithout.test(paused);
                                trials.add(new Trial(paused, within.toSeconds(), commits));
                                return commits ? MemberTrials.Outcome.COMMITTED : MemberTrials.Outcome.FAILED;
                            }
                        },
                        nodes(size),
                        isGuaranteed)
                .perform(pausedMax);
        return trials;
    }

    @Test
    void a_blast_radius_of_one_node_takes_only_the_control_away() throws InterruptedException {
        assertThat(trials(3, "n1", true, paused -> true, 1))
                .extracting(Trial::paused)
                .containsExactlyInAnyOrder(List.of("n2"), List.of("n3"));
        assertThat(trials(3, "n1", true, paused -> paused.contains("n2"), 1))
                .last()
                .isEqualTo(new Trial(List.of("n3"), 60, false));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7, 9})
    void two_bare_majorities_cover_a_sound_cluster_and_a_control_follows_and_all_spare_the_leader(int size)
            throws InterruptedException {
        for (String leader : nodes(size)) {
            List<Trial> trials = trials(size, leader, false, paused -> true);

            assertThat(trials)
                    .allSatisfy(trial -> assertThat(trial.paused()).doesNotContain(leader))
                    .extracting(trial -> size - trial.paused().size())
                    .containsExactly(size / 2 + 1, size / 2 + 1, size / 2);
            assertThat(trials.get(0).paused())
                    .doesNotContainAnyElementsOf(trials.get(1).paused());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7, 9})
    void one_broken_follower_always_fails_a_trial_for_the_whole_bound(int size) throws InterruptedException {
        for (String broken : nodes(size)) {
            for (String leader : List.of("", "n1", "n2", "n" + size)) {
                if (leader.equals(broken)) continue;
                for (boolean isGuaranteed : List.of(false, true)) {
                    List<Trial> trials = trials(size, leader, isGuaranteed, paused -> paused.contains(broken));

                    assertThat(trials)
                            .as("%s is broken, and %s leads", broken, leader)
                            .last()
                            .matches(trial -> !trial.hasCommitted() && trial.seconds() == 60);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7, 9})
    void a_fixed_primary_that_is_not_named_is_found_and_spared(int size) throws InterruptedException {
        for (String primary : nodes(size)) {
            List<Trial> trials = trials(size, "", false, paused -> !paused.contains(primary));

            assertThat(trials).allMatch(trial -> trial.seconds() <= 2);
            assertThat(nodes(size))
                    .allMatch(node -> trials.stream()
                            .anyMatch(trial ->
                                    trial.hasCommitted() && !trial.paused().contains(node)));
            assertThat(trials).as("the control").last().matches(Trial::hasCommitted);
        }
    }

    @Test
    void a_store_that_needs_all_nodes_gets_only_brief_trials() throws InterruptedException {
        assertThat(trials(3, "n1", false, paused -> false)).hasToString("[n3 2 failed, n2 2 failed]");
    }

    @Test
    void a_member_that_needs_the_paused_node_to_regain_its_vote_gets_time_with_all_nodes() throws InterruptedException {
        var attempts = new AtomicInteger();

        assertThat(trials(3, "n3", true, paused -> attempts.incrementAndGet() > 1))
                .hasToString("[n2 15 failed, rest 45, n2 60 ok, n1 15 ok, n1+n2 0 ok]");
    }

    @Test
    void the_node_with_the_latest_fault_is_needed_first() throws InterruptedException {
        assertThat(trials(3, "n3", true, paused -> true)).hasToString("[n2 15 ok, n1 15 ok, n1+n2 0 ok]");
    }
}
