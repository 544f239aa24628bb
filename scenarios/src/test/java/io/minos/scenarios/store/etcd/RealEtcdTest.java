package io.minos.scenarios.store.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.finding.known.KnownBugs;
import io.minos.checker.history.Credentials;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.store.Stores;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command line against clusters of the real etcd. Skipped where there is none. */
@Timeout(150)
@Tag("programs")
class RealEtcdTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    Path directory;

    @BeforeAll
    static void etcdIsHere() {
        StoreRuns.assumeInstalled("etcd");
    }

    @Test
    void a_smoke_run_is_valid_and_leaves_a_whole_run_directory_and_no_process() throws Exception {
        List<ProcessHandle> before = ProcessHandle.current().descendants().toList();
        // no compaction: etcd 3.4.23 drops a deletion of exactly the compacted revision, and a watch from there is told of it never
        Path scenario = Files.writeString(directory.resolveSibling(directory.getFileName() + ".yaml"), """
                name: smoke
                workloads: [{kind: register}, {kind: set}, {kind: txn}, {kind: watch}]
                duration: 4s
                compactEvery: 0s
                """);
        int exit = execute("run", scenario.toString(), "--target", "etcd", "--seed", "3", "--out", directory.toString());
        Files.delete(scenario);

        assertThat(err.toString()).isEmpty();
        assertThat(exit).as(out.toString()).isZero();
        assertThat(out.toString().lines()).first().asString().startsWith("seed 3");
        assertThat(out.toString().lines()).last().asString().startsWith("seed 3");
        assertThat(out.toString()).containsPattern("note +settings .*snapshot-count=200").doesNotContain("initial-cluster");
        Path run = directory;
        assertThat(run).isDirectoryContaining("glob:**/history.jsonl").isDirectoryContaining("glob:**/result.json").isDirectoryContaining("glob:**/summary.md")
                .isDirectoryContaining("glob:**/junit.xml").isDirectoryContaining("glob:**/report.html").isDirectoryContaining("glob:**/nodes");
        assertThat(run.resolve("nodes")).isDirectoryContaining("glob:**/n1.log").isDirectoryNotContaining("glob:**/*.data")
                .isDirectoryNotContaining("glob:**/disks");
        assertThat(ProcessHandle.current().descendants().filter(ProcessHandle::isAlive).filter(process -> !before.contains(process))
                .map(ProcessHandle::info)).isEmpty();

        out.getBuffer().setLength(0);
        assertThat(execute("recheck", run.toString())).as(out.toString()).isZero();
    }

    @Test
    void an_episode_acts_on_its_sign_and_one_whose_sign_never_comes_makes_the_run_unknown() throws Exception {
        Path scenario = Files.writeString(directory.resolve("episodes.yaml"), """
                name: episodes
                cluster: {target: etcd, nodes: 1, flags: {heartbeat-interval: 20, election-timeout: 100}}
                workloads: [{kind: register}]
                duration: 100ms
                episodes:
                  - name: crash in a start
                    steps: [{kind: kill}, {heal: kill}, {await: starting, within: 1m}, {kind: kill, for: 10ms}]
                  - name: stop
                    steps: [{kind: rolling-restart, parameters: {waits: false}}, {await: stopping, within: 1m}]
                  - name: in vain
                    steps: [{await: defragmenting, within: 10ms}, {kind: kill}]
                """);
        Path run = directory.resolve("run");
        assertThat(execute("run", scenario.toString(), "--out", run.toString())).as(out + "" + err).isEqualTo(2);
        Judgement judgement = JudgementFile.read(run.resolve("result.json"));
        assertThat(judgement.reason()).contains("episode 3 was not completed: no sign of defragmenting");
        assertThat(judgement.effectiveFaults()).map(fault -> fault.kind() + " " + fault.when())
                .containsExactly("kill episode", "kill starting", "rolling-restart episode");
        assertThat(run.resolve("report.html")).content(StandardCharsets.UTF_8).contains("n1 is stopping");
    }

    @Test
    void the_whole_api_agrees_with_the_model_and_a_known_divergence_is_found_after_everything_else() throws Exception {
        boolean diverges = KnownBugs.of("etcd", Stores.program("etcd").version()).names().contains("etcd issue 18667");
        Path scenario = Files.writeString(directory.resolve("whole.yaml"), """
                name: whole
                workloads: [{kind: api}]
                rate: 500
                duration: 3s
                """);

        execute("run", scenario.toString(), "--target", "etcd", "--seed", "1", "--out", directory.resolve("run").toString());

        List<CheckResult> checks = JudgementFile.read(directory.resolve("run/result.json")).checks();
        assertThat(checks).filteredOn(check -> check.verdict() != Verdict.VALID).extracting(CheckResult::check)
                .as(out.toString()).isEqualTo(diverges ? List.of("held-back-requests") : List.of());
        assertThat(checks).extracting(CheckResult::check).contains("api");
        assertThat(out.toString().contains("This looks like etcd issue 18667")).isEqualTo(diverges);
    }

    /** Old versions of etcd allow some requests without permission, so only what no known bug explains must be absent. */
    @Test
    void users_are_known_by_token_and_certificate_and_root_works_on_after_all_members_restart() throws Exception {
        Path scenario = Files.writeString(directory.resolve("users.yaml"), """
                name: users
                cluster: {nodes: 1, tls: true}
                workloads: [{kind: auth}, {kind: register, share: 1}]
                rate: 400
                duration: 4s
                faults: [{kind: kill, target: all, at: 2s, for: 100ms}]
                """);

        execute("run", scenario.toString(), "--target", "etcd", "--seed", "1", "--out", directory.resolve("run").toString());

        List<CheckResult> checks = JudgementFile.read(directory.resolve("run/result.json")).checks();
        assertThat(checks).filteredOn(check -> List.of("linearizable-register", "durability", "recovery").contains(check.check()))
                .as(out.toString()).hasSize(3).allMatch(check -> check.verdict() == Verdict.VALID);
        assertThat(checks).filteredOn(check -> check.check().equals("auth")).singleElement().satisfies(auth -> {
            assertThat(auth.anomalies()).as(out.toString()).allMatch(anomaly -> anomaly.looksLike() != null);
            assertThat(auth.facts()).containsEntry("membersAudited", 1);
        });
        assertThat(HistoryReader.read(directory.resolve("run/history.jsonl")).operations())
                .filteredOn(operation -> operation.ok() && Credentials.of(operation.action()) != null)
                .extracting(operation -> Credentials.of(operation.action()))
                .anyMatch(Credentials::isCertificate).anyMatch(user -> !user.token().isEmpty());
    }

    @Test
    void a_run_with_faults_has_evidence_of_each_and_keeps_the_data_when_asked() throws Exception {
        // No watches: on a member that a fault has left behind, etcd before 3.4.38 has the known bug 20221.
        Path scenario = Files.writeString(directory.resolve("brief.yaml"), """
                name: brief
                workloads: [{kind: register}, {kind: set}, {kind: txn}]
                duration: 11s
                faults:
                  - {kind: kill, target: follower, at: 200ms, for: 1500ms}
                  - {kind: kill, target: leader, at: 2500ms, for: 1500ms}
                  - {kind: partition, target: leader, at: 6500ms, for: 3s}
                  - {kind: transfer-leader, target: leader, at: 10s, for: 100ms}
                  - {kind: defragment, target: leader, at: 10200ms, for: 100ms}
                  - {kind: snapshot, target: leader, at: 10400ms, for: 100ms}
                """);
        int exit = execute("run", scenario.toString(), "--target", "etcd", "--seed", "4", "--keep", "--out", directory.resolve("run").toString());

        assertThat(exit).as(out + "" + err).isZero();
        Path run = directory.resolve("run");
        Judgement judgement = JudgementFile.read(run.resolve("result.json"));
        assertThat(judgement.verdict()).isEqualTo(Verdict.VALID);
        assertThat(judgement.faults()).hasSize(6).allMatch(Judgement.FaultRecord::effective);
        assertThat(judgement.availability().leaderChanges()).hasSizeGreaterThan(1);
        // Only the follower's kill is sure to see reads. When the leader is lost, every client may hang in a write.
        assertThat(judgement.coverage().row("Range").answeredUnder()).containsKey("kill");
        assertThat(judgement.coverage().row("Defragment").answeredUnder()).containsKey("defragment");
        assertThat(run.resolve("nodes")).isDirectoryContaining("glob:**/n1.data");
    }

    /** Minos asks n1 first, and before 3.5.28 a follower cannot forward a promotion while authentication is on. */
    @Test
    void a_learner_is_promoted_although_a_follower_cannot_forward_the_request() throws Exception {
        Path scenario = Files.writeString(directory.resolve("learner.yaml"), """
                name: learner
                workloads: [{kind: auth}]
                rate: 20
                duration: 2s
                faults:
                  - {kind: transfer-leader, target: n3, at: 200ms, for: 100ms}
                  - {kind: member-add-learner, at: 1s, for: 100ms}
                """);

        execute("run", scenario.toString(), "--target", "etcd", "--seed", "1", "--out", directory.resolve("run").toString());

        assertThat(JudgementFile.read(directory.resolve("run/result.json")).faults()).as(out.toString())
                .hasSize(2).allMatch(Judgement.FaultRecord::effective);
    }

    @Test
    void a_node_that_restarts_behind_a_partition_does_not_hold_up_the_heal() throws Exception {
        Path scenario = Files.writeString(directory.resolve("behind.yaml"), """
                name: behind
                workloads: [{kind: register}]
                rate: 50
                duration: 4s
                faults:
                  - {kind: partition, target: n3, at: 200ms, for: 3s}
                  - {kind: kill, target: n3, at: 300ms, for: 100ms}
                """);
        Path run = directory.resolve("run");

        execute("run", scenario.toString(), "--target", "etcd", "--out", run.toString());

        assertThat(JudgementFile.read(run.resolve("result.json")).faults()).hasSize(2)
                .allSatisfy(fault -> assertThat(fault.evidence()).noneMatch(seen -> seen.startsWith("heal-failed")));
        assertThat(HistoryReader.read(run.resolve("history.jsonl")).notes()).filteredOn(note -> note.f().startsWith("fault-heal"))
                .extracting(note -> note.f() + " " + note.value().path("id").asText())
                .containsSubsequence("fault-heal f2", "fault-heal f1", "fault-healed f2");
    }

    @Test
    void the_bench_prints_a_line_for_each_measurement_and_leaves_nothing() throws Exception {
        assertThat(execute("bench", "etcd", "--nodes", "1", "--clients", "2", "--rounds", "1", "--round", "300ms", "--warm-up", "100ms", "--out",
                directory.toString())).as(err.toString()).isZero();

        assertThat(out.toString().lines()).anyMatch(line -> line.matches(" +1 +2  put .*\\d.*")).anyMatch(line -> line.matches(" +1 +2  range .*\\d.*"));
        assertThat(out.toString()).doesNotContain("errors");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void the_bench_of_the_driver_prints_a_line_for_each_load_and_leaves_nothing() throws Exception {
        assertThat(execute("bench", "driver", "--nodes", "1", "--clients", "2", "--workload", "register", "--rounds", "1",
                "--round", "300ms", "--warm-up", "100ms", "--out", directory.toString())).as(err.toString()).isZero();

        for (String load : List.of("driver", "plain load, same cluster", "plain load, plain cluster")) {
            assertThat(out.toString().lines()).anyMatch(line -> line.matches(load + " +[1-9][\\d,]* +[\\d.]+ +[\\d.]+ .*"));
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void the_bench_of_grpc_prints_a_line_for_each_measurement_with_users_over_tls_too_and_leaves_nothing() throws Exception {
        assertThat(execute("bench", "grpc", "etcd", "--nodes", "1", "--clients", "3", "--rounds", "1", "--time-limit", "3s", "--warm-up", "1s", "--watch-rate", "100",
                "--tls", "--auth", "--out", directory.toString())).as(err.toString()).isZero();

        for (String work : List.of("put", "range", "serial", "watch")) {
            assertThat(out.toString().lines()).as(out.toString()).anyMatch(line -> line.matches(" +1 +[13]  " + work + " .*\\d.*"));
        }
        assertThat(out.toString()).doesNotContain("error");
        assertThat(directory).isEmptyDirectory();
    }

    private int execute(String... arguments) {
        return Cli.execute(arguments, new PrintWriter(out, true), new PrintWriter(err, true));
    }

    @Test
    void a_full_quota_raises_the_alarm_which_survives_a_restart_and_is_checked_and_cleared() throws Exception {
        StoreRuns.assumeInstalled("etcd");
        Path scenario = Files.writeString(directory.resolve("full.yaml"), """
                name: full
                cluster: {disk: 192MiB}
                workloads: [{kind: register}]
                rate: 100
                duration: 3s
                faults: [{kind: disk-full, target: follower, parameters: {quota: true}, at: 1s, for: 1s}]
                """);

        int exit = execute("run", scenario.toString(), "--target", "etcd", "--out", directory.resolve("run").toString());

        assertThat(exit).as(out.toString()).isZero();
        assertThat(out.toString()).containsPattern("VALID +quota ");
        // AssertJ takes quadratic time for a subsequence of a long text.
        assertThat(Files.readAllLines(directory.resolve("run/history.jsonl")).stream()
                .filter(line -> line.contains("\"nemesis\"") || line.contains("disarmed")).collect(Collectors.joining("\n")))
                .containsSubsequence("NOSPACE is raised", "restarted under the alarm", "\"disarmed\":[{");
    }
}
