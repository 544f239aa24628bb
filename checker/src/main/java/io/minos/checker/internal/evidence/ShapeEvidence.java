package io.minos.checker.internal.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import io.minos.checker.internal.shape.Shapes;
import io.minos.checker.internal.shape.ShapesFound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Counts the shapes that the store acknowledged. A store that rejects every write of some form has hidden that form
 * from the checks, and gets no pass. A shape that merely did not occur is named beside the verdict.
 */
public final class ShapeEvidence {
    /** The field of the run event with the shapes that the workloads draw. */
    public static final String DRAWN = "shapes";
    /** The fact of the check that names those of which no write succeeded. */
    public static final String UNREACHED = "unreachedShapes";

    private static final int REJECTIONS_MIN = 3;
    /** A run has about a hundred forms, each of which may fail throughout by chance. */
    private static final double CHANCE_MAX = 1e-5;

    private final Map<ShapesFound.Form, List<Operation>> failures = new LinkedHashMap<>();
    private final Set<ShapesFound.Form> acknowledged = new HashSet<>();
    /** The failed writes between two successful writes on their node, which no outage explains. */
    private final Set<Long> isolated = new HashSet<>();
    private final List<Operation> writes;

    private ShapeEvidence(History history) {
        writes = history.operations().stream().filter(one -> one.ok() && !(one.action() instanceof LeaseAction)
                ? one.effects().mayChange() : !one.action().readOnly()).toList();
        var found = new ShapesFound();
        Map<String, List<Operation>> byNode = new HashMap<>();
        for (Operation write : writes) {
            for (ShapesFound.Form form : found.in(write.action())) {
                if (write.ok()) acknowledged.add(form);
                else failures.computeIfAbsent(form, absent -> new ArrayList<>()).add(write);
            }
            List<Operation> ofNode = byNode.computeIfAbsent(String.valueOf(write.node()), absent -> new ArrayList<>());
            int last = ofNode.size() - 1;
            if (write.ok() && last > 0 && !ofNode.get(last).ok() && ofNode.get(last - 1).ok()) {
                isolated.add(ofNode.get(last).index());
            }
            ofNode.add(write);
        }
    }

    static void check(History history, Ruling ruling) {
        List<String> words = history.run().path(DRAWN).valueStream().map(JsonNode::asText).toList();
        if (!words.isEmpty()) new ShapeEvidence(history).rule(Shapes.of(words), ruling);
    }

    private void rule(Shapes drawn, Ruling ruling) {
        Shapes reached = acknowledged.stream().map(ShapesFound.Form::shapes).reduce(Shapes.NONE, Shapes::or);
        List<String> unreached = reached.missingOf(drawn);
        if (!unreached.isEmpty()) ruling.fact(UNREACHED, String.join(", ", unreached));
        Map<String, List<Operation>> rejected = new TreeMap<>();
        failures.forEach((form, failed) -> {
            if (acknowledged.contains(form) || form.shapes().and(drawn).equals(Shapes.NONE)) return;
            // All sizes above the largest acknowledged one are a single form.
            for (String name : form.name().isEmpty() ? reached.missingOf(form.shapes()) : List.of(form.name())) {
                rejected.computeIfAbsent(name, absent -> new ArrayList<>()).addAll(failed);
            }
        });
        Map<String, Double> rates = failureRates(rejected.values().stream().flatMap(List::stream)
                .map(Operation::index).collect(Collectors.toSet()));
        rejected.forEach((name, failed) -> {
            List<Operation> alone = failed.stream().filter(write -> isolated.contains(write.index())).toList();
            double chance = alone.stream().mapToDouble(write -> rates.getOrDefault(write.f(), 1.0)).reduce(1, (a, b) -> a * b);
            if (alone.size() >= REJECTIONS_MIN && chance < CHANCE_MAX) {
                ruling.doubt("none of " + failed.size() + " writes with " + name + " succeeded, although other writes"
                        + " did (#" + alone.get(0).index() + ": " + alone.get(0).errorInWords() + "); if the store need"
                        + " not take them, change its accepts or the scenario's shapes");
            }
        });
    }

    /** Estimates from the other writes, by Laplace's rule, how often each kind of write fails. */
    private Map<String, Double> failureRates(Set<Long> suspects) {
        return writes.stream().filter(write -> !suspects.contains(write.index()))
                .collect(Collectors.groupingBy(Operation::f, Collectors.collectingAndThen(
                        Collectors.summarizingInt(write -> write.ok() ? 0 : 1),
                        failed -> (failed.getSum() + 1.0) / (failed.getCount() + 2))));
    }
}
