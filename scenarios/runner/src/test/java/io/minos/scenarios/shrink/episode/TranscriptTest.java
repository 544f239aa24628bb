package io.minos.scenarios.shrink.episode;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.shrink.episode.FaultTimeline.Fault;
import io.minos.scenarios.shrink.episode.FaultTimeline.Visit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TranscriptTest {
    private static final long MILLI = 1_000_000;
    private static final Scenario STAGE = ScenarioFile.parse("s", "{name: s, workloads: [{kind: set}]}");

    private static Fault fault(FaultKind kind, String nodes, long fromMillis, long toMillis) {
        return new Fault(kind, Map.of(), List.of(nodes.split(",", -1)), fromMillis * MILLI, toMillis * MILLI);
    }

    /** A write is acknowledged every 10 ms from 1.5 s on. */
    private static FaultTimeline run(Map<Long, String> leaders, List<Visit> visits, Fault... faults) {
        var byNanos = new TreeMap<Long, String>();
        leaders.forEach((millis, node) -> byNanos.put(millis * MILLI, node));
        return new FaultTimeline(
                List.of("n1", "n2", "n3"),
                List.of(faults),
                visits,
                byNanos,
                LongStream.range(151, 400)
                        .map(tick -> tick * 10 * MILLI)
                        .boxed()
                        .toList(),
                0,
                Duration.ofMillis(300),
                55);
    }

    private static String text(Episode episode) {
        Scenario scenario = STAGE.withEpisodes(List.of(episode));
        String text = ScenarioCopy.text(scenario);
        assertThat(ScenarioFile.parse("s", text)).isEqualTo(scenario);
        return text.substring(text.indexOf("node:"))
                .replace("\"", "")
                .replaceAll(", within: \\w[\\w.]*|optional: true|steps:", "")
                .replaceAll("\\s+-?\\s*", " ")
                .strip();
    }

    private static List<String> texts(List<Suggestion> suggestions) {
        return suggestions.stream()
                .map(Suggestion::episode)
                .map(TranscriptTest::text)
                .toList();
    }

    private static final FaultTimeline TWO_LEADERS = run(
            Map.of(0L, "n2", 1_500L, "n3"),
            List.of(),
            fault(FaultKind.PARTITION, "n2", 1_000, 1_730),
            fault(FaultKind.KILL, "n3", 1_700, 1_800));

    @Test
    void nodes_become_roles_an_election_becomes_a_sign_and_a_lag_becomes_writes() {
        assertThat(texts(Transcript.of(TWO_LEADERS)))
                .contains(
                        "node: leader {kind: partition}"
                                + " {await: just-elected, target: peers} {writes: 20} {kind: kill} {writes: 3} {heal: partition}"
                                + " {writes: 7}",
                        "node: leader {kind: kill} {writes: 10}");
    }

    @Test
    void a_fault_that_met_a_situation_waits_for_it_under_the_latency_of_its_time() {
        FaultTimeline run = run(
                Map.of(0L, "n1"),
                List.of(new Visit("saving-snapshot", "n3", 980 * MILLI, 1_050 * MILLI)),
                fault(FaultKind.LATENCY, "n1,n2,n3", 100, 5_000),
                fault(FaultKind.POWER_CUT, "n3", 1_000, 1_123));

        assertThat(texts(Transcript.of(run)))
                .containsOnly("node: follower {kind: latency, target: all}"
                        + " {await: saving-snapshot} {kind: power-cut, for: 120ms}");
    }

    @Test
    void without_a_leader_the_nodes_keep_their_names() {
        assertThat(texts(Transcript.of(run(
                        Map.of(),
                        List.of(),
                        fault(FaultKind.PAUSE, "n2", 100, 300),
                        fault(FaultKind.KILL, "n3", 200, 400)))))
                .contains("node: n2 {kind: pause} {wait: 100ms}"
                        + " {kind: kill, target: n3} {wait: 100ms} {heal: pause} {wait: 100ms}");
    }

    @Test
    void each_outage_is_first_tried_alone() {
        assertThat(texts(SimpleEpisodes.of(TWO_LEADERS)))
                .contains(
                        "node: leader {kind: partition} {await: just-elected, target: peers} {writes: 10}",
                        "node: follower {kind: kill} {writes: 55}",
                        "node: random {writes: 10} {kind: kill, target: all}");
    }

    @Test
    void a_fault_is_cut_with_its_heal_and_with_the_sign_that_it_caused() {
        Episode both = Transcript.of(TWO_LEADERS).stream()
                .map(Suggestion::episode)
                .filter(episode -> episode.faults().count() == 2)
                .findFirst()
                .orElseThrow();

        assertThat(texts(EpisodeEdits.cuts(both)))
                .contains("node: leader {writes: 20} {kind: kill} {writes: 3} {writes: 7}")
                .anyMatch(text -> text.contains("just-elected") && !text.contains("kill"));
    }

    @Test
    void the_state_that_a_failing_power_cut_drew_is_tried_again() {
        FaultTimeline failed = run(
                Map.of(0L, "n1"),
                List.of(),
                new Fault(FaultKind.POWER_CUT, Map.of("state", "names"), List.of("n2"), 0, MILLI));
        Episode simple = SimpleEpisodes.of(failed).get(0).episode();

        assertThat(text(simple)).doesNotContain("names");
        assertThat(texts(EpisodeEdits.variations(simple, failed, failed)))
                .anyMatch(text -> text.contains("{state: names}"));
    }
}
