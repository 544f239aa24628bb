package io.minos.scenarios.draw;

import io.minos.scenarios.scenario.ApiWorkload;
import io.minos.scenarios.scenario.AuthWorkload;
import io.minos.scenarios.scenario.ElectionWorkload;
import io.minos.scenarios.scenario.KubernetesWorkload;
import io.minos.scenarios.scenario.LockServiceWorkload;
import io.minos.scenarios.scenario.MaintenanceWorkload;
import io.minos.scenarios.scenario.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Draws a subset of the workloads, each with a subset of its shapes of request. */
final class WorkloadDraw {
    /** @param chance with which a scenario has the workload */
    private record Recipe(double chance, Function<Dice, Workload> draw) {}

    /** More would leave each workload too few operations in a short run. */
    private static final int SHARING_MAX = 6;
    private static final Set<String> NEED_MANY_OPERATIONS = Set.of("lease", "lock", "lock-service", "election", "auth");

    private static final List<Recipe> RECIPES = List.of(
            new Recipe(0.75, dice -> new Workload.Register(dice.between(2, 5), dice.between(1, 6),
                    (int) dice.scaled(40, 120), dice.oneOf(0, 0, 0, 1_024, 8_192), 3)),
            new Recipe(0.6, dice -> new ApiWorkload(dice.between(2, 6), dice.between(2, 16), dice.chance(0.15),
                    dice.chance(0.4), false)),
            new Recipe(0.35, dice -> new Workload.Set(dice.between(1, 3), (int) dice.scaled(50, 300))),
            new Recipe(0.3, dice -> new Workload.Txn(dice.between(1, 3), dice.between(1, 4), dice.between(2, 4),
                    (int) dice.scaled(20, 60))),
            new Recipe(0.45, dice -> new Workload.Lease(dice.between(2, 4), dice.between(3, 10),
                    dice.oneOf(2, 2, 2, 3, 5), dice.between(1, 4), (int) dice.scaled(15, 80))),
            new Recipe(0.25, dice -> new MaintenanceWorkload(1, dice.chance(0.5), dice.chance(0.5))),
            new Recipe(0.3, dice -> new AuthWorkload(dice.between(3, 6), dice.between(2, 4), dice.between(2, 4),
                    dice.between(3, 8), dice.oneOf(1, 2, 5, 10), dice.chance(0.4))),
            new Recipe(0.15, dice -> new KubernetesWorkload(dice.between(2, 5), dice.between(2, 16),
                    dice.between(1, 4), dice.oneOf(0, 50, 200))),
            new Recipe(0.1, dice -> new Workload.Lock(2, dice.between(1, 2), dice.between(2, 4), 2,
                    dice.oneOf(0, 0, 10), false)),
            new Recipe(0.1, dice -> new LockServiceWorkload(2, dice.between(2, 3), 2)),
            new Recipe(0.1, dice -> new ElectionWorkload(2, dice.between(2, 3), 2)),
            new Recipe(0.06, dice -> new Workload.Bank(3, dice.between(3, 8), 10, 5, 200)),
            new Recipe(0.06, dice -> new Workload.ListAppend(3, dice.between(2, 6), dice.between(2, 6), 60)),
            new Recipe(0.05, dice -> new Workload.Counter(3, 200)),
            new Recipe(0.05, dice -> new Workload.LongFork(3, dice.between(2, 4))),
            new Recipe(0.8, dice -> new Workload.Readers(dice.oneOf(20, 40, 80))),
            new Recipe(0.35, dice -> new Workload.Sessions(dice.between(2, 4), dice.oneOf(10, 20))),
            new Recipe(0.75, WorkloadDraw::watch));

    private WorkloadDraw() {}

    /**
     * @param allowed the kinds that the store supports, of which at least one takes a share of the load
     * @param always the kinds that are drawn whenever they are allowed
     */
    static List<Workload> of(Dice dice, Set<String> allowed, Set<String> always) {
        List<Workload> drawn;
        long sharing;
        do {
            drawn = new ArrayList<>();
            for (Recipe recipe : RECIPES) {
                Workload workload = recipe.draw().apply(dice);
                if ((dice.chance(recipe.chance()) || always.contains(workload.kind())) && allowed.contains(workload.kind())) {
                    drawn.add(workload instanceof Workload.Watch watch && always.contains(watch.kind()) ? widened(watch) : workload);
                }
            }
            sharing = drawn.stream().filter(Workload.Operating.class::isInstance).count();
        } while (sharing == 0 || sharing > SHARING_MAX);
        if (drawn.stream().noneMatch(Workload.Register.class::isInstance)) {
            drawn.removeIf(Workload.Readers.class::isInstance);
        }
        if (drawn.stream().noneMatch(Workload::isWatchable)) {
            drawn.removeIf(Workload.Watch.class::isInstance);
        }
        return drawn;
    }

    /** Leaves out the kinds whose checks end UNKNOWN unless many operations succeed. */
    static Set<String> forLightLoad(Set<String> kinds) {
        return kinds.stream().filter(kind -> !NEED_MANY_OPERATIONS.contains(kind)).collect(Collectors.toSet());
    }

    private static Workload watch(Dice dice) {
        int streams = dice.between(3, 8);
        int perStream = dice.oneOf(1, 2, 4);
        return new Workload.Watch(streams, dice.between(1, streams - 1), Duration.ofMillis(dice.scaled(300, 3_000)),
                dice.chance(0.4), dice.chance(0.6), perStream, dice.chance(0.4) ? 1 : 0,
                perStream > 1 && dice.chance(0.2));
    }

    /** A store that manages few runs cannot afford to leave out the requests that need each other to show anything. */
    private static Workload widened(Workload.Watch watch) {
        return new Workload.Watch(watch.streams(), Math.max(watch.old(), watch.streams() / 2), watch.restartEvery(), true, true,
                watch.perStream(), watch.slow(), watch.negative());
    }

    /** Returns how many clients the workloads keep waiting, which send nothing meanwhile. */
    static int waitingClients(List<Workload> workloads) {
        return workloads.stream().mapToInt(workload -> workload instanceof LockServiceWorkload lock ? lock.contenders()
                : workload instanceof ElectionWorkload election ? election.candidates() : 0).sum();
    }
}
