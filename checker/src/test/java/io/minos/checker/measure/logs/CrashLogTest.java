package io.minos.checker.measure.logs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.ExitFacts;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.history.index.OlderAnomalies;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Crash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrashLogTest {
    private static final String NIL = """
            panic: runtime error: invalid memory address or nil pointer dereference
            [signal SIGSEGV: segmentation violation code=0x1 addr=0x8 pc=0xb1c2d3]

            goroutine 212 [running]:
            sync.(*RWMutex).RLock(...)
            \t/usr/lib/go/src/sync/rwmutex.go:71
            go.etcd.io/etcd/server/v3/%s(0xc000123, {0x1, 0x2})
            \t/build/server/one.go:41 +0x1d
            created by go.etcd.io/etcd/server/v3/etcdserver.(*EtcdServer).Start in goroutine 1
            \t/build/server/server.go:9 +0x2

            goroutine 1 [select]:
            main.main()
            \t/build/main.go:3 +0x2
            """;
    private static final String JVM = """
            2026-01-01 10:00:25,000 [myid:1] - ERROR [main:QuorumPeerMain@114] - Unexpected exception
            java.lang.RuntimeException: Unable to run quorum server
            \tat org.apache.zookeeper.server.quorum.QuorumPeer.loadDataBase(QuorumPeer.java:1200)
            Caused by: java.io.EOFException
            \tat java.base/java.io.DataInputStream.readInt(DataInputStream.java:398)
            \tat org.apache.jute.BinaryInputArchive.readInt(BinaryInputArchive.java:96)
            \tat org.apache.zookeeper.server.persistence.FileHeader.lambda$deserialize$0(FileHeader.java:67)
            \t... 2 more
            """;

    @Test
    void the_entry_the_repeated_panic_and_the_trace_are_one_crash_at_the_frame_below_the_logger() {
        List<Anomaly> found = anomalies("etcd", "", """
                {"level":"panic","msg":"cannot \\"save\\"","stacktrace":"go.etcd.io/etcd/server/v3/etcdserver.\
                (*zapRaftLogger).Panicf\\n\\t/b/zap.go:1\\ngo.etcd.io/raft/v3.(*raftLog).commitTo\\n\\t/b/log.go:2"}
                {"level":"panic","msg":"execute job failed","panic":"cannot \\"save\\""}
                {"level":"warn","msg":"apply request took too long"}
                panic: cannot "save" [recovered]
                \tpanic: execute job failed

                goroutine 186 [running]:
                go.etcd.io/etcd/pkg/v3/schedule.(*fifo).executeJob.func1()
                \t/b/schedule.go:202 +0x2
                """);

        assertThat(found).hasSize(4).allSatisfy(anomaly -> {
            assertThat(anomaly.nodes()).containsExactly("n1");
            assertThat(anomaly.crash()).isEqualTo(found.get(0).crash());
        });
        assertThat(found.get(0).crash().frame()).isEqualTo("raft.(*raftLog).commitTo");
        assertThat(found.get(2).excerpt().quoted()).isEqualTo("panic: cannot \"save\" [recovered]");
    }

    @Test
    void a_recovered_panic_has_the_frame_that_panicked_first() {
        assertThat(anomalies("etcd", "", """
                2026-01-01 10:00:25.000000 C | mvcc: store.keyindex: put with unexpected smaller revision
                panic: store.keyindex: put with unexpected smaller revision [recovered]

                goroutine 186 [running]:
                go.etcd.io/etcd/pkg/schedule.(*fifo).run.func1()
                \t/b/schedule.go:202 +0x2
                panic({0x1, 0x2})
                \t/go/src/runtime/panic.go:884 +0x2
                github.com/coreos/pkg/capnslog.(*PackageLogger).Panicf(0x1, {0x2, 0x3})
                \t/b/pkg_logger.go:83 +0x1
                go.etcd.io/etcd/mvcc.(*keyIndex).put(0x1)
                \t/b/key_index.go:89 +0x1
                """))
                .hasSize(3)
                .extracting(anomaly -> anomaly.crash().frame())
                .containsOnly("mvcc.(*keyIndex).put");
    }

    @Test
    void crashes_with_the_same_words_at_different_frames_are_both_reported_and_a_repetition_is_not() {
        String auth = NIL.formatted("auth.(*authStore).isOpPermitted.func2");

        assertThat(anomalies("etcd", "", auth + NIL.formatted("lease.get[...]") + auth))
                .filteredOn(anomaly -> anomaly.kind().equals("panic"))
                .extracting(anomaly -> anomaly.crash().frame())
                .containsExactly("auth.(*authStore).isOpPermitted", "lease.get");
    }

    @ParameterizedTest
    @CsvSource({"redis, BinaryInputArchive.readInt", "zookeeper, FileHeader.deserialize"})
    void an_exit_has_the_frame_of_the_root_cause_in_the_code_that_the_profile_names(String store, String frame) {
        String handled = JVM.replace("EOF", "Socket").replace("FileHeader", "Learner");

        assertThat(anomalies(store, "Caused by: java.io.EOFException", handled + JVM + handled))
                .singleElement()
                .extracting(Anomaly::crash)
                .isEqualTo(new Crash("Caused by: java.io.EOFException", frame));
    }

    @Test
    void python_has_its_innermost_frame_outside_the_standard_library() {
        assertThat(anomalies("redis", "ValueError: no JSON", """
                Traceback (most recent call last):
                  File "/srv/store.py", line 30, in <module>
                    main()
                  File "/srv/journal.py", line 12, in replay
                    json.loads(line)
                  File "/usr/lib/python3.11/json/__init__.py", line 346, in loads
                    return _default_decoder.decode(s)
                ValueError: no JSON
                """))
                .singleElement()
                .extracting(Anomaly::crash)
                .isEqualTo(new Crash("ValueError: no JSON", "journal.replay"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            n2 logged: panic: nil map;                                       panic: nil map
            n2 exited with status 1 at 2.0 s, after it logged: KeyError: 1;  KeyError: 1
            The cluster accepted no write for 9 s. n2 logged: bad header.;   bad header.
            n2 died of SIGSEGV at 2.0 s.;                                    SIGSEGV
            """)
    void a_stored_anomaly_gets_its_facts_from_its_sentence(String summary, String message) {
        Anomaly typed = OlderAnomalies.typed(new Anomaly("crash", summary, null, List.of(), List.of()));

        assertThat(typed.nodes()).containsExactly("n2");
        assertThat(typed.crash()).isEqualTo(new Crash(message, ""));
    }

    /** @param logged what the exit of n1 quotes; empty if it does not exit */
    private static List<Anomaly> anomalies(String store, String logged, String log) {
        List<Event> events = new ArrayList<>();
        note(events, F.RUN).put("target", store);
        if (!logged.isEmpty()) {
            ExitFacts.of(false, 1)
                    .writeTo(note(events, F.NODE_STATE).put("node", "n1").put(NodeExit.LOGGED, logged));
        }
        return new NodeLogs(Map.of("n1", log::lines))
                .check(History.of(events), Budget.unlimited())
                .anomalies();
    }

    private static ObjectNode note(List<Event> events, String f) {
        ObjectNode value = JsonNodeFactory.instance.objectNode();
        events.add(new Event(events.size(), 0, Event.RUNNER, null, Event.Type.INFO, f, value, null, null));
        return value;
    }
}
