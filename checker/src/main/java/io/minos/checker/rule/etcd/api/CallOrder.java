package io.minos.checker.rule.etcd.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.certificate.DeadEnd;
import io.minos.checker.certificate.HistoryLines;
import io.minos.checker.certificate.Mismatches;
import io.minos.checker.certificate.RunSearch;
import io.minos.checker.check.OmittedFields;
import io.minos.checker.check.facts.RevisionOwners;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.WatchStream;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.revision.CompactionRequests;
import io.minos.checker.rule.revision.Compactions;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.checker.verdict.Anomaly;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.WatchDelivery;
import io.minos.verifier.history.HistoryParser;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Mismatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Searches for an order of the {@link ApiCall}s by themselves, with the compactions. No other operation touches their
 * keys, so a violation elsewhere neither hides a wrong response nor causes one. The checks need this search only where
 * the run's certificate does not prove the calls.
 */
public final class CallOrder {
    private static final int REASON_LENGTH_MAX = 300;

    private final History history;
    private final List<Anomaly> anomalies = new ArrayList<>();
    private final List<RecordedOperation> deliveries = new ArrayList<>();
    private final Mismatches mismatches;

    private CallOrder(History history, Budget budget) {
        this.history = history;
        CallRules rules = CallRules.of(history);
        anomalies.addAll(rules.anomalies());
        ParsedHistory parsed = parse();
        List<RecordedOperation> operations = new ArrayList<>();
        for (RecordedOperation one : parsed.operations()) {
            if (one.instruction() instanceof WatchDelivery) {
                deliveries.add(one);
            } else if (!rules.isWrong(one.id()) && !rules.isInvalid(one.id())) {
                operations.add(confined(one));
            } else if (rules.isWrong(one.id()) && one.writes()) {
                operations.add(indeterminate(one, one.instruction().request()));
            }
        }
        mismatches = new Mismatches(history, parsed.with(operations), any -> true, budget);
        Set<Object> causes = new HashSet<>();
        for (DeadEnd deadEnd : mismatches.all()) {
            if (deadEnd.operation().family() != OperationFamily.API) continue;
            Anomaly anomaly = anomaly(deadEnd);
            // After a lost write, every later response about its key is wrong in the same way.
            if (causes.add(List.of(
                    anomaly.kind(),
                    deadEnd.operation().f(),
                    deadEnd.mismatch().cell(),
                    String.valueOf(anomaly.shape())))) anomalies.add(anomaly);
        }
    }

    static CallOrder of(History history, Budget budget) {
        return history.derived(CallOrder.class, whole -> new CallOrder(whole, budget));
    }

    /** Returns whether the run's certificate leaves nothing to search for in these operations. */
    static boolean isProved(History history, OperationFamily family, Budget budget) {
        // The verifier does not know that the error no-space bounds the time of its write.
        return RunSearch.of(history, budget.share(2)).provesExactly(family)
                && history.operations(ApiCall.class).stream().noneMatch(CallOrder::ranOutOfSpace);
    }

    private static boolean ranOutOfSpace(Operation operation) {
        return operation.indefinite() && "no-space".equals(operation.error());
    }

    /** Returns the violations of the calls, first those that are most likely the cause of others. */
    List<Anomaly> anomalies() {
        return anomalies;
    }

    Optional<String> doubt() {
        return mismatches.doubt();
    }

    /**
     * Returns the first wrong response of each of these watches on the calls' keys; nothing if the certificate proves them.
     * If the calls themselves are in doubt, the result has their mismatches and their doubt.
     *
     * @param watches the indexes of their requests
     */
    public static Optional<Mismatches> ofWatches(History history, Set<Long> watches, Budget budget) {
        if (watches.isEmpty() || isProved(history, OperationFamily.WATCHES, budget)) return Optional.empty();
        CallOrder order = of(history, budget);
        ParsedHistory rest = order.mismatches.rest();
        if (order.doubt().isPresent()) return Optional.of(order.mismatches);
        Stream<RecordedOperation> chosen = order.deliveries.stream()
                .filter(one -> one.instruction() instanceof WatchDelivery response
                        && watches.contains(response.watch().opened()));
        return Optional.of(new Mismatches(
                history,
                rest.with(Stream.concat(rest.operations().stream(), chosen)
                        .sorted(Comparator.comparingLong(RecordedOperation::id))
                        .toList()),
                one -> one.family() == OperationFamily.WATCHES,
                budget));
    }

    /** Reads the calls as the whole history of a store in which other clients may make any revision. */
    private ParsedHistory parse() {
        var parser = new HistoryParser();
        ObjectNode run = JsonNodeFactory.instance
                .objectNode()
                .put("index", -1)
                .put("time", Long.MIN_VALUE)
                .put("process", Event.RUNNER)
                .put("f", F.RUN);
        run.putObject("value")
                .put("target", "")
                .put("concurrency", 1)
                .put("hasRevisions", true)
                .put(RevisionMonotonic.SPARSE, true)
                .put(Compactions.COMPACTS_ITSELF, CompactionRequests.of(history).areUnrecorded())
                .put(
                        OmittedFields.FACT,
                        history.run().path(OmittedFields.FACT).asText().isEmpty() ? "" : "some");
        parser.add(run);
        Set<Long> lines = new HashSet<>();
        for (WatchStream stream :
                history.watches().stream().filter(one -> one.watch().binary()).toList()) {
            lines.addAll(List.of(stream.request().index(), stream.request().completed()));
            stream.responses().forEach(response -> lines.add(response.index()));
        }
        history.operations(ApiCall.class, Action.Compact.class)
                .forEach(one -> lines.addAll(List.of(one.index(), one.completed())));
        OmittedFields omitted = OmittedFields.of(history);
        history.events().stream()
                .filter(event -> lines.contains(event.index()))
                .map(HistoryLines::line)
                .forEach(line -> parser.add(
                        omitted.lacksDetailsOf(line.at("/value/space").asText()) ? withResponsesToPuts(line) : line));
        return parser.finish();
    }

    private static JsonNode withResponsesToPuts(ObjectNode original) {
        JsonNode line = original.deepCopy();
        if (line.at("/value/response") instanceof ObjectNode response
                && response.path("succeeded").asBoolean()
                && !response.has("responses")) {
            line.at("/value/request/success")
                    .forEach(put -> response.withArray("responses").addObject().putObject("response_put"));
        }
        return line;
    }

    /** Keeps an indeterminate write from the revisions that other operations own, or that were reported before it was sent. */
    private RecordedOperation confined(RecordedOperation recorded) {
        if (recorded.outcome() != RecordedOperation.Outcome.INDETERMINATE || recorded.family() != OperationFamily.API) {
            return recorded;
        }
        Operation operation = history.operation(recorded.id()).orElseThrow();
        RevisionOwners owners = RevisionOwners.of(history);
        // It is open whether etcd applied a write for which it had no space, but it has decided that before it
        // answered.
        int next = Sorted.firstNotBelow(operation.completedNanos() + 1, history.operations(), Operation::invokedNanos);
        long last = !ranOutOfSpace(operation) || next == history.operations().size()
                ? Long.MAX_VALUE
                : Told.of(history).oldestAfter(history.operations().get(next).index());
        return indeterminate(recorded, Instruction.of(recorded.instruction(), execution -> {
            long made = execution.revision();
            if (made == execution.revisionBefore()) return;
            execution.require(made <= last, Cell.REVISION, () -> "it had ended before revision " + made);
            execution.require(
                    owners.isFree(made) && owners.inTime(operation, made),
                    Cell.REVISION,
                    Mismatch.Field.GAP,
                    () -> "it cannot have made revision " + made);
        }));
    }

    private static RecordedOperation indeterminate(RecordedOperation one, Instruction instruction) {
        return new RecordedOperation(
                one.id(),
                one.f(),
                one.family(),
                RecordedOperation.Outcome.INDETERMINATE,
                one.invoked(),
                RecordedOperation.Moment.NEVER,
                0,
                false,
                null,
                instruction);
    }

    private Anomaly anomaly(DeadEnd deadEnd) {
        String refusal = deadEnd.operation().refusal();
        String reason = reason(deadEnd);
        String field = refusal != null
                ? "refusal"
                : switch (deadEnd.mismatch().field()) {
                    case PRESENCE ->
                        switch (deadEnd.operation().f()) {
                            case ApiCall.PUT -> "prev-kv";
                            case ApiCall.DELETE_RANGE -> "prev-kvs";
                            default -> "kvs";
                        };
                    case MOD -> "mod-revision";
                    case CREATE -> "create-revision";
                    case REVISION, GAP, UNMADE_CHANGE -> "revision";
                    case SUCCESS ->
                        deadEnd.mismatch().cell() instanceof Cell.OfLease
                                        || deadEnd.mismatch().cell().equals(Cell.COMPACTION)
                                ? "success"
                                : "outcome";
                    case VALUE, VERSION, LEASE, COUNT, MORE, DELETED, SUCCEEDED ->
                        deadEnd.mismatch().field().name().toLowerCase(Locale.ROOT);
                    default -> "response";
                };
        return deadEnd.anomaly("wrong-" + field, call -> "The response to " + call + " is wrong: " + reason + ".")
                .shaped(refusal == null ? null : "wrong-" + refusal);
    }

    private static String reason(DeadEnd deadEnd) {
        String escaped =
                ByteText.escape(Objects.requireNonNull(deadEnd.mismatch().getMessage()));
        return escaped.length() <= REASON_LENGTH_MAX ? escaped : escaped.substring(0, REASON_LENGTH_MAX) + "…";
    }
}
