package io.minos.scenarios.sim.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.sim.SimulatedRun;
import io.minos.scenarios.sim.Swarm;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** That the simulator finds bugs is tested as everything else: they are planted, and it must find them. {@code ./minos sim mutants} plants all. */
@Tag("long")
class MutantSearchTest {
    /** A second job would play a further seed to its end while the first finds the bug. */
    private static final int JOBS = 1;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "vote-is-not-durable",
                "older-term-is-committed-by-counting",
                "quorum-is-half",
                "conflicting-suffix-stays",
                "acknowledged-before-sync",
                "torn-tail-is-accepted",
                "entry-is-applied-again",
                "reads-before-the-terms-first-commit",
                "read-does-not-wait-to-be-applied",
                "tombstone-is-compacted-away",
                "watch-resumes-one-event-late",
                "new-leader-cuts-leases-short"
            })
    void a_known_bug_is_found_within_a_few_seeds(String mutant) throws Exception {
        assertThat(search(mutant, 20).caught()).isPresent();
    }

    @Test
    void a_node_without_a_bug_is_not_accused() throws Exception {
        MutantSearch.Outcome before = search("quorum-is-half", 4);

        SearchResult healthy = new SeedSearch(
                        new SeedSearch.Plan(1, 4, JOBS, true), Swarm::draw, SimulatedRun::play, found -> {})
                .run(() -> false);

        assertThat(before.caught()).isPresent();
        assertThat(healthy.violations()).isEmpty();
    }

    @Test
    void every_bug_has_a_name_of_its_own() {
        List<String> ids =
                MutantSearch.catalogue().stream().map(MutantSearch.KnownBug::id).toList();

        assertThat(Set.copyOf(ids)).isNotEmpty().hasSameSizeAs(ids);
        assertThat(MutantSearch.setAside()).isNotEmpty().doesNotContainAnyElementsOf(MutantSearch.catalogue());
        assertThat(MutantSearch.catalogue().stream()
                        .map(MutantSearch.KnownBug::bug)
                        .collect(Collectors.toSet()))
                .hasSameSizeAs(ids);
    }

    private static MutantSearch.Outcome search(String mutant, int seeds) throws InterruptedException {
        MutantSearch.KnownBug knownBug = MutantSearch.catalogue().stream()
                .filter(one -> one.id().equals(mutant))
                .findFirst()
                .orElseThrow();
        return new MutantSearch(new SeedSearch.Plan(1, seeds, JOBS, true), Swarm::draw, SimulatedRun::play)
                .search(knownBug);
    }
}
