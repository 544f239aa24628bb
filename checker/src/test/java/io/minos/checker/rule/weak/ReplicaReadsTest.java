package io.minos.checker.rule.weak;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Seen;
import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.rule.txn.Isolation;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The histories have one operation after the other, each by a process of its own. */
class ReplicaReadsTest {
    private static final Event.Facts REPLICA = new Event.Facts(0, 0, null, true);

    @TempDir
    Path directory;

    private final List<Event> events = new ArrayList<>();

    private void record(Action request, Action response, Event.Facts facts) {
        int index = events.size() + 1;
        events.add(new Event(index, index, "" + index, "n1", Event.Type.INVOKE, request.f(), request, null, null));
        events.add(
                new Event(index + 1L, index + 1L, "" + index, "n1", Event.Type.OK, request.f(), response, null, facts));
    }

    private void write(String key) {
        var txn = new Action.Txn(List.of(new Action.Micro.Write(key, "v")));
        record(txn, txn, null);
    }

    /** Reads both keys, and sees only one. */
    private void read(String seen, String missed, Event.Facts facts) {
        record(
                new Action.Txn(List.of(new Action.Micro.Read(seen), new Action.Micro.Read(missed))),
                new Action.Txn(List.of(
                        new Action.Micro.Read(seen, new Seen(new Kv(seen, "v"))),
                        new Action.Micro.Read(missed, Seen.MISSING))),
                facts);
    }

    private void longFork(Event.Facts ofSecondBranch) {
        write("t/x");
        write("t/y");
        read("t/x", "t/y", null);
        for (int i = 0; i < 10; i++) {
            read("t/y", "t/x", ofSecondBranch);
        }
    }

    /** The history goes through a file, which must keep the marks and the guarantees. */
    private Map<String, Verdict> verdicts(Optional<ConsistencyModel> atReplicas) throws IOException {
        ObjectNode run = JsonNodeFactory.instance.objectNode();
        Guarantees.UNSTATED
                .at(Guarantees.Reads.LINEARIZABLE, ConsistencyModel.SERIALIZABLE)
                .withReplicas(atReplicas.map(level -> new Guarantees.Replicas(Guarantees.Reads.EVENTUAL, level)))
                .writeTo(run);
        events.add(0, new Event(0, 0, Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null));
        HistoryWriter.write(directory.resolve("history.jsonl"), events);
        History history = HistoryReader.read(directory.resolve("history.jsonl"));
        return CheckSelection.forRun(history, CheckContext.NONE).checks().stream()
                .collect(Collectors.toMap(
                        Check::name,
                        check -> check.check(history, Budget.unlimited()).verdict()));
    }

    @ParameterizedTest
    @CsvSource({"PARALLEL_SNAPSHOT_ISOLATION, VALID", "SNAPSHOT_ISOLATION, INVALID"})
    void a_long_fork_with_a_replica_is_judged_by_the_level_of_replicas(ConsistencyModel level, Verdict expected)
            throws IOException {
        longFork(REPLICA);

        assertThat(verdicts(Optional.of(level)))
                .containsEntry("isolation", Verdict.VALID)
                .containsEntry(ReplicaReads.NAME, expected);
    }

    @Test
    void the_primary_keeps_its_own_level_and_replicas_without_reads_do_not_pass() throws IOException {
        longFork(null);

        assertThat(verdicts(Optional.of(ConsistencyModel.READ_COMMITTED)))
                .containsEntry("isolation", Verdict.INVALID)
                .containsEntry(ReplicaReads.NAME, Verdict.UNKNOWN);
    }

    @Test
    void a_mark_excuses_nothing_unless_the_guarantees_name_replicas() throws IOException {
        longFork(REPLICA);

        assertThat(verdicts(Optional.empty()))
                .containsEntry("isolation", Verdict.INVALID)
                .doesNotContainKey(ReplicaReads.NAME);
    }

    /** Each part is a write such as {@code x=1}, or a read with its result such as {@code x?1}. */
    private void txn(String parts) {
        List<Action.Micro> response = Stream.of(parts.split(" "))
                .<Action.Micro>map(part -> {
                    String key = "t/" + part.charAt(0);
                    return part.charAt(1) == '='
                            ? new Action.Micro.Write(key, part.substring(2))
                            : new Action.Micro.Read(key, new Seen(new Kv(key, part.substring(2))));
                })
                .toList();
        record(
                new Action.Txn(response.stream()
                        .map(micro -> micro instanceof Action.Micro.Read ? new Action.Micro.Read(micro.key()) : micro)
                        .toList()),
                new Action.Txn(response),
                null);
    }

    @Test
    void the_read_only_anomaly_is_no_lost_write_although_only_the_final_read_proves_it() {
        List.of("x=1", "x?1 y=2", "y=3", "y?3 x?1 y=4", "x=5", "y?3 x?5").forEach(this::txn);
        events.add(new Event(20, 20, "20", "n1", Event.Type.INVOKE, F.FINAL_READ, new Action.Range("t/"), null, null));
        events.add(new Event(
                21,
                21,
                "20",
                "n1",
                Event.Type.OK,
                F.FINAL_READ,
                new Action.Range("t/", false, List.of(new Kv("t/x", "5"), new Kv("t/y", "4")), 2),
                null,
                null));
        History history = History.of(events);

        CheckResult result =
                Isolation.of(history).at(List.of(ConsistencyModel.SERIALIZABLE)).check(history, Budget.unlimited());

        assertThat(result.anomalies()).extracting(Anomaly::kind).containsExactly("G2-item");
    }
}
