package io.minos.scenarios.workload;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.Effects;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WorkloadAction;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.WorkloadDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A workload as a user writes it: clients take numbered tickets from dispensers, and no number may be given twice. */
public record TicketWorkload(int share, int dispensers) implements WorkloadDefinition {
    public TicketWorkload() {
        this(2, 2);
    }

    /** @param ticket 0 if another client was faster */
    @Action.Name("take-ticket")
    public record Take(
            String dispenser,
            String holder,
            @Answer(required = true) @Nullable Long ticket) implements WorkloadAction {
        @Override
        public Effects effects() {
            return Effects.onObjects(List.of(dispenser), Effects.Change.of(ticket == null ? null : ticket > 0));
        }

        @Override
        public Action proceed(List<Action> responses) {
            if (responses.isEmpty()) return new Read(dispenser);
            String last = ((Read) responses.get(0)).seen().value();
            long next = last == null ? 1 : Long.parseLong(last.substring(0, last.indexOf(' '))) + 1;
            if (responses.size() == 1) return new Cas(dispenser, last, next + " " + holder);
            return new Take(dispenser, holder, ((Cas) responses.get(1)).succeeded() ? next : 0);
        }
    }

    private record Customers(int dispensers, long served) implements OperationGenerator {
        @Override
        public Step next(RandomGenerator random, long nowNanos) {
            return new Step(
                    new Take("ticket/" + random.nextInt(dispensers), "c" + served, null),
                    new Customers(dispensers, served + 1));
        }
    }

    private record UniqueTickets(String name) implements Check {
        private static final AnomalyKind TWICE = new AnomalyKind(
                "duplicate-ticket",
                "Duplicate ticket",
                "two clients hold the same ticket",
                "A dispenser must give each number once.");

        @Override
        public boolean concerns(History history) {
            return !history.operations(Take.class).isEmpty();
        }

        @Override
        public CheckResult check(History history, Budget budget) {
            Ruling ruling = new Ruling(name, "Every ticket has one holder.", history);
            Map<String, Operation> first = new HashMap<>();
            for (Operation operation : history.operations(Take.class)) {
                Take take = (Take) operation.action();
                if (!operation.didChange()) continue;
                Operation other = first.putIfAbsent(take.dispenser() + " " + take.ticket(), operation);
                if (other == null) continue;
                ruling.anomaly(
                        TWICE, "Ticket " + take.ticket() + " was given twice.", take.dispenser(), other, operation);
            }
            return ruling.result(first.size() + " tickets, each with one holder");
        }
    }

    @Override
    public String prefix() {
        return "ticket/";
    }

    @Override
    public List<String> asks() {
        return List.of(F.READ, F.CAS);
    }

    @Override
    public List<Class<? extends WorkloadAction>> operations() {
        return List.of(Take.class);
    }

    @Override
    public OperationGenerator generator(Predicate<String> supports) {
        return new Customers(dispensers, 0);
    }

    @Override
    public List<OwnCheck> checks() {
        return List.of(new OwnCheck(new UniqueTickets(kind()), kind()));
    }
}
