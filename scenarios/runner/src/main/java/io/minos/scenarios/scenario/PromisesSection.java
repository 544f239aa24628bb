package io.minos.scenarios.scenario;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Guarantees.Coverage;
import io.minos.checker.check.Guarantees.Damage;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.internal.ConfiguredFile;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes the {@code promises} of a scenario file. */
final class PromisesSection {
    private static final String READS = "reads";
    private static final String ISOLATION = "isolation";
    private static final String DURABLE = "durable";
    private static final String LOST_UNDER = "lostUnder";
    private static final String FAULTS = "faults";
    private static final String EXCEPT = "except";
    private static final String SETTLE = "settle";
    private static final String DETECTS = "detects";
    private static final String SURVIVES = "survives";
    private static final String REPLICAS = "replicas";
    private static final List<String> DAMAGING = Stream.of(FaultKind.values())
            .filter(kind -> kind.parameters().stream().anyMatch(parameter -> parameter.name().equals("files")))
            .map(FaultKind::text).sorted().toList();
    private static final Duration SETTLE_MAX = Duration.ofHours(1);

    private PromisesSection() {}

    static Guarantees read(Fields top) {
        if (!top.has(Guarantees.FIELD)) return Guarantees.UNSTATED;
        Fields fields = top.mapping(Guarantees.FIELD,
                List.of(READS, ISOLATION, DURABLE, LOST_UNDER, FAULTS, EXCEPT, SETTLE, DETECTS, SURVIVES, REPLICAS));
        Reads reads = oneOf(fields, READS, Reads.values(), Reads.LINEARIZABLE);
        ConsistencyModel isolation = oneOf(fields, ISOLATION, ConsistencyModel.values(), reads.defaultIsolation());
        Duration settle = fields.duration(SETTLE, Guarantees.UNSTATED.settle());
        if (settle.compareTo(SETTLE_MAX) > 0) throw fields.complaint(fields.pathOf(SETTLE), "must be at most 1h");
        List<String> lostUnder = kinds(fields, LOST_UNDER);
        boolean durable = fields.truth(DURABLE, true);
        if (fields.has(LOST_UNDER) && (durable || lostUnder.isEmpty())) {
            throw fields.complaint(fields.pathOf(LOST_UNDER), "needs durable: false and at least one kind of fault");
        }
        return new Guarantees(reads, isolation, durable, coverage(fields), settle, true, detects(fields),
                replicas(fields), lostUnder, kinds(fields, SURVIVES));
    }

    private static Optional<Guarantees.Replicas> replicas(Fields promises) {
        if (!promises.has(REPLICAS)) return Optional.empty();
        Fields fields = promises.mapping(REPLICAS, List.of(READS, ISOLATION));
        return Optional.of(new Guarantees.Replicas(oneOf(fields, READS, Reads.values(), Reads.EVENTUAL),
                oneOf(fields, ISOLATION, ConsistencyModel.values(), ConsistencyModel.READ_COMMITTED)));
    }

    private static List<Damage> detects(Fields promises) {
        Fields kinds = promises.section(DETECTS, DAMAGING);
        return kinds.made(fields -> DAMAGING.stream().flatMap(kind -> fields.list(kind, Fields.Element::text).stream()
                .map(files -> damage(kind, files))).toList());
    }

    /** @throws IllegalArgumentException if no fault could have this pattern */
    private static Damage damage(String kind, String files) {
        FaultSpec fault = FaultSpec.of(FaultKind.parse(kind), new Target.Any()).with("files", files);
        return new Damage(kind, fault.value("files", String.class));
    }

    /** Returns the scenario's own promises or, if it has none, those of the file that describes its target. */
    static Guarantees inherited(Scenario scenario, String target) {
        if (scenario.promises().stated() || !target.startsWith(Programs.TARGET)) return scenario.promises();
        return ScenarioFile.read(ConfiguredFile.ofTarget(target).orElseThrow(), PromisesSection::read);
    }

    private static <T> T oneOf(Fields fields, String name, T[] values, T otherwise) {
        return fields.oneOf(name, fields.text(name, otherwise.toString()), List.of(values), Object::toString);
    }

    private static Coverage coverage(Fields fields) {
        if (fields.has(FAULTS) && fields.has(EXCEPT)) {
            throw fields.complaint(fields.pathOf(EXCEPT), "and faults are mutually exclusive; keep one of them");
        }
        String name = fields.has(FAULTS) ? FAULTS : EXCEPT;
        return new Coverage(kinds(fields, name), name.equals(EXCEPT));
    }

    private static List<String> kinds(Fields fields, String name) {
        List<String> known = Stream.of(FaultKind.values()).map(FaultKind::text).toList();
        List<String> kinds = fields.list(name, Fields.Element::text);
        for (int i = 0; i < kinds.size(); i++) {
            if (!known.contains(kinds.get(i))) throw fields.unknown(name + "[" + i + "]", kinds.get(i), known);
        }
        return kinds;
    }

    static void write(Guarantees promises, YamlText text) {
        if (!promises.stated()) return;
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(READS, promises.reads());
        fields.put(ISOLATION, promises.isolation());
        fields.put(DURABLE, promises.durable());
        if (!promises.lostUnder().isEmpty()) fields.put(LOST_UNDER, promises.lostUnder());
        if (!promises.faults().equals(Coverage.ALL)) fields.put(promises.faults().field(), promises.faults().kinds());
        fields.put(SETTLE, YamlText.duration(promises.settle()));
        if (!promises.detects().isEmpty()) {
            fields.put(DETECTS, promises.detects().stream().collect(Collectors.groupingBy(Damage::kind,
                    LinkedHashMap::new, Collectors.mapping(Damage::files, Collectors.toList()))));
        }
        if (!promises.survives().isEmpty()) fields.put(SURVIVES, promises.survives());
        promises.replicas().ifPresent(own ->
                fields.put(REPLICAS, new TreeMap<>(Map.of(READS, own.reads(), ISOLATION, own.isolation()))));
        text.mapping(Guarantees.FIELD, fields);
    }
}
