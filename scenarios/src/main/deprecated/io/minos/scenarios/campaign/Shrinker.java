package io.minos.scenarios.campaign;

import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.search.ScenarioShrinker;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** @deprecated Use {@link ScenarioShrinker}. */
@Deprecated
public final class Shrinker {
    private final ScenarioShrinker shrinker;

    public record Step(String reduction, Played smallest, long plays) {}

    public Shrinker(Player player, BooleanSupplier outOfTime, Consumer<Step> progress) {
        shrinker = new ScenarioShrinker(player, outOfTime,
                step -> progress.accept(new Step(step.reduction(), step.smallest(), step.plays())));
    }

    public Played shrink(Played failing) {
        return shrinker.shrink(failing);
    }
}
