package io.minos.scenarios.cluster;

import io.minos.checker.check.OmittedFields;
import io.minos.checker.history.index.EmptiedNodes;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.reports.Caveats;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.os.build.BuildSource;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.ReplicatedProgram;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What the header of a run's history says about a cluster that Minos has started. */
final class ClusterFacts {
    private ClusterFacts() {}

    /** @param digest the facts that identify the store's build */
    static Map<String, String> of(ClusterSpec spec, Map<String, String> digest, StoreNodes store, Placement placement) {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("target", spec.program().name());
        facts.put("targetVersion", spec.program().version());
        facts.putAll(digest);
        List<String> weaknesses = BuildSource.isBuiltIn(spec.program())
                ? spec.program()
                        .documentedPromises(spec.program().flagsWhenJudged())
                        .weaknesses()
                : List.of();
        if (!weaknesses.isEmpty()) {
            facts.put(Provenance.DOCUMENTED_WEAKNESSES, String.join("; ", weaknesses));
        }
        if (spec.program().hasSparseRevisions()) {
            facts.put(RevisionMonotonic.SPARSE, "true");
        }
        if (!spec.program().logsRoutineStackTraces()) {
            facts.put(NodeLogs.ROUTINE_TRACES, "false");
        }
        if (!spec.program().support().omittedFields().isEmpty()) {
            facts.put(
                    OmittedFields.FACT,
                    String.join(", ", spec.program().support().omittedFields()));
        }
        if (!spec.backends().isEmpty()) {
            facts.put(RunHeader.BACKENDS, String.join(", ", spec.backends()));
        }
        if (spec.program() instanceof ReplicatedProgram program && !program.letsEmptyNodesJoin()) {
            facts.put(EmptiedNodes.JOIN, "false");
        }
        if (ClusterShape.of(spec.program()).clientRouting()) {
            facts.put(RunHeader.CLIENT_ROUTING, "true");
        }
        if (spec.cluster().nodes() > 1 && hidesCopies(spec.program())) {
            facts.put(RunHeader.HIDDEN_COPIES, "true");
        }
        facts.putAll(store.facts());
        if (spec.cluster().connections().tls()) {
            facts.put("tls", "for clients and peers, each with a certificate");
        }
        facts.putAll(placement.facts());
        spec.bypass().ifPresent(traffic -> facts.put(Caveats.BYPASS, traffic));
        Map<String, String> imposed = new LinkedHashMap<>(spec.program()
                .imposedSettings(placement.places().get(0), spec.cluster().flags()));
        imposed.putAll(spec.imposedFlags());
        if (!imposed.isEmpty()) {
            facts.put(
                    Caveats.IMPOSED_SETTINGS,
                    imposed.entrySet().stream()
                            .map(setting -> setting.getKey() + "=" + setting.getValue())
                            .collect(Collectors.joining(", ")));
        }
        return facts;
    }

    private static boolean hidesCopies(StoreProgram program) {
        ClusterShape shape = ClusterShape.of(program);
        return !shape.isStateless() && (shape.clientRouting() || !shape.readsOwnCopies());
    }
}
