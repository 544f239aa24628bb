package io.minos.checker.finding.known;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.rule.durability.Convergence;
import io.minos.checker.rule.lease.LeaseCheck;
import io.minos.checker.rule.linear.LinearizableRegister;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.checker.rule.watch.WatchCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A baseline accepts a known bug by its name, so each description is tried with and without its cause. */
class OwnFindingsTest {
    private static final String PREFIX = "Minos finding ";
    private static final String STARTED = "facts started=2026-01-01T00:00:00Z nodes=n1,n2,n3 | ";

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            etcd-watch-start;   w1 watch x from 0 | 0 w x 1 @2 | w1 created @2 | w1 > x=1~2 | w1.
            -;                  0 w x 1 @2 | w1 watch x from 0 | w1 created @2 | w1 > x=1~2 | w1.
            -;                  w1 watch x from 3 | 0 w x 1 @2 | w1 created @2 | w1 > x=1~2 | w1.
            etcd-watch-prev-kv; 0 w x 1 @2 | w1 watch x from 3 prev | w1 created @2 | 0 w x 2 @3 | w1 > x=2~3 | w1.
            -; 0 w x 1 @2 | w1 watch x from 3 prev | w1 created @2 | +2000 | 0 w x 2 @3 | w1 > x=2~3 | w1.
            -; w1 watch x from 2 prev | w1 created @1 | 0 w x 1 @2 | w1 > x=1~2 | 0 w x 2 @3 | w1 > x=2~3 | w1.
            """)
    void a_race_in_the_creation_of_a_watch_explains_nothing_before_or_after_it(String name, String line) {
        assertThat(names("etcd", "3.7.5", Notation.history(line), "", new WatchCheck()))
                .containsOnly(name);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            n2 kept nothing. It lost the rename of snap/25e.snap.db to snap/db, 01, etcd-snapshot-power-cut
            n3 kept nothing. It lost the rename of snap/25e.snap.db to snap/db, 19, -
            n2 kept nothing. It lost the rename of snap/db.tmp.7 to snap/db,    19, -
            n2: what was only written is gone,                 19, etcd-snapshot-power-cut
            n2: what was only written is gone,                 01, -
            """)
    void a_divergence_needs_a_lost_snapshot_at_one_of_its_members(String loss, String second, String name) {
        List<Event> events = new ArrayList<>(Notation.history(STARTED + "+20000 | fault f1 power-cut n1"
                        + " | healed f1 true | 0:n1 sfinal * x=2~3 @3 | 0:n2 sfinal * x=1~2 @3")
                .events());
        for (Event event : events) {
            if (event.f().equals(F.FAULT_INJECT)) {
                ((ObjectNode) event.value())
                        .putArray("target")
                        .add("n1")
                        .add("n2")
                        .add("n3");
            } else if (event.f().equals(F.FAULT_HEALED)) {
                ((ObjectNode) event.value())
                        .putArray("evidence")
                        .addObject()
                        .put("what", "disk")
                        .put("detail", loss);
            }
        }
        String log = "00:00:" + second + ".000 \"closing old backend file\"";

        assertThat(names("etcd", "3.7.5", History.of(events), log, new Convergence()))
                .containsOnly(name);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            3.7.5,  true,  0, etcd-auth-snapshot-panic
            3.6.14, true,  0, etcd-auth-snapshot-panic
            3.5.33, true,  0, etcd-auth-snapshot-panic
            3.7.5,  false, 0, -
            3.7.5,  true,  5, -
            """)
    void a_nil_pointer_needs_users_and_a_snapshot_that_is_being_installed(
            String version, boolean hasUsers, int later, String name) throws IOException {
        List<Event> events =
                new ArrayList<>(Notation.history(STARTED + "0 w x 1").events());
        if (hasUsers) {
            events.add(new Event(
                    events.size(),
                    Duration.ofSeconds(1).toNanos(),
                    "9",
                    "n1",
                    Event.Type.INVOKE,
                    AuthCall.CHANGE,
                    new ObjectMapper().readTree("{\"rpc\":\"AuthEnable\",\"request\":{}}"),
                    null,
                    null));
        }
        String entry = "{\"level\":\"info\",\"ts\":\"2026-01-01T00:00:02.000000Z\",\"msg\":";
        String log = entry + "\"closing old backend file\"}\n" + (entry + "\"saved snapshot\"}\n").repeat(later)
                + "panic: runtime error: invalid memory address or nil pointer dereference";

        assertThat(names("etcd", version, History.of(events), log, new NodeLogs(Map.of("n2", log::lines))))
                .containsOnly(name);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            write wal/0-0.wal,   walpb: crc mismatch,     etcd-wal-gap
            write snap/2-7.snap, walpb: crc mismatch,     -
            write wal/0-0.wal,   wal: snapshot not found, -
            """)
    void a_wrong_checksum_needs_a_failed_write_of_a_snapshots_record(String failed, String error, String name) {
        History history = Notation.history(STARTED + "fault f1 disk-error n2 | +3000 | healed f1 true | +60000");
        String log = """
                {"level":"panic","ts":"2026-01-01T00:00:02.000000Z","msg":"failed to save snapshot","error":"%s"}
                {"level":"fatal","ts":"2026-01-01T00:00:30.000000Z","msg":"discovery failed","error":"%s"}
                """.formatted(failed + ": input/output error", error);

        assertThat(names("etcd", "3.7.5", history, log, new NodeLogs(Map.of("n2", log::lines))))
                .containsOnly(name);
    }

    @ParameterizedTest
    @CsvSource({"368, etcd-snapshot-order", "359, -"})
    void a_commit_beyond_the_log_needs_an_own_snapshot_just_before_the_leaders(int own, String name) {
        String log = """
                {"level":"info","ts":"2026-01-01T00:00:02.000000Z","msg":"applying snapshot",\
                "current-snapshot-index":%d,"current-applied-index":368,"incoming-leader-snapshot-index":379}
                panic: 9a5494071864cb32 state.commit 379 is out of range [368, 369]
                """.formatted(own);

        assertThat(names(
                        "etcd",
                        "3.7.5",
                        Notation.history(STARTED + "0 w x 1"),
                        log,
                        new NodeLogs(Map.of("n2", log::lines))))
                .containsOnly(name);
    }

    @Test
    void the_gap_in_the_wal_is_also_named_in_the_log_format_of_3_4() {
        History history = Notation.history(STARTED + "fault f1 disk-error n2 | +3000 | healed f1 true | +60000");
        String log = """
                2026-01-01 00:00:02.000000 C | etcdserver: save snapshot error: write wal/0-0.wal: input/output error
                2026-01-01 00:00:30.000000 C | etcdmain: walpb: crc mismatch
                """;

        assertThat(names("etcd", "3.4.23", history, log, new NodeLogs(Map.of("n2", log::lines))))
                .containsOnly("etcd-wal-gap");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            closing old backend file, monitorKVHash, etcd-verify-snapshot-panic
            closing old backend file, applyAll,      -
            saved snapshot,           monitorKVHash, -
            """)
    void a_panic_of_the_corruption_check_needs_a_closed_backend(String before, String caller, String name) {
        String log = """
                {"level":"info","ts":"2026-01-01T00:00:02.000000Z","msg":"%s"}
                panic: runtime error: invalid memory address or nil pointer dereference

                goroutine 7 [running]:
                go.etcd.io/bbolt/internal/common.(*InBucket).RootPage(...)
                \tbbolt/internal/common/bucket.go:27
                go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).%s(0x2)
                \tetcdserver/server.go:2279 +0x2
                """.formatted(before, caller);

        assertThat(names(
                        "etcd",
                        "3.7.5",
                        Notation.history(STARTED + "0 w x 1"),
                        log,
                        new NodeLogs(Map.of("n2", log::lines))))
                .containsOnly(name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            etcd-revoked-lease; 3.7.5;  0 put 7 l/a @5 | 0:n2 revoke 7 @6 | 0 alive 7 2 @5
            etcd-revoked-lease; 3.7.5;  0:n2 revoke 7 @6 | 0 alive 7 2 @6
            -;                  3.6.17; 0 put 7 l/a @5 | 0:n2 revoke 7 @6 | 0 alive 7 2 @5
            -;                  3.7.5;  0 put 7 l/a @5 | 0:n2 revoke 7 @6 | 0 alive 7 2 @6
            -;                  3.7.5;  0 put 7 l/a @5 | 0:n2 revoke 7 @6 | 0:n2 alive 7 2 @5
            -;                  3.7.5;  0 put 7 l/a @5 | 0:n2 revoke 7 @6 | 0 alive 7 2 @5 | 0 alive 7 2 @6
            """)
    void a_revoked_lease_is_renewed_only_by_another_member_that_lags(String name, String version, String line) {
        assertThat(names("etcd", version, Notation.history(STARTED + "0 grant 7 2 | " + line), "", new LeaseCheck()))
                .containsOnly(name);
    }

    @Test
    void a_renewal_by_a_deposed_leader_is_a_new_finding() {
        List<Event> events = Notation.events(STARTED + "0 grant 7 2 | 0:n2 revoke 7 @6 | 0 alive 7 2 @5").stream()
                .map(event -> event.f().equals(F.LEASE_REVOKE) && event.type() == Event.Type.OK
                        ? new Event(
                                event.index(),
                                event.timeNanos(),
                                event.process(),
                                event.node(),
                                event.type(),
                                event.f(),
                                event.value(),
                                null,
                                new Event.Facts(6, 9, "b"))
                        : event)
                .toList();

        assertThat(names("etcd", "3.7.5", History.of(events), "", new LeaseCheck()))
                .containsOnly("-");
    }

    @ParameterizedTest
    @CsvSource({"torn-end, etcd panic on a truncated WAL", "kill, -"})
    void a_nil_pointer_at_the_start_needs_damaged_files(String fault, String name) {
        History history = Notation.history(STARTED + "fault f1 " + fault + " n2 | +3000 | healed f1 true");
        String log = "{\"level\":\"info\",\"ts\":\"2026-01-01T00:00:02.000000Z\","
                + "\"msg\":\"recovered/added member from store\",\"cluster-id\":\"0\"}\n"
                + "panic: runtime error: invalid memory address or nil pointer dereference";

        assertThat(names("etcd", "3.7.5", history, log, new NodeLogs(Map.of("n2", log::lines))))
                .containsOnly(name);
    }

    @ParameterizedTest
    @CsvSource({"SyncThread:1, zookeeper-full-disk", "CommitProcessor:1, -"})
    void a_torn_record_explains_a_loss_only_after_a_failed_write_to_the_log(String thread, String name) {
        String log = "00:00:01.000 Severe unrecoverable error, from thread : " + thread
                + "\n00:00:02.000 Last transaction was partial.";

        assertThat(names("zookeeper", "3.9.6", log, seen("set", "lost", 5, "s/1")))
                .containsExactly(name);
    }

    @ParameterizedTest
    @CsvSource({"5, nats-slow-catch-up", "30, -"})
    void a_server_is_only_slow_while_it_goes_on_retrying(int second, String name) {
        String log = "00:00:02.000 RAFT [a - S-R3F-b] Expected first catchup entry to be a snapshot and peerstate";

        assertThat(names("nats", "2.15.3", log, seen("convergence", "behind", second, "x")))
                .containsExactly(name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            kine-progress-goes-back; w1 watch x from 1 asking | 0 w x 1 @5 | w1 > x=1~5 | w1 progress @4 | w1.
            -;                       w1 watch x from 1 asking | 0 w x 1 @2 | w1 progress @2 | w1 > x=1~2 | w1.
            kine-lost-put;           (0 w x 1 @2 | 1 w x 2 @2 | 0)
            -;                       (0 w x 1 @2 | 1 w y 2 @2 | 0)
            kine-refused-create;     0 w x 1 @2 | 0 del x 1 @3 | 0 cas x - !2 - @3
            -;                       0 w x 1 @2 | 0 cas x 1 !2 1~2 @2
            """)
    void a_bug_of_kine_is_told_from_its_neighbour_by_its_signature(String name, String line) {
        assertThat(names(
                        "kine",
                        "0.17.8",
                        Notation.history(line),
                        "",
                        new WatchCheck(),
                        new RevisionMonotonic(),
                        new LinearizableRegister()))
                .containsOnly(name);
    }

    @ParameterizedTest
    @CsvSource({"exited, nats-repeated-event", "started, -"})
    void a_repeated_event_of_nats_needs_a_crash(String state, String name) {
        History history = Notation.history(STARTED + "node n3 " + state);

        assertThat(names("nats", "2.15.3", history, "", List.of(seen("watch", "unique", 5, "x"))))
                .containsOnly(name);
    }

    @Test
    void a_consequence_needs_the_key_of_its_cause() {
        History history = Notation.history(STARTED + "leader n1 2 | leader n2 3 | 0 cas x 1 !2 2~3 | 0 cas y 1 !2 9~4");
        List<CheckResult> found = history.operations().stream()
                .flatMap(cas -> Stream.of(
                        seen("versions", "wrong-value", 1, cas.action().firstKey(), cas.index()),
                        seen("watch", "phantom", 2, cas.action().firstKey())))
                .toList();

        assertThat(names("nats", "2.15.3", history, "", found))
                .containsExactly("nats-refused-update", "nats-refused-update", "-", "-");
    }

    @Test
    void after_an_unexplained_divergence_a_symptom_alone_names_no_bug() {
        assertThat(names(
                        "etcd",
                        "3.4.23",
                        "",
                        seen("linearizable-register", "stale-read", 1, "x"),
                        seen("revision", "shared", 2, "x"),
                        seen("linearizable-register", "stale-read", 3, "x")))
                .containsExactly("etcd issue 20418", "-", "-");
    }

    @Test
    void an_older_copy_of_a_built_in_profile_gets_the_descriptions_of_today_and_keeps_its_others() throws IOException {
        StoreProfile older = StoreProfile.ofCopy(new ObjectMapper().readTree("""
                {"knownBugs": [{"name": "etcd issue 20221", "what": "too broad", "symptoms": ["watch"]},
                  {"name": "ours", "what": "our own", "symptoms": ["lease"]}]}"""));

        assertThat(older.currentBugs("etcd"))
                .map(row -> row.bug().what())
                .doesNotContain("too broad")
                .contains("our own", "a watch on a future revision receives older events");
        assertThat(older.currentBugs("my-store")).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "zookeeper", "nats", "kine"})
    void a_profile_names_exactly_the_findings_that_have_a_page(String store) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("..", "docs", "findings"))) {
            assertThat(files.map(file -> file.getFileName().toString())
                            .filter(name -> name.matches(store + "-.*\\.md")))
                    .hasSameElementsAs(Stream.of(store, store + "/postgres")
                            .map(StoreProfile::bundled)
                            .flatMap(Optional::stream)
                            .flatMap(profile -> profile.knownBugs(store).stream())
                            .map(row -> row.bug().name())
                            .filter(name -> name.startsWith(PREFIX))
                            .map(name -> name.split(" ", -1)[2] + ".md")
                            .toList());
        }
    }

    private static CheckResult seen(String check, String kind, int second, String key, Long... operations) {
        long nanos = Duration.ofSeconds(second).toNanos();
        Anomaly anomaly = new Anomaly(kind, "", key, List.of(operations), List.of())
                .with(List.of(new Call(1, 2L, "0", "n2", "", Call.Outcome.OK, nanos, nanos, 0)));
        return new CheckResult(check, "", Verdict.INVALID, "", List.of(anomaly), 1, Map.of(), 0);
    }

    private static List<String> names(String store, String version, String log, CheckResult... found) {
        return names(store, version, Notation.history(STARTED + "leader n1 2 | leader n2 3"), log, List.of(found));
    }

    private static List<String> names(String store, String version, History history, String log, Check... checks) {
        return names(
                store,
                version,
                history,
                log,
                new Judge(Runnable::run, Duration.ofMinutes(1))
                        .judge(history, List.of(checks))
                        .checks());
    }

    private static List<String> names(
            String store, String version, History history, String log, List<CheckResult> found) {
        return KnownBugs.of(store, version)
                .namedIn(found, new Circumstances(() -> history, Map.of("n2", log::lines)))
                .stream()
                .flatMap(check -> check.anomalies().stream())
                .map(Anomaly::looksLike)
                .map(bug -> bug == null ? "-" : bug.name().replace(PREFIX, ""))
                .toList();
    }
}
