package io.minos.checker.judge;

import io.minos.checker.check.Check;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.HistoryFile;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Refusals;
import io.minos.checker.linear.Crew;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.justintime.JustInTime;
import io.minos.checker.linear.zones.UniqueValues;
import io.minos.checker.model.Phenomenon;
import io.minos.checker.model.named.Models;
import io.minos.checker.model.named.NamedModel;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.registry.ModelDefinition;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.rule.ledger.RecordedLedgerCheck;
import io.minos.checker.rule.linear.ObjectOrders;
import io.minos.checker.rule.response.RecordedCheck;
import io.minos.checker.rule.weak.SequentialRegisters;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Linearization;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How to judge a recorded history: the model, and what the history does not say of itself. Every model that has a name
 * is judged through {@link #check}, so the rules that they share hold for all of them.
 *
 * @param model one of {@link #names()}, or a Maelstrom workload
 * @param initial what each object held at first, in EDN; null: nothing
 * @param consistency what transactions must satisfy, all of it
 * @param refused the operations whose failure is an answer; null: as the format has it
 */
public record ModelSpec(
        String model,
        @Nullable String initial,
        List<ConsistencyModel> consistency,
        NamedCheck.Terms terms,
        Recording.Keys keys,
        @Nullable Set<String> refused) {
    /** The names of elle-cli's earlier releases. Its later ones have Minos's names. */
    private static final Map<String, String> OF_ELLE_CLI = Map.of(
            "elle-list-append",
            "list-append",
            "elle-rw-register",
            "rw-register",
            "jepsen-bank",
            "bank",
            "jepsen-counter",
            "counter",
            "jepsen-long-fork",
            "long-fork",
            "jepsen-set",
            "set",
            "jepsen-set-full",
            "set-full",
            "knossos-register",
            "register",
            "knossos-cas-register",
            "cas-register",
            "knossos-mutex",
            "ownerless-mutex");

    public ModelSpec {
        model = modelOf(model);
        consistency = consistency.isEmpty() ? List.of(ConsistencyModel.STRICT_SERIALIZABLE) : List.copyOf(consistency);
    }

    /** Returns a model with the defaults of {@code minos check}. */
    public static ModelSpec of(String model) {
        return new ModelSpec(model, null, List.of(), NamedCheck.Terms.NONE, Recording.Keys.AUTO, null);
    }

    /**
     * Judges a history file on the caller's thread.
     *
     * @param time after which the verdict is UNKNOWN
     * @throws HarnessFailure one line, if the file cannot be read or has an operation that the model does not know
     */
    public Judgement judge(Path file, Duration time) {
        Recording prepared = prepare(HistoryFile.read(file, null));
        return new Judge(Runnable::run, time).judge(prepared.history(Map.of()), List.of(check(prepared)));
    }

    /** Returns the model that judges a Maelstrom workload or a model of elle-cli; any other name is its own. */
    public static String modelOf(String name) {
        return CheckRegistry.model(OF_ELLE_CLI.getOrDefault(name, name))
                .map(ModelDefinition::name)
                .orElse(name);
    }

    public static List<String> names() {
        return CheckRegistry.models().stream().map(ModelDefinition::name).toList();
    }

    /** Returns whether transactions are judged by their dependencies, against {@link #consistency}. */
    public boolean hasConsistencyModels() {
        return decidesBy(ModelDefinition.Method.DEPENDENCIES);
    }

    /** Returns whether an engine searches for a linearization. */
    public boolean isSearched() {
        return !hasConsistencyModels()
                && !decidesBy(ModelDefinition.Method.INVARIANT)
                && !decidesBy(ModelDefinition.Method.CERTIFICATE);
    }

    /** Returns whether the model is a counter or a bank, whose reads are sums. */
    public boolean hasSums() {
        return model.equals("counter") || model.equals("bank");
    }

    /** Returns why the model cannot be checked at {@link #consistency}; empty if it can. */
    public Optional<String> whyNotAtLevel() {
        if (hasConsistencyModels()
                || isSequentialRegister()
                || (!decidesBy(ModelDefinition.Method.INVARIANT)
                        && consistency.equals(List.of(ConsistencyModel.STRICT_SERIALIZABLE)))) {
            return Optional.empty();
        }
        if (hasSums()) {
            return strongest()
                            .filter(level -> level.forbids(Phenomenon.LOST_UPDATE))
                            .isPresent()
                    ? Optional.empty()
                    : Optional.of("of a " + model + " must be one level that loses no updates, such as linearizable, "
                            + "sequential, serializable or snapshot-isolation");
        }
        return Optional.of(
                isRegister()
                        ? "of a " + model + " must be linearizable or sequential"
                        : "is for list-append, rw-register, bank, counter, register and cas-register, not for "
                                + model);
    }

    private Optional<ConsistencyModel> strongest() {
        return consistency.stream()
                .filter(level -> consistency.stream().allMatch(level::contains))
                .findFirst();
    }

    private boolean isRegister() {
        return model.equals("register") || model.equals("cas-register");
    }

    private boolean isSequentialRegister() {
        return isRegister() && consistency.equals(List.of(ConsistencyModel.STRONG_SESSION_SERIALIZABLE));
    }

    private boolean decidesBy(ModelDefinition.Method method) {
        return CheckRegistry.model(model)
                .filter(definition -> definition.method() == method)
                .isPresent();
    }

    /** Returns the operation that gives an object its initial value; empty: the model takes none. */
    public Optional<String> initializer() {
        if (model.equals("rw-register")) return Optional.of("txn");
        return isSearched() ? Optional.ofNullable(Models.named(model).puts()) : Optional.empty();
    }

    /** Returns the operations that the model judges: with their keys, and after those that write the initial value. */
    public Recording prepare(Recording whole) {
        boolean transactions = hasConsistencyModels() || model.equals("multi-register");
        Recording part = whole.format() == Format.MINOS
                ? whole.part(transactions)
                : quotedScalars(whole).apart();
        part = byObject(part.withFinalReads());
        if (transactions) part = part.asTransactions();
        if (initial != null && !hasSums()) {
            part = part.beginningWith(initial, initializer().orElseThrow());
        }
        return part.withValuesAsTexts(model);
    }

    /** Returns a text that the file has both as a string and otherwise, where {@link #prepare} tells them apart. */
    public Optional<String> ambiguousScalar(Recording whole) {
        return whole.format() == Format.MINOS
                ? Optional.empty()
                : quotedScalars(whole).example();
    }

    private QuotedScalars quotedScalars(Recording whole) {
        return new QuotedScalars(
                whole,
                model,
                () -> byObject(whole.withFinalReads()).operations().stream()
                        .limit(1)
                        .anyMatch(first -> !Objects.equals(
                                first.key(), whole.operations().get(0).key())));
    }

    private Recording byObject(Recording recording) {
        return model.equals("sequential") ? recording : recording.by(keys, model);
    }

    /** The same as the other {@code check}, with the default engine on the caller's thread. */
    public Check check(Recording prepared) {
        return check(prepared, new UniqueValues(JustInTime.both()), Optional.empty(), Crew.ALONE);
    }

    /** @throws HarnessFailure one line with the place of a request that the model does not know */
    public Check check(Recording prepared, Engine engine, Optional<Engine> second, Crew crew) {
        ModelDefinition definition = CheckRegistry.model(model)
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no model " + model + "; there are " + String.join(", ", names())));
        var settings = new ModelDefinition.Settings(consistency, terms, refusals(prepared), engine, second, crew);
        try {
            return new RecordedCheck(
                    prepared,
                    model.equals("set"),
                    recording -> atLevel(definition.factory().apply(recording, settings), recording));
        } catch (HarnessFailure e) {
            if (e.getCause() == null) throw e;
            throw new HarnessFailure(
                    e.getMessage() + " The model " + model + " reads: " + String.join("; ", definition.operations())
                            + ".",
                    e);
        }
    }

    private Check atLevel(Check check, Recording recording) {
        if (isSequentialRegister()) {
            return new SequentialRegisters(check, recording, Models.named(model).spans(recording, refusals(recording)));
        }
        return !hasSums()
                ? check
                : new RecordedLedgerCheck(
                        check,
                        recording,
                        strongest().orElse(consistency.get(0)),
                        initial == null ? null : Recording.initialValue(initial),
                        terms.overdrafts(),
                        refused != null && refused.contains("transfer"));
    }

    private Refusals refusals(Recording recording) {
        return refused == null ? Refusals.byDefault(recording.format()) : Refusals.of(refused);
    }

    /** Returns orders of the objects to draw in a timeline, as far as a short search finds them. */
    public List<Linearization> orders(Recording prepared) {
        try {
            return isSearched() && !isSequentialRegister() ? orders(Models.named(model), prepared) : List.of();
        } catch (HarnessFailure malformedResponse) {
            return List.of(); // the check reports it
        }
    }

    private <S, A> List<Linearization> orders(NamedModel<S, A> named, Recording recording) {
        return ObjectOrders.of(named, named.spans(recording, refusals(recording)));
    }
}
