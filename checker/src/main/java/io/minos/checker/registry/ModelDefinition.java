package io.minos.checker.registry;

import io.minos.checker.check.Check;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Refusals;
import io.minos.checker.history.imported.Transactions;
import io.minos.checker.history.imported.etcd.EtcdReport;
import io.minos.checker.linear.Crew;
import io.minos.checker.linear.Engine;
import io.minos.checker.model.named.NamedModel;
import io.minos.checker.rule.etcd.imported.EtcdModelCheck;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.rule.linear.ModelCheck;
import io.minos.checker.rule.txn.TxnsCheck;
import io.minos.checker.txn.ConsistencyModel;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * An entry of the {@link CheckRegistry} for operations in Jepsen's terms: what {@code check --model} names, and what a
 * Maelstrom workload is judged by.
 *
 * @param operations the operations that it knows, one a line
 * @param factory throws a {@code HarnessFailure} for an operation that the model does not know
 */
public record ModelDefinition(
        String name,
        String description,
        List<String> operations,
        Method method,
        BiFunction<Recording, Settings, Check> factory) {
    /** How a model decides, and thus which settings matter. */
    public enum Method {
        /** An engine searches for a linearization. */
        SEARCH,
        /** The search of runs looks for a certificate. */
        CERTIFICATE,
        /** The dependencies between transactions are held against consistency models. */
        DEPENDENCIES,
        /** An invariant is checked. */
        INVARIANT
    }

    /**
     * What a history does not say of itself, and how to search it.
     *
     * @param second an engine that must agree with the first
     */
    public record Settings(
            List<ConsistencyModel> consistency,
            NamedCheck.Terms terms,
            Refusals refusals,
            Engine engine,
            Optional<Engine> second,
            Crew crew) {}

    public ModelDefinition {
        operations = List.copyOf(operations);
    }

    static <S, A> ModelDefinition searching(NamedModel<S, A> model) {
        return new ModelDefinition(
                model.name(),
                model.description(),
                model.words(),
                Method.SEARCH,
                (recording, settings) -> new ModelCheck<>(
                        model,
                        model.spans(recording, settings.refusals()),
                        settings.engine(),
                        settings.second(),
                        settings.crew()));
    }

    static ModelDefinition ofCertificate() {
        return new ModelDefinition(
                EtcdReport.MODEL,
                EtcdModelCheck.DESCRIPTION,
                EtcdModelCheck.OPERATIONS,
                Method.CERTIFICATE,
                (recording, settings) -> new EtcdModelCheck(recording));
    }

    static ModelDefinition ofTransactions(String name, String objects, Transactions.Kind kind, String operation) {
        return new ModelDefinition(
                name,
                "transactions over " + objects + ", checked by their dependency graph",
                List.of(operation),
                Method.DEPENDENCIES,
                (recording, settings) -> new TxnsCheck(name, recording, kind, settings.consistency()));
    }

    static ModelDefinition ofInvariant(NamedCheck check) {
        return new ModelDefinition(
                check.name(),
                check.description(),
                check.words(),
                Method.INVARIANT,
                (recording, settings) -> check.of(recording, settings.terms()));
    }
}
