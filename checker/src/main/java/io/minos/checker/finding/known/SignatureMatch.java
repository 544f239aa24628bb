package io.minos.checker.finding.known;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.profile.BugSignature;
import io.minos.checker.check.profile.BugSignature.OperationRule;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.OlderAnomalies;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Crash;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.NodeExcerpt;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides whether an anomaly has the signature of a known bug. */
final class SignatureMatch {
    /** Of a counterexample that was not shrunk, only so many last operations are tried. */
    private static final int OPERATIONS_MAX = 100;

    private SignatureMatch() {}

    static boolean fits(BugSignature signature, Anomaly anomaly, Supplier<History> history) {
        return (signature.variant().isEmpty() || signature.variant().equals(anomaly.variant()))
                && (!signature.isOfCrash() || hasCrash(signature, OlderAnomalies.typed(anomaly)))
                && signature.words().stream()
                        .allMatch(words ->
                                words.isSurelyIn(anomaly.summary() + "\n" + String.join("\n", anomaly.steps())))
                && (signature.operations().isEmpty()
                        || assign(
                                signature.operations(),
                                anomaly.operations().stream()
                                        .skip(Math.max(0, anomaly.operations().size() - OPERATIONS_MAX))
                                        .map(history.get()::operation)
                                        .flatMap(Optional::stream)
                                        .toList(),
                                anomaly.impossible(),
                                Map.of()));
    }

    private static boolean hasCrash(BugSignature signature, Anomaly anomaly) {
        Crash crash = anomaly.crash();
        NodeExcerpt log = anomaly.excerpt();
        return crash != null
                && log != null
                && signature.message().stream()
                        .allMatch(one -> one.isSurelyIn(crash.message()) || one.isSurelyIn(log.quoted()))
                && signature.frame().stream().allMatch(one -> one.isSurelyIn(crash.frame()))
                && signature.logged().stream()
                        .allMatch(one -> log.lines().stream().anyMatch(one::isSurelyIn));
    }

    /** @param bound the texts for which the earlier rules' variables stand */
    private static boolean assign(
            List<OperationRule> rules,
            List<Operation> operations,
            @Nullable Impossible wrong,
            Map<String, String> bound) {
        return rules.isEmpty()
                || operations.stream().anyMatch(operation -> {
                    Map<String, String> variables = new HashMap<>(bound);
                    boolean isCulprit = wrong != null && wrong.operation() == operation.index();
                    return rules.get(0).culprit().orElse(isCulprit) == isCulprit
                            && fits(rules.get(0), operation, variables)
                            && assign(
                                    rules.subList(1, rules.size()),
                                    operations.stream()
                                            .filter(other -> other.index() != operation.index())
                                            .toList(),
                                    wrong,
                                    variables);
                });
    }

    private static boolean fits(OperationRule rule, Operation operation, Map<String, String> variables) {
        if (!(rule.f().isEmpty() || rule.f().contains(operation.f()))
                || !(rule.outcome().isEmpty()
                        || rule.outcome().equalsIgnoreCase(operation.outcome().name()))
                || !(rule.error().isEmpty() || rule.error().equals(operation.error()))) {
            return false;
        }
        JsonNode value = Objects.requireNonNull(new Event(
                        0,
                        0,
                        operation.process(),
                        null,
                        operation.outcome(),
                        operation.f(),
                        operation.action(),
                        null,
                        null)
                .value());
        return rule.value().entrySet().stream().allMatch(field -> {
            JsonNode found = value.at("/" + field.getKey().replace('.', '/'));
            String text = found.isContainerNode() ? found.toString() : found.asText("");
            String wanted = field.getValue();
            return text.equals(wanted.startsWith("$") ? variables.computeIfAbsent(wanted, any -> text) : wanted);
        });
    }
}
