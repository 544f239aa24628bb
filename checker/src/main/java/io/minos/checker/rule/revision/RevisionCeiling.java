package io.minos.checker.rule.revision;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.Repetitions;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.Padding;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Seen;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds revisions and versions that no loss or repetition explains, where a fault could excuse a gap. Each write makes
 * at most one revision each time that it takes effect, so no such number is far above a known revision.
 */
final class RevisionCeiling {
    private static final List<String> FIELDS_OF_CALLS =
            List.of("revision", "create_revision", "mod_revision", "version");

    private final History history;
    private final Ruling ruling;
    private final long base;
    /** The requests that may make a revision, or grant a lease whose end may. */
    private final List<Operation> causes;

    private final long padded;

    private RevisionCeiling(History history, Ruling ruling, long base) {
        this.history = history;
        this.ruling = ruling;
        this.base = base;
        // A write that changed nothing may change something when it is repeated.
        causes = history.operations().stream()
                .filter(operation -> !operation.action().readOnly()
                        && (Told.isOfKeys(operation.action())
                                || operation.action() instanceof LeaseAction.Grant
                                || operation.action() instanceof ApiCall))
                .toList();
        padded = Padding.of(history).stream()
                .mapToLong(one -> one.acknowledged() + one.indeterminate())
                .sum();
    }

    /** Checks a store that makes its revisions without gaps. */
    static void checkFromFirst(History history, Ruling ruling) {
        if (!applies(history) || mayHaveGaps(history)) {
            return;
        }
        // The first response may be stale, and a fault may come before the first write.
        List<Operation> answers = Told.of(history).byCompletion();
        Stream<Operation> first = Stream.concat(
                answers.stream().limit(1),
                answers.stream().filter(Changes::madeRevision).limit(1));
        check(history, ruling, first.mapToLong(Operation::revision).max().orElse(0));
    }

    /** Checks the keys of any other store against the highest revision in the header of a response. */
    static void checkFromHighest(History history, Ruling ruling) {
        if (applies(history) && mayHaveGaps(history) && Guarantees.of(history).allowsExcuses()) {
            check(
                    history,
                    ruling,
                    LongStream.concat(
                                    history.operations().stream().mapToLong(Operation::revision),
                                    history.watches().stream()
                                            .flatMap(stream -> stream.responses().stream())
                                            .mapToLong(WatchStream.Response::revision))
                            .max()
                            .orElse(0));
        }
    }

    /** A user's command may restore a backup with a higher revision. */
    private static boolean applies(History history) {
        return !Guarantees.of(history).weaknesses().isEmpty()
                && Told.revisesEveryWrite(history)
                && EventIndex.of(history).faults(FaultTrait.RUNS_COMMAND).isEmpty();
    }

    /** Without linearizable reads, nothing makes a store declare its gaps. */
    private static boolean mayHaveGaps(History history) {
        return history.run().path(RevisionMonotonic.SPARSE).asBoolean()
                || !Guarantees.of(history).hasLinearizableReads();
    }

    private static void check(History history, Ruling ruling, long base) {
        var ceiling = new RevisionCeiling(history, ruling, base);
        for (Operation operation : history.operations()) {
            if (operation.ok()) {
                ceiling.check(
                        operation,
                        operation.completed(),
                        operation.completedNanos(),
                        LongStream.concat(LongStream.of(operation.revision()), numbers(operation.action())));
            }
        }
        for (WatchStream stream : history.watches()) {
            stream.responses()
                    .forEach(response -> ceiling.check(
                            stream.request(),
                            response.index(),
                            response.timeNanos(),
                            numbers(response.events().stream().flatMap(event -> Stream.of(event.kv(), event.prev())))));
        }
    }

    private void check(Operation operation, long index, long nanos, LongStream numbers) {
        long writes = 1 + padded + Sorted.firstNotBelow(index, causes, Operation::index);
        numbers.filter(number -> number < 0
                        || (number > base + writes * Repetitions.EACH
                                && number > base + writes * Repetitions.between(history, 0, nanos)
                                && !ForeignWrites.of(history).mayHaveWritten(-1, index)))
                .findFirst()
                .ifPresent(number -> ruling.anomaly(
                        "unwritten",
                        "A response to #" + operation.index()
                                + " has the revision or version " + number
                                + ", which no loss or repetition of the writes"
                                + " gives.",
                        null,
                        operation));
    }

    private static LongStream numbers(Action action) {
        if (action instanceof ApiCall call && call.response() != null) {
            return FIELDS_OF_CALLS.stream()
                    .flatMap(field -> call.response().findValues(field).stream())
                    .mapToLong(JsonNode::asLong);
        } else if (action instanceof ElectionAction.Observe observe && observe.responses() != null) {
            return LongStream.concat(
                    observe.responses().stream().mapToLong(ElectionAction.Observed::revision),
                    numbers(observe.responses().stream()
                            .map(response -> response.seen().kv())));
        } else if (action instanceof ElectionAction.Leader leader) {
            return numbers(Stream.ofNullable(leader.seen()).map(Seen::kv));
        }
        long own = action instanceof ElectionAction.Campaign campaign
                ? campaign.rev()
                : action instanceof LockAction.Try attempt ? attempt.create() : 0;
        return LongStream.concat(LongStream.of(own), numbers(action.effects().shown().stream()));
    }

    private static LongStream numbers(Stream<@Nullable Kv> kvs) {
        return kvs.filter(Objects::nonNull).flatMapToLong(kv -> LongStream.of(kv.create(), kv.mod(), kv.version()));
    }
}
