package io.minos.scenarios.scenario;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.scenarios.generator.Generator;
import io.minos.scenarios.generator.api.AuthGenerator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Turns authentication on. Users work on a few keys while an administrator changes their rights.
 *
 * @param changePercent how many of its requests change a user or a role, unless a change is under way
 * @param rangesInWrites whether a transaction that writes may also have ranges at its top level
 */
public record AuthWorkload(int share, int users, int roles, int keys, int changePercent, boolean rangesInWrites)
        implements Workload.OfCalls {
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
    public Generator generator() {
        return new AuthGenerator(new AuthGenerator.Options(users, roles, keys, changePercent, rangesInWrites));
    }
}
