package io.minos.nemesis.members;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.DataFiles;
import io.minos.nemesis.fault.Membership;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.process.fault.Kill;
import java.io.IOException;

/**
 * How one member follows another in a node's place, on the same addresses and without data. The old one leaves first: a cluster takes no new member while one is dead. Each
 * step can be done again. In a store whose members cannot be changed, the node itself begins anew.
 */
public record Succession(Capabilities cluster) {
    public void leave(String node) throws IOException {
        stuckMembers().requireNotStuck(node);
        if (cluster.find(Membership.class).isPresent()) {
            cluster.find(Membership.class).get().remove(node);
        }
        end(node);
        cluster.get(Network.class).refuseClients(node);
        cluster.get(DataFiles.class).files(node).wipe();
    }

    /** Who is removed may end by itself at any moment. */
    private void end(String node) throws IOException {
        try {
            if (cluster.pid(node).isPresent()) {
                cluster.processes().kill(node);
            }
        } catch (IOException e) {
            if (cluster.pid(node).isPresent()) {
                throw e;
            }
        }
    }

    public void join(String node, boolean learner) throws IOException {
        if (cluster.find(Membership.class).isPresent()) {
            cluster.find(Membership.class).get().add(node, learner);
        }
        Kill.acceptClients(cluster.get(Network.class), node);
        cluster.processes().join(node);
        if (learner && cluster.find(Membership.class).isPresent()) {
            promote(node);
        }
    }

    void promote(String node) throws IOException {
        stuckMembers().await(node, () -> cluster.get(Membership.class).promote(node));
    }

    private StuckMembers stuckMembers() {
        return cluster.find(StuckMembers.class).orElseGet(StuckMembers::new);
    }
}
