package io.minos.checker.rule.etcd.imported;

import io.minos.checker.certificate.DeadEnd;
import io.minos.checker.certificate.RunSearch;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.etcd.EtcdReport;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.verifier.action.RangeQuery;
import io.minos.verifier.action.WatchDelivery;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.replay.RunCertificate.Claim;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The model {@code etcd}. It searches for a certificate as a run does, so the verifier's store decides what etcd may answer. */
public final class EtcdModelCheck implements Check {
    public static final String DESCRIPTION =
            "etcd as a whole: keys, revisions, transactions, leases, compaction; it is empty and at revision 1 at first";
    public static final List<String> OPERATIONS = List.of(
            "put {key, value, lease, prev_kv, ignore_value, ignore_lease} → {header {revision}, prev_kv}",
            "range {key, range_end, revision, limit, sort_order, sort_target, keys_only, count_only, min_mod_revision, …} → {header, kvs, more, count}",
            "delete-range {key, range_end, prev_kv} → {header, deleted, prev_kvs}",
            "txn {compare [{key, range_end, target, result, version …}], success [{request_put {…}} …], failure […]}"
                    + " → {header, succeeded, responses [{response_put {…}} …]}",
            "compact {revision} → {header}",
            "lease-grant {ID, TTL} → {header, ID, TTL}",
            "lease-revoke {ID} → {header}",
            "(a fail whose value or error is etcd's message is checked too)");
    static final String KIND = "nonlinearizable";
    private static final Claim WITHOUT_WATCHES = new Claim(Set.of(OperationFamily.WATCHES), Set.of());

    private final List<EtcdLines> stores;

    /** @throws io.minos.checker.history.HarnessFailure one line with the place of an operation that etcd does not have */
    public EtcdModelCheck(Recording recording) {
        stores = recording.objects().stream().map(EtcdLines::new).toList();
    }

    @Override
    public String name() {
        return EtcdReport.MODEL;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        var ruling = new Ruling(
                name(),
                "Every operation takes effect atomically between its invocation and its response, and a watch"
                        + " delivers every change of its keys once, atomically and in order.",
                history);
        long events = 0;
        for (int i = 0; i < stores.size(); i++) {
            ParsedHistory parsed = stores.get(i).parsed();
            judge(stores.get(i), parsed, history, budget.share(stores.size() - i), ruling);
            events += parsed.operations().stream()
                    .mapToLong(one -> one.instruction() instanceof WatchDelivery response
                            ? response.events().size()
                            : 0)
                    .sum();
        }
        long operations = stores.stream().mapToLong(EtcdLines::operations).sum();
        if (operations == 0) ruling.doubt("no response shows anything of the state, so there was nothing to check");
        ruling.fact("operations", operations);
        ruling.proved();
        return ruling.result(Quantity.of(operations, "operation")
                + (stores.size() == 1
                        ? " on etcd, linearizable"
                        : " on " + Quantity.of(stores.size(), "object") + ", each linearizable")
                + (events == 0 ? "" : "; " + Quantity.of(events, "event") + " of watches, in order and none missing"));
    }

    private static void judge(EtcdLines lines, ParsedHistory parsed, History history, Budget budget, Ruling ruling) {
        lines.wrongRefusals().forEach(ruling::anomaly);
        // The write of a request that etcd had to refuse would leave a revision that nothing explains.
        if (!lines.wrongRefusals().isEmpty()) return;
        var search =
                new RunSearch(history, parsed, new Claim(Set.of(), disorderedResponses(lines, parsed, ruling)), budget);
        if (search.proof().isPresent()) {
            if (parsed.operations().stream()
                    .anyMatch(one -> one.serializable()
                            && one.revision() == 0
                            && one.instruction().contains(RangeQuery.class::isInstance))) {
                ruling.doubt(
                        "a serializable read has no revision in its header, so the state that it shows is unknown; record the header");
            }
            return;
        }
        Optional<DeadEnd> deadEnd = search.deadEnd();
        if (deadEnd.isEmpty()) {
            ruling.unfinished(
                    "the search for one order that explains all responses gave up; raise --time-limit or --memory");
        } else if (lines.usesUnnamedLease()) {
            ruling.doubt(
                    "no order was found, but a lease may come from a grant that has no ID and no response; give each grant an ID");
        } else if (deadEnd.get().operation().instruction() instanceof WatchDelivery response) {
            report(lines.watch(response.watch().opened()), deadEnd.get(), ruling);
        } else if (lines.hasWatches()
                && new RunSearch(history, parsed, WITHOUT_WATCHES, budget)
                        .proof()
                        .isPresent()) {
            // The search looks ahead at the events, so a false one can stop it at an operation that is right.
            ruling.anomaly(deadEnd.get()
                    .anomaly(
                            "phantom", "The operations have an order, but none that makes the events of the watches."));
        } else {
            ruling.anomaly(deadEnd.get().anomaly(KIND, "No order of the operations explains every response."));
        }
    }

    /** Reports each watch that contradicts itself, and returns all responses of those watches. */
    private static Set<Long> disorderedResponses(EtcdLines lines, ParsedHistory parsed, Ruling ruling) {
        Map<Long, WatchOrder> orders = new HashMap<>();
        Set<Long> disordered = new HashSet<>();
        for (RecordedOperation operation : parsed.operations()) {
            if (!(operation.instruction() instanceof WatchDelivery response)
                    || disordered.contains(response.watch().opened())) continue;
            orders.computeIfAbsent(response.watch().opened(), absent -> new WatchOrder())
                    .next(response)
                    .ifPresent(violation -> {
                        disordered.add(response.watch().opened());
                        report(lines.watch(response.watch().opened()), operation, violation, ruling);
                    });
        }
        return Set.copyOf(parsed.operations().stream()
                .filter(one -> one.instruction() instanceof WatchDelivery response
                        && disordered.contains(response.watch().opened()))
                .map(RecordedOperation::id)
                .toList());
    }

    private static void report(String watch, DeadEnd deadEnd, Ruling ruling) {
        String kind = switch (deadEnd.mismatch().field()) {
            case FIRST_EVENT -> "resumable";
            case NEXT_EVENT -> "reliable";
            case EVENT_ORDER -> "ordered";
            case PREVIOUS -> "prev-value";
            case CREATE -> "create-flag";
            default -> "phantom";
        };
        report(
                watch,
                deadEnd.operation(),
                new WatchOrder.Violation(kind, String.valueOf(deadEnd.mismatch().getMessage())),
                ruling);
    }

    private static void report(
            String watch, RecordedOperation response, WatchOrder.Violation violation, Ruling ruling) {
        ruling.anomaly(
                violation.kind(),
                "The response #" + response.id() + " of " + watch + " is wrong: " + violation.what() + ".",
                null,
                List.of(response.id()),
                List.of());
    }
}
