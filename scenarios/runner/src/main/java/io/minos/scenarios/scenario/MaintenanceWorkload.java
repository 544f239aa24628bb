package io.minos.scenarios.scenario;

import io.minos.checker.history.F;
import io.minos.checker.history.MaintenanceAction;
import io.minos.scenarios.generator.Generator;
import io.minos.scenarios.generator.MaintenanceGenerator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Hashes, the status, alarms and members, requested during the load.
 *
 * @param changeMembers whether members are updated, and a learner that never starts is added and removed
 * @param updateLearners whether that learner's URL is changed too
 */
public record MaintenanceWorkload(int share, boolean changeMembers, boolean updateLearners)
        implements Workload.Operating {
    public MaintenanceWorkload {
        WorkloadBounds.positive("share", share);
    }

    public MaintenanceWorkload() {
        this(1, true, true);
    }

    @Override
    public List<String> asks() {
        return List.of(MaintenanceAction.HASH_KV, MaintenanceAction.STATUS, F.MEMBER_LIST, F.ALARMS, F.READ, F.WRITE);
    }

    @Override
    public String prefix() {
        return "m/";
    }

    @Override
    public Generator generator() {
        return generator(f -> true);
    }

    @Override
    public Generator generator(Predicate<String> supports) {
        boolean canChange = Stream.of(MaintenanceAction.MEMBER_UPDATE, F.MEMBER_ADD, F.MEMBER_PROMOTE, F.MEMBER_REMOVE)
                .allMatch(supports);
        return MaintenanceGenerator.of(prefix(), changeMembers && canChange, updateLearners);
    }
}
