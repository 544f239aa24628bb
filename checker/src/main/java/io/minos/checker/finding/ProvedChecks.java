package io.minos.checker.finding;

import static io.minos.verifier.history.OperationFamily.BANKS;
import static io.minos.verifier.history.OperationFamily.COUNTERS;
import static io.minos.verifier.history.OperationFamily.LISTS;
import static io.minos.verifier.history.OperationFamily.REGISTERS;
import static io.minos.verifier.history.OperationFamily.SETS;
import static io.minos.verifier.history.OperationFamily.TRANSACTIONS;
import static io.minos.verifier.history.OperationFamily.WATCHES;

import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.verifier.replay.Deviation;
import io.minos.verifier.replay.Proof;
import io.minos.verifier.replay.WeakScope.Part;
import io.minos.verifier.store.StoreContract;

/** Says which checks have a guarantee that follows from an accepted certificate. */
final class ProvedChecks {
    private ProvedChecks() {}

    static CheckResult marked(CheckResult result, Proof proof) {
        // The guarantees of the checks make room for lost writes, and for no other deviation.
        boolean holds = result.verdict() == Verdict.VALID
                && !result.facts().containsKey(Excuse.EXCUSED)
                && proof.deviations().keySet().stream().allMatch(Deviation::undoes);
        return holds && follows(result.check(), proof) ? result.resting(CheckResult.Basis.PROVED) : result;
    }

    private static boolean follows(String check, Proof proof) {
        StoreContract contract = proof.contract();
        return switch (check) {
            case "linearizable-register" -> proof.coversAllOf(REGISTERS);
            case "linearizable-txn", "serializable-txn" -> proof.coversAllOf(TRANSACTIONS);
            case "set" -> proof.coversAllOf(SETS);
            case "counter" -> proof.coversAllOf(COUNTERS);
            case "bank" -> proof.coversAllOf(BANKS);
            case "list-append" -> proof.coversAllOf(LISTS) || proof.coversAllOf(Part.LISTS);
            case "isolation" -> proof.coversAllOf(Part.TRANSACTIONS);
            case "sequential-reads", "read-your-writes", "eventual-reads" -> proof.coversAllOf(Part.READS);
            case "watch" ->
                proof.coversAllOf(WATCHES)
                        && !proof.notCovered().containsKey("watch-response")
                        && contract.revisions()
                        && !contract.skipsEvents();
            default -> false;
        };
    }
}
