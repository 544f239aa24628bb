package io.minos.scenarios.run.load;

import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.rule.lease.LeaseWorkload;
import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.client.operation.Answer;
import io.minos.client.operation.ApiJson;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.etcd.api.RequestDraw;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Chooses a request that uses what a node has just acknowledged. Sent at once to another node, it arrives while that
 * node may not have applied the change, which requests at the load's pace seldom do.
 */
final class FollowUps {
    private static final int ONE_WRITE_IN = 16;
    /** Leases are granted and revoked far less often than keys are written. */
    private static final int ONE_LEASE_IN = 3;

    private final List<String> registers;
    private final boolean hasLeases;

    FollowUps(Scenario scenario) {
        registers = scenario.workloads(RegisterWorkload.class)
                .map(RegisterWorkload::prefix)
                .toList();
        hasLeases = scenario.workloads(LeaseWorkload.class).findAny().isPresent();
    }

    /** Returns a request for some responses, and for most of them none. */
    Optional<Action> after(Answer answer, RandomGenerator random) {
        Action response = answer.told();
        if (hasLeases && (response instanceof LeaseAction.Grant || response instanceof LeaseAction.Revoke)) {
            long lease = ((LeaseAction) response).lease();
            return oneIn(
                    ONE_LEASE_IN,
                    random,
                    () -> random.nextBoolean()
                            ? new LeaseAction.KeepAlive(lease)
                            : new LeaseAction.TimeToLive(lease, false));
        } else if (hasLeases && response instanceof LeaseAction.Put put) {
            return oneIn(ONE_WRITE_IN, random, () -> new LeaseAction.TimeToLive(put.lease(), true));
        } else if (response instanceof ApiCall call
                && call.firstKey().equals(RequestDraw.LAST_SPACE)
                && call.madeRevision()) {
            return oneIn(
                    ONE_WRITE_IN,
                    random,
                    () -> ApiJson.call(
                            RequestDraw.LAST_SPACE,
                            RequestDraw.everything(RequestDraw.LAST_SPACE).toBuilder()
                                    .setSerializable(random.nextBoolean())
                                    .setRevision(
                                            random.nextBoolean()
                                                    ? answer.facts().revision()
                                                    : 0)
                                    .build()));
        } else if (response instanceof Action.OfKey change
                && change.effects().mayChange()
                && registers.stream().anyMatch(change.key()::startsWith)) {
            return oneIn(ONE_WRITE_IN, random, () -> new Action.Read(change.key()));
        }
        return Optional.empty();
    }

    private static Optional<Action> oneIn(int times, RandomGenerator random, Supplier<Action> request) {
        return random.nextInt(times) == 0 ? Optional.of(request.get()) : Optional.empty();
    }
}
