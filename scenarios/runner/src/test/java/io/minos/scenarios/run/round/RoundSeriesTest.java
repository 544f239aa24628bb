package io.minos.scenarios.run.round;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.check.profile.StoreTimes;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.run.episode.EpisodeClients;
import io.minos.scenarios.run.episode.EpisodeStage;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.run.schedule.RunClock;
import io.minos.scenarios.run.schedule.StateSensors;
import io.minos.scenarios.run.steady.FaultGate;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class RoundSeriesTest implements Faults, ClusterState, EpisodeClients {
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final AtomicLong writes = new AtomicLong(100);
    private volatile String leader = "n1";
    private volatile boolean serves = true;
    private volatile boolean crashed;
    private volatile Consumer<String> store = event -> {};

    @TempDir
    Path directory;

    private HistoryWriter history;
    private final FaultScheduler scheduler = new FaultScheduler(this, FaultGate.OPEN, RunClock.SYSTEM, shown -> {});
    private RoundSeries rounds;

    @BeforeEach
    void open() throws IOException {
        history = HistoryWriter.create(directory.resolve("history"), JsonNodeFactory.instance.objectNode());
    }

    @AfterEach
    void close() throws Exception {
        scheduler.end();
        history.close();
    }

    private List<PlayedEpisode> played() {
        history.flush();
        return PlayedEpisode.of(HistoryReader.read(directory.resolve("history")));
    }

    private BooleanSupplier start(String episodes) {
        var cluster = (ClusterLifecycle) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClusterLifecycle.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "nodes" -> List.of("n1", "n2", "n3");
                    case "isCrashed" -> crashed;
                    case "facts" -> Map.of();
                    case "recoveryBound" -> StoreTimes.USUAL_RECOVERY;
                    case "leadingNodes" -> List.of(leader);
                    default -> Optional.empty();
                });
        rounds = new RoundSeries(
                new EpisodeStage(
                        cluster, this, scheduler, new StateSensors(cluster, this, scheduler), this, System::nanoTime),
                history,
                new SplittableRandom(1));
        Scenario scenario = ScenarioFile.parse("s", "name: s\nworkloads: [{kind: register}]\nepisodes: " + episodes);
        return scheduler.lane("episodes", () -> rounds.playEpisodes(scenario.episodes()));
    }

    private void play(String steps) throws InterruptedException {
        BooleanSupplier series = start("[{name: one, node: leader, steps: [" + steps + "]}]");
        await(series);
        assertThat(rounds.isHealthy()).isTrue();
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Deadline.await(Duration.ofSeconds(30), condition)).isTrue();
    }

    @Test
    void the_action_hits_the_node_with_the_sign_while_the_cause_is_still_being_injected() throws Exception {
        store = event -> {
            leader = "n3";
            await(() -> events.contains("kill n3"));
        };
        play("{kind: partition}, {await: just-elected, within: 5m}, {kind: kill}");
        assertThat(events)
                .startsWith("partition n1", "kill n3")
                .contains("heal partition", "heal kill")
                .endsWith("probe", "read n3");
        assertThat(played().get(0).signs())
                .extracting(PlayedEpisode.Sighting::node)
                .containsExactly("n3");
    }

    @Test
    void without_its_sign_an_episode_heals_and_skips_its_action() throws Exception {
        play("{kind: partition}, {await: just-elected, within: 50ms}, {kind: kill}");
        assertThat(events).containsExactly("partition n1", "heal partition", "probe", "read n1");
        assertThat(played().get(0).missed()).isEqualTo("no sign of just-elected came within 50ms");
    }

    @Test
    void a_node_catches_up_only_if_it_has_missed_a_write() throws Exception {
        play("{kind: pause}, {heal: pause}, {await: catching-up, within: 50ms}");
        play("{kind: pause}, {writes: 1}, {heal: pause}, {await: catching-up}");
        assertThat(played()).extracting(episode -> episode.signs().size()).containsExactly(0, 1);
    }

    @Test
    void no_episode_follows_one_from_which_the_cluster_has_not_recovered() throws Exception {
        serves = false;
        BooleanSupplier series =
                start("[{name: a, node: n2, steps: [{kind: kill}]}, {name: b, steps: [{kind: pause}]}]");
        await(() -> Collections.frequency(events, "probe") > 2);
        scheduler.end();
        assertThat(series.getAsBoolean()).isTrue();
        assertThat(rounds.isHealthy()).isFalse();
        assertThat(events).containsOnly("kill n2", "heal kill", "probe");
        assertThat(played()).extracting(PlayedEpisode::missed).containsExactly("", "the load ended before its turn");
    }

    @Test
    void a_repeated_episode_recovers_after_each_play_and_keeps_its_number() throws Exception {
        BooleanSupplier series = start("[{name: a, node: n2, repeat: 2, steps: [{kind: kill}]},"
                + " {name: b, node: n3, steps: [{kind: pause}]}]");
        await(series);
        assertThat(events).startsWith("kill n2", "heal kill", "probe", "read n2", "kill n2", "heal kill", "probe");
        assertThat(played()).extracting(PlayedEpisode::number).containsExactly(1, 1, 2);
    }

    @Test
    @Timeout(20)
    void the_series_does_not_wait_for_a_node_that_has_died() throws Exception {
        serves = false;
        crashed = true;
        BooleanSupplier series = start("[{name: a, node: n2, steps: [{kind: kill}]}]");
        await(series);
        assertThat(played()).extracting(PlayedEpisode::recovered).containsExactly(false);
    }

    @Test
    void an_abort_heals_at_once() throws Exception {
        BooleanSupplier series =
                start("[{name: a, node: n2, steps: [{kind: kill, for: 5m}, {wait: 5m}, {kind: pause}]}]");
        await(() -> !events.isEmpty());
        scheduler.end();
        assertThat(series.getAsBoolean()).isTrue();
        assertThat(rounds.isHealthy()).isFalse();
        assertThat(events).containsExactly("kill n2", "heal kill");
    }

    @Override
    public Injected inject(FaultSpec spec) {
        String event = spec.kind().text() + " " + ScenarioText.target(spec.target());
        events.add(event);
        store.accept(event);
        return new Injected() {
            @Override
            public String describe() {
                return event;
            }

            @Override
            public List<String> targets() {
                return spec.target().named().toList();
            }

            @Override
            public void heal() {
                events.add("heal " + spec.kind().text());
            }
        };
    }

    @Override
    public boolean hasTarget(FaultSpec spec) {
        return true;
    }

    @Override
    public void observe() {}

    @Override
    public void healAll() {}

    @Override
    public boolean hasRecovered() {
        events.add("probe");
        return serves;
    }

    @Override
    public long writes() {
        return writes.get();
    }

    @Override
    public void pace(OptionalDouble perSecond) {
        perSecond.ifPresent(any -> writes.incrementAndGet());
    }

    @Override
    public void readBack(String node) {
        events.add("read " + node);
    }
}
