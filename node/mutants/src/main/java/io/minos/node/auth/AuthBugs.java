package io.minos.node.auth;

import io.minos.etcd.api.RequestOp;
import io.minos.etcd.api.Role;
import io.minos.etcd.api.User;
import io.minos.node.mutant.Bugs;
import io.minos.node.mutant.Plants;
import io.minos.node.outcome.EtcdError;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What goes wrong when permissions are checked. */
public final class AuthBugs implements Bugs {
    @Plants(
            in = AuthState.class,
            method = "restoredRights",
            bug =
                    "a member that starts from a snapshot has no permissions until users or roles change (etcd issue 14571)")
    static Map<String, Rights> snapshotLosesPermissions(SortedMap<String, User> users, SortedMap<String, Role> roles) {
        Map<String, Rights> rights = new HashMap<>();
        users.forEach((name, user) -> rights.put(name, Rights.of(user, new TreeMap<>())));
        return rights;
    }

    @Plants(
            in = Access.class,
            method = "nested",
            bug = "a transaction inside a transaction needs no permission (CVE-2026-33343)")
    static Optional<EtcdError> nestedTxnIsNotChecked(Access access, RequestOp operation, Access.LeasedKeys leased) {
        return Optional.empty();
    }
}
