package io.minos.checker.certificate;

import io.minos.checker.certificate.search.SearchResult;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impossible;
import io.minos.verifier.action.WatchDelivery;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.KeySpan;
import io.minos.verifier.store.Mismatch;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The first response that the longest order cannot explain. */
public final class DeadEnd {
    private static final int OPERATIONS_SHOWN_MAX = 8;

    private final History history;
    private final ParsedHistory parsed;
    private final SearchResult.Failed failed;

    public DeadEnd(History history, ParsedHistory parsed, SearchResult.Failed failed) {
        this.history = history;
        this.parsed = parsed;
        this.failed = failed;
    }

    public RecordedOperation operation() {
        return failed.obstacle().operation();
    }

    public Mismatch mismatch() {
        return failed.obstacle().cause();
    }

    /** Returns the index of the operation's invocation, or of the request of its watch. */
    public long culprit() {
        return operation().instruction() instanceof WatchDelivery delivery
                ? delivery.watch().opened()
                : operation().invoked().index();
    }

    /** Returns whether an anomaly shows the same operation, or a key on which the lack of an order depends. */
    public boolean isShownBy(Anomaly anomaly) {
        return anomaly.operations().contains(culprit())
                || (!(operation().instruction() instanceof WatchDelivery) && isAbout(anomaly.key()));
    }

    public boolean isAbout(@Nullable String key) {
        Cell cell = key == null ? null : new Cell.OfKey(key);
        return cell != null && (cell.equals(mismatch().cell()) || failed.cells().contains(cell));
    }

    /** Returns the requests that may have changed the contradicted cell before an index. */
    public Stream<RecordedOperation> writersBefore(long index) {
        Cell cell = mismatch().cell();
        return parsed.operations().stream()
                .filter(one -> one.invoked().index() < index && one.mayTakeEffect())
                .filter(one -> one.instruction()
                        .contains(part -> part.writes()
                                && switch (cell) {
                                    case Cell.OfKey(String key) ->
                                        part.keys() instanceof KeySpan keys && keys.contains(key);
                                    case Cell.OfLease(long id) -> part.lease() == id;
                                    case Cell.Counter _ -> true;
                                }));
    }

    /** Returns the culprit, and a few operations that it contradicts. */
    private List<Long> involved() {
        RecordedOperation culprit = operation();
        Optional<RecordedOperation> newer = parsed.operations().stream()
                .filter(one ->
                        one.completed().index() < culprit.invoked().index() && one.revision() > culprit.revision())
                .filter(one -> culprit.revision() != 0 && !culprit.serializable())
                .max(Comparator.comparingLong(RecordedOperation::revision));
        List<Long> others = (newer.isPresent()
                        ? newer.stream()
                        : writersBefore(culprit.completed().index()))
                .map(one -> one.invoked().index())
                .toList();
        return Stream.concat(
                        others.stream().skip(Math.max(0, others.size() - OPERATIONS_SHOWN_MAX)), Stream.of(culprit()))
                .distinct()
                .sorted()
                .toList();
    }

    /** @param claim a sentence that says what is violated */
    public Anomaly anomaly(String kind, String claim) {
        return anomaly(
                kind,
                subject -> claim + " The order that gets furthest fails at " + subject + ": "
                        + mismatch().getMessage() + ".");
    }

    /** @param summary makes a sentence about the operation, which it is given as in {@code #7 (read)} */
    public Anomaly anomaly(String kind, UnaryOperator<String> summary) {
        boolean isOfWatch = operation().instruction() instanceof WatchDelivery;
        List<Operation> shown = involved().stream()
                .flatMap(index -> history.operation(index).stream())
                .toList();
        String subject = isOfWatch
                ? "response #" + operation().id() + " of watch #" + culprit()
                : "#" + culprit() + " ("
                        + history.operation(culprit())
                                .map(Operation::f)
                                .orElse(operation().f()) + ")";
        // The keys of etcd's API are bytes, which an anomaly cannot name.
        String key = mismatch().cell() instanceof Cell.OfKey(String name)
                        && operation().family() != OperationFamily.API
                ? name
                : null;
        return new Anomaly(
                        kind,
                        summary.apply(subject),
                        key,
                        shown.stream().map(Operation::index).toList(),
                        shown.stream().map(one -> one.describe() + ".").toList())
                .with(new Impossible(culprit(), isOfWatch ? operation().id() : null, null));
    }
}
