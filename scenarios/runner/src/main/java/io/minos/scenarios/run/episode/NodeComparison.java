package io.minos.scenarios.run.episode;

import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.checker.rule.durability.Convergence;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.run.recovery.FinalState;
import io.minos.scenarios.run.recovery.LastingDifference;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Compares the nodes' own copies of the workloads' keys while nothing is written. The history does not have these
 * reads, which would outweigh the load's. A lasting difference ends the faults, and the final reads then prove it.
 */
public final class NodeComparison {
    public static final Result NONE = new Result(0, "");
    private static final long REST_MILLIS = 10;

    /** @param difference is empty unless nodes have answered differently for as long as they may lag */
    public record Result(int keys, String difference) {}

    private final List<String> nodes;
    private final BiFunction<String, Operation, Optional<Answer>> ask;
    private final List<String> unsettled;
    private final Duration patience;
    private final boolean linearizable;
    private int keys;
    private String difference = "";

    NodeComparison(Scenario scenario, List<String> nodes, BiFunction<String, Operation, Optional<Answer>> ask) {
        this.nodes = nodes;
        this.ask = ask;
        linearizable = LastingDifference.isProvable(scenario);
        unsettled = new ArrayList<>(scenario.writtenPrefixes());
        patience = FinalState.ALIKE_WITHIN.plus(scenario.promises().waitBeforeFinalReads());
    }

    /** Returns whether the nodes can be compared, and have to agree under all of the scenario's faults. */
    static boolean applies(Scenario scenario, SystemUnderTest system) {
        String check = new Convergence().name();
        return system.nodes().size() > 1
                && system.answers(F.READ)
                && !system.notJudged().contains(check)
                && system.answers(new Operation.FinalRead(SystemUnderTest.OWN_PREFIX, true))
                && (scenario.checks().isEmpty() || scenario.checks().contains(check))
                && scenario.allFaults().stream()
                        .flatMap(fault -> fault.kindsToCover().stream())
                        .allMatch(kind -> scenario.promises().covers(kind.text()));
    }

    Result perform(FaultScheduler scheduler) {
        long startNanos = scheduler.nanos();
        for (Duration waited = Duration.ZERO; !unsettled.isEmpty() && waited.compareTo(patience) < 0; ) {
            scheduler.rest(waited.dividedBy(4).plusMillis(REST_MILLIS));
            if (scheduler.isStopped()) return NONE;
            waited = Duration.ofNanos(scheduler.nanos() - startNanos);
            difference = "";
            unsettled.removeIf(this::agreeOn);
            if (linearizable
                    && !difference.isEmpty()
                    && unsettled.stream().anyMatch(prefix -> LastingDifference.isShown(nodes, prefix, ask::apply))) {
                break;
            }
        }
        return new Result(unsettled.isEmpty() ? keys : 0, difference);
    }

    private boolean agreeOn(String prefix) {
        List<Set<Kv>> copies = new ArrayList<>();
        for (String node : nodes) {
            Optional<Answer> answer = ask.apply(node, new Operation.FinalRead(prefix, true));
            if (answer.isEmpty()) return false;
            copies.add(new HashSet<>(FinalState.kvs(answer.get().told())));
            if (!copies.get(0).equals(copies.get(copies.size() - 1))) {
                difference = nodes.get(0) + " and " + node + " differed on " + prefix + "*";
                return false;
            }
        }
        keys += copies.get(0).size();
        return true;
    }
}
