package io.minos.scenarios.cluster.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.sun.net.httpserver.HttpServer;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.client.EtcdClient;
import io.minos.client.HttpTransport;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.operation.EtcdStore;
import io.minos.etcd.api.AuthEnableRequest;
import io.minos.etcd.api.AuthEnableResponse;
import io.minos.etcd.api.AuthUserAddRequest;
import io.minos.etcd.api.AuthUserGrantRoleRequest;
import io.minos.etcd.api.KeyValue;
import io.minos.etcd.api.LeaseLeasesRequest;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RequestOp;
import io.minos.etcd.api.TxnRequest;
import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.Main;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.cluster.PlainCluster;
import io.minos.scenarios.manual.Manual;
import io.minos.scenarios.store.Stores;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster of the real etcd that others started and use. Skipped where there is none. */
@Timeout(150)
@Tag("programs")
class AttachTest {
    private static final int FOREIGN_KEYS = 500;
    private static final int KEYS_PER_TXN = 100;

    @TempDir
    static Path directory;

    private static HttpTransport http;
    private static PlainCluster cluster;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeAll
    static void start() throws Exception {
        StoreRuns.assumeInstalled("etcd");
        http = HttpTransport.start("test");
        cluster = PlainCluster.start(Stores.program("etcd"), 3, directory.resolve("cluster"), http);
        for (ProcessHandle member : ProcessHandle.current().descendants().toList()) {
            for (String word : member.info().arguments().orElse(new String[0])) {
                if (word.startsWith("--name=")) {
                    Files.writeString(
                            directory.resolve(word.substring("--name=".length()) + ".pid"),
                            Long.toString(member.pid()));
                }
            }
        }
        for (int i = 0; i < FOREIGN_KEYS; i += KEYS_PER_TXN) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int j = i; j < i + KEYS_PER_TXN; j++) {
                txn.addSuccess(RequestOp.newBuilder()
                        .setRequestPut(
                                PutRequest.newBuilder().setKey(bytes("r/" + j)).setValue(bytes("theirs"))));
            }
            client().await(Rpc.TXN, txn.build()).orElseThrow();
        }
    }

    @AfterAll
    static void stop() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
        if (http != null) {
            http.close();
        }
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static EtcdClient client() {
        return new EtcdClient(http, cluster.endpoints().get(0), Duration.ofSeconds(10));
    }

    private static List<KeyValue> keys(String prefix) {
        return client().await(
                        Rpc.RANGE,
                        RangeRequest.newBuilder()
                                .setKey(bytes(prefix))
                                .setRangeEnd(EtcdStore.prefixEnd(bytes(prefix)))
                                .build())
                .orElseThrow()
                .getKvsList();
    }

    private static String urls() {
        return String.join(",", cluster.endpoints());
    }

    /** @param seconds of load */
    private static String scenario(String name, int seconds, String faults) throws Exception {
        // On a member that a fault has left behind, a watch meets the known bug 20221 of etcd before 3.4.38.
        String watch = faults.isEmpty() ? ", {kind: watch}" : "";
        return Files.writeString(directory.resolve(name + ".yaml"), """
                name: %s
                workloads: [{kind: register}, {kind: txn}, {kind: sessions}%s]
                duration: %ds
                compactEvery: 1s
                faults: [%s]
                """.formatted(name, watch, seconds, faults))
                .toString();
    }

    /** To the member that a fault is for. */
    private static String signal(String name) {
        return "kill -" + name + " $(cat " + directory + "/{node}.pid)";
    }

    private int execute(String... arguments) {
        return Cli.execute(arguments, new PrintWriter(out, true), new PrintWriter(err, true));
    }

    @Test
    void a_running_cluster_is_judged_under_commands_and_others_find_it_as_it_was() throws Exception {
        List<KeyValue> before = keys("r/");
        assertThat(before).hasSize(FOREIGN_KEYS);
        String pause = "{kind: command, target: leader, at: 300ms, for: 1s, inject: '" + signal("STOP") + "', heal: '"
                + signal("CONT") + "'}, {kind: kill, at: 1s, optional: true}";
        Path run = directory.resolve("paused");

        int exit = execute(
                "run",
                scenario("paused", 3, pause),
                "--attach",
                urls(),
                "--yes",
                "--seed",
                "3",
                "--out",
                run.toString());

        assertThat(exit).as(out + "" + err).isZero();
        assertThat(out.toString())
                .contains(
                        "paused breaks the cluster at " + urls() + ", which Minos has not started:",
                        "command of leader for ",
                        "  inject: kill -STOP ",
                        "Skipped faults: kill (needs nodes that Minos has started).");
        Judgement judgement = JudgementFile.read(run.resolve("result.json"));
        assertThat(judgement.faults())
                .singleElement()
                .satisfies(fault -> assertThat(fault.effective()).isTrue());
        assertThat(judgement.run()).containsEntry("attached", urls()).containsEntry("faultsLeftOut", "kill");
        // On the wire, every key of a guest is attached to its lease.
        assertThat(judgement.coverage().row("Put.lease").answered())
                .isPositive()
                .isEqualTo(judgement.coverage().row("Put").answered());
        assertThat(run.resolve("commands")).isDirectoryContaining("glob:**/f1-n*.txt");
        assertThat(run.resolve("nodes")).doesNotExist();
        assertThat(keys("minos/")).isEmpty();
        assertThat(keys("r/")).isEqualTo(before);
    }

    @Test
    void a_scenario_whose_faults_are_all_skipped_is_no_pass() throws Exception {
        int exit = execute(
                "run",
                scenario("skipped", 1, "{kind: kill, at: 300ms}"),
                "--attach",
                urls(),
                "--out",
                directory.resolve("skipped").toString());

        assertThat(exit).as(out + "" + err).isEqualTo(2);
        assertThat(out.toString()).contains("no fault was injected, because this cluster cannot have kill");
    }

    /** The fault only marks a file, so that the other tests keep their cluster. */
    private static String marking(String name, String heal, String lasts) throws Exception {
        Path mark = directory.resolve(name + ".mark");
        return scenario(
                name,
                60,
                "{kind: command, target: n2, at: 300ms, for: %s, inject: 'touch %s', evidence: 'test -e %s', heal: '%s %s'}"
                        .formatted(lasts, mark, mark, heal, mark));
    }

    @Test
    void a_heal_that_fails_is_told_at_once_and_at_the_end_and_ends_the_series_as_a_failure_of_minos() throws Exception {
        int exit = execute(
                "run",
                marking("typo", "rmm", "300ms"),
                "--attach",
                urls(),
                "--yes",
                "--seeds",
                "1..2",
                "--out",
                directory.resolve("typo").toString());

        assertThat(exit).as(out + "" + err).isEqualTo(Cli.HARNESS_FAILED);
        String warning =
                "Fault f1 \\(command of n2\\) is NOT HEALED: n2: exit status 127: .*rmm: .*not found\\. Its heal is `rmm .*typo\\.mark`.*";
        assertThat(out.toString().lines().filter(line -> line.matches(warning))).hasSize(2);
        assertThat(out.toString())
                .containsPattern("UNKNOWN: Minos itself failed, so the run says nothing about the store\\. " + warning)
                .contains("1 skipped because the existing cluster may still have a fault")
                .doesNotContain("s  recovery");
        assertThat(execute("recheck", directory.resolve("typo/typo-1").toString()))
                .isEqualTo(Cli.HARNESS_FAILED);
    }

    @ParameterizedTest
    @CsvSource({"rm, Healed: f1 (command of n2).", "rmm, Fault f1 (command of n2) is NOT HEALED: n2: exit status 127"})
    void an_interrupted_experiment_ends_with_the_state_of_its_fault_and_a_report(String heal, String state)
            throws Exception {
        Process minos = new ProcessBuilder(JavaCommand.of(
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "run",
                        marking(heal, heal, "50s"),
                        "--attach",
                        urls(),
                        "--yes",
                        "--out",
                        directory.resolve(heal).toString()))
                .redirectErrorStream(true)
                .start();
        try (var said = minos.inputReader()) {
            await().atMost(Duration.ofSeconds(60)).until(() -> Files.exists(directory.resolve(heal + ".mark")));
            minos.toHandle().destroy();
            assertThat(minos.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(said.lines()).anyMatch(line -> line.startsWith(state));
            Judgement judgement = JudgementFile.read(directory.resolve(heal).resolve("result.json"));
            assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
            assertThat(judgement.experiment().abort().reason()).isEqualTo("Minos was interrupted");
        } finally {
            minos.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource({"etcd_watch_start.py", "etcd_watch_prev_kv.py"})
    void a_script_for_a_rare_bug_says_when_its_sample_is_too_small(String script) throws Exception {
        Exec.Result ended = Exec.ask(
                List.of(
                        "/usr/bin/python3",
                        "-B",
                        Manual.ROOT.resolve("docs/findings").resolve(script).toString(),
                        cluster.endpoints().get(0).replace("http://", ""),
                        "0"),
                Duration.ofMinutes(1));

        assertThat(ended.status()).as(ended.text()).hasValue(2);
        assertThat(ended.text()).contains("too few to tell");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.11, confirm these faults with --yes", "192.0.2.1, does not have the address 192.0.2.1"})
    void hosts_are_checked_before_the_confirmation_and_may_be_on_loopback(String address, String line)
            throws Exception {
        String fault = "{kind: command, inject: 'true', heal: 'true', parameters: {where: host}}";

        execute(
                "run",
                scenario("hosts", 2, fault),
                "--attach",
                urls(),
                "--hosts",
                "{n1: {run: env, address: " + address + "}, n2: env, n3: env}");

        assertThat(err.toString()).contains(line);
    }

    @Test
    void without_a_yes_nothing_is_broken_and_nothing_written() throws Exception {
        long revision = client().status().orElseThrow().getHeader().getRevision();
        Path run = directory.resolve("refused");

        int exit = execute(
                "run",
                scenario("refused", 2, "{kind: command, inject: 'false', heal: 'true', for: 1s}"),
                "--attach",
                urls(),
                "--out",
                run.toString());

        assertThat(exit).isEqualTo(Cli.USAGE);
        assertThat(err.toString().strip()).isEqualTo("minos: nothing was run: confirm these faults with --yes");
        assertThat(run).doesNotExist();
        assertThat(client().status().orElseThrow().getHeader().getRevision()).isEqualTo(revision);
    }

    @Test
    void an_interrupted_run_leaves_nothing_and_what_a_killed_one_leaves_hangs_on_its_lease() throws Exception {
        List<KeyValue> before = keys("r/");
        Process minos = new ProcessBuilder(JavaCommand.of(
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "run",
                        scenario("interrupted", 60, ""),
                        "--attach",
                        urls(),
                        "--out",
                        directory.resolve("interrupted").toString()))
                .redirectErrorStream(true)
                .start();
        try (var said = minos.inputReader()) {
            while (keys("minos/").size() < 50) {
                assertThat(minos.isAlive()).isTrue();
                Thread.sleep(100);
            }
            assertThat(keys("minos/")).allMatch(kv -> kv.getLease() != 0);

            minos.toHandle().destroy(); // its last words can still be read

            assertThat(minos.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(said.lines())
                    .anyMatch(line -> line.startsWith("interrupted; healing"))
                    .anyMatch(line -> line.startsWith("Removed: the run's leases and its keys under minos/run-"));
            assertThat(client().await(Rpc.LEASES, LeaseLeasesRequest.getDefaultInstance())
                            .orElseThrow()
                            .getLeasesList())
                    .isEmpty();
        } finally {
            minos.destroyForcibly();
        }
        assertThat(keys("minos/")).isEmpty();
        assertThat(keys("r/")).isEqualTo(before);
    }

    @Test
    void certificates_and_users_are_those_of_etcdctl_and_no_password_is_written_down() throws Exception {
        Path secured = directory.resolve("secured");
        String cacert = secured.resolve("n1.data/fixtures/client/cert.pem").toString();
        try (var member = PlainCluster.start(
                Stores.program("etcd"),
                1,
                secured,
                true,
                url -> Files.exists(Path.of(cacert)) && requireUsers(url, cacert))) {
            Path run = directory.resolve("secret");
            int exit = execute(
                    "run",
                    scenario("secret", 2, ""),
                    "--workload",
                    "register,watch",
                    "--attach",
                    member.endpoints().get(0),
                    "--cacert",
                    cacert,
                    "--user",
                    "root:hush",
                    "--out",
                    run.toString());

            assertThat(exit).as(out + "" + err).isZero();
            assertThat(Files.readString(run.resolve("history.jsonl")))
                    .contains("--user root ")
                    .doesNotContain("hush");
            assertThat(execute(
                            "run",
                            "smoke",
                            "--attach",
                            member.endpoints().get(0),
                            "--insecure-skip-tls-verify",
                            "--user",
                            "root",
                            "--password",
                            "hash",
                            "--out",
                            directory.resolve("wrong").toString()))
                    .isEqualTo(Cli.HARNESS_FAILED);
            assertThat(err.toString())
                    .startsWith("minos: the harness failed: the cluster does not let root in: login-failed");
        }
    }

    private static boolean requireUsers(String url, String cacert) {
        try (var trusting = HttpTransport.start("trusting", Access.tls(cacert, "", "", true), () -> "")) {
            var client = new EtcdClient(trusting, url, Duration.ofSeconds(5));
            return client.put("ready", "") instanceof Outcome.Ok
                    && done(
                            client,
                            "user/add",
                            AuthUserAddRequest.newBuilder()
                                    .setName("root")
                                    .setPassword("hush")
                                    .build())
                    && done(
                            client,
                            "user/grant",
                            AuthUserGrantRoleRequest.newBuilder()
                                    .setUser("root")
                                    .setRole("root")
                                    .build())
                    && done(client, "enable", AuthEnableRequest.getDefaultInstance());
        }
    }

    private static boolean done(EtcdClient client, String what, Message request) {
        client.await(
                        new Rpc<>("/v3/auth/" + what, AuthEnableResponse.getDefaultInstance(), any -> false, false),
                        request)
                .orElseThrow();
        return true;
    }

    @Test
    void what_is_no_cluster_is_one_line_that_names_the_member() throws Exception {
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.start();
        try {
            String url = "http://127.0.0.1:" + other.getAddress().getPort();
            assertThat(execute(
                            "run",
                            "smoke",
                            "--attach",
                            url,
                            "--out",
                            directory.resolve("other").toString()))
                    .isEqualTo(Cli.HARNESS_FAILED);
            assertThat(err.toString().strip())
                    .hasLineCount(1)
                    .startsWith("minos: the harness failed: n1 (" + url + ") serves neither etcd's gRPC API (");
        } finally {
            other.stop(0);
        }
        err.getBuffer().setLength(0);
        String twice =
                cluster.endpoints().get(0) + "," + cluster.endpoints().get(0).replace("127.0.0.1", "localhost");
        assertThat(execute(
                        "run",
                        "smoke",
                        "--attach",
                        twice,
                        "--out",
                        directory.resolve("twice").toString()))
                .isEqualTo(Cli.HARNESS_FAILED);
        assertThat(err.toString().strip()).hasLineCount(1).contains("are the same member");
    }
}
