package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The violations of a check that share a fingerprint.
 *
 * @param count of all, also of those that are not among the check's anomalies
 * @param smallest the place among the check's anomalies of the one with the fewest operations: the example to show
 * @param extent null unless they are lost writes
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Violations(
        Fingerprint fingerprint,
        long count,
        int smallest,
        @Nullable Extent extent) {
    public Violations(Fingerprint fingerprint, long count, int smallest) {
        this(fingerprint, count, smallest, null);
    }
}
