package io.minos.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.evidence.FaultsEffective;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows optional faults from the journal to the judgement. */
final class OptionalFaultsTest {
    private static final Trigger ELECTION =
            new Trigger.When(new Moment.LeaderElected(Duration.ofMillis(200)), new Trigger.After(Duration.ZERO));
    private static final FaultSpec OPTIONAL =
            new FaultSpec(FaultKind.PARTITION, new Target.Any(), Map.of(), ELECTION, Duration.ZERO, true);
    private static final Evidence PROOF = Evidence.proof("probe", "none passes");
    private static final Evidence IDLE = Evidence.against("own-traffic", "the nodes sent nothing");

    @TempDir
    Path directory;

    private History history(Consumer<FaultJournal> faults) throws IOException {
        Path file = directory.resolve("history.jsonl");
        try (HistoryWriter writer = HistoryWriter.create(file, JsonNodeFactory.instance.objectNode())) {
            faults.accept(new FaultJournal(writer));
        }
        return HistoryReader.read(file);
    }

    private Judgement judge(Consumer<FaultJournal> faults) throws IOException {
        return new Judge(Runnable::run, Duration.ofMinutes(1)).judge(history(faults), List.of(new FaultsEffective()));
    }

    private static void play(FaultJournal journal, String id, FaultSpec spec, Evidence... seen) {
        journal.injecting(id, spec, List.of("n1"));
        journal.healed(id, List.of(seen), Evidence.prove(List.of(seen)));
    }

    @Test
    void missed_faults_are_listed_and_do_not_count() throws IOException {
        Judgement judgement = judge(journal -> {
            play(journal, "f1", OPTIONAL, PROOF);
            play(journal, "f2", OPTIONAL, PROOF, IDLE);
            journal.missed(OPTIONAL);
        });

        assertThat(judgement.checks().get(0).verdict()).isEqualTo(Verdict.VALID);
        assertThat(judgement.checks().get(0).reason()).isEqualTo("1 fault, with evidence; 2 optional missed");
        assertThat(judgement.faults()).extracting(FaultRecord::missed).containsExactly(false, true, true);
        assertThat(judgement.effectiveFaults())
                .extracting(FaultRecord::kind, FaultRecord::when)
                .containsExactly(tuple("partition", "leaderElected"));
        ObjectMapper json = new ObjectMapper();
        for (FaultRecord fault : judgement.faults()) {
            assertThat(json.readValue(json.writeValueAsString(fault), FaultRecord.class))
                    .isEqualTo(fault);
        }
    }

    @Test
    void a_run_whose_faults_all_missed_is_unknown() throws IOException {
        assertThat(judge(journal -> journal.missed(OPTIONAL)).checks())
                .singleElement()
                .matches(check ->
                        check.verdict() == Verdict.UNKNOWN && check.reason().contains("missed"));
    }

    @Test
    void traffic_past_an_optional_cut_makes_the_run_unknown() throws IOException {
        Judgement judgement = judge(journal -> {
            play(journal, "f1", OPTIONAL, PROOF);
            play(journal, "f2", OPTIONAL, IDLE, Evidence.malfunction("bypass", "n1 reaches n2 directly"));
        });

        assertThat(judgement.checks().get(0).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(judgement.checks().get(0).reason()).contains("n1 reaches n2 directly");
    }

    @Test
    void a_fault_that_was_never_injected_is_hidden_from_checks_that_excuse() throws IOException {
        assertThat(EventIndex.of(history(journal -> journal.missed(OPTIONAL))).records())
                .isEmpty();
    }

    @Test
    void a_required_fault_that_was_never_injected_says_why() throws IOException {
        var required = new FaultSpec(FaultKind.PARTITION, new Target.Any(), Map.of(), ELECTION, Duration.ZERO, false);

        assertThat(judge(journal -> journal.missed(required)).checks().get(0).reason())
                .contains("has no evidence that it took effect: the load ended before ");
    }
}
