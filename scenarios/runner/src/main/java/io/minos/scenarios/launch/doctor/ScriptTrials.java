package io.minos.scenarios.launch.doctor;

import io.minos.checker.check.facts.Leases;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LeaseAction.Grant;
import io.minos.checker.history.LeaseAction.Revoke;
import io.minos.checker.history.LockAction;
import io.minos.checker.workload.shape.Shape;
import io.minos.checker.workload.shape.Shapes;
import io.minos.checker.workload.shape.draw.ScriptDraw;
import io.minos.checker.workload.shape.draw.ShapedPrefix;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tries the shapes of {@link ScriptDraw}, each on leases and keys of its own. */
final class ScriptTrials {
    /** A shape concerns a store that supports one of its operations. */
    static final Map<Shape, List<String>> OPERATIONS = Map.of(
            Shape.LOCK_MOVES,
            List.of(F.LOCK_TRY),
            Shape.ENDED_LEASES,
            List.of(F.LEASE_REVOKE),
            Shape.LONG_LEASES,
            List.of(F.LEASE_REVOKE),
            Shape.PREFIXES,
            List.of(F.WATCH, F.LEASE_PUT));

    private static final int TTL_SECONDS = 30;
    private static final Predicate<Outcome<Answer>> SUCCEEDS =
            outcome -> outcome.success().isPresent();

    private final SystemUnderTest cluster;
    private final Clients clients;
    private final MessageTrials messages;
    private long lease = 100;

    ScriptTrials(SystemUnderTest cluster, Clients clients, MessageTrials messages) {
        this.cluster = cluster;
        this.clients = clients;
        this.messages = messages;
    }

    boolean concerns(Shape shape) {
        return OPERATIONS.get(shape).stream().anyMatch(cluster::answers);
    }

    /** @param accepted the shapes of keys that a prefix may have */
    Optional<String> failure(Shape shape, Shapes accepted) throws InterruptedException {
        if (!concerns(shape)) return Optional.empty();
        lease++;
        return switch (shape) {
            case LOCK_MOVES -> movingLock();
            case ENDED_LEASES ->
                succeed(new Grant(lease, TTL_SECONDS), new Revoke(lease))
                        .or(() -> expect(
                                        new Revoke(lease),
                                        outcome -> outcome.problem()
                                                .map(CallError::name)
                                                .equals(Optional.of(Leases.NO_LEASE)))
                                .map(why -> "after a revocation, " + why));
            case LONG_LEASES ->
                expect(
                                new Grant(lease, ScriptDraw.TTL_SECONDS_MAX),
                                returns(told -> told instanceof Grant grant
                                        && (grant.granted() == 0 || grant.granted() >= grant.ttl())))
                        .or(() -> succeed(new LeaseAction.KeepAlive(lease), new Revoke(lease)));
            default -> prefix(ShapedPrefix.below(Clients.key(""), accepted).text());
        };
    }

    private Optional<String> movingLock() {
        Set<String> entered = new HashSet<>();
        List<Action> requests = new ScriptDraw(Shapes.NONE, new SplittableRandom(1))
                .movingLock(Clients.key("lock"), TTL_SECONDS)
                .requests();
        return requests.stream()
                .flatMap(request -> expect(request, returns(told -> {
                            if (told instanceof LockAction.Try attempt && (attempt.entered() || attempt.owns())) {
                                entered.add(attempt.key());
                            }
                            return !(told instanceof LockAction.Release release)
                                    || release.deleted() == null
                                    || entered.remove(release.key()) == (release.deleted() > 0);
                        }))
                        .stream())
                .findFirst();
    }

    private Optional<String> prefix(String prefix) throws InterruptedException {
        Optional<String> failure =
                cluster.answers(F.WATCH) ? messages.watchFailure(prefix, prefix + 0) : Optional.empty();
        if (failure.isPresent() || !cluster.answers(F.LEASE_PUT)) return failure;
        failure = succeed(new Grant(lease, TTL_SECONDS), new LeaseAction.Put(lease, prefix + 1, clients.nextValue()));
        return failure.isPresent()
                ? failure
                : Clients.retry(
                        Duration.ofSeconds(2),
                        () -> expect(
                                new Action.Range(prefix),
                                returns(told -> told instanceof Action.Range range && range.count() > 0)),
                        Optional::isEmpty);
    }

    private static Predicate<Outcome<Answer>> returns(Predicate<Action> isRight) {
        return outcome -> outcome.success().map(Answer::told).filter(isRight).isPresent();
    }

    private Optional<String> succeed(Action... requests) {
        return Stream.of(requests)
                .flatMap(request -> expect(request, SUCCEEDS).stream())
                .findFirst();
    }

    private Optional<String> expect(Action request, Predicate<Outcome<Answer>> isRight) {
        return Optional.of(clients.send(cluster.nodes().get(0), Operation.request(request)))
                .filter(isRight.negate())
                .map(outcome -> request.says() + " " + Clients.describe(outcome));
    }
}
