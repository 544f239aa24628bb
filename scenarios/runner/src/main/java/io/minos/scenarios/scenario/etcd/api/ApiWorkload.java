package io.minos.scenarios.scenario.etcd.api;

import io.minos.checker.history.ApiCall;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.WorkloadBounds;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.scenario.generator.Generator;
import io.minos.scenarios.scenario.generator.WireWorkload;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Any request that etcd's schema allows, on a few keys that live for the whole run. */
public record ApiWorkload(
        int share,

        @Meaning(max = 64, value = "The requests use this many keys, which last for the whole run.")
        int keys,

        @Meaning("With `true`, some values are just below etcd's limit of 1.5 MiB.")
        boolean largeValues,

        @Meaning("With `true`, a transaction that writes may also read at a revision.")
        boolean revisionsInWrites,

        @Meaning("With `true`, a transaction may put and delete one key, which the API forbids. This can crash every"
                + " etcd member.")
        boolean putAndDelete)
        implements WireWorkload {
    public ApiWorkload {
        WorkloadBounds.positive("share", share);
        WorkloadBounds.txnKeys("keys", keys, 1);
    }

    public ApiWorkload() {
        this(4, 10, false, true, false);
    }

    @Override
    public List<String> asks() {
        return ApiCall.NAMES;
    }

    @Override
    public String prefix() {
        return RequestDraw.LAST_SPACE;
    }

    @Override
    public Generator clientGenerator(Predicate<String> supports) {
        return ApiGenerator.of(new ApiGenerator.Options(keys, largeValues, revisionsInWrites, putAndDelete));
    }

    @Override
    public WorkloadDefinition smaller() {
        return keys == 1 ? this : new ApiWorkload(share, keys / 2, largeValues, revisionsInWrites, putAndDelete);
    }

    @Override
    public List<String> keySpaces() {
        return List.of(prefix());
    }

    @Override
    public Set<Trait> traits() {
        return largeValues ? Set.of(Trait.LARGE_VALUES) : Set.of();
    }

    @Override
    public Draw huntDraw() {
        return new Draw(
                2,
                0.6,
                dice -> new ApiWorkload(
                        dice.between(2, 6), (int) dice.scaled(2, 64), dice.chance(0.15), dice.chance(0.4), false));
    }

    @Override
    public Draw simulationDraw() {
        return new Draw(0.4, dice -> new ApiWorkload(dice.between(1, 4), dice.between(2, 16), false, true, false));
    }
}
