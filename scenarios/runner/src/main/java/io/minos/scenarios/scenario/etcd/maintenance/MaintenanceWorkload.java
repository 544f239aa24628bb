package io.minos.scenarios.scenario.etcd.maintenance;

import io.minos.checker.history.F;
import io.minos.checker.history.MaintenanceAction;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.scenario.generator.Generator;
import io.minos.scenarios.scenario.generator.WireWorkload;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Hashes, the status, alarms and members, requested during the load. */
public record MaintenanceWorkload(
        int share,

        @Meaning("With `true`, the workload updates members, and adds and removes a learner that never starts.")
        boolean changeMembers,

        @Meaning("With `true`, the workload also changes that learner's URL.")
        boolean updateLearners)
        implements WireWorkload {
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
    public Generator clientGenerator(Predicate<String> supports) {
        boolean canChange = Stream.of(MaintenanceAction.MEMBER_UPDATE, F.MEMBER_ADD, F.MEMBER_PROMOTE, F.MEMBER_REMOVE)
                .allMatch(supports);
        return MaintenanceGenerator.of(prefix(), changeMembers && canChange, updateLearners);
    }

    /** Its learner would disturb a fault that changes or counts the members. */
    @Override
    public WorkloadDefinition fittedTo(Conditions conditions) {
        return conditions.faultsChangeMembers() ? new MaintenanceWorkload(share, false, updateLearners) : this;
    }

    @Override
    public Optional<String> differenceTo(WorkloadDefinition fitted) {
        return changeMembers && !((MaintenanceWorkload) fitted).changeMembers()
                ? Optional.of("The workload maintenance changes no members, since the faults may.")
                : Optional.empty();
    }

    @Override
    public KeyModel keyModel() {
        return KeyModel.REGISTERS;
    }

    @Override
    public boolean comparesHashes() {
        return true;
    }

    @Override
    public Draw huntDraw() {
        return new Draw(6, 0.25, dice -> new MaintenanceWorkload(1, dice.chance(0.5), dice.chance(0.5)));
    }
}
