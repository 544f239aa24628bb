package io.minos.checker.rule.weak;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Checks the whole history, with its reads at replicas, at the levels that the store guarantees for these reads.
 *
 * @param checks returns the checks of consistency that apply under some guarantees
 */
public record ReplicaReads(Function<Guarantees, List<Check>> checks) implements Check {
    public static final String NAME = "replica-reads";

    private static final int READS_MIN = 10;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return Guarantees.of(history).replicas().isPresent();
    }

    @Override
    public boolean modelsLosses() {
        return true;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        var ruling = new Ruling(NAME, "Reads at replicas have the levels that are guaranteed for them.", history);
        Guarantees stated = Guarantees.of(history);
        Guarantees levels = stated.replicas()
                .map(own -> stated.at(own.reads(), own.isolation()))
                .orElse(stated)
                .withReplicas(Optional.empty());
        long reads =
                history.operations().stream().filter(Operation::isReplicaRead).count();
        if (reads < READS_MIN) {
            ruling.tooLittleLoad("replicas served " + Quantity.of(reads, "read") + ", and a pass needs " + READS_MIN);
        }
        History whole = history.with(
                history.events().stream().map(event -> stating(levels, event)).toList());
        List<Check> applying = checks.apply(levels).stream()
                .filter(check -> reads > 0 && (levels.durable() || check.modelsLosses()) && check.concerns(whole))
                .toList();
        if (reads > 0 && applying.isEmpty()) {
            ruling.doubt("no check applies to the workloads at the replicas' levels");
        }
        for (int i = 0; i < applying.size(); i++) {
            include(applying.get(i).check(whole, budget.share(i + 1 == applying.size() ? 1 : 2)), ruling);
        }
        return ruling.result(
                Quantity.of(reads, "read") + " at replicas, " + levels.reads() + " and " + levels.isolation() + ", by "
                        + applying.stream().map(Check::name).collect(Collectors.joining(", ")));
    }

    private static void include(CheckResult result, Ruling ruling) {
        ruling.include(result);
        if (result.verdict() == Verdict.UNKNOWN) {
            ruling.doubt(result.check() + ": " + result.reason());
        } else if (result.proved()) {
            ruling.proved();
        } else {
            ruling.noAnomalyFound();
        }
    }

    private static Event stating(Guarantees levels, Event event) {
        if (!event.f().equals(F.RUN) || !(event.value() instanceof ObjectNode run)) {
            return event;
        }
        ObjectNode copy = run.deepCopy();
        levels.writeTo(copy);
        return new Event(
                event.index(), event.timeNanos(), event.process(), null, event.type(), F.RUN, copy, null, null);
    }
}
