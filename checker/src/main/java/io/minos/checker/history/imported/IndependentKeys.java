package io.minos.checker.history.imported;

import io.minos.checker.history.Datum;
import java.util.List;
import java.util.Set;

/**
 * Values as Jepsen's independent keys have them: {@code [key value]}, and {@code [key [old new]]} or {@code [key old
 * new]} for a cas.
 */
final class IndependentKeys {
    private IndependentKeys() {}

    /**
     * Returns whether the values of a history have keys. The requests decide, and they need not all agree: the few that
     * have no key are then refused with their own lines, and a store's wrong responses do not hide the keys.
     */
    static boolean areUsed(List<Recorded> operations) {
        long requests = operations.stream()
                .filter(operation -> !operation.asked().equals(Datum.NIL))
                .count();
        long keyed = operations.stream().filter(IndependentKeys::hasKey).count();
        if (keyed == operations.size()) return keyed > 0;
        boolean registers = operations.stream().map(Recorded::f).allMatch(Set.of("read", "write", "cas")::contains);
        long keyedRequests =
                operations.stream().filter(IndependentKeys::requestHasKey).count();
        return requests == operations.size()
                && (keyedRequests == requests && 2 * keyed >= requests || registers && 2 * keyedRequests > requests);
    }

    /**
     * Returns whether the values look like keys with values only until one asks how a read knows its key: the writes
     * have their values in their invocations, the reads have none, and nothing else speaks for keys.
     */
    static boolean areMissingInReads(List<Recorded> operations) {
        return operations.stream()
                        .allMatch(operation -> Accesses.reads(operation)
                                ? operation.asked().equals(Datum.NIL) && !endsWithNil(operation.answered())
                                : !operation.asked().equals(Datum.NIL)
                                        && !operation.f().equals("cas"))
                && operations.stream().anyMatch(Accesses::reads)
                && operations.stream().anyMatch(Accesses::writes)
                && areUsed(operations);
    }

    private static boolean endsWithNil(Datum value) {
        return isPair(value) && value.items(2).get(1).equals(Datum.NIL);
    }

    private static boolean hasKey(Recorded operation) {
        return requestHasKey(operation) && (!operation.ok() || isPair(paired(operation, operation.answer())));
    }

    /** A cas and a transaction have values that look like a pair without being one. */
    private static boolean requestHasKey(Recorded operation) {
        Datum request = paired(operation, operation.argument());
        if (operation.key() != null || !isPair(request)) return false;
        return !operation.f().equals("cas") || request.items(2).get(1) instanceof Datum.Items;
    }

    private static boolean isPair(Datum value) {
        return value instanceof Datum.Items pair
                && pair.items().size() == 2
                && pair.items().get(0) instanceof Datum.Scalar;
    }

    private static Datum paired(Recorded operation, Datum value) {
        if (!operation.f().equals("cas")
                || !(value instanceof Datum.Items triple)
                || triple.items().size() != 3) {
            return value;
        }
        return Datum.of(
                triple.items().get(0),
                Datum.of(triple.items().get(1), triple.items().get(2)));
    }

    /** @throws IllegalArgumentException if the request has no key */
    static Recorded keyed(Recorded operation) {
        List<Datum> request;
        try {
            request = paired(operation, operation.argument()).items(2);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("a pair of a key and a value is needed: " + e.getMessage(), e);
        }
        Datum key = request.get(0);
        Datum response = operation.ok() ? paired(operation, operation.answered()) : Datum.NIL;
        if (!isPair(response)) return operation.about(key.toString(), request.get(1), response);
        Datum responseKey = response.items(2).get(0);
        Recorded keyed = operation.about(
                key.toString(), request.get(1), response.items(2).get(1));
        return responseKey.equals(key)
                ? keyed
                : keyed.withMalformedResponse("it is for key " + responseKey + ", not " + key);
    }
}
