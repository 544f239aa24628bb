package io.minos.checker.rule.revision;

import io.minos.checker.certificate.RunSearch;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.Padding;
import io.minos.checker.check.facts.RevisionOwners;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Shapes;
import io.minos.verifier.store.Mismatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that every revision has a cause. A revision that no known write made needs an indeterminate write or the end of a
 * lease, each of which explains one revision, and only one that was first reported after its request was sent. So does
 * a write of padding, and an acknowledged one explains no revision that was made after the padding had ended.
 */
final class RevisionGaps {
    private RevisionGaps() {}

    static void check(History history, Budget budget, Ruling ruling) {
        ForeignWrites foreign = ForeignWrites.of(history);
        if (!history.isWhole()
                || foreign.areAlwaysPossible()
                || history.run().path(RevisionMonotonic.SPARSE).asBoolean()) return;
        RevisionOwners owners = RevisionOwners.of(history);
        long[] causes = Stream.concat(
                        Changes.operations(history).stream()
                                .filter(operation ->
                                        owners.of(operation).isEmpty() && mayHaveMadeOne(operation, owners)),
                        history.operations(LeaseAction.Grant.class).stream().filter(operation -> !operation.failed()))
                // A lock or a campaign that gives up deletes its key again.
                .flatMap(cause -> cause.indefinite() && cause.action() instanceof ElectionAction.Acquire
                        ? Stream.of(cause, cause)
                        : Stream.of(cause))
                .mapToLong(Operation::index)
                .sorted()
                .toArray();
        List<Operation> responses = new ArrayList<>(Told.of(history).answers());
        responses.sort(Comparator.comparingLong(Operation::revision));
        var padded = new PaddedWrites(Padding.of(history));
        int available = 0;
        long unexplained = 0;
        long ofOthers = 0;
        // The revisions after this event of the history are newer than the one reached so far.
        long since = -1;
        for (int i = 1; i < responses.size(); i++) {
            Operation before = responses.get(i - 1);
            Operation response = responses.get(i);
            if (!before.action().serializable()) since = Math.max(since, before.index());
            long gaps = owners.freeBetween(before.revision(), response.revision() + 1);
            if (gaps == 0) continue;
            long deadline = owners.deadline(response.revision());
            if (foreign.mayHaveWritten(since, deadline)) {
                ofOthers += gaps;
                continue;
            }
            unexplained += gaps - padded.use(gaps, since, deadline);
            while (available < causes.length && causes[available] < deadline) {
                available++;
            }
            long possible = available + padded.indeterminateBefore(deadline);
            if (unexplained > possible) {
                ruling.anomaly(new Anomaly(
                                "gap",
                                "The revision rose from " + before.revision() + " to " + response.revision()
                                        + " without a write that explains it: by then "
                                        + Quantity.of(unexplained, "revision")
                                        + " belonged to no known write, and only "
                                        + Quantity.of(possible, "indeterminate write")
                                        + " or ends of leases could have made them.",
                                null,
                                Stream.of(before.index(), response.index())
                                        .sorted()
                                        .toList(),
                                List.of(before.describe() + ".", response.describe() + "."))
                        .with(new Impossible(response.index(), null, null)));
                return;
            }
        }
        if (unexplained > 0) {
            RunSearch.of(history, budget)
                    .deadEnd()
                    .filter(one -> one.mismatch().field() == Mismatch.Field.GAP)
                    .ifPresent(one -> ruling.anomaly(one.anomaly(
                                    "gap",
                                    "The indeterminate writes cannot have made the revisions that no known write has.")
                            .shaped(Shapes.UNEXPLAINED_REVISIONS)));
        }
        ruling.fact("revisionsOfUnknownChanges", unexplained);
        if (ofOthers > 0) ruling.fact("revisionsWhileAFaultFilledTheStore", ofOthers);
    }

    /** The writes of padding that have not explained a revision yet. */
    private static final class PaddedWrites {
        private final List<Padding> paddings;
        private final long[] used;

        PaddedWrites(List<Padding> paddings) {
            this.paddings = paddings;
            used = new long[paddings.size()];
        }

        /** Returns how many revisions between two events the acknowledged writes explain, the oldest first. */
        long use(long revisions, long since, long deadline) {
            long left = revisions;
            for (int i = 0; i < used.length && paddings.get(i).from() < deadline; i++) {
                if (paddings.get(i).to() > since) {
                    long taken = Math.min(left, paddings.get(i).acknowledged() - used[i]);
                    used[i] += taken;
                    left -= taken;
                }
            }
            return revisions - left;
        }

        long indeterminateBefore(long deadline) {
            return paddings.stream()
                    .filter(padding -> padding.from() < deadline)
                    .mapToLong(Padding::indeterminate)
                    .sum();
        }
    }

    /** An answered transaction that only deletes can have made no revision but the one in its header. A lock's header is that of its last read. */
    private static boolean mayHaveMadeOne(Operation operation, RevisionOwners owners) {
        return !operation.ok()
                || operation.action() instanceof ElectionAction.Lock
                || operation.revision() == 0
                || owners.isFree(operation.revision());
    }
}
