package io.minos.verifier.replay;

import io.minos.verifier.history.OperationFamily;
import java.util.List;
import java.util.Set;

/**
 * One story for a whole history: what happened, in which order.
 *
 * @param history the fingerprint of the history
 */
public record RunCertificate(String history, Claim claim, List<CertificateStep> steps) {
    /**
     * How much a certificate sets out to explain. Whatever it leaves out is reported as not proved.
     *
     * @param withoutOperations operations that are left out, together with everything that depends on their writes
     */
    public record Claim(Set<OperationFamily> withoutFamilies, Set<Long> withoutOperations) {
        public static final Claim WHOLE = new Claim(Set.of(), Set.of());

        public Claim {
            withoutFamilies = Set.copyOf(withoutFamilies);
            withoutOperations = Set.copyOf(withoutOperations);
        }

        public boolean isWhole() {
            return withoutFamilies.isEmpty() && withoutOperations.isEmpty();
        }
    }
}
