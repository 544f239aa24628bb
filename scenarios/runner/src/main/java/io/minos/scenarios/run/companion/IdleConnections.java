package io.minos.scenarios.run.companion;

import io.minos.checker.history.Action;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.recovery.Concurrently;
import io.minos.scenarios.run.recovery.ProbeClient;
import java.util.ArrayList;
import java.util.List;

/**
 * One connection to each node, which is used before the faults and then not until after them. A store may close it
 * meanwhile, so errors are allowed, but a response must not come from what the connection saw or did at first.
 */
public final class IdleConnections implements AutoCloseable {
    private final ProbeClient others;
    private final List<Connection> connections = new ArrayList<>();

    public IdleConnections(ProbeClient others) {
        this.others = others;
    }

    public void open(List<String> nodes) {
        for (String node : nodes) {
            var connection = new Connection(node);
            connections.add(connection);
            connection.send(new Action.Write(connection.key, "i1"));
            connection.send(new Action.Read(connection.key));
        }
    }

    /** Each connection reads what another client has written since, and writes what the final reads must show. */
    public void useAgain() throws InterruptedException {
        Concurrently.run("idle-connection", connections.size(), number -> {
            Connection connection = connections.get(number);
            others.attempt(connection.node, Operation.request(new Action.Write(connection.key, "i2")));
            connection.send(new Action.Read(connection.key));
            connection.send(new Action.Write(connection.key, "i3"));
            connection.send(new Action.Read(connection.key));
        });
    }

    @Override
    public void close() {
        connections.forEach(connection -> connection.store.disconnect());
        connections.clear();
    }

    private final class Connection {
        private final String node;
        private final String key;
        private final RecordedStore store;
        private final String process = others.nextProcess();
        private boolean broken;

        Connection(String node) {
            this.node = node;
            key = SystemUnderTest.OWN_PREFIX + "idle-" + node;
            store = others.connect(node);
            store.keepSession();
        }

        void send(Action request) {
            broken = broken
                    || store.lostSession()
                    || store.perform(process, Operation.request(request))
                            .join()
                            .success()
                            .isEmpty();
        }
    }
}
