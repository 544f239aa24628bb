package io.minos.scenarios.maelstrom.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.FaultsEffective;
import io.minos.checker.check.told.NamedCheck;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.interop.Recording;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.SkippedCheck;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Judges a Maelstrom run from its events alone. The run itself, {@code check} and {@code recheck} all come here. */
public final class MaelstromJudge {
    /** The fact of the run event with the consistency models of transactions, separated by commas. */
    public static final String CONSISTENCY_MODELS = "consistencyModels";
    /** The fact of the run event with the fraction of requests that must succeed. */
    public static final String AVAILABILITY = "requiredAvailability";
    /** The fact of the run event that is there if partitions were asked for. */
    public static final String PARTITIONS = "partitionIntervalMillis";

    private MaelstromJudge() {}

    /**
     * @param events as {@code history.jsonl} has them, the run event first
     * @throws HarnessFailure one line, if they are not those of a Maelstrom run
     */
    public static Judgement judge(List<Event> events, Judge judge) {
        MaelstromHistory decoded = MaelstromHistory.of("The history", events);
        History history = decoded.history();
        Recording recording = decoded.recording();
        ModelSpec spec = spec(history.run().path(MaelstromHistory.WORKLOAD).asText(), consistency(history.run()));
        boolean searched = spec.model().equals("rw-register")
                && spec.consistency().contains(ConsistencyModel.STRICT_SERIALIZABLE);
        List<Check> checks = new ArrayList<>();
        checks.add(searched ? new DependenciesThenSearch(spec.check(recording), recording) : spec.check(recording));
        checks.add(new SuccessfulRequests(recording, history.run().path(AVAILABILITY).asDouble(0)));
        List<SkippedCheck> skipped = new ArrayList<>();
        if (!history.notes(F.FAULT_INJECT).isEmpty()) {
            checks.add(new FaultsEffective());
        } else if (history.run().has(PARTITIONS)) {
            // Partitions records no fault at all only if there was no message to drop.
            skipped.add(new SkippedCheck("faults",
                    "no node sent a message to another during the load, so no partition could affect them"));
        }
        return judge.judge(history, checks, Map.of(), skipped);
    }

    private static ModelSpec spec(String model, List<ConsistencyModel> consistency) {
        return new ModelSpec(model, null, consistency, NamedCheck.Terms.NONE, Recording.Keys.NONE, null);
    }

    private static List<ConsistencyModel> consistency(JsonNode run) {
        try {
            return run.has(CONSISTENCY_MODELS) ? ConsistencyModel.allNamed(run.get(CONSISTENCY_MODELS).asText())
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
            CheckResult search = spec("multi-register", List.of()).check(recording).check(history, budget);
            return search.verdict() == Verdict.VALID ? result : search;
        }
    }
}
