package io.minos.checker.check;

import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Impasse;
import io.minos.checker.verdict.Impossible;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Which operation of an anomaly was told what cannot be. */
final class Culprits {
    private Culprits() {}

    /** Where no order goes on; else the watch, since others prove what it should have been told; else the last operation. Null: there is none. */
    static @Nullable Impossible of(Anomaly anomaly, History history) {
        Impasse impasse = anomaly.impasse();
        if (impasse != null && !impasse.next().isEmpty()) {
            long culprit = impasse.next().get(0).operation();
            // Several orders can be equally long. A state in which another operation is stuck may well suit this one.
            boolean stuckInAll = impasse.next().stream()
                                    .filter(next -> next.operation() == culprit)
                                    .count()
                            >= impasse.states().size()
                    || impasse.next().stream().allMatch(next -> next.operation() == culprit);
            String possible = stuckInAll ? String.join(", or ", impasse.states()) : "";
            return new Impossible(culprit, null, possible.isEmpty() ? null : possible);
        }
        List<Operation> operations = anomaly.operations().stream()
                .map(history::operation)
                .flatMap(Optional::stream)
                .toList();
        if (operations.isEmpty()) return null;
        Operation last = operations.get(operations.size() - 1);
        Operation culprit = operations.stream()
                .filter(operation -> operation.f().equals(F.WATCH))
                .findFirst()
                .orElse(last);
        return new Impossible(culprit.index(), null, null);
    }

    /** Without revisions, all bugs of a register share a kind. The culprit's response tells some of them apart. */
    static Anomaly withSymptom(Anomaly anomaly, History history) {
        Impossible impossible = anomaly.impossible();
        if (impossible == null || anomaly.shape() != null || !anomaly.kind().equals("nonlinearizable")) return anomaly;
        return history.operation(impossible.operation())
                .filter(Operation::ok)
                .map(culprit -> symptom(culprit, anomaly, history))
                .map(symptom -> anomaly.with(
                        new Impossible(impossible.operation(), impossible.line(), impossible.possible(), symptom)))
                .orElse(anomaly);
    }

    private static @Nullable String symptom(Operation culprit, Anomaly anomaly, History history) {
        if (culprit.action() instanceof Action.Cas cas && Boolean.TRUE.equals(cas.succeeded())) return "lost-update";
        if (!(culprit.action() instanceof Action.Read read) || read.seen() == null) return null;
        if (read.seen().kv() == null) return "missing-key";
        return anomaly.operations().stream()
                        .map(history::operation)
                        .flatMap(Optional::stream)
                        .anyMatch(other -> other.ok() && other.completed() < culprit.index())
                ? "stale-read"
                : null;
    }

    static Fingerprint fingerprint(String check, Anomaly anomaly, History history) {
        String what = anomaly.shape() == null ? anomaly.kind() : anomaly.shape();
        String operation = Optional.ofNullable(anomaly.impossible())
                .flatMap(impossible -> history.operation(impossible.operation()))
                .map(culprit -> culprit.action() instanceof CustomAction ? F.CUSTOM : kind(culprit.f()))
                .orElse(Fingerprint.NONE);
        return new Fingerprint(check, operation, what);
    }

    /** Coarse, because it is chance whether a read or a range is the first to see that something is lost. */
    private static String kind(String f) {
        return switch (f) {
            case F.READ, F.RANGE, F.MEMBERS, F.FINAL_READ, F.READ_AT, F.COUNTER_READ, F.BALANCES -> "read";
            case F.WRITE, F.ADD, F.DELETE, F.CAS -> "write";
            case F.LEASE_GRANT, F.LEASE_KEEP_ALIVE, F.LEASE_REVOKE, F.LEASE_PUT -> "lease";
            case F.LOCK_TRY, F.LOCK_RELEASE, F.GUARDED_READ, F.GUARDED_WRITE -> "lock";
            case F.GUARDED_TXN, F.LIST_TXN, F.PREDICATE_TXN -> F.TXN;
            default -> f;
        };
    }
}
