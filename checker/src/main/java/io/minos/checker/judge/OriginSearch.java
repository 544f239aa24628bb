package io.minos.checker.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.facts.WrittenValues;
import io.minos.checker.check.origin.LostWrites;
import io.minos.checker.check.origin.Suspects;
import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Effects;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the {@link Origin} of an anomaly. In doubt the span is wider, so that it contains the cause. */
final class OriginSearch {
    private static final int KEYS_MAX = 8;

    private final History history;
    /** The successful operations that name each key or return it, in order of invocation. */
    private final Map<String, List<Operation>> byKey = new HashMap<>();

    private final Map<String, List<Operation>> byNode = new HashMap<>();

    /** Reads the history once, for the keys of all these anomalies. */
    OriginSearch(History history, List<Anomaly> anomalies) {
        this.history = history;
        anomalies.forEach(anomaly -> keys(anomaly).forEach(key -> byKey.put(key, new ArrayList<>())));
        for (Operation operation : history.operations()) {
            Effects effects = operation.effects();
            if (!operation.ok() || effects.blocks()) continue;
            effects.keys().forEach(key -> index(key, operation));
            if (effects.keys().isEmpty()) effects.shown().forEach(kv -> index(kv.key(), operation));
            if (operation.answeredBy() != null) {
                byNode.computeIfAbsent(operation.answeredBy(), absent -> new ArrayList<>())
                        .add(operation);
            }
        }
    }

    private void index(String key, Operation operation) {
        List<Operation> ofKey = byKey.get(key);
        if (ofKey != null) ofKey.add(operation);
    }

    Origin of(Anomaly anomaly, long seenNanos) {
        List<Operation> operations = operations(anomaly);
        List<String> nodes = !anomaly.nodes().isEmpty()
                ? anomaly.nodes()
                : operations.stream()
                        .map(Operation::answeredBy)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList();
        boolean isOfNodes = operations.isEmpty()
                || anomaly.crash() != null
                || (!anomaly.nodes().isEmpty() && operations.stream().noneMatch(Operation::ok));
        if (!isOfNodes) return ofResponse(anomaly, nodes, seenNanos);
        long failed =
                operations.stream().mapToLong(Operation::completedNanos).min().orElse(seenNanos);
        long right = nodes.stream()
                .flatMap(node -> byNode.getOrDefault(node, List.of()).stream())
                .filter(one -> one.completedNanos() <= failed
                        && operations.stream().allMatch(refused -> wouldHaveFailed(one, refused, anomaly)))
                .mapToLong(Operation::invokedNanos)
                .max()
                .orElse(0);
        // Later faults only find a node that has died already.
        long wrong = nodes.stream()
                .flatMap(node -> EventIndex.of(history).exits(node).stream())
                .filter(exit -> anomaly.crash() != null && !operations.isEmpty() && exit.isUnexpected())
                .mapToLong(NodeExit::nanos)
                .filter(nanos -> nanos >= right)
                .reduce(failed, Math::min);
        return new Origin(right, wrong, "", List.of(), nodes, Suspects.between(right, wrong, nodes, history), false);
    }

    /** A success shows that a node was well only if the damage would have prevented it. */
    private static boolean wouldHaveFailed(Operation served, Operation refused, Anomaly anomaly) {
        if (anomaly.kind().equals("unreadable-data")) {
            return served.action() instanceof Action.Range read
                    && refused.action() instanceof Action.Range lost
                    && lost.prefix().startsWith(read.prefix());
        }
        return refused.action().readOnly() || !served.action().readOnly();
    }

    private Origin ofResponse(Anomaly anomaly, List<String> nodes, long seenNanos) {
        Operation culprit = culprit(anomaly).orElseThrow();
        List<String> keys = keys(anomaly);
        List<Operation> onKeys = keys.stream()
                .flatMap(key -> byKey.getOrDefault(key, List.of()).stream())
                .toList();
        Optional<Operation> lost = LostWrites.shownBy(anomaly, history);
        // No response shows that a message has left a queue, until the queue is drained.
        boolean unseen = lost.filter(write -> write.index() == culprit.index()).isPresent();
        long wrong = !unseen
                ? seenNanos
                : history.events().get(history.events().size() - 1).timeNanos();
        List<Operation> earlier = onKeys.stream()
                .filter(one -> !unseen && one.completed() < culprit.index())
                .toList();
        List<Operation> premises = operations(anomaly).stream()
                .filter(one -> one.index() != culprit.index() && !one.effects().blocks())
                .toList();
        Optional<Operation> missed = lost.or(() -> latest(premises.stream().filter(LostWrites::isAcknowledgedWrite)))
                .or(() -> latest(earlier.stream().filter(LostWrites::isAcknowledgedWrite)));

        // A read is evidence for its own node alone, since another node may hold another state.
        Optional<Operation> lastRight = latest(earlier.stream()
                .filter(one -> anomaly.nodes().size() < 2 && Objects.equals(one.answeredBy(), culprit.answeredBy()))
                .filter(one -> missed.filter(write -> shows(one, write, keys)).isPresent()
                        || (lost.isEmpty() && premises.isEmpty() && one.f().equals(culprit.f()))));
        long begun = Stream.concat(premises.stream().filter(one -> !one.f().equals(F.FINAL_READ)), missed.stream())
                .mapToLong(Operation::invokedNanos)
                .min()
                .orElse(keys.isEmpty() ? 0 : culprit.invokedNanos());
        long right = Math.min(
                lastRight.map(Operation::invokedNanos).orElse(begun),
                culprit.effects().blocks() ? wrong : culprit.invokedNanos());
        boolean passing = lost.isEmpty()
                && culprit.action().readOnly()
                && keys.size() == 1
                && missed.filter(write -> write.completed() < culprit.index()
                                && !shows(culprit, write, keys)
                                && onKeys.stream()
                                        .anyMatch(one -> one.index() > culprit.completed() && shows(one, write, keys)))
                        .isPresent();
        return new Origin(
                right,
                wrong,
                LostWrites.name(lost.orElse(culprit)),
                keys,
                nodes,
                Suspects.between(right, wrong, nodes, history),
                passing);
    }

    /** Returns whether a response has the value of a write, and no other request wrote that value. */
    private boolean shows(Operation read, Operation write, List<String> keys) {
        if (read.completed() < write.index()) return false;
        if (read.action() instanceof CustomAction asked && write.action() instanceof CustomAction written) {
            JsonNode result = asked.result();
            // An element is in a list, and a message is the last of a pair with its offset.
            return asked.readOnly()
                    && result != null
                    && result.valueStream()
                            .anyMatch(
                                    item -> written.value().equals(item.isArray() ? item.path(item.size() - 1) : item));
        }
        return write.effects().writes().stream()
                .filter(one -> keys.contains(one.key())
                        && WrittenValues.of(history)
                                        .requests(one.key(), one.value())
                                        .size()
                                == 1)
                .anyMatch(one -> read.effects().shown().stream()
                        .anyMatch(kv -> kv.key().equals(one.key()) && kv.value().equals(one.value())));
    }

    private static Optional<Operation> latest(Stream<Operation> operations) {
        return operations.max(Comparator.comparingLong(Operation::index));
    }

    private List<Operation> operations(Anomaly anomaly) {
        return anomaly.operations().stream()
                .map(history::operation)
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Operation> culprit(Anomaly anomaly) {
        return Optional.ofNullable(anomaly.impossible())
                .flatMap(wrong -> history.operation(wrong.operation()))
                .or(() -> latest(operations(anomaly).stream()));
    }

    /** The key of an anomaly of a queue is the message, and its request names the queue. */
    private List<String> keys(Anomaly anomaly) {
        List<String> named = culprit(anomaly).map(one -> one.effects().keys()).orElse(List.of());
        String key = anomaly.key();
        return key != null && (named.isEmpty() || named.contains(key))
                ? List.of(key)
                : named.stream().distinct().limit(KEYS_MAX).toList();
    }
}
