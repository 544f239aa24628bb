package io.minos.checker.check.excuse;

import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.List;
import java.util.Optional;

/** The periods in which faults excuse one kind of observation, as {@link ExcuseEngine} has found them. */
record ExcusePeriods(List<Period> all) {

    /** @param toNanos {@link Long#MAX_VALUE} if the period does not end */
    record Period(FaultRecord fault, long fromNanos, long toNanos, Excuse.Subject subject, String because) {

        Excuse grant(String node, String what, long nanos) {
            return new Excuse(subject, node, what, nanos, fault, fromNanos, toNanos, because);
        }
    }

    /** Returns the last period that had begun by the first time, and had not ended before the second. */
    Optional<Period> last(long begunByNanos, long untilNanos) {
        return all.stream()
                .filter(period -> period.fromNanos() <= begunByNanos && untilNanos <= period.toNanos())
                .reduce((earlier, later) -> later);
    }
}
