package io.minos.reports.text;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.util.Map;

/** What a promise demands where it was broken, in the words of somebody who uses the store: one sentence. */
public final class Demand {
    private static final String NOT_STALE = "A read must show every change that was acknowledged before it began.";
    private static final String STAYS = "An acknowledged write must not be lost.";
    private static final String IN_ORDER = "A watch must deliver changes in the order of their revisions, each once.";
    private static final String OWN_REVISION = "Every change must have a revision of its own.";
    private static final String REFUSED = "A request that was refused must have no effect on any member.";
    private static final String COMPLETE = "A watch must deliver every change, or be cancelled.";

    /** By the anomaly's shape or kind; some kinds mean the same for every promise. */
    private static final Map<String, String> DEMANDS = Map.ofEntries(
            Map.entry("stale-read", NOT_STALE),
            Map.entry("stale", NOT_STALE),
            Map.entry("own-write", "A client must not read anything older than its own acknowledged write."),
            Map.entry("non-monotonic-read", "A client must keep seeing what it has seen."),
            Map.entry("lost-write", "A change that was acknowledged must be there for every later read."),
            Map.entry("not-rolled-back", "A transaction that failed must leave no change behind."),
            Map.entry("real-time", "A response must reflect everything that was acknowledged before its request."),
            Map.entry("event-before-start", "A watch must not deliver what happened before the revision it starts from."),
            Map.entry("progress-before-start", "The progress of a watch must not be below the revision it starts from."),
            Map.entry("progress-out-of-step", "When a watch reports progress, it must have delivered every event up to that revision."),
            Map.entry("back-in-time", IN_ORDER),
            Map.entry("ordered", IN_ORDER),
            Map.entry("unique", IN_ORDER),
            Map.entry("atomic", "A watch must deliver all changes of one revision together."),
            Map.entry("prev-value", "A watch event must carry the value that the key had just before it."),
            Map.entry("create-flag", "A watch event must have the correct create revision and version."),
            Map.entry("deletion-at-compaction", COMPLETE),
            Map.entry("gap-below-compaction", COMPLETE),
            Map.entry("reliable", COMPLETE),
            Map.entry("resumable", "A watch must deliver every change from the revision it starts from."),
            Map.entry("live", "A watch must deliver changes soon after they happened."),
            Map.entry("gone", "A key attached to a lease must stay while the lease is kept alive."),
            Map.entry("outlives", "A key attached to a lease must be deleted when the lease expires."),
            Map.entry("unrevoked", "A key attached to a lease must be deleted when the lease is revoked."),
            Map.entry("two-holders", "A lock must have one holder at a time."),
            Map.entry("fence", "A write that is fenced by a lock must fail once another client holds the lock."),
            Map.entry("went-back", "The revision of the store must never decrease."),
            Map.entry("shared", OWN_REVISION),
            Map.entry("doubled-revision", OWN_REVISION),
            Map.entry("gap", "Every revision must have a cause."),
            Map.entry("accepted", "A store that is full (alarm NOSPACE) must refuse writes."),
            Map.entry("deletion-refused", "A store that is full (alarm NOSPACE) must still accept deletions."),
            Map.entry("read-refused", "A store that is full (alarm NOSPACE) must still serve reads."),
            Map.entry("stuck", "Unless the alarm NOSPACE is raised, no member may refuse a write for lack of space."),
            Map.entry("alarm-lost", "An alarm must stay raised on every member until it is disarmed, also after a restart."),
            Map.entry("alarm-invented", "A response must show only alarms that exist, each once."),
            Map.entry("alarm-without-cause", "The alarm NOSPACE must be raised only when space runs out."),
            Map.entry("corrupt", "A store with undamaged files must not report corruption."),
            Map.entry("served-below", "A read below a compaction must be refused."),
            Map.entry("inexact", "A read of an old revision must show the key as it was then."),
            Map.entry("diverged", "All members must hold the same data at the same revision."),
            Map.entry("behind", "Once every fault is healed, all members must reach the same revision."),
            Map.entry("no-writes", "Once every fault is healed, the cluster must accept writes again."),
            Map.entry("node-down", "Once every fault is healed, every node must answer again."),
            Map.entry("node-no-writes", "Once every fault is healed, every node must accept writes again."),
            Map.entry("node-no-reads", "Once every fault is healed, every node must answer reads again."),
            Map.entry("term-fell", "The term that a member reports must never decrease."),
            Map.entry("unwritten", "A response must show only values that were written."),
            Map.entry("other-request", "A response must answer the request that was sent."),
            Map.entry("refused-write", REFUSED),
            Map.entry("refused-txn-applied", REFUSED),
            Map.entry("wrong-success", "A request that etcd's rules forbid must be refused."),
            Map.entry("put-and-delete-accepted", "A transaction that puts and deletes one key must be refused."),
            Map.entry("two-leaders", "A term must have one leader at most."));

    private Demand() {}

    /** The promise as a whole, where nothing more particular is known. */
    public static String of(CheckResult check, Anomaly anomaly) {
        String known = DEMANDS.get(anomaly.shape() == null ? anomaly.kind() : anomaly.shape());
        if (known != null) {
            return known;
        }
        return switch (check.check()) {
            case "linearizable-register" -> "Some order of the operations on a key must explain all their responses.";
            case "linearizable-txn", "serializable-txn" -> "Transactions must behave as if they ran one after the other.";
            case "api", "held-back-requests" -> anomaly.kind().equals("wrong-refusal")
                    ? "A request must be refused only with an error that applies to it."
                    : "A response must be exactly what etcd's rules give for the keys at its revision.";
            case "bank", "counter" -> switch (anomaly.kind()) {
                case "nonlinearizable" -> "Every operation must take effect atomically between its invocation and its response.";
                case "out-of-bounds", "impossible-sum", "never-added" -> "A read must show a value that the writes before it can have left.";
                case "wrong-refusal" -> "A transfer may be refused only if its account lacks the amount.";
                case "wrong-balance" -> "The final balances must show every acknowledged transfer once.";
                default -> check.promise();
            };
            case "durability" -> STAYS;
            case "set" -> anomaly.kind().equals("lost") ? STAYS : check.promise();
            default -> check.promise();
        };
    }
}
