package com.example.ledger;

import io.minos.nemesis.fault.OperatorAction;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.RefusedException;
import io.minos.scenarios.store.SimpleStore;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells Minos how to start a node of the ledger, and how to send it the workload's operations. */
public final class LedgerStore extends SimpleStore<LedgerClient> {
    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        var options = words("--add-opens=java.base/java.util=ALL-UNNAMED", "--add-opens=java.base/java.lang=ALL-UNNAMED");
        return javaCommand(options, LedgerServer.class,
                node.data(), node.client(), node.peer(), node.peers().get(node.name()), node.peers().values(),
                flags.getOrDefault("snapshot-seconds", "3"), flags.getOrDefault("bug", "none"));
    }

    @Override
    public LedgerClient connect(InetSocketAddress address) throws Exception {
        return new LedgerClient(address);
    }

    @Override
    public Object call(LedgerClient client, String account, Object op) throws Exception {
        List<String> request = words(account, "balance");
        if (op instanceof Ledger.Deposit deposit) {
            request = words(account, "deposit", deposit.id(), deposit.amount());
        } else if (op instanceof Ledger.Hold hold) {
            request = words(account, "hold", hold.id(), hold.amount());
        } else if (op instanceof Ledger.Settle settle) {
            request = words(account, settle.capture() ? "capture" : "release", settle.id());
        }
        return client.send(request).orElseThrow(() -> new RefusedException("not the leader"));
    }

    @Override
    public boolean isLeader(LedgerClient client) throws Exception {
        return client.send(words("ping")).isPresent();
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
    public void operate(LedgerClient leader, OperatorAction action, NodePlace next) throws Exception {
        leader.send(words("transfer-leader", next.peers().get(next.name())))
                .orElseThrow(() -> new RefusedException("not the leader"));
    }
}
