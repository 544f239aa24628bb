package io.minos.checker.check.excuse;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.checker.check.CrashLoop;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The events of a run are ten seconds apart. Only n1 starts and exits, and its log shows no crash. */
class UnloggedExitsTest {
    private final List<Event> events = new ArrayList<>();
    private final ObjectNode run = note(F.RUN);
    private String lastError = "cannot recover";

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   kill n1, wanted 137, started
            VALID;   kill n1, unexpected 137, started
            INVALID; kill n1, wanted 137, started, unexpected 139
            INVALID; kill n1, wanted 137, started, unexpected 134
            INVALID; kill n1, wanted 137, started, unexpected 3
            INVALID; unexpected 1
            INVALID; unexpected 101
            INVALID; unexpected 255
            INVALID; kill n2, unexpected 1
            UNKNOWN; unexpected 0
            UNKNOWN; unexpected 127
            UNKNOWN; unexpected 137
            UNKNOWN; partition n2, unexpected 1
            UNKNOWN; command n2, unexpected 1
            VALID;   power-cut n1, unexpected 135, started
            INVALID; power-cut n1, wanted 137, started, unexpected 135
            INVALID; upgrade n1, wanted 0, started, unexpected 1
            INVALID; rolling-restart n1, wanted 139, started
            VALID;   wanted 143
            INVALID; wanted 139
            INVALID; rolling-restart n1, wanted 134, started
            VALID;   disk-full n1, unexpected 135
            UNKNOWN; disk-full n1, unexpected 1
            INVALID; disk-full n1, unexpected 134
            INVALID; disk-full n1, unexpected 139
            INVALID; disk-full n2, unexpected 1
            UNKNOWN; disk-full n1, kill n1, wanted 137, started, unexpected 1
            VALID;   member-remove n1, unexpected 0
            INVALID; member-add-learner n1, unexpected 1
            INVALID; member-add-learner n2, unexpected 134
            UNKNOWN; bit-flip n1, wanted 137, started, unexpected 134
            INVALID; bit-flip n1, wanted 137, started, unexpected 139
            VALID;   failpoint n1, unexpected 2
            INVALID; failpoint n1, unexpected 139
            VALID;   command n1, unexpected 0
            VALID;   command n1, unexpected 130
            VALID;   command n1, unexpected 137
            VALID;   command n1, unexpected 143
            UNKNOWN; command n1, unexpected 1
            UNKNOWN; command n1, unexpected 134
            UNKNOWN; command n1, unexpected 139
            VALID;   memory-limit n1, unexpected 137, oom-kill n1
            VALID;   memory-limit n1, unexpected 1, oom-kill n1
            INVALID; memory-limit n1, unexpected 134, oom-kill n1
            INVALID; memory-limit n1, unexpected 137, oom-kill n1, started, unexpected 1
            UNKNOWN; memory-limit n1, unexpected 137, oom-kill n2
            UNKNOWN; memory-limit n1, unexpected 137, memory-reclaim n1
            UNKNOWN; memory-limit n1, unexpected 1, memory-reclaim n1
            INVALID; memory-limit n1, unexpected 1
            """)
    void a_fault_excuses_only_the_exits_that_it_can_cause(Verdict expected, String happened) {
        run.putArray("nodes").add("n1").add("n2");
        assertThat(check(happened).verdict()).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            true;  partition n2, unexpected 1; cannot recover
            true;  unexpected 0;               cannot recover
            true;  disk-full n1, unexpected 1; cannot recover
            true;  command n1, unexpected 139; cannot recover
            true;  command n1, unexpected 1;   KeyError: 7
            false; unexpected 1;               bind: address already in use
            """)
    void an_undecided_exit_is_to_be_confirmed_unless_the_machine_caused_it(
            boolean listed, String happened, String error) {
        run.putArray("nodes").add("n1").add("n2");
        lastError = error;
        CheckResult result = check(happened);

        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.facts().containsKey(CheckResult.TO_CONFIRM)).isEqualTo(listed);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   kill b1, kill n1, wanted 137, started, unexpected 1
            VALID;   partition b1, kill n1, wanted 137, started, unexpected 1
            VALID;   partition n1, kill n1, wanted 137, started, unexpected 1
            VALID;   pause b1, kill n1, wanted 137, started, unexpected 1
            UNKNOWN; pause n2, kill n1, wanted 137, started, unexpected 1
            INVALID; client-partition n1, kill n1, wanted 137, started, unexpected 1
            INVALID; kill n1, wanted 137, started, unexpected 1
            UNKNOWN; kill b1, unexpected 1
            INVALID; kill b1, kill n1, wanted 137, started, unexpected 134
            """)
    void a_node_may_give_up_a_start_without_its_backend(Verdict expected, String happened) {
        run.put(RunHeader.BACKENDS, "b1");

        assertThat(check(happened).verdict()).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}: {1}, {2}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   disk-full n1, unexpected 1;       OSError: [Errno 28] No space left on device
            VALID;   disk-full n1, unexpected 1;       cannot append: ENOSPC
            VALID;   disk-full n1, unexpected 1;       sqlite3.OperationalError: disk I/O error
            VALID;   disk-full n1, unexpected 1;       sqlite3.OperationalError: unable to open database file
            INVALID; disk-full n1, unexpected 1;       sqlite3.DatabaseError: database disk image is malformed
            UNKNOWN; disk-full n1, unexpected 1;       cannot append: disk full
            UNKNOWN; disk-full n1, unexpected 1;       a name may have no spaces
            UNKNOWN; disk-full n1, unexpected 1;       KeyError: 'No space left on device'
            UNKNOWN; disk-full n1, unexpected 134;     cannot append: disk full
            UNKNOWN; disk-full n1, unexpected 0;       cannot recover
            UNKNOWN; disk-full n1, unexpected 1;       java.net.SocketException: Socket closed
            INVALID; disk-full n1, unexpected 134;     Assertion `index <= last' failed.
            INVALID; disk-full n1, unexpected 139;     cannot append: disk full
            INVALID; disk-full n1, unexpected 1;       KeyError: 7
            INVALID; disk-full n1, unexpected 1;       java.lang.NullPointerException
            INVALID; disk-full n1, unexpected 101;     thread 'main' panicked at src/log.rs:7:9:
            VALID;   disk-error n1, unexpected 134;    fsync: Input/output error
            UNKNOWN; disk-error n1, unexpected 134;    cannot recover
            UNKNOWN; disk-error n1, unexpected 1;      the commit index went back
            VALID;   read-only-disk n1, unexpected 1;  Error: EROFS, open wal
            VALID;   read-only-disk n1, unexpected 1;  sqlite3.OperationalError: disk I/O error
            VALID;   read-only-disk n1, unexpected 1;  sqlite3.OperationalError: attempt to write a readonly database
            UNKNOWN; bit-flip n1, unexpected 1;        ValueError: invalid literal for int()
            INVALID; disk-error n1, unexpected 1;      KeyError: 7
            VALID;   member-remove n1, unexpected 1;   this node was removed from the cluster
            VALID;   member-remove n1, unexpected 137; cannot recover
            UNKNOWN; member-remove n1, unexpected 1;   cannot recover
            UNKNOWN; member-remove n1, unexpected 1;   cannot append: disk full
            INVALID; member-remove n1, unexpected 1;   KeyError: 7
            INVALID; member-remove n1, unexpected 134; cannot recover
            INVALID; member-remove n1, unexpected 135; cannot recover
            INVALID; member-replace n1, wanted 134;    cannot recover
            """)
    void a_disk_fault_or_a_change_of_members_excuses_only_the_exits_that_it_explains(
            Verdict expected, String happened, String error) {
        lastError = error;

        assertThat(check(happened, error).verdict()).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   cannot write: No space left on device|giving up;        giving up
            VALID;   thread 't' panicked at a.rs:1:|No space left on device; thread 't' panicked at a.rs:1:
            INVALID; cannot write: No space left on device|KeyError: 7;      KeyError: 7
            """)
    void the_last_lines_of_a_process_can_explain_its_exit(Verdict expected, String lines, String error) {
        run.put("started", "2026-01-01T10:00:00Z");
        lastError = error;

        CheckResult result = check(
                "disk-full n1, unexpected 1",
                "2026-01-01T10:00:10Z starting\n2026-01-01T10:00:29Z appending\n" + lines.replace('|', '\n'));

        assertThat(result.verdict()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            thread 'compactor' panicked at src/log.rs:88:9:|index out of bounds;         index out of bounds
            thread 'compactor' (41) panicked at src/log.rs:88:9:;                        src/log.rs:88:9
            thread 'compactor' panicked at 'index out of bounds', src/log.rs:88:9;       index out of bounds
            ==16773==ERROR: AddressSanitizer: heap-use-after-free on address 0x602000;   heap-use-after-free
            WARNING: ThreadSanitizer: data race (pid=16781);                             data race
            log.c:4:108: runtime error: signed integer overflow: 2147483647 + 1;         signed integer overflow
            """)
    void a_panic_of_rust_and_a_sanitizers_report_count_although_the_process_lives_on(String lines, String quoted) {
        CheckResult result = check("disk-full n1", lines.replace('|', '\n'));

        assertThat(result.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(result.reason()).contains(quoted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   panic: wal: crc mismatch
            VALID;   panic: segment is corrupted
            UNKNOWN; panic: the checksum of the votes went back
            INVALID; Exception in thread "main" java.lang.NullPointerException: invalid checksum
            INVALID; panic: two leaders in term 7
            """)
    void damage_excuses_only_a_crash_that_reports_the_damage(Verdict expected, String line) {
        run.putObject("profile");
        ObjectNode fault = note(F.FAULT_INJECT).put("id", "f1").put("kind", "bit-flip");
        fault.putArray("target").add("n1");
        fault.putArray("traits").add("damages-files");
        lastError = line;

        assertThat(check("unexpected 2", line).verdict()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"cannot recover, VALID", "another message, UNKNOWN"})
    void a_declared_message_excuses_an_exit_that_names_no_error_of_the_system(String declared, Verdict expected) {
        run.putObject("profile")
                .putObject("logs")
                .putArray("excused")
                .addObject()
                .put("message", declared)
                .put("why", "it must stop")
                .putArray("under")
                .add("fails-disk");

        CheckResult result = check("disk-error n1, unexpected 1");

        assertThat(result.verdict()).isEqualTo(expected);
        assertThat(result.reason().contains("logs: {excused: [")).isEqualTo(expected == Verdict.UNKNOWN);
    }

    @ParameterizedTest(name = "{0}: {1}, {2}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   unexpected 1;   too many open files
            VALID;   unexpected 134; too many open files
            UNKNOWN; unexpected 1;   cannot recover
            UNKNOWN; unexpected 139; too many open files
            UNKNOWN; unexpected 139; panic: too many open files
            """)
    void a_command_excuses_a_failure_only_by_a_declared_message(Verdict expected, String exit, String error) {
        run.putObject("profile")
                .putObject("logs")
                .putArray("excused")
                .addObject()
                .put("message", "too many open files")
                .put("why", "it must stop")
                .putArray("under")
                .add("runs-command");
        lastError = error;

        CheckResult result = check("command n1, " + exit, error);

        assertThat(result.verdict()).isEqualTo(expected);
        assertThat(result.reason().contains("under: [runs-command]")).isEqualTo(error.equals("cannot recover"));
    }

    @Test
    void an_abort_may_end_a_crash_that_is_excused() {
        assertThat(check("disk-full n1, unexpected 134", "panic: no space left on device")
                        .verdict())
                .isEqualTo(Verdict.VALID);
    }

    @Test
    void the_learner_that_a_fault_has_added_may_exit() {
        run.putArray("nodes").add("n2").add("n3");
        assertThat(check("member-add-learner n2, unexpected 0").verdict()).isEqualTo(Verdict.VALID);
    }

    @Test
    void a_fault_that_found_no_target_excuses_nothing() {
        note(F.FAULT_INJECT).put("id", "f0").put("kind", "disk-full").putArray("target");
        assertThat(check("unexpected 134").verdict()).isEqualTo(Verdict.INVALID);
    }

    @Test
    void an_excused_exit_is_listed() {
        assertThat(check("disk-full n1, unexpected 135").facts())
                .containsEntry(
                        NodeLogs.EXCUSED,
                        List.of("n1 at 30.0 s under f3 (disk-full of n1), because that fault may end it (SIGBUS)"));
    }

    @Test
    void an_exit_after_an_excused_crash_in_the_log_is_listed_once() {
        assertThat((List<?>) check("disk-full n1, unexpected 2", "panic: no space left on device")
                        .facts()
                        .get(NodeLogs.EXCUSED))
                .singleElement()
                .asString()
                .contains("full disk");
    }

    @ParameterizedTest
    @CsvSource({"input/output error, VALID", "read-only file system, VALID", "no space left on device, INVALID"})
    void a_read_only_disk_excuses_the_errors_that_kernels_give_for_it(String error, Verdict expected) {
        assertThat(check("read-only-disk n1, unexpected 2", "panic: write wal: " + error)
                        .verdict())
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}: {1} declares {2}, {3}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   mystore;   ;      java.net.ConnectException: refused
            VALID;   mystore;   ;      java.lang.NoClassDefFoundError: io/netty/Epoll
            INVALID; mystore;   false; java.net.ConnectException: refused
            INVALID; reference; ;      java.net.ConnectException: refused
            INVALID; etcd;      ;      2026/01/01 10:00:01 http: panic serving 127.0.0.1:4000: nil map
            """)
    void a_stack_trace_in_a_warning_is_a_note_unless_the_store_declares_otherwise(
            Verdict expected, String store, String routine, String logged) {
        run.put("target", store).put(NodeLogs.ROUTINE_TRACES, routine);
        String warning = "2026-01-01 10:00:00,000 WARN cannot reach n2";
        CheckResult result = check(
                "wanted 143",
                warning + "\n" + logged + "\n\tat org.example.Peer.run(Peer.java:12)"
                        + "\n\tat java.base/java.lang.Thread.run(Thread.java:840)");

        assertThat(result.verdict()).isEqualTo(expected);
        if (expected == Verdict.VALID) {
            assertThat(result.facts().get(NodeLogs.HANDLED_TRACES)).asString().contains("1 stack trace ", warning);
        }
    }

    @ParameterizedTest
    @CsvSource({"VALID, true", "INVALID, false"})
    void a_traceback_of_python_is_a_stack_trace(Verdict expected, String routine) {
        run.put("target", "mystore").put(NodeLogs.ROUTINE_TRACES, routine);

        CheckResult result = check("wanted 143", "Traceback (most recent call last):\n  File \"store.py\", line 3");

        assertThat(result.verdict()).isEqualTo(expected);
    }

    /** The node logs its crash during the fault, and the history has no exit that could date it. */
    @ParameterizedTest
    @CsvSource({"'n1: a network namespace, 198.18.0.1', VALID", "'n1: ssh a, 10.0.0.1', UNKNOWN"})
    void a_network_namespace_has_the_clock_of_this_machine(String hosts, Verdict expected) {
        run.put("hosts", hosts).put("started", "2026-01-01T10:00:00Z");
        assertThat(check(
                                "disk-full n1",
                                "{\"level\":\"fatal\",\"ts\":\"2026-01-01T10:00:25Z\",\"error\":\"no space left on device\"}")
                        .verdict())
                .isEqualTo(expected);
    }

    @Test
    void damage_outside_the_guarantees_excuses_any_exit() {
        Guarantees.UNSTATED.without("bit-flip").writeTo(run);

        assertThat(check("bit-flip n1, wanted 137, started, unexpected 139").verdict())
                .isEqualTo(Verdict.VALID);
    }

    @ParameterizedTest(name = "{0}: {1}, {2}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   wanted 143;     java.io.IOException: Broken pipe
            INVALID; unexpected 1;   java.io.IOException: Broken pipe
            INVALID; unexpected 139; java.io.IOException: Broken pipe
            INVALID; wanted 143;     Exception in thread "main" java.lang.NullPointerException
            INVALID; wanted 143;     java.lang.OutOfMemoryError: Java heap space
            """)
    void routine_stack_traces_hide_neither_an_exit_nor_a_crash(Verdict expected, String happened, String logged) {
        run.put(NodeLogs.ROUTINE_TRACES, "true");

        assertThat(check(happened, logged + "\n\tat org.example.Peer.run(Peer.java:12)")
                        .verdict())
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}: {1}, {2}")
    @CsvSource(delimiter = ';', textBlock = """
            INVALID; partition n1, unexpected 1; KeyError: 7;                                false
            INVALID; unexpected 1;               KeyError: 7;                                true
            UNKNOWN; unexpected 255;             Connection closed;                          true
            UNKNOWN; unexpected 1;               OSError: [Errno 98] Address already in use; false
            """)
    void an_uncaught_exception_is_a_crash_unless_the_machine_caused_it(
            Verdict expected, String happened, String error, String remote) {
        lastError = error;
        run.put(RunHeader.REMOTE, remote);

        assertThat(check(happened).verdict()).isEqualTo(expected);
    }

    @Test
    void the_reason_quotes_the_last_error() {
        assertThat(check("kill n1, wanted 137, started, unexpected 3").reason())
                .isEqualTo("n1 exited with status 3 at 50.0 s, after it logged: cannot recover");
    }

    @Test
    void a_crash_that_returns_under_other_faults_is_one_violation_and_no_doubt() {
        CheckResult result = check("kill n1, wanted 137, started, unexpected 1, started, unexpected 1, partition n2,"
                + " started, unexpected 1, disk-full n1, started, unexpected 1");

        assertThat(result.anomalyCount()).isOne();
        assertThat(result.facts()).doesNotContainKeys(CheckResult.TO_CONFIRM, Ruling.ALSO_UNKNOWN);
    }

    @Test
    void another_exit_beside_a_violation_stays_in_doubt() {
        assertThat(check("unexpected 1, started, unexpected 137").facts()).containsKey(CheckResult.TO_CONFIRM);
    }

    @Test
    void the_repetitions_of_an_undecided_exit_are_a_count() {
        CheckResult result = check("partition n2, unexpected 1, started, unexpected 1, started, unexpected 1");

        assertThat(result.facts().get(CheckResult.TO_CONFIRM))
                .isEqualTo(
                        List.of("n1 exited with status 1 at 30.0 s, after it logged: cannot recover (3 times in all)"));
    }

    @Test
    void the_entry_that_a_doubt_prints_excuses_the_exit() throws IOException {
        lastError = "10:00:07 E wal[3]: giving up, segment 12 (it's /d/n1) is not writable";
        String reason = check("disk-error n1, unexpected 1", lastError).reason();
        String entry = reason.substring(reason.indexOf("logs: {"));

        run.set(StoreProfile.FIELD, new YAMLMapper().readTree(entry));

        assertThat(entry).contains("message: 'giving up, segment', under: [fails-disk]");
        assertThat(new NodeLogs(Map.of("n1", lastError::lines))
                        .check(History.of(events), Budget.unlimited())
                        .verdict())
                .isEqualTo(Verdict.VALID);
    }

    private CheckResult check(String happened) {
        return check(happened, "cannot recover");
    }

    private CheckResult check(String happened, String log) {
        for (String event : ("started, " + happened).split(", ", -1)) {
            String[] words = event.split(" ", -1);
            switch (words[0]) {
                case "started" -> note(F.NODE_STATE).put("node", "n1").put("state", "started");
                case "wanted", "unexpected" ->
                    note(F.NODE_STATE)
                            .put("node", "n1")
                            .put("state", "exited")
                            .put("detail", words[0] + ", exit status " + words[1])
                            .put(CrashLoop.LOGGED, lastError);
                case "memory-limit" -> {
                    ObjectNode fault = note(F.FAULT_INJECT).put("id", "limit").put("kind", words[0]);
                    fault.putArray("target").add(words[1]);
                    fault.putArray("traits").add("conditional").add("stalls").add("ends-process");
                    note(F.FAULT_ACTIVE).put("id", "limit");
                }
                case "oom-kill", "memory-reclaim" ->
                    note(F.FAULT_ACTIVE)
                            .put("id", "limit")
                            .putArray("evidence")
                            .addObject()
                            .put("what", "memory")
                            .put("kind", words[0])
                            .put("node", words[1]);
                default ->
                    note(F.FAULT_INJECT)
                            .put("id", "f" + events.size())
                            .put("kind", words[0])
                            .putArray("target")
                            .add(words[1]);
            }
        }
        return new NodeLogs(Map.of("n1", log::lines)).check(History.of(events), Budget.unlimited());
    }

    private ObjectNode note(String f) {
        ObjectNode value = JsonNodeFactory.instance.objectNode();
        long nanos = events.size() * 10_000_000_000L;
        events.add(new Event(events.size(), nanos, Event.RUNNER, null, Event.Type.INFO, f, value, null, null));
        return value;
    }
}
