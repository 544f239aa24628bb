package io.minos.scenarios.cli.check;

import io.minos.checker.history.imported.DeclaredModel;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What a history's operations were done to, and what it promises. */
public final class SubjectOptions {
    @Option(
            names = {"--model", "-m"},
            paramLabel = "M",
            description =
                    "Model to check the history against: one of --models, the class of your own model or "
                            + "checker, or the command of a model, such as ./model.py. Not needed for runs of Minos, Maelstrom or etcd's robustness tests.")
    private @Nullable String model;

    @Option(
            names = "--initial",
            paramLabel = "VALUE",
            description = "Initial value of each object, such as 0; '[1 2]' for a set or a queue; '{x 0, y 1}' for "
                    + "the keys of transactions or the accounts of a bank.")
    private @Nullable String initial;

    @Option(
            names = {"--total", "--total-amount", "-o"},
            paramLabel = "N",
            description = "For bank: the expected sum of all balances (default: the sum of the first read).")
    private @Nullable Long total;

    @Option(
            names = {"--overdrafts", "--allow-negative-balances", "-n"},
            description = "For bank: allow negative balances.")
    private boolean overdrafts;

    @Option(
            names = "--keys",
            paramLabel = "K",
            description = "Whether values are [key value] tuples, as with jepsen.independent: auto, tuples or none "
                    + "(default: auto).")
    private Recording.Keys keys = Recording.Keys.AUTO;

    @Option(
            names = "--refused",
            split = ",",
            paramLabel = "F",
            description = "Comma-separated operations (:f) whose :fail means that the comparison failed, and so says "
                    + "something about the state (default: none for EDN and JSON, otherwise cas).")
    private @Nullable Set<String> refused;

    @Option(
            names = "--compare-as-text",
            description = "Take strings for the numbers and keywords with their text: \"3\" equals 3.")
    private boolean asText;

    /** Whether nothing was said at all. */
    boolean isEmpty() {
        return model == null
                && initial == null
                && total == null
                && !overdrafts
                && keys == Recording.Keys.AUTO
                && refused == null;
    }

    /** Returns the user's model or checker, if the model is a class or a command. */
    Optional<OwnModel> ownModel(GuaranteeOptions guarantees, JudgeOptions judge) {
        if (model == null || !OwnModel.isNamedBy(model)) return Optional.empty();
        judge.refuseEngines(model);
        refuse(
                "each option about initial values, banks, refusals or guarantees",
                initial != null || total != null || overdrafts || refused != null || !guarantees.isEmpty(),
                "built-in models",
                model);
        return Optional.of(OwnModel.named(model));
    }

    Recording.Keys keys() {
        return keys;
    }

    boolean comparesAsText() {
        return asText;
    }

    boolean namesModel() {
        return model != null;
    }

    /**
     * What was chosen, and else what the history's own run was.
     *
     * @throws ScenarioException no model was, or none that there is, or with options of another
     */
    ModelSpec spec(Optional<DeclaredModel> declared, GuaranteeOptions guarantees, JudgeOptions judge) {
        String name = model != null
                ? model
                : declared.map(DeclaredModel::model)
                        .orElseThrow(() -> new ScenarioException(
                                "--model is missing; there are " + String.join(", ", ModelSpec.names())
                                        + "; only a run of Minos, Maelstrom or etcd's robustness tests needs none"));
        if (!ModelSpec.names().contains(ModelSpec.modelOf(name))) {
            throw new ScenarioException(
                    "there is no model " + name + "; there are " + String.join(", ", ModelSpec.names()));
        }
        guarantees.refuseMoreThanLevels();
        String consistency = guarantees.consistency();
        String models = consistency != null
                ? consistency
                : declared.map(DeclaredModel::consistency).orElse(null);
        ModelSpec spec = new ModelSpec(
                name,
                initial,
                consistencyModels("--consistency-model", models),
                new NamedCheck.Terms(total, overdrafts),
                keys,
                refused);
        if (consistency != null && spec.whyNotAtLevel().isPresent()) {
            throw new ScenarioException("--consistency-model "
                    + spec.whyNotAtLevel().get().replace("not for " + spec.model(), "not for " + name));
        }
        refuse(
                total != null ? "--total" : "--overdrafts",
                (total != null || overdrafts) && !name.equals("bank"),
                "bank",
                name);
        if (initial != null && spec.initializer().isEmpty() && !spec.hasSums()) {
            throw new ScenarioException("--initial is not for " + name + ", which begins as it is");
        }
        if (!spec.isSearched()) {
            judge.refuseEngines(name);
        }
        return spec;
    }

    private static void refuse(String option, boolean wrongly, String place, String name) {
        if (wrongly) {
            throw new ScenarioException(option + " is for " + place + ", not for " + name);
        }
    }

    /** @param names separated by commas; null: none */
    public static List<ConsistencyModel> consistencyModels(String option, @Nullable String names) {
        try {
            return names == null ? List.of() : ConsistencyModel.allNamed(names);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(option + ": " + e.getMessage());
        }
    }

    /** What a person may have forgotten to say: where nothing could come first, an object may not have been new. */
    static Optional<String> hint(ModelSpec spec, Judgement judgement) {
        boolean atFirst = judgement.checks().stream()
                .flatMap(check -> check.anomalies().stream())
                .limit(1)
                .anyMatch(anomaly ->
                        anomaly.impasse() != null && anomaly.impasse().order().isEmpty());
        return atFirst && spec.initial() == null && spec.initializer().isPresent()
                ? Optional.of("if it held something at first, say what: --initial VALUE")
                : Optional.empty();
    }

    /** All that {@code --model} can be, with their operations. */
    static void list(PrintWriter out) {
        CheckRegistry.models().forEach(model -> list(out, model.name(), model.description(), model.operations()));
    }

    private static void list(PrintWriter out, String name, String description, List<String> words) {
        out.printf("  %-22s %s%n", name, description);
        words.forEach(word -> out.printf("  %-22s   %s%n", "", word));
    }
}
