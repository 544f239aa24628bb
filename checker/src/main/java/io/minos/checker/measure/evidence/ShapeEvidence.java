package io.minos.checker.measure.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import io.minos.checker.workload.shape.Shapes;
import io.minos.checker.workload.shape.ShapesFound;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Counts the shapes that the store acknowledged. A store that rejects every write of some form has hidden that form
 * from the checks, and gets no pass. A shape that merely did not occur is named beside the verdict.
 */
public final class ShapeEvidence {
    /** The fact of the check that names those of which no write succeeded. */
    public static final String UNREACHED = "unreachedShapes";

    private static final int REJECTIONS_MIN = 3;
    /** A run has a few hundred forms, each of which may fail throughout by chance. */
    private static final double CHANCE_MAX = 1e-5;

    // An instance counts one kind of request, since a store may take in a message what it rejects in a register.
    private final Map<ShapesFound.Form, List<Operation>> failures = new LinkedHashMap<>();
    private final Set<ShapesFound.Form> acknowledged = new HashSet<>();
    private long succeeded;
    private long failed;

    private ShapeEvidence() {}

    static void check(History history, Ruling ruling) {
        Shapes drawn = Shapes.of(history.run()
                .path(Shapes.DRAWN)
                .valueStream()
                .map(JsonNode::asText)
                .toList());
        if (drawn.equals(Shapes.NONE)) return;
        List<Operation> writes =
                history.operations().stream().filter(ShapeEvidence::isWrite).toList();
        var found = new ShapesFound();
        Map<String, ShapeEvidence> byKind = new TreeMap<>();
        for (Operation write : writes) {
            byKind.computeIfAbsent(write.f(), absent -> new ShapeEvidence()).add(write, found.in(write.action()));
        }
        List<String> unreached = byKind.values().stream()
                .map(ShapeEvidence::reached)
                .reduce(Shapes.NONE, Shapes::or)
                .missingOf(drawn);
        if (!unreached.isEmpty()) ruling.fact(UNREACHED, String.join(", ", unreached));
        Set<Long> isolated = isolatedFailures(writes);
        byKind.values().forEach(kind -> kind.rule(drawn, isolated, ruling));
    }

    /** A failed comparison and the end of a lease say nothing about the arguments. */
    private static boolean isWrite(Operation request) {
        return request.ok() && !(request.action() instanceof LeaseAction)
                ? request.effects().mayChange()
                : !request.action().readOnly() && !Leases.NO_LEASE.equals(request.error());
    }

    /** Returns the failed writes between two successful writes on their node, which no outage explains. */
    private static Set<Long> isolatedFailures(List<Operation> writes) {
        return writes.stream().collect(Collectors.groupingBy(write -> String.valueOf(write.node()))).values().stream()
                .flatMap(ofNode -> IntStream.range(1, ofNode.size() - 1)
                        .filter(i -> ofNode.get(i - 1).ok()
                                && !ofNode.get(i).ok()
                                && ofNode.get(i + 1).ok())
                        .mapToObj(i -> ofNode.get(i).index()))
                .collect(Collectors.toSet());
    }

    private void add(Operation write, Set<ShapesFound.Form> forms) {
        if (write.ok()) {
            succeeded++;
            acknowledged.addAll(forms);
        } else {
            failed++;
            forms.forEach(form ->
                    failures.computeIfAbsent(form, absent -> new ArrayList<>()).add(write));
        }
    }

    private Shapes reached() {
        return acknowledged.stream().map(ShapesFound.Form::shapes).reduce(Shapes.NONE, Shapes::or);
    }

    private void rule(Shapes drawn, Set<Long> isolated, Ruling ruling) {
        if (succeeded == 0) return; // Then no form is to blame, and the lack of answers is reported as such.
        Shapes reached = reached();
        Map<String, List<Operation>> rejected = new TreeMap<>();
        failures.forEach((form, requests) -> {
            if (acknowledged.contains(form) || form.shapes().and(drawn).equals(Shapes.NONE)) return;
            // All sizes above the largest acknowledged one are a single form.
            for (String name : form.name().isEmpty() ? reached.missingOf(form.shapes()) : List.of(form.name())) {
                rejected.computeIfAbsent(name, absent -> new ArrayList<>()).addAll(requests);
            }
        });
        rejected.forEach((name, requests) -> {
            // Laplace's rule estimates from the other requests how often this kind fails.
            long others = Math.max(0, failed - requests.size());
            double rate = (others + 1.0) / (others + succeeded + 2);
            List<Operation> alone = requests.stream()
                    .filter(write -> isolated.contains(write.index()))
                    .toList();
            if (alone.size() >= REJECTIONS_MIN && Math.pow(rate, alone.size()) < CHANCE_MAX) {
                Operation first = alone.get(0);
                ruling.doubt("none of " + requests.size() + " " + first.f() + " requests with " + name + " succeeded,"
                        + " although others did (#" + first.index() + ": " + first.errorInWords() + "); if the store"
                        + " need not take them, change its accepts or the scenario's shapes");
            }
        });
    }
}
