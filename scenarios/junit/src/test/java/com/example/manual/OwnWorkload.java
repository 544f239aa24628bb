package com.example.manual;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Event;
import io.minos.checker.workload.Choices;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.Generators;
import io.minos.checker.workload.HistoryChecker;
import io.minos.checker.workload.NondeterministicModel;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.SequentialModel;
import io.minos.checker.workload.Specification;
import io.minos.checker.workload.WorkloadDefinition;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Uses what docs/own-workloads.md, docs/reference/protocol.md and examples/ledger show. */
public record OwnWorkload(int accounts) implements CustomWorkload {
    sealed interface Request {}

    record Deposit(int amount) implements Request {}

    @CustomAction.ReadOnly
    record Balance() implements Request {}

    public OwnWorkload() {
        this(2);
    }

    @Override
    public OperationGenerator generator() {
        OperationGenerator deposits = Generators.of(OwnWorkload::deposit);
        OperationGenerator rising = Generators.stateful(
                1,
                (amount, context) -> new Deposit(amount),
                (amount, completion) -> completion.ok() ? amount + 1 : amount);
        OperationGenerator mixed = Generators.limit(100, Generators.mix(deposits, rising));
        return Generators.independent(
                accounts,
                Generators.phases(
                        Generators.until(OwnWorkload::isAnswered, deposits), Generators.reserve(1, rising, mixed)));
    }

    private static Deposit deposit(OperationGenerator.Context context) {
        return new Deposit(context.random().nextInt(10));
    }

    private static boolean isAnswered(OperationGenerator.Completion completion) {
        Action request = completion.request();
        return request != null && !completion.failed() && completion.result() != null;
    }

    @Override
    public Optional<OperationGenerator> finalGenerator() {
        return Optional.of(Generators.of(context -> new Balance()));
    }

    @Override
    public Specification specification() {
        return List.of(new Account(), new LossyAccount(), new NoOverdraft(), new Specification.BuiltIn("counter"))
                .get(0);
    }

    @Override
    public WorkloadDefinition.Draw huntDraw() {
        return new WorkloadDefinition.Draw(0.5, (Choices choices) -> new OwnWorkload(choices.between(1, 4)));
    }

    @Override
    public WorkloadDefinition smaller() {
        return new OwnWorkload(1);
    }

    @Override
    public List<String> threats() {
        return List.of("kill");
    }

    static final class Account implements SequentialModel<Integer, Request> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public Transition<Integer> apply(Integer state, Request request) {
            var after = new Transition<>(request instanceof Deposit deposit ? state + deposit.amount() : state, state);
            return new Transition<>(after.state(), after.result());
        }
    }

    static final class LossyAccount implements NondeterministicModel<Integer, Request> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public Collection<Integer> next(Integer state, Request request, JsonNode result) {
            return request instanceof Deposit deposit ? List.of(state, state + deposit.amount()) : List.of(state);
        }

        @Override
        public Optional<JsonNode> expected(Integer state, Request request) {
            return Optional.empty();
        }
    }

    static final class NoOverdraft implements HistoryChecker<Request> {
        @Override
        public List<Violation> check(List<Entry<Request>> history) {
            return history.stream()
                    .filter(entry -> entry.type() == Event.Type.OK && entry.request() instanceof Balance)
                    .filter(entry -> entry.result().asInt() < 0)
                    .map(entry -> new Violation("overdraft", entry.key(), List.of(entry.index())))
                    .toList();
        }
    }
}
