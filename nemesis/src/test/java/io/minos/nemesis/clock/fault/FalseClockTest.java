package io.minos.nemesis.clock.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.clock.Lie;
import io.minos.nemesis.clock.ProcessClocks;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Evidence.Weight;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.HostNeed;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.Signal;
import io.minos.nemesis.testkit.FakeCluster;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clocks of real processes, which say themselves what time it is. */
@Timeout(60)
final class FalseClockTest {
    private static final Duration MINUTES = Duration.ofMinutes(5);
    private static final long SLOW_PPM = -500_000;

    private final List<Evidence> seen = new ArrayList<>();

    private static void assumeClocksCanChange() {
        Optional<String> missing = HostNeed.missingHere(ProcessClocks::missing);
        assumeTrue(missing.isEmpty(), missing::orElseThrow);
    }

    private static long secondsAhead(FakeCluster cluster) {
        return cluster.wallClock("n1").orElseThrow() - System.currentTimeMillis() / 1000;
    }

    @Test
    void a_clock_jumps_and_is_set_right_again() throws Exception {
        assumeClocksCanChange();
        try (var cluster = new FakeCluster(List.of("n1"))) {
            for (Duration by : List.of(MINUTES, MINUTES.negated())) {
                seen.clear();
                Fault jump = new FalseClock(cluster.capabilities(), List.of("n1"), by, 0);
                jump.inject(seen::add);
                assertThat(seen)
                        .extracting(Evidence::weight)
                        .as(seen.toString())
                        .containsExactly(Weight.FOR);
                assertThat(secondsAhead(cluster)).isBetween(by.toSeconds() - 1, by.toSeconds() + 1);
                jump.heal(seen::add);
                assertThat(secondsAhead(cluster)).isBetween(-1L, 1L);
            }
        }
    }

    @Test
    void a_process_that_was_forked_under_the_fault_is_set_right_too() throws Exception {
        assumeClocksCanChange();
        Process parent = new ProcessBuilder(
                        "bash", "-c", "now() { printf '%(%s)T\\n' -1; read -r; }; now; (now; now); true")
                .start();
        try (var input = new PrintStream(parent.getOutputStream(), true, StandardCharsets.UTF_8);
                var times = parent.inputReader(StandardCharsets.UTF_8)) {
            long skewed = Long.parseLong(times.readLine()) + MINUTES.toSeconds() - 1;
            var clocks = new ProcessClocks(Host.HERE, parent.pid());
            clocks.tell(new Lie(MINUTES, 0, 0));
            input.println();
            assertThat(Long.parseLong(times.readLine())).isGreaterThanOrEqualTo(skewed);

            clocks.restore();

            input.println();
            assertThat(Long.parseLong(times.readLine())).isLessThan(skewed);
        }
    }

    @Test
    void a_node_that_reports_no_clock_has_the_skew_in_its_memory_until_the_heal() throws Exception {
        assumeClocksCanChange();
        try (var cluster = new FakeCluster(List.of("n1")) {
            @Override
            public OptionalLong wallClock(String node) {
                return OptionalLong.empty();
            }
        }) {
            Fault jump = new FalseClock(cluster.capabilities(), List.of("n1"), MINUTES, 0);
            jump.inject(seen::add);
            jump.heal(seen::add);
            var clocks = new ProcessClocks(Host.HERE, cluster.node("n1").pid());
            var skew = new Lie(MINUTES, 0, 0);
            clocks.tell(skew);
            clocks.restore();

            assertThat(Evidence.prove(seen)).as(seen.toString()).isTrue();
            assertThat(clocks.serverTelling(skew)).isEmpty();
        }
    }

    @Test
    void the_skew_of_a_process_that_serves_nobody_is_no_evidence() throws Exception {
        assumeClocksCanChange();
        Process wrapper = new ProcessBuilder("bash", "-c", "echo; read -r").start();
        try {
            assertThat(wrapper.getInputStream().read()).isEqualTo('\n');
            var clocks = new ProcessClocks(Host.HERE, wrapper.pid());
            var skew = new Lie(MINUTES, 0, 0);
            clocks.tell(skew);

            assertThat(clocks.serverTelling(skew)).isEmpty();
        } finally {
            wrapper.destroyForcibly();
        }
    }

    @Test
    void a_clock_runs_too_slow() throws Exception {
        assumeClocksCanChange();
        try (var cluster = new FakeCluster(List.of("n1"))) {
            Fault drift = new FalseClock(cluster.capabilities(), List.of("n1"), Duration.ZERO, SLOW_PPM);
            drift.inject(seen::add);
            drift.heal(seen::add);
            assertThat(Evidence.prove(seen)).as(seen.toString()).isTrue();
        }
    }

    @Test
    void a_process_that_somebody_has_stopped_stays_so() throws Exception {
        assumeClocksCanChange();
        try (var cluster = new FakeCluster(List.of("n1"))) {
            long pid = cluster.node("n1").pid();
            Signal.STOP.send(pid);
            new ProcessClocks(Host.HERE, pid).tell(new Lie(MINUTES, 0, 0));
            assertThat(ProcFs.state(pid)).hasValue('T');
            Signal.CONT.send(pid);
            assertThat(secondsAhead(cluster)).isBetween(MINUTES.toSeconds() - 1, MINUTES.toSeconds() + 1);
        }
    }

    @Test
    void a_node_that_shows_the_right_time_all_the_same_is_evidence_against_it() throws Exception {
        assumeClocksCanChange();
        try (var cluster = new FakeCluster(List.of("n1")) {
            @Override
            public OptionalLong wallClock(String node) {
                return OptionalLong.of(System.currentTimeMillis() / 1000);
            }
        }) {
            Fault jump = new FalseClock(cluster.capabilities(), List.of("n1"), MINUTES, 0);
            jump.inject(seen::add);
            jump.heal(seen::add);
            assertThat(seen.get(0).weight()).isEqualTo(Weight.AGAINST);
            assertThat(seen.get(0).detail()).endsWith("as a correct clock does");
        }
    }
}
