package io.minos.scenarios.cluster.attach;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.client.EtcdClient;
import io.minos.client.HttpTransport;
import io.minos.client.Outcome;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.network.NameServer;
import io.minos.nemesis.network.Namespaces;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An etcd that others have started on hosts of its own, which are network namespaces. Skipped unless root may make them. */
@Timeout(150)
@Tag("programs")
class AttachedHostsTest {
    @TempDir
    static Path directory;

    private static Namespaces hosts;
    private static final List<Process> MEMBERS = new ArrayList<>();

    private final StringWriter out = new StringWriter();

    @BeforeAll
    static void start() throws IOException {
        StoreRuns.assumeInstalled("etcd");
        StoreRuns.assumeNamespaces("dnsmasq:dnsmasq-base", "tc:iproute2");
        hosts = Namespaces.withNames(3);
        FaultKind.REORDER.missing(hosts.host(0)).ifPresent(Assumptions::abort);
        for (int i = 0; i < 3; i++) {
            List<String> etcd = List.of(
                    "etcd",
                    "--name=m" + i,
                    "--data-dir=" + directory.resolve("m" + i),
                    "--listen-client-urls=" + url(i),
                    "--advertise-client-urls=" + url(i),
                    "--listen-peer-urls=http://0.0.0.0:2380",
                    "--initial-advertise-peer-urls=" + peerUrl(i),
                    "--initial-cluster=" + ofEach(member -> "m" + member + "=" + peerUrl(member)));
            MEMBERS.add(new ProcessBuilder(hosts.host(i).words(etcd))
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve(i + ".log").toFile())
                    .start());
        }
        try (var http = HttpTransport.start("test")) {
            long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
            while (!IntStream.range(0, 3)
                    .allMatch(i -> new EtcdClient(http, url(i), Duration.ofSeconds(2)).put("ready", "")
                            instanceof Outcome.Ok)) {
                assertThat(deadline - System.nanoTime())
                        .as("time left for the members to serve")
                        .isPositive();
                Waits.sleepBriefly();
            }
        }
    }

    @AfterAll
    static void stop() {
        MEMBERS.forEach(member -> member.destroyForcibly().onExit().join());
        if (hosts != null) {
            hosts.close();
        }
    }

    private static String url(int member) {
        return "http://" + hosts.address(member) + ":2379";
    }

    private static String peerUrl(int member) {
        return "http://" + NameServer.name("n" + (member + 1)) + ":2380";
    }

    private static String ofEach(IntFunction<String> word) {
        return IntStream.range(0, 3).mapToObj(word).collect(Collectors.joining(","));
    }

    /** @param shift by so many the hosts are out of order */
    private int run(String name, int shift) throws IOException {
        Path scenario = Files.writeString(directory.resolve(name + ".yaml"), """
                name: theirs
                cluster: {attach: '%s', hosts: {%s}}
                workloads: [{kind: set}]
                duration: 5s
                faults: [{kind: reorder, target: leader, at: 1s, for: 2s}, {kind: partition, target: follower, at: 3500ms, for: 500ms}, {kind: kill, optional: true}]
                """.formatted(
                        ofEach(AttachedHostsTest::url),
                        ofEach(i -> " n" + (i + 1) + ": "
                                + String.join(" ", hosts.host((i + shift) % 3).prefix()))));
        return Cli.execute(
                new String[] {
                    "run",
                    scenario.toString(),
                    "--yes",
                    "--out",
                    directory.resolve(name).toString()
                },
                new PrintWriter(out, true),
                new PrintWriter(out, true));
    }

    @Test
    void the_network_between_its_members_is_broken_and_left_as_it_was() throws IOException {
        String theirs = hosts.host(0).run("nft add table ip theirs; nft list ruleset; tc qdisc");

        assertThat(run("right", 0)).as(out::toString).isZero();

        assertThat(out.toString())
                .contains("its hosts are reached through: nsenter", "Skipped faults: kill")
                .containsPattern("Removed: .* the hosts' nftables tables minos-");
        assertThat(JudgementFile.read(directory.resolve("right/result.json")).faults())
                .hasSize(2)
                .allMatch(Judgement.FaultRecord::effective);
        for (int i = 0; i < 3; i++) {
            assertThat(hosts.host(i).run("nft list tables; tc qdisc")).doesNotContain("minos", "htb");
        }
        assertThat(hosts.host(0).run("nft list ruleset; tc qdisc")).isEqualTo(theirs);
    }

    @Test
    void a_host_that_is_not_its_members_is_refused_before_anything_breaks() throws IOException {
        assertThat(run("wrong", 1)).as(out::toString).isEqualTo(Cli.USAGE);

        assertThat(out.toString()).contains("n1.minos.test:2380, which is not on this host");
    }
}
