package io.minos.checker.measure.logs;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.List;

/**
 * What only a simulator can see: what members promise one another, and that a majority which is healed for good goes on. It
 * is judged while the simulation runs, and ends it; here the history says so.
 */
public final class InnerPromises implements Check {
    public static final String NAME = "simulator";
    /** Of the run event: true when a simulator watched the members. */
    public static final String SIMULATED = "simulated";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return simulated(history) || !history.notes(F.BROKEN_PROMISE).isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "Raft's invariants hold at every step, and a majority makes progress once all faults are healed.", history);
        for (Event event : history.notes(F.BROKEN_PROMISE)) {
            JsonNode value = event.value();
            if (value == null) continue;
            String promise = value.path("promise").asText();
            List<String> last = value.path("last").valueStream().map(JsonNode::asText).toList();
            ruling.anomaly(promise, promise + ": " + value.path("detail").asText(), null, List.of(), last);
        }
        if (!simulated(history)) ruling.doubt("the members' internal state is visible only in a simulation");
        return ruling.result("no step violated an invariant");
    }

    private static boolean simulated(History history) {
        return history.run().path(SIMULATED).asBoolean();
    }
}
