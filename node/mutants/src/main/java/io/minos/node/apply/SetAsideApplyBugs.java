package io.minos.node.apply;

import com.google.protobuf.ByteString;
import io.minos.etcd.api.KeyValue;
import io.minos.etcd.api.PutRequest;
import io.minos.etcd.api.RangeRequest;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.ResponseHeader;
import io.minos.node.lease.Lessor;
import io.minos.node.mutant.Bugs;
import io.minos.node.mutant.Plants;
import io.minos.node.mvcc.KeyRange;
import io.minos.node.mvcc.Revision;
import io.minos.node.mvcc.Store;
import io.minos.node.mvcc.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Bugs of the blind test in the state machine. */
public final class SetAsideApplyBugs implements Bugs {
    @Plants(
            in = SnapshotReader.class,
            method = "store",
            setAside = true,
            bug = "a member that loads a snapshot counts versions and create revisions from what compaction has "
                    + "left (etcd pull request 3074)")
    static Store restoreResetsKeyVersions(SnapshotHead head, List<Revision> changes) {
        Map<ByteString, KeyValue> newest = new HashMap<>();
        List<Revision> recounted = new ArrayList<>();
        for (Revision change : changes) {
            KeyValue kv = change.kv();
            if (change.isTombstone()) {
                newest.remove(kv.getKey());
            } else {
                KeyValue before = newest.get(kv.getKey());
                kv = kv.toBuilder()
                        .setCreateRevision(before == null ? kv.getModRevision() : before.getCreateRevision())
                        .setVersion(before == null ? 1 : before.getVersion() + 1)
                        .build();
                newest.put(kv.getKey(), kv);
            }
            recounted.add(new Revision(kv, change.sub()));
        }
        return Store.restore(head.getRevision(), head.getCompactRevision(), head.getSizeBytes(), recounted);
    }

    @Plants(
            in = StateMachine.class,
            method = "attachKeysToLeases",
            setAside = true,
            bug = "a member that loads a snapshot does not attach keys to their leases, so the keys outlive them "
                    + "there (etcd pull request 6098)")
    static void restoreDetachesLeasedKeys(StateMachine state) {}

    @Plants(
            in = Writer.class,
            method = "hasNoLease",
            setAside = true,
            bug = "a put with a lease that no longer exists succeeds, and its key never expires (Xline pull "
                    + "request 646)")
    static boolean putAcceptsMissingLease(Lessor lessor, PutRequest put) {
        return false;
    }

    @Plants(in = Writer.class, method = "attach", setAside = true)
    static void putAcceptsMissingLease(Lessor lessor, long leaseId, ByteString key) {
        if (lessor.exists(leaseId)) {
            lessor.attach(leaseId, key);
        }
    }

    @Plants(
            in = Writer.class,
            method = "range",
            setAside = true,
            bug = "a range inside a transaction does not see the writes that precede it there (Xline issue 471)")
    static RangeResponse.Builder txnMissesItsOwnWrites(Store.Write write, RangeRequest request) {
        View seen = write.glance();
        long revision = request.getRevision() > 0 ? request.getRevision() : write.revision() - 1;
        return Ranges.evaluate(seen, request.toBuilder().setRevision(revision).build())
                .setHeader(ResponseHeader.newBuilder().setRevision(seen.revision()));
    }

    @Plants(
            in = Ranges.class,
            method = "fetch",
            setAside = true,
            bug = "the count of a range with a limit is at most the limit plus one (kine pull request 271, etcd "
                    + "issue 6145)")
    static View.Found countStopsAtTheLimit(View view, RangeRequest request, long limit) {
        KeyRange range = KeyRange.of(request.getKey(), request.getRangeEnd());
        long revision = request.getRevision() > 0 ? request.getRevision() : view.revision();
        View.Found found = view.range(range, revision, limit, request.getCountOnly());
        return request.getCountOnly()
                ? found
                : new View.Found(found.kvs(), found.kvs().size());
    }

    /** Captures the current data under the index and term of an earlier entry, for a bug of another package. */
    public static Capture captureAs(StateMachine state, long index, long term) {
        Capture now = state.capture();
        return new Capture(
                now.view(),
                state.sizeBytes(),
                now.leases(),
                now.alarms(),
                now.members(),
                now.removedMembers(),
                now.auth(),
                state.v2().image(),
                state.v2Auth(),
                state.clusterVersion(),
                index,
                term);
    }
}
