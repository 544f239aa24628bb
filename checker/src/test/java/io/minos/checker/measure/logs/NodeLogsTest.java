package io.minos.checker.measure.logs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.SeenLogs;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.OlderHistories;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs begin at 10:00:00. In their notation, "20 disk-full n1" is an event at 20 s; the log is always n1's. */
class NodeLogsTest {
    private static final String FULL = "20 disk-full n1, 25 exit, 30 healed";
    private static final String NO_SPACE =
            "panic: write 1.snap: no space left on device\n\ngoroutine 7 [running]:\nmain.save()\n";

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            disk-full;      wal: write data: no space left on device
            disk-error;     wal: write data: input/output error
            disk-error;     "error":"input/output error","stacktrace":"etcdserver.(*raftNode).start\\n\\t/etcdserver/raft.go:257"
            read-only-disk; wal: write data: read-only file system
            failpoint;      failpoint panic: raftBeforeSave
            wipe;           etcdmain: member 1a65ce8bd0607f0 has already been bootstrapped
            wipe;           "Verification failed","error":"open member/wal: no such file or directory"
            disk-error;     "Verification failed","error":"backend.ConsistentIndex (34) must be <= WAL.HardState.commit (31)","stacktrace":"embed.StartEtcd.func1"
            bit-flip;       etcdmain: walpb: crc mismatch
            torn-end;       panic: cannot use none as id
            torn-end;       tocommit(1141) is out of range [lastIndex(1140)]. Was the raft log corrupted, truncated, or lost?
            wipe;           tocommit(1566) is out of range [lastIndex(3)]. Was the raft log corrupted, truncated, or lost?
            member-remove;  etcdserver/membership: failed to find local ID 6ef775c357330fc in cluster 6208f9051c0a522a
            roll-back;      "listener failed","error":"server is stopping"
            """)
    void every_excuse_needs_its_fault_its_node_its_time_and_its_message(String kind, String message) {
        String log = "2026-01-01 10:00:00.500000 I | starting\n2026-01-01 10:00:25.000000 C | " + message;

        CheckResult excused = check("20 " + kind + " n1, 30 healed", log);

        assertThat(excused.verdict()).isEqualTo(Verdict.VALID);
        assertThat(excused.reason())
                .contains("except for what is excused: n1 at 25.0 s under f1 (" + kind + " of n1), because ");
        assertThat(verdict("15 " + kind + " n1, 21 healed", log))
                .as("just after")
                .isEqualTo(Verdict.VALID);
        assertThat(verdict("20 partition n1, 30 healed", log))
                .as("another fault")
                .isEqualTo(Verdict.INVALID);
        assertThat(verdict("20 " + kind + " n2, 30 healed", log))
                .as("another node")
                .isEqualTo(Verdict.INVALID);
        assertThat(verdict("28 " + kind + " n1, 30 healed", log)).as("before").isEqualTo(Verdict.INVALID);
        assertThat(check("10 " + kind + " n1, 19 healed", log)
                        .anomalies()
                        .get(0)
                        .steps())
                .contains("This is not excused: no " + kind + " of n1 was in force at 25.0 s or in the 5 s before.");
        assertThat(verdict("20 " + kind + " n1, 30 healed", log.replace(message, "nil map")))
                .isEqualTo(Verdict.INVALID);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   1; 20 disk-full n1, 25 exit, 30 healed
            VALID;   2; 20 disk-full n1, 25 exit, 26 exit, 30 healed
            UNKNOWN; 2; 20 disk-full n1, 25 exit, 30 healed
            UNKNOWN; 1; 20 disk-full n1, 25 exit, 30 healed, 50 exit
            UNKNOWN; 1; 20 disk-full n1, 25 killed, 30 healed
            INVALID; 1; 20 disk-full n1, 30 healed, 50 exit
            """)
    void without_timestamps_the_exits_of_the_node_date_its_crashes(Verdict expected, int crashes, String run) {
        assertThat(verdict(run, ("serving\n" + NO_SPACE).repeat(crashes))).isEqualTo(expected);
    }

    @Test
    void what_a_newer_go_prints_at_a_fatal_signal_is_a_crash() {
        String trace = "goroutine 226 gp=0x14ef0b3f32c0 m=0 mp=0x1e331e0 [syscall]:\nruntime.notetsleepg(0x1e557a0)\n";

        assertThat(check(
                                "20 partition n2, 25 exit, 30 healed",
                                "SIGSEGV: segmentation violation\nPC=0x499641 m=0 sigcode=1\n\n" + trace
                                        + trace.replace("syscall", "select"))
                        .anomalies())
                .extracting(anomaly -> anomaly.kind())
                .containsExactly("fatal", "stack-trace");
        assertThat(verdict(
                        FULL,
                        "panic: write 1.snap: no space left on device\n\nruntime stack:\n"
                                + "runtime.throw()\n".repeat(12) + trace))
                .as("a trace belongs to the crash that is excused")
                .isEqualTo(Verdict.VALID);
    }

    @Test
    void a_panic_does_not_hide_that_the_log_of_another_node_is_missing() {
        Check logs = new NodeLogs(Map.of("n1", () -> "panic: nil map".lines()));

        CheckResult result =
                new SeenLogs(logs, List.of("there is no log of n2")).check(History.of(List.of()), Budget.unlimited());

        assertThat(result.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(result.violations()).hasSize(1);
        assertThat(result.facts()).containsEntry(Ruling.ALSO_UNKNOWN, "there is no log of n2");
    }

    @Test
    void a_crash_at_every_start_does_not_hide_a_later_one_with_another_cause() {
        StringBuilder log = new StringBuilder();
        for (int start = 0; start < 30; start++) {
            log.append("panic: index ")
                    .append(466 + start)
                    .append(" is lost\n\ngoroutine ")
                    .append(start)
                    .append(" [running]:\n");
        }

        CheckResult result = check("20 kill n1, 30 healed", log + "panic: nil map\n");

        assertThat(result.anomalies())
                .extracting(anomaly -> anomaly.summary())
                .containsExactly(
                        "n1 logged: panic: index 466 is lost",
                        "n1 logged: goroutine 0 [running]:",
                        "n1 logged: panic: nil map");
    }

    @ParameterizedTest
    @CsvSource({
        "VALID, disk-error, 9, 6",
        "INVALID, disk-error, 8, 6",
        "INVALID, disk-error, 9, 11",
        "INVALID, kill, 9, 6"
    })
    void the_abort_after_a_panic_of_postgres_is_the_same_crash(Verdict expected, String fault, int pid, int signal) {
        String log = """
                2026-01-01 10:00:00.500 UTC [7] LOG:  starting
                2026-01-01 10:00:25.000 UTC [9] PANIC:  could not fdatasync file "0007": Input/output error
                2026-01-01 10:00:25.006 UTC [7] LOG:  server process (PID %d) was terminated by signal %d
                """.formatted(pid, signal);

        assertThat(new NodeLogs(Map.of("n1", log::lines))
                        .check(history("20 " + fault + " n1"), Budget.unlimited())
                        .verdict())
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}: {1}, {2}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   n1: fsync on db failed with EIO (call 1);    input/output error
            VALID;   n1: write on db failed with ENOSPC (call 1); no space left on device
            INVALID; n1: write on db failed with ENOSPC (call 1); input/output error
            INVALID; n1: fsync on db failed with EIO (call 1);    nil pointer dereference
            INVALID; n2: fsync on db failed with EIO (call 1);    input/output error
            INVALID; n1 did not reach call 1;                     input/output error
            INVALID; n1: lost power in write on 1.wal;            walpb: crc mismatch
            """)
    void an_io_point_excuses_only_the_error_that_it_has_injected(Verdict expected, String evidence, String message) {
        List<Event> events = new ArrayList<>(history("20 io-point n1").events());
        note(events, 21, F.FAULT_ACTIVE)
                .put("id", "f1")
                .putArray("evidence")
                .addObject()
                .put("what", "system-call")
                .put("detail", evidence);
        String log = "2026-01-01 10:00:00.500000 I | starting\n2026-01-01 10:00:25.000000 C | " + message;

        assertThat(new NodeLogs(Map.of("n1", log::lines))
                        .check(History.of(events), Budget.unlimited())
                        .verdict())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "torn-write, load, io-point power-cut",
        "eio, load, io-point disk-error kill",
        "delay, start, io-point slow-disk kill"
    })
    void an_io_point_amounts_to_the_faults_whose_work_it_does(String action, String during, String kinds) {
        assertThat(Stream.concat(
                        Stream.of("io-point"),
                        OlderHistories.fault("io-point", Map.of("action", action, "during", during))
                                .amountsTo()
                                .stream()))
                .containsExactly(kinds.split(" "));
    }

    @Test
    void a_panic_without_a_timestamp_is_dated_by_the_first_exit_after_the_last_timestamp() {
        String log = "2026/01/01 10:00:01 serving\n" + NO_SPACE + "2026/01/01 10:00:29 serving\n";

        assertThat(verdict(FULL + ", 50 exit", log))
                .as("the panic is excused, and nothing explains the second exit")
                .isEqualTo(Verdict.UNKNOWN);
        assertThat(verdict(FULL + ", 50 exit", log + NO_SPACE)).isEqualTo(Verdict.INVALID);
    }

    @Test
    void timestamps_of_a_node_whose_clock_was_skewed_do_not_count() {
        String log = "2026-01-01 10:00:00.500000 I | starting\n2026-01-01 10:03:25.000000 C | no space left on device";

        assertThat(verdict("5 clock-jump n1, " + FULL, log)).isEqualTo(Verdict.VALID);
        assertThat(verdict(FULL, log)).isEqualTo(Verdict.INVALID);
    }

    @Test
    void an_excused_crash_covers_its_own_output_and_nothing_after_it() {
        String java =
                "FATAL cannot write: No space left on device\njava.io.IOException\n\tat a.B.c(B.java:1)\nCaused by: x\n\tat a.B.d(B.java:2)\n";
        String older = "2026-01-01 10:00:25.000000 C | no space left on device\n" + NO_SPACE;

        for (String crash : List.of(NO_SPACE, java, older)) {
            assertThat(check(FULL, crash).facts().get(NodeLogs.EXCUSED).toString())
                    .containsOnlyOnce("n1 at");
            assertThat(verdict(FULL, crash)).isEqualTo(Verdict.VALID);
            assertThat(verdict(FULL, crash + "serving\npanic: index out of range"))
                    .isEqualTo(Verdict.INVALID);
            assertThat(verdict(FULL, crash + "WARNING: DATA RACE")).isEqualTo(Verdict.INVALID);
        }
        assertThat(verdict(FULL, java + "serving\njava.lang.IllegalStateException\n\tat a.B.e(B.java:3)"))
                .isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_panic_that_etcd_repeats_is_one_crash_and_the_same_words_later_are_another() {
        String crash = """
                {"level":"panic","ts":"2026-01-01T10:00:25.0Z","msg":"failed to save snapshot","error":"no space left on device"}
                {"level":"panic","ts":"2026-01-01T10:00:25.1Z","msg":"execute job failed","panic":"failed to save snapshot"}
                {"level":"warn","ts":"2026-01-01T10:00:25.2Z","msg":"apply request took too long"}
                panic: failed to save snapshot [recovered]
                \tpanic: execute job failed

                goroutine 186 [running]:
                """;

        assertThat(verdict(FULL, crash)).isEqualTo(Verdict.VALID);
        assertThat(verdict(FULL, crash + "{\"level\":\"info\"}\npanic: failed to save snapshot"))
                .isEqualTo(Verdict.INVALID);
    }

    @Test
    void a_log_that_was_not_read_to_its_end_is_no_pass() {
        NodeLogs logs = new NodeLogs(Map.of("n1", "fine\n".repeat(10_000)::lines));

        assertThat(logs.check(history("1 exit"), Budget.ofSteps(2_048, 1)).verdict())
                .isEqualTo(Verdict.UNKNOWN);
    }

    @ParameterizedTest(name = "{0}: {1}, {2}, {3}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   true;  true;  block 7 is corrupt
            INVALID; false; true;  block 7 is corrupt
            INVALID; true;  true;  nil pointer dereference
            VALID;   true;  false; nil pointer dereference
            """)
    void damage_that_stays_excuses_a_later_crash_that_names_it_or_any_if_detection_is_not_promised(
            Verdict expected, boolean stayed, boolean promised, String message) {
        List<Event> events = new ArrayList<>();
        ObjectNode run = note(events, 0, F.RUN).put("started", "2026-01-01T10:00:00Z");
        (promised ? Guarantees.UNSTATED : Guarantees.UNSTATED.without("bit-flip")).writeTo(run);
        ObjectNode fault = note(events, 2, F.FAULT_INJECT).put("id", "f1").put("kind", "bit-flip");
        fault.putArray("target").add("n1");
        fault.putObject("parameters").put("stays", "true");
        note(events, 4, F.FAULT_HEALED)
                .put("id", "f1")
                .putArray("evidence")
                .addObject()
                .put("what", stayed ? "damage-stays" : "members")
                .put("detail", "n1");
        String log = "2026-01-01 10:00:00.500000 I | starting\n2026-01-01 10:00:25.000000 C | " + message;

        assertThat(new NodeLogs(Map.of("n1", log::lines))
                        .check(History.of(events), Budget.unlimited())
                        .verdict())
                .isEqualTo(expected);
    }

    private static Verdict verdict(String run, String log) {
        return check(run, log).verdict();
    }

    private static CheckResult check(String run, String log) {
        return new NodeLogs(Map.of("n1", log::lines)).check(history(run), Budget.unlimited());
    }

    private static History history(String run) {
        List<Event> events = new ArrayList<>();
        note(events, 0, F.RUN)
                .put("started", "2026-01-01T10:00:00Z")
                .putArray("nodes")
                .add("n1")
                .add("n2");
        note(events, 0, F.NODE_STATE).put("node", "n1").put("state", "started");
        int faults = 0;
        for (String event : run.split(", ", -1)) {
            String[] words = event.split(" ", -1);
            long seconds = Long.parseLong(words[0]);
            switch (words[1]) {
                case "healed" ->
                    note(events, seconds, F.FAULT_HEALED)
                            .put("id", "f" + faults)
                            .put("effective", true);
                case "exit", "killed" ->
                    note(events, seconds, F.NODE_STATE)
                            .put("node", "n1")
                            .put("state", "exited")
                            .put(
                                    "detail",
                                    words[1].equals("exit") ? "unexpected, exit status 2" : "wanted, exit status 137");
                default ->
                    note(events, seconds, F.FAULT_INJECT)
                            .put("id", "f" + ++faults)
                            .put("kind", words[1])
                            .putArray("target")
                            .add(words[2]);
            }
        }
        return History.of(events);
    }

    private static ObjectNode note(List<Event> events, long seconds, String f) {
        ObjectNode value = JsonNodeFactory.instance.objectNode();
        events.add(new Event(
                events.size(), seconds * 1_000_000_000, Event.RUNNER, null, Event.Type.INFO, f, value, null, null));
        return value;
    }

    @Test
    void an_entry_of_a_harmless_level_may_quote_a_fatal_error() {
        for (String line : List.of(
                "{\"level\":\"info\",\"msg\":\"peer said FATAL x\"}",
                "{\"msg\":\"peer said FATAL x\", \"level\": \"INFO\"}",
                "INFO peer said FATAL x",
                "level=info msg=FATAL")) {
            assertThat(verdict("20 partition n1, 30 healed", line)).as(line).isEqualTo(Verdict.VALID);
        }
        for (String line : List.of(
                "{\"level\":\"FATAL\",\"msg\":\"no INFO file\"}",
                "FATAL unknown level=info",
                "ERROR no INFO file: FATAL x")) {
            assertThat(verdict("20 partition n1, 30 healed", line)).as(line).isEqualTo(Verdict.INVALID);
        }
    }
}
