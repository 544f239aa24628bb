package io.minos.scenarios.run.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryWriter;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.members.StuckMembers;
import io.minos.scenarios.cluster.node.NodeInspection;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HangMonitorTest {
    private final AtomicInteger dumps = new AtomicInteger();

    private NodeInspection cluster() {
        return (NodeInspection) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NodeInspection.class, Nodes.class},
                (proxy, method, none) -> switch (method.getName()) {
                    case "capabilities" -> Capabilities.of((Nodes) proxy).with(StuckMembers.class, new StuckMembers());
                    case "runningNodes" -> {
                        if (!Thread.currentThread()
                                .getName()
                                .startsWith("stack-dumps")) // The samples of the processors ask for the nodes too.
                        if (!Thread.currentThread().getName().startsWith("processor-samples")) dumps.incrementAndGet();
                        yield List.of();
                    }
                    default -> Optional.empty();
                });
    }

    /** The events are three seconds apart. Each is a node with the outcome of its write, or with its restart. */
    @ParameterizedTest(name = "{1}: {0}")
    @CsvSource(delimiter = ';', textBlock = """
            1; n1 timeout, n2 ok, n1 timeout
            1; n1 no-leader, n2 no-leader, n1 no-leader
            1; n1 timeout, n1 timeout, n2 started
            0; n1 timeout, n1 timeout, n1 ok
            0; n1 timeout, n1 timeout, n1 started
            0; n1 no-leader, n2 ok, n1 no-leader
            0; n1 timeout
            """)
    void the_nodes_are_dumped_at_the_end_if_requests_still_hang(int expected, String events, @TempDir Path directory)
            throws IOException {
        ObjectNode empty = JsonNodeFactory.instance.objectNode();
        try (var history = HistoryWriter.create(directory.resolve("history.jsonl"), empty);
                var monitor = new HangMonitor(cluster(), history, directory)) {
            long nanos = 0;
            for (String event : events.split(", ", -1)) {
                String[] words = event.split(" ", -1);
                nanos += 3_000_000_000L;
                boolean succeeds = words[1].equals("ok");
                monitor.observe(
                        words[1].equals("started")
                                ? new Event(
                                        0,
                                        nanos,
                                        Event.RUNNER,
                                        null,
                                        Event.Type.INFO,
                                        F.NODE_STATE,
                                        empty.deepCopy().put("node", words[0]).put("state", "started"),
                                        null,
                                        null)
                                : new Event(
                                        0,
                                        nanos,
                                        "0",
                                        words[0],
                                        succeeds ? Event.Type.OK : Event.Type.INFO,
                                        F.WRITE,
                                        empty,
                                        succeeds ? null : words[1],
                                        null));
            }
            monitor.beforeStop();
        }

        assertThat(dumps).hasValue(expected);
    }
}
