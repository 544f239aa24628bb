package io.minos.scenarios.scenario.etcd.api;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.scenarios.scenario.generator.Generator;
import io.minos.scenarios.scenario.generator.WireWorkload;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Turns authentication on. Users work on a few keys while an administrator changes their rights. */
public record AuthWorkload(
        int share,
        @Meaning("This many users send requests.") int users,

        @Meaning("The users get their permissions from this many roles.")
        int roles,

        @Meaning(max = 64, value = "The requests use this many keys.")
        int keys,

        @Meaning(max = 50, value = "This percentage of the requests changes a user or a role.")
        int changePercent,

        @Meaning("With `true`, a transaction that writes may also read ranges.")
        boolean rangesInWrites)
        implements WireWorkload {
    public AuthWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.positive("users", users);
        WorkloadBounds.positive("roles", roles);
        WorkloadBounds.txnKeys("keys", keys, 1);
        if (changePercent < 1 || changePercent > 50) {
            throw new IllegalArgumentException("changePercent must be 1 to 50, not " + changePercent);
        }
    }

    public AuthWorkload() {
        this(4, 3, 3, 6, 5, true);
    }

    @Override
    public List<String> asks() {
        return Stream.concat(AuthCall.NAMES.stream(), ApiCall.NAMES.stream()).toList();
    }

    @Override
    public String prefix() {
        return AuthCall.SPACE;
    }

    @Override
    public Generator clientGenerator(Predicate<String> supports) {
        return new AuthGenerator(new AuthGenerator.Options(users, roles, keys, changePercent, rangesInWrites));
    }

    @Override
    public List<String> keySpaces() {
        return List.of(prefix());
    }

    @Override
    public boolean hasUsers() {
        return true;
    }

    @Override
    public Set<Trait> traits() {
        return Set.of(Trait.NEEDS_MANY_OPERATIONS);
    }

    @Override
    public Draw huntDraw() {
        return new Draw(
                7,
                0.3,
                dice -> new AuthWorkload(
                        dice.between(3, 6),
                        dice.between(2, 4),
                        dice.between(2, 4),
                        dice.between(3, 8),
                        dice.pick(List.of(1, 2, 5, 10)),
                        dice.chance(0.4)));
    }

    @Override
    public Draw simulationDraw() {
        return new Draw(
                0.15,
                dice -> new AuthWorkload(
                        dice.between(2, 6),
                        dice.between(1, 4),
                        dice.between(1, 4),
                        dice.between(2, 8),
                        dice.between(2, 15),
                        true));
    }
}
