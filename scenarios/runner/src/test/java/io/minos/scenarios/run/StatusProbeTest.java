package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.HistoryWriter;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.LinkedBlockingQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class StatusProbeTest {
    @TempDir
    Path directory;

    /** Each answer is a node and a term. The last one repeats. */
    @ParameterizedTest
    @CsvSource({"n1:2 n2:2 n2:3, n1:2 n2:3", "n1:2 n2:2, n1:2 n2:0"})
    void a_term_never_gets_a_second_leader(String answers, String expected) throws IOException {
        Deque<String> left = new ConcurrentLinkedDeque<>(List.of(answers.split(" ")));
        var cluster = (ClusterLifecycle) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ClusterLifecycle.class}, (self, method, arguments) -> {
                    String[] answer = (left.size() > 1 ? left.remove() : left.element()).split(":");
                    return Optional.of(new SystemUnderTest.Leadership(answer[0], Long.parseLong(answer[1])));
                });
        var notes = new LinkedBlockingQueue<String>();
        try (var history = HistoryWriter.create(directory.resolve("history"), JsonNodeFactory.instance.objectNode())) {
            history.tell(note -> notes.add(note.value().path("node").asText() + ":"
                    + note.value().path("term").asLong()));
            try (var _ = new StatusProbe(cluster, history, new Progress())) {
                Awaitility.await().until(() -> notes.size() >= 2);
            }
        }

        assertThat(String.join(" ", notes)).isEqualTo(expected);
    }
}
