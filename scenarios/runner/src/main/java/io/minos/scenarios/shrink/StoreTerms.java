package io.minos.scenarios.shrink;

import static java.util.Map.entry;

import io.minos.checker.history.F;
import io.minos.checker.model.etcd.EtcdError;
import io.minos.scenarios.scenario.Programs;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The words of a store's maintainers for what a history calls by general names.
 *
 * @param requests by the operation's name in the history, what the client sends
 * @param notation how to read the requests and responses
 * @param caveat what the store documents that the strongest guarantees, by which a run is judged, do not allow
 */
record StoreTerms(String leader, String revision, Map<String, String> requests, String notation, String caveat) {
    private static final StoreTerms ETCD = new StoreTerms("leader", "header revision", Map.ofEntries(
            entry(F.READ, "Range"), entry(F.READ_AT, "Range"), entry(F.RANGE, "Range"), entry(F.MEMBERS, "Range"),
            entry(F.FINAL_READ, "Range"), entry(F.WRITE, "Put"), entry(F.ADD, "Put"), entry(F.LEASE_PUT, "Put"),
            entry(F.DELETE, "DeleteRange"), entry(F.CAS, "Txn"), entry(F.TXN, "Txn"), entry(F.LOCK_TRY, "Txn"),
            entry(F.GUARDED_WRITE, "Txn"), entry(F.COMPACT, "Compact"), entry(F.WATCH, "Watch"),
            entry(F.LEASE_GRANT, "LeaseGrant"), entry(F.LEASE_KEEP_ALIVE, "LeaseKeepAlive"),
            entry(F.LEASE_REVOKE, "LeaseRevoke"), entry(F.LEASE_TIME_TO_LIVE, "LeaseTimeToLive")),
            "Reads are linearizable unless they say otherwise, `mod` stands for `mod_revision`, and `…` shortens a long"
                    + " key or value.", "");
    private static final StoreTerms REDIS = new StoreTerms("master", "revision", Map.of(F.READ, "GET", F.WRITE, "SET",
            F.ADD, "SET", F.DELETE, "DEL", F.TXN, "MULTI … EXEC", F.RANGE, "a script with KEYS",
            F.MEMBERS, "a script with KEYS", F.FINAL_READ, "a script with KEYS"),
            "Each node is a server and a Sentinel, and a fault hits both. A client asks the Sentinel of its node"
                    + " for the master and sends its command there, inside `MULTI` … `EXEC` and without `WAIT`.",
            "**This may be documented behaviour.** The run demanded linearizability, but Redis replicates"
                    + " asynchronously, so a failover can lose acknowledged writes.");
    private static final StoreTerms ZOOKEEPER = new StoreTerms("leader", "zxid", Map.of(F.READ, "getData",
            F.WRITE, "setData or create", F.ADD, "create", F.CAS, "setData with a version", F.TXN, "multi",
            F.RANGE, "getChildren and getData", F.MEMBERS, "getChildren and getData",
            F.FINAL_READ, "getChildren and getData"),
            "The key `s/0/15` is the znode `/s:0/15`. Unless a read says that it is serializable, an empty `multi`"
                    + " precedes it, so that it must see every earlier write.", "");
    private static final StoreTerms ADAPTER = new StoreTerms("leader", "revision", Map.of(),
            "Requests reach the store through an adapter. One that covers a prefix, such as `range r/*`, is not atomic: it may"
                    + " stand for a separate read of each key that was written.", "");
    private static final StoreTerms OTHER = new StoreTerms("leader", "revision", Map.of(), "", "");

    /** Returns the store's own message for an error that a history knows by name, or else that name. */
    String error(String name) {
        return Stream.of(EtcdError.values())
                .filter(error -> equals(ETCD) && error.name().equalsIgnoreCase(name.replace('-', '_')))
                .map(EtcdError::text).findFirst().orElse(name);
    }

    static StoreTerms of(FailingRun run) {
        return run.scenario().cluster().target().startsWith(Programs.TARGET) ? ADAPTER : of(run.fact("target"));
    }

    /** @param store as the run's fact {@code target} names it */
    static StoreTerms of(String store) {
        return switch (store) {
            case "etcd", "reference" -> ETCD;
            case "redis" -> REDIS;
            case "zookeeper" -> ZOOKEEPER;
            default -> OTHER;
        };
    }
}
