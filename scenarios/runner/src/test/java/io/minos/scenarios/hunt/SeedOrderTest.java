package io.minos.scenarios.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.hunt.draw.FaultFamily;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every run takes 20 s unless a test prolongs it, and the store has replicas. */
@Timeout(120)
class SeedOrderTest extends HuntFixture {
    private static final String KILL_UNDER_LATENCY = """
            {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
            {"index":1,"time":1,"process":"0","node":"n1","type":"invoke","f":"read","value":{"key":"x"}}
            {"index":2,"time":2,"process":"nemesis","type":"info","f":"fault-inject","value":{"id":"a","kind":"latency","target":["n1"]}}
            {"index":3,"time":3,"process":"nemesis","type":"info","f":"fault-inject","value":{"id":"b","kind":"kill","target":["n2"]}}
            {"index":4,"time":4,"process":"nemesis","type":"info","f":"fault-healed","value":{"id":"a","effective":true}}
            {"index":5,"time":5,"process":"nemesis","type":"info","f":"fault-healed","value":{"id":"b","effective":true}}
            {"index":6,"time":6,"process":"1","node":"n1","type":"invoke","f":"read","value":{"key":"x"}}
            """;

    @BeforeEach
    void dealThemes() {
        runner.themes = seed -> seed % 10 == 0 ? "sweep" : seed % 2 == 0 ? "io-points" : "storm";
    }

    @Test
    void the_first_seed_is_followed_by_a_storm_and_a_sweep() throws Exception {
        freshSeed = 2;
        hunt(minutes(1, 0));

        assertThat(runner.performed).containsExactly(2L, 3L, 10L);
    }

    @Test
    void a_long_run_puts_off_the_next_of_its_sort_also_after_a_resumption() throws Exception {
        runner.behaviours.put(10L, (run, seed) -> {
            runner.nanos.addAndGet(Duration.ofMinutes(1).toNanos());
            FakeHuntRunner.ending(Verdict.VALID).perform(run, seed);
        });
        hunt(minutes(2, 0));
        hunt(minutes(4, 0));

        assertThat(runner.performed).hasSize(9).contains(10L).doesNotContain(20L);

        hunt(minutes(14, 0));

        assertThat(runner.performed).contains(20L).doesNotHaveDuplicates();
    }

    @Test
    void leaks_and_ballast_come_after_the_first_five_minutes() throws Exception {
        List<String> themes =
                List.of("leaks", "storm", "late", "sweep", "tour", "contention", "io-points", "recovery", "file");
        runner.themes = seed -> themes.get((int) (seed % themes.size()));

        hunt(minutes(5, 0));

        assertThat(runner.performed)
                .map(runner::theme)
                .contains("tour", "contention")
                .doesNotContain("leaks", "late");

        hunt(minutes(30, 0));

        assertThat(runner.performed).map(runner::theme).containsAll(themes);
    }

    @Test
    void the_next_seed_plans_the_pairs_that_have_not_met_also_after_a_resumption() throws Exception {
        runner.themes = seed -> "swarm";
        runner.conditions = Stream.of(
                        FaultFamily.KILL, FaultFamily.BAD_LINKS, FaultFamily.PARTITION, FaultFamily.DAMAGED_FILES)
                .map(FaultFamily::condition)
                .toList();
        Map.of(1L, "kill, latency", 3L, "kill, latency", 5L, "kill, latency, partition", 7L, "kill, partition")
                .forEach((seed, kinds) -> runner.scenarios.put(
                        seed,
                        FakeHuntRunner.drawn("name: hunt\nworkloads: [{kind: set}]\nstorm: {kinds: [" + kinds + "]}")));
        runner.behaviours.put(1L, (run, seed) -> {
            FakeHuntRunner.ending(Verdict.VALID).perform(run, seed);
            Files.writeString(run.resolve("history.jsonl"), KILL_UNDER_LATENCY);
        });
        runner.runTime = Duration.ofMinutes(1);

        hunt(minutes(1, 0));
        hunt(minutes(3, 0));

        assertThat(runner.performed)
                .as("pairs that were tried in vain soon count for nothing")
                .containsExactly(1L, 5L, 2L);
        assertThat(json().at("/pairs/runsInVain")).hasToString("{\"bad-links + partition\":1,\"kill + partition\":1}");
        assertThat(printed()).contains("1 of 3 possible pairs of conditions met, 2 were tried in vain");
        assertThat(out.resolve("hunt.html"))
                .content()
                .contains(
                        "title=\"bad-links + kill\">1<",
                        "tried in vain in 1 run",
                        "damaged-files + kill: A cluster survives");
    }

    @Test
    void a_number_of_runs_takes_the_seeds_in_a_row() throws Exception {
        hunt(runs(4));

        assertThat(runner.performed).containsExactly(1L, 2L, 3L, 4L);
    }
}
