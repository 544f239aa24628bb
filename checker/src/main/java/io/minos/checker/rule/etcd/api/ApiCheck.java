package io.minos.checker.rule.etcd.api;

import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.FinalReads;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.etcd.KeySpace;
import io.minos.checker.model.etcd.Request;
import io.minos.checker.rule.etcd.AuthErrors;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Shapes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks the whole response to every {@link ApiCall}, or its error, against a sequential model of etcd. */
public final class ApiCheck implements Check {
    public static final String NAME = "api";
    /** The field of the run event with the store's {@code --max-txn-ops}, if it is not etcd's default. */
    public static final String TXN_OPERATIONS_MAX = "maxTxnOps";
    /** The field of the run event with the store's {@code --max-request-bytes}, if it is not etcd's default. */
    public static final String REQUEST_BYTES_MAX = "maxRequestBytes";

    private static final Set<String> UNREADABLE_REVISION = Set.of("compacted", "future-revision");
    private static final String UNKNOWN_ERROR = "unknown-error";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return !history.operations(ApiCall.class).isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(NAME, "Every response and every error is the one that a sequential model of etcd gives "
                + "at a revision between the request and the response.", history);
        List<KeySpaces.Space> spaces = KeySpaces.of(history, budget).all();
        for (KeySpaces.Space space : spaces) {
            anomalies(space, history).forEach(ruling::anomaly);
            completeness(space, history, ruling);
        }
        if (Guarantees.of(history).allowsExcuses() && !ForeignWrites.of(history).areAlwaysPossible()) {
            StatelessRules.check(spaces, history, ruling);
        }
        List<Operation> calls = history.operations(ApiCall.class);
        unknownErrors(calls, history, ruling);
        UnservedRequests.check(calls, ruling);
        long answered = calls.stream().filter(Operation::ok).count();
        long refused = calls.stream().filter(CallOutcomes::isRefusal).count();
        ruling.fact("responses", answered);
        ruling.fact("refusals", refused);
        ruling.fact("indeterminate", calls.stream().filter(Operation::indefinite).count());
        ruling.fact("notJudged", spaces.stream().mapToLong(space -> space.replay().notJudged()).sum());
        if (answered == 0) {
            ruling.doubt("no call was answered");
        }
        return ruling.result(Quantity.of(answered, "response") + " and " + Quantity.of(refused, "refusal")
                + ", each as the model of etcd gives it");
    }

    /** Returns the violations in a key space, first those that are most likely the cause of others. */
    static List<Anomaly> anomalies(KeySpaces.Space space, History history) {
        List<Anomaly> anomalies = refusedWrites(space);
        CallOutcomes outcomes = new CallOutcomes(history, space.leases());
        for (ModelledCall call : space.calls()) {
            if (call.response() != null) {
                outcomes.againstSuccess(call).ifPresent(reason -> anomalies.add(wrongSuccess(call, reason)));
            }
        }
        anomalies.addAll(space.replay().anomalies());
        return anomalies;
    }

    /** Returns whether one branch of a transaction has both a put and a delete of a bounded range with that key. */
    private static boolean overlapsPlainly(Request request) {
        return request instanceof Request.Txn txn && Stream.of(txn.success(), txn.failure()).anyMatch(branch -> branch.stream()
                .anyMatch(one -> overlapsPlainly(one) || (one instanceof Request.DeleteRange delete && !delete.range().end().equals("\0")
                        && branch.stream().anyMatch(other -> other instanceof Request.Put put && delete.range().contains(put.key())))));
    }

    private static Anomaly wrongSuccess(ModelledCall call, String reason) {
        Operation operation = call.operation();
        List<String> steps = new ArrayList<>(List.of(operation.describe() + "."));
        boolean isHidden = KeySpace.putsAndDeletesOneKey(call.request()) && !overlapsPlainly(call.request());
        if (isHidden) steps.add("The delete is open-ended or nested.");
        return new Anomaly("wrong-success", "#" + operation.index() + " (" + call.call().rpc() + ") succeeded, but " + reason + ".",
                null, List.of(operation.index()), steps).ofVariant(isHidden ? "open-ended-or-nested" : null)
                .shaped(KeySpace.putsAndDeletesOneKey(call.request()) ? Shapes.PUT_AND_DELETE_ACCEPTED : null);
    }

    /** Finds values that only a request which certainly failed has tried to write. */
    private static List<Anomaly> refusedWrites(KeySpaces.Space space) {
        List<Anomaly> anomalies = new ArrayList<>();
        Set<List<String>> possible = new HashSet<>();
        space.calls().stream().filter(call -> !call.operation().failed()).flatMap(ApiCheck::puts)
                .forEach(put -> possible.add(List.of(put.key(), put.value())));
        for (ModelledCall call : space.calls()) {
            if (call.operation().failed()) {
                puts(call).filter(put -> !put.value().isEmpty() && !possible.contains(List.of(put.key(), put.value())))
                        .flatMap(put -> space.sightings().of(put.key(), put.value()).stream()).findFirst()
                        .ifPresent(sighting -> anomalies.add(refusedWrite(call, sighting)));
            }
        }
        return anomalies;
    }

    private static Stream<Request.Put> puts(ModelledCall call) {
        return call.request().leaves().stream().filter(Request.Put.class::isInstance).map(Request.Put.class::cast);
    }

    private static Anomaly refusedWrite(ModelledCall call, KeySightings.Sighting sighting) {
        Operation refused = call.operation();
        Operation witness = sighting.witness();
        boolean readsRevision = call.request() instanceof Request.Txn && (UNREADABLE_REVISION.contains(String.valueOf(refused.error()))
                || AuthErrors.DENIED.equals(refused.error()) && call.request().leaves().stream().anyMatch(Request.Range.class::isInstance));
        String summary = "#" + refused.index() + " (" + call.call().rpc() + ") was refused" + at(refused) + " with the error "
                + refused.error() + ", but its write took effect: #" + witness.index() + at(witness) + " shows "
                + ByteText.escape(sighting.kv().toString()) + ".";
        return new Anomaly("refused-write", summary, null, Stream.of(refused.index(), witness.index()).sorted().toList(),
                List.of(refused.describe() + ".", witness.describe() + "."))
                .shaped(readsRevision ? Shapes.REFUSED_TXN_APPLIED : null).with(new Impossible(witness.index(), null, null));
    }

    private static String at(Operation operation) {
        return operation.node() == null ? "" : " on " + operation.node();
    }

    static void completeness(KeySpaces.Space space, History history, Ruling ruling) {
        ReplayResult replay = space.replay();
        if (replay.wasOutOfTime()) {
            ruling.unfinished("the time budget ran out in the replay of " + space.prefix() + "*");
        } else if (replay.hadTooManyStates()) {
            ruling.doubt("indeterminate writes allow too many states of " + space.prefix() + "* to check "
                    + Quantity.of(replay.notJudged(), "call"));
        }
        if (!FinalReads.areDue(history) || RunOrigin.of(history) == RunOrigin.TEST) {
            return;
        }
        long lastWrite = space.calls().stream().filter(call -> call.call().madeRevision())
                .mapToLong(call -> call.operation().completed()).max().orElse(0);
        Set<String> unread = new TreeSet<>();
        unread.addAll(EventIndex.of(history).header().nodes());
        space.calls().stream().filter(call -> call.operation().index() > lastWrite && call.showsEverything() && !call.call().serializable())
                .forEach(call -> unread.remove(String.valueOf(call.operation().node())));
        unread.forEach(node -> ruling.doubt("no final read of " + space.prefix() + "* was answered by " + node));
    }

    /** Before the first fault, an unrecognized error most likely means a request that the store cannot serve. */
    private static void unknownErrors(List<Operation> calls, History history, Ruling ruling) {
        long firstFault = history.notes(F.FAULT_INJECT).stream().mapToLong(Event::timeNanos).min().orElse(Long.MAX_VALUE);
        List<Operation> unexplained = calls.stream()
                .filter(call -> UNKNOWN_ERROR.equals(call.error()) && call.completedNanos() < firstFault).toList();
        if (!unexplained.isEmpty()) {
            ruling.doubt(Quantity.of(unexplained.size(), "call") + " ended with an error that etcd does not have, without "
                    + "any fault; the first is #" + unexplained.get(0).index());
        }
    }
}
