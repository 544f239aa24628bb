package io.minos.client.operation;

import static io.minos.client.operation.EtcdStore.bytes;

import com.google.protobuf.ByteString;
import io.minos.checker.history.ElectionAction;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.etcd.api.CampaignRequest;
import io.minos.etcd.api.LeaderKey;
import io.minos.etcd.api.LeaderRequest;
import io.minos.etcd.api.LockRequest;
import io.minos.etcd.api.ProclaimRequest;
import io.minos.etcd.api.ResignRequest;
import io.minos.etcd.api.UnlockRequest;
import java.util.concurrent.CompletableFuture;

/** Sends the calls of the lock and election services. */
final class ElectionCalls {
    private ElectionCalls() {}

    static CompletableFuture<Outcome<Answer>> perform(ElectionAction asked, EtcdStore store, Wording wording) {
        ByteString name = bytes(asked.name());
        if (asked instanceof ElectionAction.Lock lock) {
            var request = LockRequest.newBuilder()
                    .setName(name)
                    .setLease(lock.lease())
                    .build();
            return store.send(
                    Rpc.LOCK,
                    request,
                    response -> new ElectionAction.Lock(
                            lock.name(), lock.lease(), response.getKey().toStringUtf8()));
        } else if (asked instanceof ElectionAction.Unlock unlock) {
            var request = UnlockRequest.newBuilder().setKey(bytes(unlock.key())).build();
            return store.send(Rpc.UNLOCK, request, response -> asked);
        } else if (asked instanceof ElectionAction.Campaign campaign) {
            var request = CampaignRequest.newBuilder()
                    .setName(name)
                    .setLease(campaign.lease())
                    .setValue(bytes(campaign.value()))
                    .build();
            return store.send(Rpc.CAMPAIGN, request, response -> elected(response.getLeader(), campaign.value()));
        } else if (asked instanceof ElectionAction.Proclaim proclaim) {
            var request = ProclaimRequest.newBuilder()
                    .setValue(bytes(proclaim.value()))
                    .setLeader(leader(name, proclaim.key(), proclaim.rev(), proclaim.lease()))
                    .build();
            return store.send(Rpc.PROCLAIM, request, response -> asked);
        } else if (asked instanceof ElectionAction.Resign resign) {
            var request =
                    ResignRequest.newBuilder().setLeader(leader(name, resign.key(), resign.rev(), resign.lease()));
            return store.send(Rpc.RESIGN, request.build(), response -> asked);
        }
        return store.send(
                Rpc.LEADER,
                LeaderRequest.newBuilder().setName(name).build(),
                response -> new ElectionAction.Leader(
                        asked.name(), wording.seen(response.hasKv() ? response.getKv() : null)));
    }

    /** The name and the lease are the response's, so that the check {@code responses} compares them with the request. */
    private static ElectionAction elected(LeaderKey leader, String value) {
        return new ElectionAction.Campaign(
                leader.getName().toStringUtf8(),
                leader.getLease(),
                value,
                leader.getKey().toStringUtf8(),
                leader.getRev());
    }

    private static LeaderKey leader(ByteString name, String key, long rev, long lease) {
        return LeaderKey.newBuilder()
                .setName(name)
                .setKey(bytes(key))
                .setRev(rev)
                .setLease(lease)
                .build();
    }
}
