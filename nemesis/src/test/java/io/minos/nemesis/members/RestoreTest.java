package io.minos.nemesis.members;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.durability.Backups;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.Contents;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultJournal;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.testkit.ChangingCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From what a restored node holds to the verdict. */
class RestoreTest {
    private static final Contents HELD = new Contents(9, Map.of("a", "1", "b", "2"));

    @TempDir
    Path directory;

    private CheckResult judged(Contents original, Contents copy) throws IOException {
        var cluster = new ChangingCluster(directory) {
            @Override
            public Contents.Restored restoreBeside(String node) {
                return new Contents.Restored(original, copy);
            }
        };
        Path file = directory.resolve("history.jsonl");
        try (HistoryWriter history = HistoryWriter.create(file, JsonNodeFactory.instance.objectNode())) {
            var nemesis = new Nemesis(cluster.capabilities(cluster), history, new SplittableRandom(1));
            nemesis.heal(nemesis.inject(FaultSpec.of(FaultKind.RESTORE, new Target.Leader())));
        }
        return new Backups().check(HistoryReader.read(file), new Budget(() -> 0, 1, 1));
    }

    @Test
    void a_backup_with_the_same_keys_is_good() throws IOException {
        assertThat(judged(HELD, HELD).verdict()).isEqualTo(Verdict.VALID);
    }

    @Test
    void keys_that_are_lost_changed_or_made_up_break_the_promise() throws IOException {
        assertThat(judged(HELD, new Contents(9, Map.of("b", "0", "c", "3"))).anomalies())
                .extracting(Anomaly::summary)
                .containsExactly(
                        "The backup of n1 differs at revision 9: a was 1 and is missing.",
                        "The backup of n1 differs at revision 9: b was 2 and is 0.",
                        "The backup of n1 differs at revision 9: c was missing and is 3.");
    }

    @Test
    void a_backup_that_ends_too_early_breaks_it() throws IOException {
        CheckResult result = judged(HELD, new Contents(8, HELD.keys()));

        assertThat(result.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(result.reason())
                .isEqualTo("The backup of n1 ends at revision 8, and revision 9 was read before it began.");
    }

    @Test
    void a_backup_that_takes_several_events_is_compared_as_a_whole() throws IOException {
        Map<String, String> keys = new HashMap<>();
        IntStream.range(0, 12_000).forEach(i -> keys.put("k" + i, "1"));
        var original = new Contents(9, keys);
        keys.remove("k9999");

        assertThat(judged(original, new Contents(9, keys)).reason())
                .isEqualTo("The backup of n1 differs at revision 9: k9999 was 1 and is missing.");
    }

    @Test
    void an_older_history_with_differences_as_evidence_gets_the_same_verdict() throws IOException {
        Path file = directory.resolve("older.jsonl");
        try (HistoryWriter history = HistoryWriter.create(file, JsonNodeFactory.instance.objectNode())) {
            // Earlier versions wrote no traits.
            history.record(
                    Event.NEMESIS,
                    null,
                    Event.Type.INFO,
                    F.FAULT_INJECT,
                    JsonNodeFactory.instance.objectNode().put("id", "f1").put("kind", "restore"),
                    null,
                    null);
            new FaultJournal(history)
                    .active(
                            "f1",
                            List.of(
                                    Evidence.proof("restored", "n1"),
                                    Evidence.note("backup-differs", "The backup of n1 differs.")));
        }

        assertThat(new Backups()
                        .check(HistoryReader.read(file), Budget.unlimited())
                        .anomalies())
                .extracting(Anomaly::summary)
                .containsExactly("The backup of n1 differs.");
    }

    @Test
    void a_backup_of_nothing_proves_nothing() throws IOException {
        var nothing = new Contents(1, Map.of());

        assertThat(judged(nothing, nothing).verdict()).isEqualTo(Verdict.UNKNOWN);
    }
}
