package io.minos.scenarios.run.maelstrom;

import io.minos.checker.history.Event;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.MaelstromChecks;
import io.minos.checker.verdict.Judgement;
import java.util.List;
import java.util.Map;

/** Judges a Maelstrom run from its events alone. The run itself, {@code check} and {@code recheck} all come here. */
public final class MaelstromJudge {
    /** The fact of the run event with the consistency models of transactions, separated by commas. */
    public static final String CONSISTENCY_MODELS = MaelstromChecks.CONSISTENCY_MODELS;
    /** The fact of the run event with the fraction of requests that must succeed. */
    public static final String AVAILABILITY = MaelstromChecks.AVAILABILITY;
    /** The fact of the run event that is there if partitions were asked for. */
    public static final String PARTITIONS = MaelstromChecks.PARTITIONS;

    private MaelstromJudge() {}

    /**
     * @param events as {@code history.jsonl} has them, the run event first
     * @throws HarnessFailure one line, if they are not those of a Maelstrom run
     */
    public static Judgement judge(List<Event> events, Judge judge) {
        MaelstromHistory decoded = MaelstromHistory.of("The history", events);
        History history = decoded.history();
        String workload = history.run().path(MaelstromHistory.WORKLOAD).asText();
        return judge.judge(history, MaelstromChecks.select(workload, history, decoded.recording()), Map.of());
    }
}
