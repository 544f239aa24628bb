package io.minos.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttemptsTest {
    private static final Action READ = new Action.Read("k");

    @TempDir
    Path directory;

    @Test
    void an_attempt_keeps_its_arrival_and_its_number_through_a_file_and_a_copy() throws IOException {
        Path file = directory.resolve("history.jsonl");
        try (HistoryWriter writer = HistoryWriter.create(file, HistoryFormat.MAPPER.createObjectNode())) {
            writer.recordAttempt("0", "n1", F.READ, READ, writer.originNanos() + 7, 1);
            writer.recordAttempt("1", "n1", F.READ, READ, writer.originNanos() + 7, 2);
            writer.record("2", "n1", Event.Type.INVOKE, F.READ, READ, null, null);
        }
        Path copy = directory.resolve("copy.jsonl");
        HistoryWriter.write(copy, HistoryReader.read(file).events());

        List<Operation> operations = HistoryReader.read(copy).operations();

        assertThat(operations).extracting(Operation::attempt).containsExactly(1, 2, 1);
        assertThat(operations)
                .extracting(Operation::arrivedNanos)
                .containsExactly(7L, 7L, operations.get(2).invokedNanos());
        assertThat(operations.get(1).invokedNanos()).isGreaterThan(7);
        assertThat(Files.readAllLines(copy).get(3)).doesNotContain("arrived", "attempt");
    }

    @Test
    void an_arrival_after_the_invocation_and_an_attempt_below_one_are_refused() {
        assertThatThrownBy(() -> readWith("\"arrived\":6"))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageContaining("line 2")
                .hasMessageContaining("\"arrived\" must lie between 0 and");
        assertThatThrownBy(() -> readWith("\"attempt\":0"))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageContaining("\"attempt\" must be a count from 1, not 0");
    }

    private void readWith(String field) throws IOException {
        HistoryReader.read(Files.writeString(directory.resolve("history.jsonl"), """
                {"index":0,"time":0,"process":"runner","type":"info","f":"run","value":{"historyVersion":1}}
                {"index":1,"time":5,"process":"0","type":"invoke","f":"read","value":{"key":"k"},%s}
                """.formatted(field)));
    }
}
