package com.example.manual;

import io.minos.checker.check.Guarantees;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.LogStore;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.QueueStore;
import io.minos.scenarios.store.RefusedException;
import io.minos.scenarios.store.ReplicatedProgram;
import io.minos.scenarios.store.SimpleStore;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Uses what docs/java-store.md, docs/connect.md, examples/java-store and examples/ledger show. */
public final class OwnSimpleStore extends SimpleStore<Socket>
        implements QueueStore<Socket>, LogStore<Socket>, ClusterShape {
    @Override
    public String name() {
        return "own";
    }

    @Override
    public StoreProgram program(String argument) {
        ReplicatedProgram program = this;
        return program;
    }

    @Override
    public List<Path> files() {
        return List.of(Path.of("own.jar"));
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        String name = node.name();
        Path data = node.data();
        InetSocketAddress client = node.client();
        InetSocketAddress peer = node.peer();
        Map<String, InetSocketAddress> peers = node.peers();
        return List.of(
                        words("own", name, data, client, peer, peers),
                        javaCommand(OwnSimpleStore.class, name),
                        javaCommand(List.of("-Xmx64m"), OwnSimpleStore.class, name))
                .get(0);
    }

    @Override
    public Socket connect(InetSocketAddress address) throws IOException {
        return new Socket(address.getAddress(), address.getPort());
    }

    @Override
    public void setUp(Socket connection) throws Exception {}

    @Override
    public void removeRunData(Socket connection, String prefix) throws Exception {}

    @Override
    public String read(Socket connection, String key) throws Exception {
        throw new RefusedException("not the leader");
    }

    @Override
    public void write(Socket connection, String key, String value) throws Exception {}

    @Override
    public boolean cas(Socket connection, String key, String expected, String value) throws Exception {
        return false;
    }

    @Override
    public void delete(Socket connection, String key) throws Exception {}

    @Override
    public Map<String, String> list(Socket connection, String prefix) throws Exception {
        return Map.of();
    }

    @Override
    public Object call(Socket connection, String key, Object request) throws Exception {
        return request;
    }

    @Override
    public void enqueue(Socket connection, String queue, String message) throws Exception {}

    @Override
    public String dequeue(Socket connection, String queue) throws Exception {
        return null;
    }

    @Override
    public long send(Socket connection, String log, String message) throws Exception {
        return 0;
    }

    @Override
    public List<Map.Entry<Long, String>> poll(Socket connection, String log, long offset) throws Exception {
        return List.of();
    }

    @Override
    public boolean isLeader(Socket connection) throws Exception {
        return true;
    }

    @Override
    public boolean leaderOnly() {
        return true;
    }

    @Override
    public Set<OperatorAction> operatorActions() {
        return Set.of(OperatorAction.TRANSFER_LEADER);
    }

    @Override
    public void operate(Socket connection, OperatorAction action, NodePlace node) throws Exception {}

    @Override
    public Guarantees judgedBy(Guarantees stated, Map<String, String> flags) {
        return stated.isolation() == ConsistencyModel.SERIALIZABLE ? stated : Guarantees.UNSTATED;
    }

    @Override
    public boolean readsOwnCopies() {
        return true;
    }

    @Override
    public boolean clientRouting() {
        return false;
    }

    @Override
    public boolean isSharded() {
        return false;
    }
}
