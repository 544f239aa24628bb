package io.minos.checker.rule.response;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.RequestFields;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.Values;
import io.minos.checker.history.WatchStream;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.etcd.admin.ClusterViews;
import io.minos.checker.rule.etcd.admin.ListedAttributes;
import io.minos.checker.rule.etcd.admin.MaintenanceResponses;
import io.minos.checker.verdict.CheckResult;
import java.util.List;

/**
 * Checks what must hold of every response under any consistency model: it answers its own request, agrees with itself, shows
 * only values that were written, and has a header that follows the member's earlier headers.
 */
public final class Responses implements Check {
    public static final String NAME = "responses";
    /** The error of an operation whose response its client could not read as an answer to that request. */
    public static final String MALFORMED = "malformed-response";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(
                NAME,
                "Every response answers its request, agrees with itself, shows only values that were written, "
                        + "and follows the member's earlier responses in id, term and revision.",
                history);
        ResponseContents contents = new ResponseContents(history, ruling);
        long responses = 0;
        for (Operation operation : history.operations()) {
            if (MALFORMED.equals(operation.error())) {
                ruling.anomaly(
                        MALFORMED,
                        "The response to #" + operation.index() + " does not fit its request"
                                + (operation.errorText() == null
                                        ? ""
                                        : ": the store or its client " + operation.errorText())
                                + ".",
                        null,
                        operation);
            }
            if (!operation.ok() || operation.action() instanceof Action.Other) continue;
            contents.check(operation);
            responses++;
        }
        long toRequests = responses
                - history.operations().stream()
                        .filter(one -> one.ok() && one.f().equals(F.WATCH))
                        .count();
        for (WatchStream stream : history.watches()) {
            contents.check(stream);
            responses += stream.responses().size();
        }
        repeatRequests(history, ruling);
        UnwrittenSums.check(history, ruling);
        ImpossibleErrors.check(history, ruling);
        RevisionErrors.check(history, ruling);
        new RefusalCauses(history, ruling).check();
        if (ClusterViews.areComparable(history)) new ClusterViews(history, ruling).check();
        new ResponseHeaders(history, ruling).check();
        new ListedElements(history, ruling).check();
        new ListedAttributes(history, ruling).check();
        new MaintenanceResponses(history, ruling).check();
        ruling.fact("responses", responses);
        if (responses == 0) ruling.doubt("no request was answered");
        return ruling.result(Quantity.of(toRequests, "response")
                + (responses == toRequests
                        ? ""
                        : " and " + Quantity.of(responses - toRequests, "message") + " to watchers")
                + ", each consistent with its request and with itself");
    }

    /** An operation holds its arguments as the response repeats them, so they are compared with the invocation here. */
    private static void repeatRequests(History history, Ruling ruling) {
        Values values = new Values();
        List<Event> events = history.events();
        for (Operation operation : history.operations()) {
            if (!operation.ok()) continue;
            Event invocation = events.get(Sorted.firstNotBelow(operation.index(), events, Event::index));
            Action request = values.action(invocation, null);
            RequestFields.difference(request, operation.action())
                    .ifPresent(field -> ruling.anomaly(
                            "other-request",
                            "The response to #" + operation.index() + " differs from the request in \"" + field
                                    + "\": the request was " + request.says() + ", and the response is "
                                    + operation.says()
                                    + ".",
                            null,
                            operation));
        }
    }
}
