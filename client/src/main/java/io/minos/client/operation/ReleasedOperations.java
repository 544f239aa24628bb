package io.minos.client.operation;

import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import java.util.HashSet;
import java.util.Set;

/**
 * Wraps an action in the deprecated record that earlier releases had for it, because stores that were written against
 * those releases may test for these records. A new action needs no entry here.
 */
@SuppressWarnings("deprecation")
final class ReleasedOperations {
    private ReleasedOperations() {}

    static Operation of(Action action) {
        if (action instanceof Action.Read read) return new Operation.Read(read.key(), read.serializable());
        if (action instanceof Action.Write write) return new Operation.Write(write.key(), write.value());
        if (action instanceof Action.Delete delete) return new Operation.Delete(delete.key());
        if (action instanceof Action.Cas cas) return new Operation.Cas(cas.key(), cas.expect(), cas.value());
        if (action instanceof Action.Txn txn && txn.guards().isEmpty() && !writesTwice(txn)) {
            return new Operation.Txn(txn.micros().stream().map(ReleasedOperations::micro).toList());
        }
        if (action instanceof Action.Range range && !range.serializable()) return new Operation.Range(range.prefix());
        if (action instanceof Action.Compact compact && !compact.physical()) return new Operation.Compact(compact.revision());
        if (action instanceof Action.ReadAt read) {
            return new Operation.ReadAt(read.key(), read.revision(), read.serializable());
        }
        if (action instanceof LeaseAction lease) return lease(lease);
        return action instanceof LockAction lock ? lock(lock) : administration(action);
    }

    private static boolean writesTwice(Action.Txn txn) {
        Set<String> written = new HashSet<>();
        return txn.micros().stream().anyMatch(micro -> !(micro instanceof Action.Micro.Read) && !written.add(micro.key()));
    }

    private static Operation.MicroOp micro(Action.Micro micro) {
        if (micro instanceof Action.Micro.Write write) return new Operation.MicroOp.Write(write.key(), write.value());
        return micro instanceof Action.Micro.Read ? new Operation.MicroOp.Read(micro.key())
                : new Operation.MicroOp.Delete(micro.key());
    }

    private static Operation lease(LeaseAction action) {
        if (action instanceof LeaseAction.Grant grant) return new LeaseOperation.Grant(grant.lease(), grant.ttl());
        if (action instanceof LeaseAction.Put put) return new LeaseOperation.Put(put.lease(), put.key(), put.value());
        if (action instanceof LeaseAction.Revoke) return new LeaseOperation.Revoke(action.lease());
        return action instanceof LeaseAction.KeepAlive ? new LeaseOperation.KeepAlive(action.lease())
                : new Operation.Asked(action);
    }

    private static Operation lock(LockAction action) {
        if (action instanceof LockAction.Try t) return new LockOperation.Try(t.lock(), t.key(), t.lease());
        if (action instanceof LockAction.Release) return new LockOperation.Release(action.key());
        if (action instanceof LockAction.GuardedRead r) return new LockOperation.GuardedRead(r.key(), r.holder());
        return action instanceof LockAction.GuardedWrite w
                ? new LockOperation.GuardedWrite(w.key(), w.value(), w.holder(), w.create(), w.fenced())
                : new Operation.Asked(action);
    }

    private static Operation administration(Action action) {
        if (action instanceof Administration.MemberList) return new Operation.Administration.MemberList();
        if (action instanceof Administration.MemberRemove m) return new Operation.Administration.MemberRemove(m.id());
        if (action instanceof Administration.MemberPromote m) return new Operation.Administration.MemberPromote(m.id());
        if (action instanceof Administration.Alarms) return new Operation.Administration.Alarms();
        if (action instanceof Administration.Disarm disarm) return new Operation.Administration.Disarm(disarm.alarm());
        if (action instanceof Administration.Defragment) return new Operation.Administration.Defragment();
        return action instanceof Administration.Leases ? new Operation.Administration.Leases()
                : new Operation.Asked(action);
    }
}
