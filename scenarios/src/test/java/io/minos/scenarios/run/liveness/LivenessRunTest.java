package io.minos.scenarios.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.ScenarioRun;
import io.minos.scenarios.run.recovery.Concurrently;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Heals a majority of a user's store, and finds its leaks. */
class LivenessRunTest {

    private static final String IN_STORM = "-in-storm";

    private static MajorityHeal.OpenFault open(FaultKind kind, String... targets) {
        return new MajorityHeal.OpenFault(FaultSpec.of(kind, new Target.Any()), List.of(targets), () -> {});
    }

    @Test
    void only_faults_that_isolate_a_minority_without_the_stale_node_stay_in_force() {
        var kill = open(FaultKind.KILL, "n2");
        var pause = open(FaultKind.PAUSE, "n3");
        var all = List.of(kill, pause, open(FaultKind.PARTITION, "n1"), open(FaultKind.PARTITION_ONE_WAY, "n4"));

        assertThat(MajorityHeal.kept(all, "n1", 1)).containsExactly(pause);
        assertThat(MajorityHeal.kept(all, "n1", 2)).containsExactly(pause, kill);
    }

    private static void copyStoreTo(Path directory) throws IOException {
        for (String name : List.of("store.py", "store-profile.yaml")) {
            try (InputStream resource = Objects.requireNonNull(LivenessRunTest.class.getResourceAsStream(name))) {
                Files.copy(resource, directory.resolve(name));
            }
        }
    }

    /** Restarts n3 once or, if the bug's name says so, plays a storm. Returns the check of the recovery. */
    private static CheckResult recovery(String bug, Path directory) throws IOException, InterruptedException {
        copyStoreTo(directory);
        Files.writeString(directory.resolve("majority.yaml"), "guarantees: {availableWith: majority}");
        Path file = Files.writeString(directory.resolve("restart.yaml"), """
                name: restart
                cluster:
                  start: python3 store.py {host} {port} {name} {data} shared %s
                  adapter: python3 store.py {host} {port}
                  profile: %s
                workloads: [{kind: register}]
                concurrency: 3
                duration: 1500ms
                %s
                %s
                """.formatted(
                        bug.replace(IN_STORM, ""),
                        bug.equals("majority") ? "store-profile.yaml" : "majority.yaml",
                        bug.endsWith(IN_STORM)
                                ? "storm: {kinds: [pause], for: 50ms, round: 1s}\nheal: majority-first"
                                : "faults: [{kind: kill, target: n3, at: 500ms, for: 200ms}]",
                        bug.equals("bounded") ? "blastRadius: {nodes: 1}" : ""));
        return ScenarioRun.of(file.toString()).seed(1).run(directory.resolve("run")).checks().stream()
                .filter(check -> check.check().equals("recovery"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    @Tag("programs")
    void no_trial_pauses_more_nodes_than_the_blast_radius_allows(@TempDir Path directory) throws Exception {
        assumeTrue(
                Exec.ask(List.of("python3", "--version"), Duration.ofSeconds(60))
                        .succeeded(),
                "there is no python3 here");

        assertThat(recovery("bounded", directory).reason()).endsWith("a bare majority that committed a write");
        assertThat(directory.resolve("run/history.jsonl"))
                .content()
                .contains("\"paused\":[\"")
                .doesNotContainPattern("\"paused\":\\[[^]]*,");
    }

    /** Each violation takes a minute or two of waiting, so the runs go side by side. */
    @Test
    @Tag("programs")
    void each_member_must_show_that_it_has_recovered(@TempDir Path directory) throws Exception {
        assumeTrue(
                Exec.ask(List.of("python3", "--version"), Duration.ofSeconds(60))
                        .succeeded(),
                "there is no python3 here");
        List<String> bugs =
                List.of("none", "majority", "follower", "unreadable", "none" + IN_STORM, "majority" + IN_STORM);
        Map<String, String> results = new ConcurrentHashMap<>();

        Concurrently.run("runs", bugs.size(), number -> {
            String bug = bugs.get(number);
            try {
                CheckResult result = recovery(bug, Files.createDirectory(directory.resolve(bug)));
                results.put(bug, result.verdict() + ": " + result.reason());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        assertThat(results.get("none")).startsWith("VALID").endsWith("part of a bare majority that committed a write");
        assertThat(results.get("majority")).startsWith("VALID").contains("not shown that n1, n2, n3 caught up");
        assertThat(results.get("none" + IN_STORM)).startsWith("VALID").contains("served without the others");
        assertThat(results.get("majority" + IN_STORM)).startsWith("INVALID").contains("were healed and are a majority");
        assertThat(directory.resolve("majority" + IN_STORM + "/run/history.jsonl"))
                .content()
                .containsSubsequence("\"f\":\"majority\"", "\"f\":\"round\"");
        assertThat(results.get("follower")).startsWith("INVALID").contains("n3 has not recovered");
        assertThat(results.get("unreadable"))
                .startsWith("INVALID")
                .contains("n3 served other requests", "but refused to read the keys", "the table is damaged");
        assertThat(directory.resolve("unreadable/run/history.jsonl")).content().contains("n3 did not read its data");
        assertThat(directory.resolve("follower/run/report.html")).content().doesNotContain("timeline.html#violation");
    }

    @ParameterizedTest
    @Tag("programs")
    @CsvSource({"unbounded-queue, INVALID, the memory of n1 grew", "bounded-queue, VALID, no node outgrew its bound"})
    void a_leader_may_queue_only_so_much_for_a_stalled_follower(
            String bug, Verdict expected, String reason, @TempDir Path directory) throws Exception {
        assumeTrue(
                Exec.ask(List.of("python3", "--version"), Duration.ofSeconds(60))
                        .succeeded(),
                "there is no python3 here");
        copyStoreTo(directory);
        Files.writeString(directory.resolve("backlog.yaml"), "resources: {backlog: 4MiB}");
        Path file = Files.writeString(directory.resolve("stall.yaml"), """
                name: stall
                cluster:
                  start: python3 store.py {host} {port} {name} {data} shared %s
                  adapter: python3 store.py {host} {port}
                  profile: backlog.yaml
                workloads: [{kind: register}]
                concurrency: 3
                rate: 30
                duration: 4500ms
                faults: [{kind: pause, target: n3, at: 200ms, for: 4s}]
                """.formatted(bug));

        Judgement judgement = ScenarioRun.of(file.toString()).seed(1).run(directory.resolve("run"));

        assertThat(judgement.checks())
                .filteredOn(check -> check.check().equals("leaks"))
                .singleElement()
                .satisfies(check -> assertThat(check.verdict() + ": " + check.reason())
                        .startsWith(expected.name())
                        .contains(reason));
    }

    @Test
    @Tag("programs")
    void a_leak_is_reported_with_the_stacks(@TempDir Path directory) throws Exception {
        assumeTrue(
                Exec.ask(List.of("python3", "--version"), Duration.ofSeconds(60))
                        .succeeded(),
                "there is no python3 here");
        copyStoreTo(directory);
        Path file = Files.writeString(directory.resolve("leak.yaml"), """
                name: leak
                cluster:
                  start: python3 store.py {host} {port} {name} {data} shared leak
                  adapter: python3 store.py {host} {port}
                  profile: store-profile.yaml
                workloads: [{kind: register}]
                concurrency: 3
                duration: 300ms
                timeout: 2s
                heal: majority-first
                leaks: true
                """);
        Path run = directory.resolve("run");

        Judgement judgement = ScenarioRun.of(file.toString()).seed(1).run(run);

        assertThat(judgement.checks())
                .flatExtracting(CheckResult::anomalies)
                .extracting(Anomaly::kind)
                .contains("leak-descriptors", "leak-files", "leak-sessions");
        assertThat(judgement.checks())
                .extracting(CheckResult::reason)
                .anyMatch(reason -> reason.contains("n2, n3 served without the others"));
        assertThat(run.resolve("report.html")).content().contains("href=\"stacks/n2-1.txt\"");
        assertThat(run.resolve("stacks/n2-1.txt")).content().contains("in wait_forever", "/dev/null");
    }
}
