package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.rule.lease.LeaseWorkload;
import io.minos.checker.rule.lease.LockWorkload;
import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.checker.rule.set.SetWorkload;
import io.minos.checker.rule.txn.TxnWorkload;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.verdict.Measure;
import io.minos.format.Typos;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ScenarioFileTest {
    private static final String TOP = "name, description, cluster, workloads, duration, rate, concurrency, clientNodes, timeout,"
            + " arrivals, retry, compactEvery, checks, avoidKnownBugs, aged, heal, sweep, swept, sweepAt, leaks,"
            + " shapes, promises, limits, hypothesis, abort, blastRadius, seed, episodes, faults, storm, repeat,"
            + " repeatRate, parameters, simulation";
    private static final String SMALL = "name: small\nworkloads: [{kind: register}]\n";

    @Test
    void everything_can_be_said() {
        Scenario scenario = ScenarioFile.parse("f.yaml", """
                name: all-of-it
                description: what can be said
                cluster: {target: "etcd:/opt/etcd", nodes: 5, disk: 64MiB, flags: {snapshot-count: 500, pre-vote: true}}
                workloads:
                  - {kind: register, share: 3, keys: 7, operationsPerKey: 90}
                  - {kind: set, share: 1, elementsPerSet: 11}
                  - {kind: txn, share: 2, groups: 4, keysPerGroup: 5, transactionsPerGroup: 6}
                  - {kind: lease, share: 1, held: 4, ttlSeconds: 3, keysPerLease: 2, operationsPerLease: 9}
                  - {kind: lock, share: 1, locks: 3, contendersPerLock: 4, ttlSeconds: 5, dozePercent: 6, strict: true}
                  - {kind: watch, streams: 9, old: 3, restartEvery: 1500ms}
                faults:
                  - {kind: partition, target: leader, at: 1.5s, for: 2s}
                  - {kind: latency, target: "n1, n2", parameters: {latency: 80ms}, afterOperations: 100}
                  - {kind: kill, target: [random, leader, "n1,n2"], at: 1s, every: 2400ms, for: 300ms}
                duration: 2m
                rate: 12.5
                concurrency: 4
                timeout: 500ms
                compactEvery: 10s
                checks: [watch, set, availability]
                limits: {newLeader: 5s, withoutSuccess: 1500ms, everywhereAfterHeal: 1m}
                seed: 99
                """);

        assertThat(scenario.cluster()).isEqualTo(new Scenario.Cluster(StoreTarget.parse("etcd:/opt/etcd"), 5, Map.of("snapshot-count", "500", "pre-vote", "true"), 64 << 20));
        assertThat(scenario.workloads()).containsExactly(new RegisterWorkload(3, 7, 90, 0, 3), new SetWorkload(1, 11), new TxnWorkload(2, 4, 5, 6),
                new LeaseWorkload(1, 4, 3, 2, 9), new LockWorkload(1, 3, 4, 5, 6, true), new WatchWorkload(9, 3, Duration.ofMillis(1500), false, false, 1, 0, false));
        assertThat(scenario.faults()).containsExactly(
                new FaultSpec(FaultKind.PARTITION, new Target.Leader(), Map.of(), new Trigger.After(Duration.ofMillis(1500)), Duration.ofSeconds(2)),
                new FaultSpec(FaultKind.LATENCY, new Target.Named(List.of("n1", "n2")), Map.of("latency", "80ms"), new Trigger.Operations(100), Duration.ZERO),
                new FaultSpec(FaultKind.KILL, new Target.OneOf(List.of(new Target.Any(), new Target.Leader(), new Target.Named(List.of("n1", "n2")))),
                        Map.of(), new Trigger.Every(Duration.ofSeconds(1), Duration.ofMillis(2400)), Duration.ofMillis(300)));
        assertThat(scenario.duration()).isEqualTo(Duration.ofMinutes(2));
        assertThat(scenario.rate()).isEqualTo(12.5);
        assertThat(scenario.concurrency()).isEqualTo(4);
        assertThat(scenario.timeout()).isEqualTo(Duration.ofMillis(500));
        assertThat(scenario.compactEvery()).isEqualTo(Duration.ofSeconds(10));
        assertThat(scenario.checks()).containsExactly("watch", "set", "availability");
        assertThat(scenario.limits()).containsExactly(Map.entry(Measure.WITHOUT_SUCCESS, Duration.ofMillis(1500)), Map.entry(Measure.NEW_LEADER, Duration.ofSeconds(5)),
                Map.entry(Measure.EVERYWHERE_AFTER_HEAL, Duration.ofMinutes(1)));
        assertThat(scenario.seed()).isEqualTo(OptionalLong.of(99));
    }

    @Test
    void little_needs_to_be_said() {
        Scenario scenario = ScenarioFile.parse("f.yaml", SMALL);

        assertThat(scenario.cluster().target()).hasToString("reference");
        assertThat(scenario.cluster().nodes()).isEqualTo(3);
        assertThat(scenario.faults()).isEmpty();
        assertThat(scenario.seed()).isEmpty();
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of("name: x\n", "f.yaml: workloads must name at least one"),
                Arguments.of("workloads: [{kind: set}]\n", "f.yaml: name is missing"),
                Arguments.of(SMALL + "colour: red\n", "f.yaml: colour is not a field; there are " + TOP),
                Arguments.of(SMALL + "rate: fast\n", "f.yaml: rate must be a number such as 200, or max, not \"fast\""),
                Arguments.of(SMALL + "rate: -1\n", "f.yaml: rate must be positive, not -1.0"),
                Arguments.of(SMALL + "duration: 10\n", "f.yaml: duration must be a duration such as 500ms, 10s or 2m, not \"10\""),
                Arguments.of(SMALL + "duration: 0s\n", "f.yaml: duration must be positive"),
                Arguments.of(SMALL + "concurrency: 0\n", "f.yaml: concurrency must be 1 to 200, not 0"),
                Arguments.of(SMALL + "seed: x\n", "f.yaml: seed must be a whole number such as 7, not \"x\""),
                Arguments.of(SMALL + "cluster: {target: consul}\n",
                        "f.yaml: cluster.target cannot be \"consul\"; allowed are "
                                + String.join(", ", new TreeSet<>(Stores.targets()))),
                Arguments.of(SMALL + "cluster: {nodes: 0}\n", "f.yaml: cluster nodes must be 1 to 9, not 0"),
                Arguments.of(SMALL + "cluster: {disk: much}\n", "f.yaml: cluster.disk must be a size such as 192MiB, not \"much\""),
                Arguments.of(SMALL + "cluster: {flags: [a]}\n", "f.yaml: cluster.flags must be a mapping of names to values"),
                Arguments.of(SMALL + "cluster: 3\n", "f.yaml: cluster must be a mapping with target, nodes, flags, disk, hosts, gateway, tls, name, start, adapter, ready, leader, speaks, setup, version, timeouts, leaderOnly, noStackTraces, profile, join, roles, operators, accepts, leaders, stateless, clientRouting, embedded, teardown, build, ports, lists, files, attach, maelstrom, compose"),
                Arguments.of(SMALL + "cluster: {attach: 10.0.0.1}\n",
                        "f.yaml: cluster.attach must be the URLs of the members, such as http://10.0.0.1:2379,http://10.0.0.2:2379, not \"10.0.0.1\""),
                Arguments.of(SMALL + "cluster: {attach: [a:1, 'http://a:1']}\n", "f.yaml: cluster.attach names a member twice"),
                Arguments.of(SMALL + "cluster: {attach: 'a:1', nodes: 3}\n", "f.yaml: cluster.nodes is for a cluster that Minos starts, and attach names an existing one"),
                commands("start: ./kv", ".adapter is missing"),
                commands("start: ./kv {prot}, adapter: a", ".start cannot have {prot}; there are {name}, {id}, {host}, {port}, {peer-port}, {peers}, {cluster}, {nodes}, {dns-name}, {data}, {flags} (did you mean port?)"),
                commands("start: ./kv, adapter: a {data}", ".adapter cannot have {data}; there are {name}, {id}, {host}, {port}"),
                commands("start: ./kv 'x, adapter: a", ".start has a quote that nothing closes"),
                commands("start: ' ', adapter: a", ".start must be a command"),
                commands("start: ./kv, adapter: a, speaks: [lin-kw]", ".speaks[0] cannot be \"lin-kw\"; allowed are lin-kv, txn-rw-register, g-set, txn-list-append, delete, bank, counter, watch, lease, lock, total-queue, fifo-queue, kafka, unique-ids (did you mean lin-kv?)"),
                commands("start: ./kv, adapter: a, speaks: [g-set]", ".speaks must have lin-kv or txn-rw-register, since Minos reads and writes keys to see whether a node serves"),
                commands("start: ./kv, adapter: a, target: etcd", ".target is not for a store that is described by start"),
                Arguments.of(SMALL + "faults: [{kind: flood}]\n",
                        "f.yaml: faults[0].kind cannot be \"flood\"; allowed are " + Stream.of(FaultKind.values()).map(FaultKind::text).sorted().collect(Collectors.joining(", "))),
                Arguments.of(SMALL + "faults: [{target: leader}]\n", "f.yaml: faults[0].kind is missing"),
                Arguments.of(SMALL + "faults: [{kind: kill, at: 1s, afterOperations: 5}]\n", "f.yaml: faults[0].at and afterOperations are mutually exclusive"),
                fault("{kind: kill, when: {leaderElected: 1s}, afterOperations: 5}", ".when and afterOperations are mutually exclusive"),
                fault("{kind: kill, when: {leaderElected: 1s, leaseEnds: 1s}}", ".when must name one of leaderElected, followerLags, leaseEnds, snapshotOnItsWay, recovered, during, after, logLine"),
                fault("{kind: kill, when: {recovered: false}}", ".when.recovered can only be true; a fault without when does not wait"),
                fault("{kind: kill, when: {snapshotOnItsWay: false}}", ".when.snapshotOnItsWay can only be true; a fault without when does not wait"),
                fault("{kind: kill, when: {followerLags: 0}}", ".when a follower that lags is at least 1 entry behind, not 0"),
                fault("{kind: kill, overlaps: true}", ".overlaps is for faults with every; those that come once overlap as their times say"),
                fault("{kind: kill, every: 2s, afterOperations: 5, for: 1s}", ".every and afterOperations are mutually exclusive"),
                fault("{kind: kill, every: 2s}", ".every needs a for, since each must end before the next"),
                fault("{kind: kill, every: 2s, for: 0s}", " kill: one that repeats must end, so it needs a duration"),
                fault("{kind: kill, every: 0s, for: 1s}", " a period must be positive"),
                fault("{kind: kill, every: often, for: 1s}", ".every must be a duration such as 500ms, 10s or 2m, not \"often\""),
                fault("{kind: command, inject: reboot}", " command needs heal, the command that undoes the fault"),
                fault("{kind: kill, heal: reboot}", " kill has no parameter heal"),
                fault("{kind: kill, target: []}", " a choice of targets needs at least one"),
                fault("{kind: kill, target: [leader, [n1]]}", ".target[1] must be a plain value"),
                Arguments.of(SMALL + "limits: {leader: 5s}\n", "f.yaml: limits.leader is not a field; there are withoutSuccess, newLeader, writesAgain, elsewhere, everywhereAfterHeal, errors, p50, p90, p95, p99, p999, throughput, reads, writes, window, after"),
                Arguments.of(SMALL + "limits: {newLeader: 5}\n", "f.yaml: limits.newLeader must be a duration such as 500ms, 10s or 2m, not \"5\""),
                Arguments.of(SMALL + "limits: {newLeader: 0s}\n", "f.yaml: limits.newLeader must be whole milliseconds, at least 1ms"),
                Arguments.of(SMALL + "limits: {elsewhere: 1.5ms}\n", "f.yaml: limits.elsewhere must be whole milliseconds, at least 1ms"),
                Arguments.of(SMALL + "limits: 10s\n", "f.yaml: limits must be a mapping with withoutSuccess, newLeader, writesAgain, elsewhere, everywhereAfterHeal, errors, p50, p90, p95, p99, p999, throughput, reads, writes, window, after"),
                Arguments.of(SMALL + "checks: [set]\nlimits: {newLeader: 5s}\n", "f.yaml: limits need the check availability, which checks does not name"),
                Arguments.of(SMALL + "checks: [{a: b}]\n", "f.yaml: checks[0] must be a plain value"),
                Arguments.of(SMALL + "faults: {kind: kill}\n", "f.yaml: faults must be a list"),
                Arguments.of("name: x\nworkloads: [{kind: queue}]\n", "f.yaml: workloads[0].kind cannot be \"queue\"; allowed are api, auth, ballast, bank, counter, election, fifo-queue, kafka, kubernetes, lease, list-append, lock, lock-service, long-fork, long-lived, maintenance, predicate, readers, register, sessions, set, test-commands, total-queue, txn, unique-ids, vanishing, watch"),
                Arguments.of("name: x\nworkloads: [{kind: set, keys: 3}]\n", "f.yaml: workloads[0].keys is not a field; there are kind, share, elementsPerSet"),
                Arguments.of("name: x\nworkloads: [{kind: set, share: 0}]\n", "f.yaml: workloads[0] share must be positive, not 0"),
                Arguments.of("name: x\nworkloads: [{kind: watch}]\n", "f.yaml: workloads must name at least one that writes, such as register or api"),
                Arguments.of("name: x\nworkloads: [{kind: lock, contendersPerLock: 1}]\n", "f.yaml: workloads[0] contendersPerLock must be 2 or more, not 1"),
                Arguments.of("name: x\nworkloads: [{kind: lock, dozePercent: 101}]\n", "f.yaml: workloads[0] dozePercent must be 0 to 100, not 101"),
                Arguments.of("name: x\nworkloads: [{kind: lease, held: 0}]\n", "f.yaml: workloads[0] held must be positive, not 0"),
                Arguments.of("name: x\nworkloads: [{kind: set}, {kind: set}]\n", "f.yaml: workloads must not name a kind twice"),
                Arguments.of("name: a b\nworkloads: [{kind: set}]\n", "f.yaml: name must consist of letters, digits and dashes, not \"a b\""),
                Arguments.of("", "f.yaml: is empty"),
                Arguments.of("[name]", "f.yaml: must be a mapping with " + TOP));
    }

    private static Arguments commands(String fields, String complaint) {
        String lines = Stream.of(fields.split(", (?=\\w+:)")).map(field -> "  " + field + "\n").collect(Collectors.joining());
        return Arguments.of(SMALL + "cluster:\n" + lines, "f.yaml: cluster" + complaint);
    }

    private static Arguments fault(String yaml, String complaint) {
        return Arguments.of(SMALL + "faults: [" + yaml + "]\n", "f.yaml: faults[0]" + complaint);
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void a_mistake_is_one_line_that_names_the_file_the_field_and_what_is_allowed(String yaml, String message) {
        assertThatThrownBy(() -> ScenarioFile.parse("f.yaml", yaml)).isInstanceOf(ScenarioException.class)
                .extracting(e -> e.getMessage().replaceFirst("^f\\.yaml line \\d+, column \\d+:", "f.yaml:")).isEqualTo(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "faults: [{kind: kill, target: leadr, at: 3s}]| line 4, column 23: faults[0].target cannot name \"leadr\"; allowed are leader, follower, random, all, minority, majority, leader-and-follower, n1, n2, n3 (did you mean leader?)",
        "faults: [{kind: pause, target: [leader, n4]}]| line 4, column 24: faults[0].target cannot name \"n4\"; allowed are leader, follower, random, all, minority, majority, leader-and-follower, n1, n2, n3",
        "faults: [{kind: kill}, {kind: kill, at: 30s}]| line 4, column 37: faults[1].at is 30s, and the load ends after 10s",
        "faults: [{kind: partition, parameters: {links: n1-n7}}]| line 4, column 28: faults[0].parameters cannot name \"n7\"; allowed are n1, n2, n3",
        "faults: [{kind: duplicate}]| line 4, column 11: faults[0].kind cannot be duplicate, which needs an address for each node: add --hosts namespaces",
        "faults: [{kind: kil}]| line 4, column 11: faults[0].kind cannot be \"kil\"; allowed are * (did you mean kill?)",
        "checks: [set, linearizable]| line 4, column 15: checks[1] cannot be \"linearizable\"; allowed are * (did you mean linearizable-register?)",
    })
    void what_can_never_happen_in_a_real_run_is_found_before_anything_starts(String line, String message) {
        String yaml = SMALL + "duration: 10s\n" + line + "\n";
        assertThat(yaml.lines().toList().indexOf(line)).isEqualTo(3);
        assertThatThrownBy(() -> ScenarioException.located(yaml, () -> Plannable.checked(ScenarioFile.parse("f.yaml", yaml), "f.yaml")))
                .isInstanceOf(ScenarioException.class).hasMessageMatching(("f.yaml " + message).replaceAll("([\\[\\](){}.?])", "\\\\$1").replace("*", ".*"));
    }

    @ParameterizedTest
    @CsvSource({"leadr, leader", "Leader, leader", "ladeer, leader", "linearizable, linearizable-register", "locks, lock", "x, ''", "zebra, ''"})
    void a_slip_is_told_with_what_was_meant(String given, String meant) {
        assertThat(Typos.meant(given, List.of("all", "leader", "lock", "linearizable-register", "linearizable-txn")).orElse("")).isEqualTo(meant);
    }

    @ParameterizedTest
    @MethodSource("broken")
    void what_is_no_yaml_is_one_line_with_the_line_number(String yaml) {
        assertThatThrownBy(() -> ScenarioFile.parse("f.yaml", yaml)).isInstanceOf(ScenarioException.class)
                .hasMessageMatching("f\\.yaml line \\d+, column \\d+: is not YAML: [^\\n]+");
    }

    static Stream<String> broken() {
        return Stream.of("name: [", "name: x\nname: y\n", "name: x\n\tworkloads: 1\n");
    }

    @Test
    void a_file_that_is_not_there_is_one_line() {
        assertThatThrownBy(() -> ScenarioFile.read(Path.of("no", "such.yaml"))).isInstanceOf(ScenarioException.class)
                .hasMessage("there is no file no/such.yaml");
    }

    @Test
    void a_real_run_refuses_what_does_not_exist_where_its_nodes_are() {
        Scenario scenario = ScenarioFile.parse("f.yaml", SMALL + "faults: [{kind: kill}, {kind: duplicate}]\n");

        assertThatThrownBy(() -> Plannable.checked(scenario, "f.yaml")).isInstanceOf(ScenarioException.class)
                .hasMessage("f.yaml: faults[1].kind cannot be duplicate, which needs an address for each node: add --hosts namespaces");
        assertThat(Plannable.checked(ScenarioFile.parse("f.yaml", SMALL + "faults: [{kind: kill}]\n"), "f.yaml").faults()).hasSize(1);
    }

    @Test
    void a_fault_of_ones_own_has_its_commands_beside_its_kind_and_reads_back_equal() {
        String yaml = SMALL + "faults: [{kind: command, target: leader, for: 2s, inject: 'ssh {host} reboot', heal: 'true', evidence: '! ping -c 1 {host}'}]\n";
        Scenario scenario = ScenarioFile.parse("f.yaml", yaml);

        assertThat(scenario.faults()).singleElement().satisfies(fault ->
                assertThat(fault.parameters()).isEqualTo(Map.of("inject", "ssh {host} reboot", "heal", "true", "evidence", "! ping -c 1 {host}")));
        assertThat(ScenarioFile.parse("f.yaml", ScenarioText.full(scenario))).isEqualTo(scenario);
    }

    @Test
    void a_store_that_does_not_tell_its_leader_has_the_faults_at_any_node() {
        Scenario scenario = ScenarioFile.parse("f.yaml", SMALL + "faults: [{kind: kill, target: leader, at: 1s, for: 2s}, {kind: pause, target: n2}, {kind: pause, target: [all, follower]}]\n");

        assertThat(scenario.withoutLeader().faults()).extracting(FaultSpec::target).containsExactly(new Target.Any(), new Target.Named(List.of("n2")), new Target.Any());
        assertThat(scenario.withoutLeader().faults().get(0).duration()).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void the_command_line_overrides_the_file_and_stretches_the_faults() {
        Scenario scenario = ScenarioFile.parse("f.yaml",
                SMALL + "duration: 40s\nfaults: [{kind: kill, at: 10s, for: 4s}, {kind: pause, afterOperations: 5, for: 2s}]\n");
        Scenario changed = new Overrides(RunOptions.NONE.with(RunOption.TARGET, "etcd").with(RunOption.NODES, 5).with(RunOption.TIME_LIMIT, RunOptions.duration("20")).with(RunOption.RATE, 50.0).with(RunOption.CONCURRENCY, 3)).apply(scenario);

        assertThat(changed.cluster().target()).hasToString("etcd");
        assertThat(changed.cluster().nodes()).isEqualTo(5);
        assertThat(changed.rate()).isEqualTo(50);
        assertThat(changed.concurrency()).isEqualTo(3);
        assertThat(changed.faults()).extracting(FaultSpec::trigger).containsExactly(new Trigger.After(Duration.ofSeconds(5)), new Trigger.Operations(5));
        assertThat(changed.faults()).extracting(FaultSpec::duration).containsExactly(Duration.ofSeconds(2), Duration.ofSeconds(1));
        assertThat(new Overrides(RunOptions.NONE).apply(scenario)).isEqualTo(scenario);
    }

    @Test
    void what_repeats_keeps_its_rhythm_in_a_longer_load_and_still_begins_in_a_shorter_one() {
        Scenario scenario = ScenarioFile.parse("f.yaml", SMALL + "duration: 40s\nfaults: [{kind: kill, at: 10s, every: 3s, for: 1s}]\n");

        assertThat(scaled(scenario, "400s")).isEqualTo(scenario.faults().get(0));
        assertThat(scaled(scenario, "8s").trigger()).isEqualTo(new Trigger.Every(Duration.ofSeconds(2), Duration.ofSeconds(3)));
        assertThat(scaled(scenario, "8s").duration()).isEqualTo(Duration.ofSeconds(1));
    }

    private static FaultSpec scaled(Scenario scenario, String duration) {
        return new Overrides(RunOptions.NONE.with(RunOption.TIME_LIMIT, RunOptions.duration(duration))).apply(scenario).faults().get(0);
    }

    @Test
    void an_override_that_is_not_allowed_is_one_line() {
        Scenario scenario = ScenarioFile.parse("f.yaml", SMALL);

        assertThatThrownBy(() -> new Overrides(RunOptions.NONE.with(RunOption.NODES, 20)).apply(scenario))
                .isInstanceOf(ScenarioException.class).hasMessage("nodes must be 1 to 9, not 20");
        assertThatThrownBy(() -> RunOptions.duration("soon")).isInstanceOf(ScenarioException.class)
                .hasMessage("\"soon\" is not a duration; write 500ms, 10s or 2m");
    }
}
