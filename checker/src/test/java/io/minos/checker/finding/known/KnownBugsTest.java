package io.minos.checker.finding.known;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.profile.BugDescription;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.history.Operation;
import io.minos.checker.judge.Judge;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.rule.lease.LeaseCheck;
import io.minos.checker.rule.linear.LinearizableRegister;
import io.minos.checker.rule.watch.WatchCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Prelude;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What real checks find in one-line histories, and what it looks like in this or that version. */
class KnownBugsTest {
    private static final String STARTED = "facts started=2026-01-01T00:00:00Z | ";
    private static final String PROGRESS_BELOW_START =
            "w1 watch x from 9 | w1 progress @4 | 0 w x 1 @9 | w1 > x=1~9 | w1.";

    /** The issues named for each anomaly; - for none. */
    @ParameterizedTest(name = "{1} on {0}: {2}")
    @CsvSource(delimiter = ';', textBlock = """
            3.4.23; 20221;        w1 watch x from 9 | w1 progress @4 | 0 w x 1 @9 | w1 > x=1~9 | w1.
            3.5.21; 20221;        w1 watch x from 9 | w1 progress @4 | 0 w x 1 @9 | w1 > x=1~9 | w1.
            3.5.22; -;            w1 watch x from 9 | w1 progress @4 | 0 w x 1 @9 | w1 > x=1~9 | w1.
            3.6.1;  20221;        w1 watch x from 9 | w1 progress @4 | 0 w x 1 @9 | w1 > x=1~9 | w1.
            3.6.2;  -;            w1 watch x from 9 | w1 progress @4 | 0 w x 1 @9 | w1 > x=1~9 | w1.
            3.7.0;  -;            w1 watch x from 9 | w1 progress @4 | 0 w x 1 @9 | w1 > x=1~9 | w1.
            3.4.25; 20221;        0 w x 1 @2 | 0 w x 2 @3 | w1 watch x from 3 | w1 > x=1~2 | w1 > x=2~3 | w1.
            3.4.25; 20221;        w1 watch x from 9 | w1 created @4 | 0 w x 1 @5 | w1 > x=1~5 | w1.
            3.4.25; -;            0 w x 1 @2 | 0 w x 2 @3 | w1 watch x from 3 | w1 created @3 | w1 > x=1~2 | w1 > x=2~3 | w1.
            3.4.25; -;            w1 watch x from 1 asking | 0 w x 1 @2 | w1 progress @2 | w1 > x=1~2 | w1.
            3.4.24; 15220;        w1 watch x from 1 asking | 0 w x 1 @2 | w1 progress @2 | w1 > x=1~2 | w1.
            3.4.24; 15220;        w1 watch x from 1 asking | 0 w x 1 @5 | w1 > x=1~5 | w1 progress @4 | w1.
            3.4.24; -;            w1 watch x from 1 | 0 w x 1 @5 | w1 > x=1~5 | w1 progress @4 | w1.
            3.5.7;  -;            w1 watch x from 1 | 0 w x 1 @2 | w1 > x=1~2 | w1 > x=1~2 | w1.
            3.4.23; 18089;        0 w x 1 @2 | 0 del x 1 @3 | 0 w x 3 @4 | 0 compact 3 | w1 watch x from 3 | w1 > x=3~4 | w1.
            3.4.35; 19179;        0 w x 1 @2 | 0 del x 1 @3 | 0 w x 3 @4 | 0 compact 3 | w1 watch x from 3 | w1 > x=3~4 | w1.
            3.5.18; -;            0 w x 1 @2 | 0 del x 1 @3 | 0 w x 3 @4 | 0 compact 3 | w1 watch x from 3 | w1 > x=3~4 | w1.
            3.4.23; -;            0 w x 1 @2 | 0 del x 1 @3 | 0 w x 3 @4 | w1 watch x from 3 | w1 > x=3~4 | w1.
            3.4.23; 17529;        0 w x 1 @2 | 0 w x 2 @3 | 0 w x 3 @4 | 0 compact 4 | w1 watch x from 2 | w1 > x=3~4 | w1.
            3.4.23; 17529;        0 w x 1 @4 | 0 w x 2 @5 | 0 compact 3 | w1 watch x from 2 | w1 > x=2~5 | w1.
            3.4.23; -;            0 w x 1 @4 | 0 w x 2 @5 | 0 compact 3 | w1 watch x from 3 | w1 > x=2~5 | w1.
            3.4.23; -;            w1 watch x from 2 | 0 w x 1 @3 | w1 > x=1~3 | 0 compact 3 | 0 w x 2 @4 | 0 w x 3 @5 | w1 > x=3~5 | w1.
            3.4.31; -;            0 w x 1 @2 | 0 w x 2 @3 | 0 w x 3 @4 | 0 compact 4 | w1 watch x from 2 | w1 > x=3~4 | w1.
            """)
    void an_anomaly_of_a_watch_names_the_bug_that_the_version_has(String version, String issues, String line) {
        assertThat(named("etcd", version, new WatchCheck(), line)).isEqualTo(issues);
    }

    @ParameterizedTest
    @CsvSource({"3.5.7, n1, 15271", "3.5.7, n2, -", "3.5.8, n1, -"})
    void a_watch_that_goes_back_in_time_needs_a_snapshot_on_its_member(String version, String node, String issues) {
        var log = Map.of(node, "2026-01-01 00:00:00.000000 I | etcdserver: applying snapshot at index 0...");
        for (String events : List.of("w1 > x=2~3 | w1 > x=1~2", "w1 > x=1~2 x=2~3 | w1 > x=1~2")) {
            assertThat(named(
                            "etcd",
                            List.of(version),
                            new WatchCheck(),
                            "w1 watch x from 1 | 0 w x 1 @2 | 0 w x 2 @3 | " + events + " | w1.",
                            log))
                    .isEqualTo(issues);
        }
    }

    @Test
    void a_store_that_was_upgraded_has_the_bugs_of_each_version() {
        assertThat(named("etcd", List.of("3.5.22", "3.6.1"), new WatchCheck(), PROGRESS_BELOW_START, Map.of()))
                .isEqualTo("20221");
        assertThat(named("etcd", List.of("3.5.22", "3.6.2"), new WatchCheck(), PROGRESS_BELOW_START, Map.of()))
                .isEqualTo("-");
    }

    @ParameterizedTest(name = "{1} on {0}: {2}")
    @CsvSource(delimiter = ';', textBlock = """
            3.4.23; 15247; fault f1 pause n2 | leader n1 3 | healed f1 true
            3.5.13; 15247; fault f1 slow-disk n2 | leader n1 3 | healed f1 true
            3.7.4;  15247; fault f1 pause n2 | leader n1 3 | healed f1 true
            3.8.0;  -;     fault f1 pause n2 | leader n1 3 | healed f1 true
            3.7.4;  -;     +1
            3.7.4;  -;     leader n1 3
            3.7.4;  -;     fault f1 pause n2 | healed f1 true
            3.7.4;  -;     fault f1 pause n3 | leader n1 3 | healed f1 true
            3.7.4;  -;     fault f1 kill n2 | leader n1 3 | healed f1 true
            3.7.4;  -;     fault f1 pause n2 | leader n1 3 | healed f1 true | +60000
            """)
    void an_early_loss_of_a_lease_is_known_only_after_a_stalled_leader_was_deposed(
            String version, String issues, String before) {
        String line = "leader n2 2 | " + before
                + " | 0 grant 7 2 | 0 put 7 l/a @5 | +1000 | 0 alive 7 2 | +1000 | 0 range l/ @7";
        assertThat(named("etcd", version, new LeaseCheck(), line)).isEqualTo(issues);
    }

    @Test
    void a_lease_that_outlives_its_time_is_known_only_after_a_change_of_a_clock() {
        String line = "0 grant 7 2 | 0 put 7 l/a 1 @5 | +12100 | 0 range l/ l/a=1~5^7 @6";
        String skewed = "fault f1 clock-jump n1 | healed f1 true | " + line;
        assertThat(named("etcd", "3.4.23", new LeaseCheck(), skewed)).isEqualTo("12291");
        assertThat(named("etcd", "3.4.23", new LeaseCheck(), line)).isEqualTo("-");
        assertThat(named("etcd", "3.5.0", new LeaseCheck(), skewed)).isEqualTo("-");
    }

    @ParameterizedTest(name = "{1} on {0}: {2}")
    @CsvSource(delimiter = ';', textBlock = """
            3.4.23; 20418;   0 w x 1 @2 | 0 w x 2 @3 | 1 r x 1~2 @2
            3.4.19; -;       0 w x 1 @2 | 0 w x 2 @3 | 1 r x 1~2 @2
            3.5.27; 20418;   0 w x 1 @2 | 0 w x 2 @3 | 1 r x 1~2 @2
            3.5.28; -;       0 w x 1 @2 | 0 w x 2 @3 | 1 r x 1~2 @2
            3.6.8;  20418;   0 w x 1 @2 | 0 w x 2 @3 | 1 r x 1~2 @2
            3.5.27; -;       0 w x 1 @2 | 0 w x 2 @3 | 1 r x 1~2 @3
            3.5.27; -;       0 w x 1 @2 | 0 w x 2 @3 | 1 r x -
            """)
    void a_read_of_an_old_state_looks_like_a_race_with_a_change_of_leader_and_a_wrong_value_does_not(
            String version, String issues, String line) {
        assertThat(named("etcd", version, new LinearizableRegister(), "leader n1 2 | leader n2 3 | " + line))
                .isEqualTo(issues);
        assertThat(named("etcd", version, new LinearizableRegister(), "leader n1 2 | " + line))
                .as("under one leader")
                .isEqualTo("-");
    }

    @ParameterizedTest
    @CsvSource({
        "3.5.4, context canceled, 14110 14110 14110 - -",
        "3.5.4, lease not found, - - - - -",
        "3.5.5, context canceled, - - - - -"
    })
    void a_known_panic_names_its_own_lines_and_not_those_of_another_panic(String version, String error, String issues) {
        List<String> log = List.of(
                "{\"level\":\"panic\",\"msg\":\"unexpected error during txn\",\"error\":\"" + error + "\"}",
                "panic: unexpected error during txn",
                "goroutine 55 [running]:",
                "panic: something else",
                "goroutine 7 [running]:");
        History history = Notation.history("0 w x 1");
        CheckResult found = new NodeLogs(Map.of("n1", log::stream)).check(history, budget());

        assertThat(KnownBugs.of("etcd", version)
                        .namedIn(List.of(found), new Circumstances(() -> history, Map.of()))
                        .get(0)
                        .anomalies())
                .map(anomaly -> anomaly.looksLike() == null
                        ? "-"
                        : anomaly.looksLike().name().replaceAll("\\D", ""))
                .containsExactly(issues.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "3.4.23, failed to defragment, 0, true",
        "3.4.23, failed to defragment, 4, true",
        "3.4.23, failed to defragment, 5, false",
        "3.4.23, finished defragmenting, 0, false",
        "3.4.35, failed to defragment, 0, false"
    })
    void a_nil_pointer_is_named_by_the_entries_just_before_it(
            String version, String entry, int between, boolean named) {
        List<String> log = new ArrayList<>(List.of("2026-01-01 10:00:01.000000 E | " + entry + " the storage backend"));
        log.addAll(Collections.nCopies(between, "2026-01-01 10:00:01.100000 I | etcdserver: saved snapshot"));
        log.add("panic: runtime error: invalid memory address or nil pointer dereference");
        CheckResult found = new NodeLogs(Map.of("n1", log::stream)).check(Notation.history("0 w x 1"), budget());

        Anomaly panic = KnownBugs.of("etcd", version).namedIn(found).anomalies().get(0);

        assertThat(panic.looksLike() == null ? "-" : panic.looksLike().name())
                .isEqualTo(named ? "etcd issue 18810" : "-");
        assertThat(panic.steps()).contains("Logged before it: " + log.get(between));
    }

    @Test
    void a_failed_assertion_of_the_snapshot_index_is_named() {
        List<String> log =
                List.of("panic: consistent_index isn't equal to snapshot index. details: map[consistent_index:938]");
        Check logs = new NodeLogs(Map.of("n1", log::stream));
        assertThat(named("etcd", "3.7.5", logs, "node n1 exited | 0 w x 1")).isEqualTo("20426");
        assertThat(named("etcd", "3.7.5", logs, "0 w x 1"))
                .as("without a crash")
                .isEqualTo("-");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            3.5.4; 13205; recovery; node-down;    0! r x #timeout | 0! r x #invalid-token
            3.5.4; -;     recovery; node-down;    0! r x #invalid-token | 0! r x #timeout
            3.5.5; -;     recovery; node-down;    0! r x #timeout | 0! r x #invalid-token
            3.5.6; 13435; quota;    read-refused; 0! txn r,x,- #no-space
            3.5.6; -;     quota;    read-refused; 0! r x #no-space
            3.5.7; -;     quota;    read-refused; 0! txn r,x,- #no-space
            """)
    void a_bug_that_shares_its_kind_of_anomaly_with_others_is_named_by_its_operations(
            String version, String issue, String check, String kind, String line) {
        History history = Notation.history(STARTED + "+1000 | " + line);
        var ruling = new Ruling(check, "", history);
        ruling.anomaly(new Anomaly(
                        kind,
                        "",
                        null,
                        history.operations().stream().map(Operation::index).toList(),
                        List.of())
                .after(new Prelude(1_000_000_000, List.of())));
        var run = new Circumstances(
                () -> history, Map.of("n1", "2026-01-01 00:00:00.000000 I | applying snapshot"::lines));

        KnownBug named = KnownBugs.of("etcd", version)
                .namedIn(List.of(ruling.result("")), run)
                .get(0)
                .anomalies()
                .get(0)
                .looksLike();

        assertThat(named == null ? "-" : named.name().replaceAll("\\D", "")).isEqualTo(issue);
    }

    @ParameterizedTest
    @CsvSource({"3.5.0, 13119", "3.5.1, -"})
    void a_panic_is_named_by_its_message(String version, String issue) {
        Check logs = new NodeLogs(Map.of("n1", "panic: unexpected removal of unknown remote peer"::lines));

        assertThat(named("etcd", version, logs, "0 w x 1")).isEqualTo(issue);
    }

    @Test
    void no_built_in_profile_matches_a_sentence_of_minos() throws IOException {
        List<Path> profiles;
        try (Stream<Path> files = Files.walk(Path.of("../scenarios/stores/src/main/resources"))) {
            profiles = files.filter(file -> file.toString().endsWith(".yaml")).toList();
        }
        List<JsonNode> trees = new ArrayList<>();
        for (Path file : profiles) trees.add(new YAMLMapper().readTree(file.toFile()));

        assertThat(trees)
                .filteredOn(tree -> tree.has("knownBugs"))
                .hasSizeGreaterThanOrEqualTo(8)
                .allSatisfy(tree -> {
                    assertThat(tree.path("knownBugs").findValues("words")).isEmpty();
                    assertThat(tree.path("circumstances").findValues("evidence"))
                            .isEmpty();
                });
    }

    @Test
    void nothing_is_named_of_another_store_or_of_a_version_that_nobody_knows() {
        for (String version : List.of("", "unknown", "3", "3.3.27", "4.0.0")) {
            assertThat(named("etcd", version, new WatchCheck(), PROGRESS_BELOW_START))
                    .as(version)
                    .isEqualTo("-");
        }
        assertThat(named("reference", "3.4.23", new WatchCheck(), PROGRESS_BELOW_START))
                .isEqualTo("-");
        assertThat(named("etcd", "3.4.23+dfsg", new WatchCheck(), PROGRESS_BELOW_START))
                .as("a packager's addition")
                .isEqualTo("20221");
    }

    @Test
    void the_verdict_stays_and_the_sentence_says_where_the_bug_was_mended() {
        CheckResult result = judged("etcd", List.of("3.4.23"), new WatchCheck(), PROGRESS_BELOW_START, Map.of());

        assertThat(result.verdict()).isEqualTo(Verdict.INVALID);
        KnownBug bug = Objects.requireNonNull(result.anomalies().get(0).looksLike());
        assertThat(bug.sentence())
                .isEqualTo(
                        "This looks like etcd issue 20221, a known bug: a watch on a future revision receives older events; fixed in 3.4.38, 3.5.22 and 3.6.2.");
        assertThat(bug.link()).isEqualTo("https://github.com/etcd-io/etcd/issues/20221");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            zookeeper; 3.10.0; true;  The current epoch, a, is older than the last zxid, 47244640300
            zookeeper; 3.10.0; true;  No snapshot found, but there are log entries.
            zookeeper; 3.10.0; false; Unable to load database on disk
            redis;     7.0.15; true;  358:S 30 Dec 2026 10:28:32.837 # Bad file format reading the append only file appendonly.aof.9.incr.aof
            redis;     7.0.15; false; 358:S 30 Dec 2026 10:28:32.837 # Invalid AOF manifest file format
            etcd;      3.6.17; true;  panic: consistent_index(466) isn't equal to snapshot index (464) [recovered]
            etcd;      3.6.17; false; panic: runtime error: invalid memory address
            """)
    void a_crash_loop_is_named_by_its_error(String store, String version, boolean named, String error) {
        Anomaly down = new Anomaly(
                "node-down", "n2 exited whenever it was started. n2 logged: " + error, null, List.of(), List.of());
        CheckResult recovery = new CheckResult("recovery", "", Verdict.INVALID, "", List.of(down), 1, Map.of(), 0);

        assertThat(afterEveryCircumstance(store, version, recovery) != null).isEqualTo(named);
        Anomaly exit = new Anomaly(
                error.startsWith("panic") ? "panic" : "crash", "n2 logged: " + error, null, List.of(), List.of());
        CheckResult logs = new CheckResult("node-logs", "", Verdict.INVALID, "", List.of(exit), 1, Map.of(), 0);
        assertThat(afterEveryCircumstance(store, version, logs) != null)
                .as("each exit")
                .isEqualTo(named);
        assertThat(KnownBugs.of(store, version)
                        .namedIn(List.of(recovery), new Circumstances(() -> Notation.history("0 w x 1"), Map.of()))
                        .get(0)
                        .anomalies()
                        .get(0)
                        .looksLike())
                .as("in a run in which nothing happened")
                .isNull();
    }

    @Test
    void the_page_about_its_store_has_a_row_for_each() throws IOException {
        for (KnownBug bug : Stream.of("etcd", "zookeeper", "redis")
                .flatMap(store -> StoreProfile.bundled(store).orElseThrow().knownBugs(store).stream())
                .map(BugDescription::bug)
                .toList()) {
            if (bug.link().isEmpty()) continue; // OwnFindingsTest finds its page.
            String store = Stream.of("etcd", "redis")
                    .filter(bug.link()::contains)
                    .findFirst()
                    .orElse("zookeeper");
            List<String> lines = Files.readAllLines(Path.of("../docs/stores", store + ".md"));
            assertThat(lines)
                    .as(bug.name())
                    .anyMatch(line -> line.startsWith("| [")
                            && line.contains("(" + bug.link() + ") | " + bug.what() + " | "
                                    + String.join(", ", bug.mendedIn())));
        }
    }

    private static String named(String store, String version, Check check, String line) {
        return named(store, List.of(version), check, line, Map.of());
    }

    private static KnownBug afterEveryCircumstance(String store, String version, CheckResult found) {
        History history = Notation.history(STARTED + "fault f1 power-cut n2 | node n2 exited");
        var run = new Circumstances(
                () -> history,
                Map.of(
                        "n2",
                        () -> Stream.of(
                                store.equals("zookeeper")
                                        ? "2026-01-01 00:00:00.000 INFO Getting a snapshot from leader 0x100000005"
                                        : "2026-01-01 00:00:00.000000 I | applying snapshot")));
        return KnownBugs.of(store, version)
                .namedIn(List.of(found), run)
                .get(0)
                .anomalies()
                .get(0)
                .looksLike();
    }

    private static CheckResult judged(
            String store, List<String> versions, Check check, String line, Map<String, String> logs) {
        History history = Notation.history(STARTED + line);
        Map<String, Supplier<Stream<String>>> lines = new HashMap<>();
        logs.forEach((node, log) -> lines.put(node, log::lines));
        List<CheckResult> found = new Judge(Runnable::run, Duration.ofMinutes(1))
                .judge(history, List.of(check))
                .checks();
        return KnownBugs.of(store, versions)
                .namedIn(found, new Circumstances(() -> history, lines))
                .get(0);
    }

    private static String named(
            String store, List<String> versions, Check check, String line, Map<String, String> logs) {
        CheckResult found = judged(store, versions, check, line, logs);
        assertThat(found.anomalies()).as("the history breaks the promise").isNotEmpty();
        String named = found.anomalies().stream()
                .map(anomaly -> anomaly.looksLike())
                .filter(Objects::nonNull)
                .map(bug -> bug.name().replaceAll("\\D", ""))
                .distinct()
                .collect(Collectors.joining(" "));
        return named.isEmpty() ? "-" : named;
    }

    private static Budget budget() {
        return new Budget(() -> 0, Long.MAX_VALUE, Long.MAX_VALUE);
    }
}
