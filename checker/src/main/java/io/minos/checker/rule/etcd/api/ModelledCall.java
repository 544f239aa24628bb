package io.minos.checker.rule.etcd.api;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.model.etcd.Answer;
import io.minos.checker.model.etcd.KeyRange;
import io.minos.checker.model.etcd.KeyValue;
import io.minos.checker.model.etcd.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An {@link ApiCall} of the history in the terms of the model of etcd.
 *
 * @param response null unless the operation is ok
 */
public record ModelledCall(
        Operation operation, Request request, @Nullable Answer response) {
    /** A range, put or delete that was performed, with its part of the response. */
    public record Part(Request request, Answer response) {}

    /** @throws HarnessFailure if a message has a field of the wrong type */
    public static ModelledCall of(Operation operation) {
        ApiCall call = (ApiCall) operation.action();
        try {
            return new ModelledCall(
                    operation,
                    ApiMessages.request(call.rpc(), call.request()),
                    call.response() == null
                            ? null
                            : ApiMessages.response(call.rpc(), call.response(), operation.revision()));
        } catch (IllegalArgumentException e) {
            throw new HarnessFailure("Operation #" + operation.index() + " (" + operation.f() + ") cannot be read: "
                    + e.getMessage() + ".");
        }
    }

    private record All(List<ModelledCall> calls) {}

    /** Returns the calls of a history. */
    public static List<ModelledCall> of(History history) {
        return history.derived(
                        All.class,
                        whole -> new All(whole.operations(ApiCall.class).stream()
                                .map(ModelledCall::of)
                                .toList()))
                .calls();
    }

    /** Returns the puts of the request, in both branches and at any depth. */
    Stream<Request.Put> puts() {
        return request.leaves().stream().filter(Request.Put.class::isInstance).map(Request.Put.class::cast);
    }

    /** Returns the keys in the response. */
    Stream<KeyValue> shown() {
        return performed().stream().flatMap(part -> switch (part.response()) {
            case Answer.Range range -> range.kvs().stream();
            case Answer.Put put -> Stream.ofNullable(put.prev());
            case Answer.DeleteRange delete -> delete.prevs().stream();
            default -> Stream.empty();
        });
    }

    ApiCall call() {
        return (ApiCall) operation.action();
    }

    /** Returns the revision of the state in which the call began, by its response. */
    long revisionBefore() {
        return operation.revision() - (call().madeRevision() ? 1 : 0);
    }

    /** Returns the operations that were performed, by the branches that the response claims. */
    public List<Part> performed() {
        List<Part> parts = new ArrayList<>();
        if (response != null) {
            collect(request, response, parts);
        }
        return parts;
    }

    private static void collect(Request request, Answer response, List<Part> parts) {
        if (request instanceof Request.Txn txn && response instanceof Answer.Txn result) {
            List<Request> branch = result.succeeded() ? txn.success() : txn.failure();
            for (int i = 0; i < Math.min(branch.size(), result.answers().size()); i++) {
                collect(branch.get(i), result.answers().get(i), parts);
            }
        } else {
            parts.add(new Part(request, response));
        }
    }

    /** Returns whether the response shows all that the key space held, at the revision of its header. */
    boolean showsEverything() {
        String space = call().space();
        return request instanceof Request.Range range
                && response instanceof Answer.Range
                && !space.isEmpty()
                && range.equals(new Request.Range(new KeyRange(space, space.endsWith("/") ? prefixEnd(space) : ""), 0));
    }

    private static String prefixEnd(String prefix) {
        return prefix.substring(0, prefix.length() - 1) + (char) (prefix.charAt(prefix.length() - 1) + 1);
    }
}
