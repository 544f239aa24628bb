package io.minos.checker.measure.logs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.ExitFacts;
import io.minos.checker.judge.Judge;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node n1 has served, and the first fault comes at 20 s. */
class RunCluesTest {
    private static final Instant START = Instant.parse("2026-01-01T10:00:00Z");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String GO_DUMP = """
            goroutine 1 gp=0x1 m=nil [IO wait]:
            net.(*TCPListener).Accept(0x2)
            \t/go/src/net/tcpsock.go:387 +0x30
            main.listen({0x7?, 0x0?}, 0x3)
            \t/kv/main.go:76 +0x98

            """;
    private static final String BLOCKED = """
            goroutine 9 [sync.Mutex.Lock, 2 minutes]:
            sync.(*Mutex).Lock(...)
            \t/go/src/sync/mutex.go:46
            example.org/kv/raft.(*node).FUNCTION(0x4)
            \t/kv/raft/raft.go:81 +0x1
            created by main.serve in goroutine 1
            \t/kv/main.go:121 +0x2

            """;

    private final List<Event> events = new ArrayList<>();
    private final Map<String, List<String>> logs = new TreeMap<>();
    private long millis;

    RunCluesTest() {
        note(F.RUN, "{'target':'a','nodes':['n1','n2'],'started':'" + START + "'}");
        start();
        note(F.PHASE, "{'name':'load'}");
        log("n1", "ERROR no metrics sink");
        write("n1", true);
        millis = 20_000;
    }

    private ObjectNode add(String process, String node, Event.Type type, String f, String json, String error) {
        try {
            var value = (ObjectNode) JSON.readTree(json.replace('\'', '"'));
            millis += 10;
            events.add(new Event(events.size(), millis * 1_000_000, process, node, type, f, value, error, null));
            return value;
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ObjectNode note(String f, String json) {
        return add(f.startsWith("fault") ? Event.NEMESIS : Event.RUNNER, null, Event.Type.INFO, f, json, null);
    }

    private void write(String node, boolean succeeds) {
        String process = String.valueOf(events.size());
        String value = "{'key':'p/" + node + "','value':'" + process + "'}";
        add(process, node, Event.Type.INVOKE, F.WRITE, value, null);
        add(process, node, succeeds ? Event.Type.OK : Event.Type.INFO, F.WRITE, value, succeeds ? null : "timeout");
    }

    private void log(String node, String text) {
        millis += 10;
        logs.computeIfAbsent(node, absent -> new ArrayList<>())
                .addAll((START.plusMillis(millis) + " " + text).lines().toList());
    }

    private void start() {
        note(F.NODE_STATE, "{'node':'n1','state':'started'}");
    }

    private void restart(String traits, int status, String evidence) {
        note(F.FAULT_INJECT, "{'id':'f1','kind':'some','target':['n1'],'traits':['ends-process'," + traits + "]}");
        ExitFacts.of(true, status).writeTo(note(F.NODE_STATE, "{'node':'n1'}"));
        note(F.FAULT_ACTIVE, "{'id':'f1','evidence':[" + evidence + "]}");
        note(F.FAULT_HEALED, "{'id':'f1','effective':true}");
        millis += 100;
        start();
    }

    private void crash(String message) {
        millis += 100;
        log("n1", message);
        ExitFacts.of(false, 1).writeTo(note(F.NODE_STATE, "{'node':'n1'}")).put("logged", message);
    }

    private Judgement judged() {
        Map<String, Supplier<Stream<String>>> lines = new TreeMap<>();
        logs.forEach((node, log) -> lines.put(node, log::stream));
        return new Judge(Runnable::run, Duration.ofMinutes(1))
                .judge(History.of(events), List.of(new NodeLogs(lines), new RecoveryCheck(lines)), lines, List.of());
    }

    private static CheckResult violated(Judgement run) {
        return run.checks().stream()
                .filter(check -> check.verdict() == Verdict.INVALID)
                .findFirst()
                .orElseThrow();
    }

    private Anomaly anomaly() {
        return violated(judged()).anomalies().get(0);
    }

    private String clues(Clue.Topic topic) {
        Judgement run = judged();
        return RunClues.in(
                        run.run(),
                        violated(run).check(),
                        violated(run).anomalies().get(0))
                .stream()
                .filter(clue -> clue.topic() == topic)
                .flatMap(clue -> Stream.concat(
                        Stream.of(clue.sentence()), clue.lines().stream().map(Clue.Line::text)))
                .collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            'crashes';                       137; a kill
            'crashes','loses-unsynced-data'; 137; a power cut
            'ends-process';                  0;   a clean shutdown
            'changes-version';               0;   a change of version
            """)
    void a_node_that_cannot_start_says_after_what(String traits, int status, String cause) {
        restart(traits, status, "");
        crash("cannot load the state");
        start();
        crash("cannot load the state");

        assertThat(anomaly().wording().clause()).isEqualTo("n1 cannot start after " + cause);
        assertThat(anomaly().kind()).as("what the fingerprint has").isEqualTo("crash");
        assertThat(clues(Clue.Topic.CRASH)).isEqualTo("n1 crashed 2 times in the same way.");
    }

    @Test
    void a_node_that_starts_at_the_second_attempt_is_not_said_to_be_unable_to() {
        restart("'crashes'", 137, "");
        crash("cannot load the state");
        start();
        write("n1", true);

        assertThat(anomaly().wording().clause()).isEqualTo("n1 crashes as it restarts after a kill");
    }

    @Test
    void a_node_that_has_served_since_its_restart_has_started() {
        restart("'crashes'", 137, "");
        write("n1", true);
        crash("cannot apply the entry");

        assertThat(anomaly().wording()).isNull();
    }

    @Test
    void the_files_that_the_fatal_line_names_come_first_and_other_nodes_have_no_part() {
        log("n1", "INFO saving a snapshot");
        restart("'crashes','loses-unsynced-data'", 137, """
                {'what':'disk','node':'n2','dropped':[{'change':'write','path':'theirs'}]},
                {'what':'disk','node':'n1','dropped':[{'change':'write','path':'wal/1','firstByte':70},
                  {'change':'creation','path':'snap/9.meta'}, {'change':'write','path':'snap/7.db.tmp','count':2}]}""");
        crash("cannot read snap/7.db: it is empty");

        assertThat(clues(Clue.Topic.FILES))
                .isEqualTo(
                        "The power cut dropped these unsynced changes on n1:"
                                + " snap/7.db.tmp (2 writes from byte 0), snap/9.meta (its creation), wal/1 (1 write from byte 70).");
        assertThat(clues(Clue.Topic.ONSET)).endsWith("INFO saving a snapshot");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            unexpected EOF       | wal/17.log | wal/18.log | wal/#.log
            unexpected EOF       | wal/17.log | index      | ""
            the index is damaged | wal/17.log | index.db   | ""
            a snap is damaged    | wal/17.log | snap/3.db  | snap/#.db
            """)
    void a_crash_has_the_one_file_that_lost_data_unless_its_message_names_it(
            String message, String one, String other, String file) {
        restart(
                "'crashes','loses-unsynced-data'",
                137,
                "{'what':'disk','node':'n1','dropped':[{'change':'write','path':'" + one
                        + "'},{'change':'write','path':'" + other + "'}]}");
        crash("panic: " + message);

        assertThat(anomaly().crash().file()).isEqualTo(file);
    }

    @ParameterizedTest
    @CsvSource({"fills-disk, VALID", "stalls, UNKNOWN"})
    void redis_may_stop_at_a_short_write_only_if_its_disk_is_full(String trait, Verdict expected) {
        ((ObjectNode) events.getFirst().value()).put("target", "redis");
        note(F.FAULT_INJECT, "{'id':'f1','kind':'some','target':['n1'],'traits':['" + trait + "']}");
        crash("# Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting...");

        assertThat(new NodeLogs(Map.of("n1", logs.get("n1")::stream))
                        .check(History.of(events), Budget.unlimited())
                        .verdict())
                .isEqualTo(expected);
    }

    @Test
    void a_crash_under_a_disk_error_names_that_fault_and_the_entry_that_would_excuse_it() {
        note(F.FAULT_INJECT, "{'id':'f1','kind':'disk-error','target':['n1'],'traits':['fails-disk']}");
        crash("RuntimeError: the journal is broken");

        assertThat(anomaly().summary()).contains("under the fault f1 (disk-error of n1)");
        assertThat(anomaly().wording().clause()).isEqualTo("n1 crashes after a disk error");
        assertThat(clues(Clue.Topic.PROFILE)).contains("the journal is broken', under: [fails-disk]");
    }

    /** From now on n1 fails its requests for 100 s, and logs only the echo of that. */
    private void hang() {
        write("n1", false);
        for (int second = 0; second < 100; second += 2) {
            millis += 2_000;
            log("n1", "ERROR request timed out");
            log("n2", "INFO sending snapshot " + second);
        }
        log("n1", "ERROR the queue is full");
        write("n1", false);
        write("n2", true);
    }

    @Test
    void the_onset_of_a_hang_is_the_first_error_that_is_neither_routine_nor_about_a_lost_peer() {
        restart("'crashes'", 137, "");
        log("n1", "ERROR no metrics sink");
        log("n1", "ERROR connection refused by n2");
        log(
                "n1",
                "WARN the applier has ended\njava.lang.IllegalStateException: gap\n\tat org.kv.Applier.run(A.java:9)");
        hang();

        assertThat(clues(Clue.Topic.ONSET))
                .startsWith("n1's first unusual error:")
                .contains(
                        "the applier has ended java.lang.IllegalStateException: gap (in Applier.run)",
                        "n2 kept logging this, 50 times")
                .doesNotContain("sink", "refused", "timed out", "queue");
    }

    @Test
    void a_node_that_hangs_without_an_error_is_quoted_with_the_last_things_that_it_did() {
        restart("'crashes'", 137, "");
        log("n1", "INFO installed snapshot 7");
        hang();

        assertThat(anomaly().wording().clause()).isEqualTo("n1 runs, but no longer answers");
        assertThat(clues(Clue.Topic.ONSET))
                .containsSubsequence("n1 logged no unusual error", "installed snapshot 7")
                .doesNotContain("queue");
    }

    @Test
    void the_stacks_of_a_hang_are_the_threads_that_wait_for_a_lock_without_those_that_every_node_has() {
        restart("'crashes'", 137, "");
        hang();
        String dump = GO_DUMP + BLOCKED.replace("FUNCTION", "serve").repeat(3) + BLOCKED.replace("FUNCTION", "install");
        new ThreadDump(dump, StoreProfile.EMPTY.logs())
                .summarizeIn(
                        note(ThreadDump.EVENT, "{'node':'n1','file':'stacks/n1-1.txt'}"),
                        List.of(new ThreadDump(GO_DUMP, StoreProfile.EMPTY.logs())));

        assertThat(clues(Clue.Topic.STACKS)).isEqualTo("""
                These threads of n1 stand out in stacks/n1-1.txt:
                1 goroutine, waiting for a lock:
                    raft.(*node).install (raft.go:81)
                3 goroutines, waiting for a lock:
                    raft.(*node).serve (raft.go:81)""");
    }

    @Test
    void the_stacks_of_a_debugger_are_read_too() {
        ObjectNode note = JSON.createObjectNode();
        new ThreadDump("""
                Thread 2 (Thread 0x7f (LWP 12) "kv"):
                #0  futex_wait (private=0, expected=2) at ../sysdeps/nptl/futex-internal.h:146
                #1  0x00007f1 in ___pthread_mutex_lock (mutex=0x5) at ./nptl/pthread_mutex_lock.c:93
                #2  0x0000551 in apply_entry (e=0x0) at src/log.c:12
                """, StoreProfile.EMPTY.logs()).summarizeIn(note, List.of());

        assertThat(note.path("threads"))
                .hasToString("[\"1 thread, waiting for a lock:\",\"    apply_entry (log.c:12)\"]");
    }

    @Test
    void a_damaged_fact_gives_no_clues() {
        var anomaly = new Anomaly("crash", "n1 died", null, List.of(), List.of());

        assertThat(RunClues.in(Map.of(RunClues.FACT, List.of(Map.of("check", 1), "x")), "a", anomaly))
                .isEmpty();
    }

    @Test
    void a_renamed_file_has_the_name_that_the_restarted_node_sees() {
        restart("'crashes','loses-unsynced-data'", 137, """
                {'what':'disk','node':'n1','dropped':[{'change':'write','path':'tally.tmp','to':'tally.json'},
                  {'change':'rename','path':'a','to':'b'}]}""");
        crash("cannot read tally.json");

        assertThat(clues(Clue.Topic.FILES))
                .endsWith("n1: tally.json (1 write from byte 0 under the name tally.tmp), a (its rename to b).");
    }
}
