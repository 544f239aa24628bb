package io.minos.checker.finding.known;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.rule.durability.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each recording is a real run, cut down to its faults, the starts and exits of one node, and its last crash. In that of
 * the replayed log, the telling write is the 132nd newest that was dropped. Its typed entries were made afterwards,
 * from the run's own complete list.
 */
class RecordedBugsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            etcd-20426,               n1, etcd issue 20426,                     etcdserver.verifySnapshotIndex
            zookeeper-2354,           n3, ZOOKEEPER-2354,                       QuorumPeer.loadDataBase
            zookeeper-first-snapshot, n1, zookeeper-power-cut (first snapshot), FileTxnSnapLog.restore
            zookeeper-replayed-log,   n1, zookeeper-power-cut (replayed log),   ZKDatabase.addCommittedProposal
            """)
    void a_recorded_crash_has_its_name_and_its_frame(String recording, String node, String name, String frame)
            throws IOException {
        Path directory = Path.of("src/test/testdata/known", recording);
        History history = HistoryReader.read(directory.resolve("history.jsonl"));
        Map<String, Supplier<Stream<String>>> logs =
                Map.of(node, Files.readString(directory.resolve(node + ".log"))::lines);

        var found = new Judge(Runnable::run, Duration.ofMinutes(1))
                .judge(history, List.of(new NodeLogs(logs)), logs, List.of())
                .checks()
                .get(0)
                .anomalies();

        assertThat(found)
                .isNotEmpty()
                .allSatisfy(anomaly -> assertThat(anomaly.looksLike().name()).endsWith(name));
        assertThat(found.get(found.size() - 1).crash().frame()).isEqualTo(frame);
    }

    /** Of its operations, this recording keeps one write and the read that misses it. */
    @Test
    void a_recorded_loss_has_its_name() throws IOException {
        History history = HistoryReader.read(Path.of("src/test/testdata/known/etcd-snapshot-power-cut/history.jsonl"));
        var found = new Judge(Runnable::run, Duration.ofMinutes(1))
                .judge(history, List.of(new Durability()), Map.of(), List.of())
                .checks()
                .get(0)
                .anomalies();

        assertThat(found)
                .isNotEmpty()
                .allSatisfy(anomaly -> assertThat(anomaly.looksLike().name()).endsWith("etcd-snapshot-power-cut"));
    }
}
