package io.minos.checker.judge;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.SuccessfulRequests;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.evidence.FaultsEffective;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Chooses the checks of a run whose workload is one of Maelstrom's: the workload's model, availability and faults. */
public final class MaelstromChecks {
    /** The field of the run event with the consistency models of transactions, separated by commas. */
    public static final String CONSISTENCY_MODELS = "consistencyModels";
    /** The field of the run event with the fraction of requests that must succeed. */
    public static final String AVAILABILITY = "requiredAvailability";
    /** The field of the run event that is there if partitions were asked for. */
    public static final String PARTITIONS = "partitionIntervalMillis";

    private MaelstromChecks() {}

    /**
     * @param recording the operations of the history, in Jepsen's terms
     * @throws HarnessFailure one line, if the run event is damaged
     */
    public static CheckSelection select(String workload, History history, Recording recording) {
        ModelSpec spec = spec(workload, consistency(history.run()));
        boolean searched =
                spec.model().equals("rw-register") && spec.consistency().contains(ConsistencyModel.STRICT_SERIALIZABLE);
        List<Check> checks = new ArrayList<>();
        checks.add(searched ? new DependenciesThenSearch(spec.check(recording), recording) : spec.check(recording));
        checks.add(new SuccessfulRequests(
                recording, history.run().path(AVAILABILITY).asDouble(0)));
        if (EventIndex.of(history).exits().stream().anyMatch(NodeExit::isUnexpected)) {
            checks.add(new NodeLogs(Map.of())); // The programs log what they like, so only the exits are judged.
        }
        List<SkippedCheck> skipped = new ArrayList<>();
        Check faults = new FaultsEffective();
        boolean recorded = !history.notes(F.FAULT_INJECT).isEmpty()
                || !history.notes(F.FAULT_MISSED).isEmpty();
        if (history.run().has(PARTITIONS) ? recorded : faults.concerns(history)) {
            checks.add(faults);
        } else if (history.run().has(PARTITIONS)) {
            // No partition at all is recorded only if there was no message to drop.
            skipped.add(new SkippedCheck(
                    faults.name(),
                    "no node sent a message to another during the load, so no partition could affect them"));
        }
        return new CheckSelection(checks, skipped);
    }

    private static ModelSpec spec(String model, List<ConsistencyModel> consistency) {
        return new ModelSpec(model, null, consistency, NamedCheck.Terms.NONE, Recording.Keys.NONE, null);
    }

    private static List<ConsistencyModel> consistency(JsonNode run) {
        try {
            return run.has(CONSISTENCY_MODELS)
                    ? ConsistencyModel.allNamed(run.get(CONSISTENCY_MODELS).asText())
                    : List.of();
        } catch (IllegalArgumentException e) {
            throw new HarnessFailure("The run event of the history is damaged: " + e.getMessage() + ".", e);
        }
    }

    /** The dependencies between registers show most violations, and name them; only a search for an order shows all. */
    private record DependenciesThenSearch(Check dependencies, Recording recording) implements Check {
        @Override
        public String name() {
            return dependencies.name();
        }

        @Override
        public CheckResult check(History history, Budget budget) {
            CheckResult result = dependencies.check(history, budget);
            if (result.verdict() != Verdict.VALID) return result;
            CheckResult search =
                    spec("multi-register", List.of()).check(recording).check(history, budget);
            return search.verdict() == Verdict.VALID ? result : search;
        }
    }
}
