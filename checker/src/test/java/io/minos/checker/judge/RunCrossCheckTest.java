package io.minos.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Wgl;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.rule.linear.CrossCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What becomes of a run for each thing that Knossos may say. Other engines stand in for it. */
class RunCrossCheckTest {
    private static final String RIGHT = "0 w x 1 @2 | 0 r x 1~2 @2 | 0 w y 1 @3 | 1? w y 2 | 0 r y 1~3 @3";
    private static final String STALE = "0 w x 1 | 0 w x 2 | 0 r x 1 | 0 w y 1 | 0 r y 1";
    private static final Finding YES = new Finding.Linearizable(List.of(), 0);
    private static final Finding NO = new Finding.NotLinearizable(List.of(), List.of(), List.of(), 0);
    private static final Finding UNDECIDED = new Finding.Undecided(0, 0, 0);

    private static Supplier<Engine> engine(BiFunction<List<? extends Span<?>>, Budget, Finding> answer) {
        return () -> new Engine() {
            @Override
            public <S, A> Finding check(List<Span<A>> spans, Model<S, A> model, Budget budget) {
                return answer.apply(spans, budget);
            }
        };
    }

    private static Judgement judge(History history, Supplier<Engine> knossos) {
        return new Judge(Runnable::run, Duration.ofMinutes(1))
                .crossCheckedBy(knossos)
                .growing()
                .requiringProofs(List.of())
                .withWorkloads(List.of())
                .judgeRun(history, CheckContext.NONE);
    }

    private static Judgement judge(String line, Supplier<Engine> knossos) {
        return judge(Notation.history(line), knossos);
    }

    private static ObjectNode promises(History history) {
        return ((ObjectNode) history.run())
                .putObject("promises")
                .put("reads", "linearizable")
                .put("isolation", "strict-serializable")
                .put("settleMillis", 1000);
    }

    private static CheckResult registers(Judgement judgement) {
        return judgement.checks().stream()
                .filter(check -> check.check().equals("linearizable-register"))
                .findFirst()
                .orElseThrow();
    }

    private static String sentence(Judgement judgement) {
        return CrossCheck.of(registers(judgement)).orElseThrow().sentence();
    }

    @Test
    void an_agreement_is_counted_and_leaves_the_verdict() {
        Judgement valid = judge(RIGHT, Wgl::new);
        Judgement invalid = judge(STALE, Wgl::new);

        assertThat(List.of(valid.exitCode(), invalid.exitCode())).containsExactly(0, 1);
        assertThat(List.of(sentence(valid), sentence(invalid)))
                .containsOnly("Knossos judged 2 of 2 histories and agreed with Minos on each.");
        assertThat(invalid.harnessFailures()).isEmpty();
    }

    @Test
    void a_pass_that_knossos_contradicts_is_a_failure_of_minos() {
        Judgement judgement = judge(RIGHT, engine((spans, budget) -> spans.size() == 2 ? NO : YES));

        assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(judgement.exitCode()).isEqualTo(255);
        assertThat(registers(judgement))
                .extracting(CheckResult::verdict, CheckResult::reason)
                .containsExactly(Verdict.UNKNOWN, "Knossos and Minos contradict each other on x");
        assertThat(registers(judgement).facts()).doesNotContainKeys(Ruling.PASSED, "basis");
        assertThat(sentence(judgement)).isEqualTo("Knossos judged 2 of 2 histories and contradicted Minos on 1.");
    }

    @Test
    void a_violation_that_knossos_denies_stands_beside_the_failure_and_no_waiver_clears_it() {
        Judgement judgement = judge(STALE, engine((spans, budget) -> YES));

        assertThat(judgement.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(judgement.harnessFailures()).singleElement().asString().contains("disagree");
        assertThat(registers(judgement).facts())
                .containsEntry(Ruling.ALSO_UNKNOWN, "Knossos and Minos contradict each other on x");
    }

    @Test
    void a_history_that_knossos_did_not_decide_is_no_agreement() {
        assertThat(sentence(judge(RIGHT, engine((spans, budget) -> UNDECIDED))))
                .isEqualTo("Knossos judged 0 of 2 histories; 2 were not decided in time.");
        assertThat(sentence(judge(RIGHT, engine((spans, budget) -> spans.size() == 2 ? YES : UNDECIDED))))
                .isEqualTo("Knossos judged 1 of 2 histories and agreed with Minos; 1 was not decided in time.");
    }

    @Test
    @Timeout(60)
    void all_histories_share_one_time_limit() {
        History many = Notation.history(
                IntStream.range(0, 500).mapToObj(key -> "0 w k" + key + " 1").collect(Collectors.joining(" | ")));
        Supplier<Engine> endless = engine((spans, budget) -> {
            while (budget.lasts()) Thread.onSpinWait();
            return UNDECIDED;
        });

        Judgement judgement = new Judge(Runnable::run, Duration.ofMillis(500))
                .crossCheckedBy(endless)
                .judgeRun(many, CheckContext.NONE);

        assertThat(sentence(judgement)).isEqualTo("Knossos judged 0 of 500 histories; 500 were not decided in time.");
    }

    @Test
    void knossos_gets_the_small_histories_whole_and_without_revisions() {
        List<Span<?>> given = new ArrayList<>();

        Judgement judgement = judge(RIGHT + " | 0 r z -".repeat(1001), engine((spans, budget) -> {
            given.addAll(spans);
            return YES;
        }));

        assertThat(given).hasSize(5).anyMatch(Span::optional);
        assertThat(sentence(judgement))
                .isEqualTo("Knossos judged 2 of 3 histories and agreed with Minos on each; 1 was too large.");
    }

    @Test
    void a_knossos_that_fails_is_reported_and_its_earlier_disagreement_stands() {
        Judgement unloaded = judge(RIGHT, () -> {
            throw new HarnessFailure("Knossos cannot be loaded.");
        });
        Judgement crashed = judge(RIGHT, engine((spans, budget) -> {
            if (spans.size() == 2) return NO;
            throw new HarnessFailure("Knossos itself failed.");
        }));

        assertThat(unloaded.exitCode()).isZero();
        assertThat(sentence(unloaded)).isEqualTo("Knossos judged 0 of 2 histories. Knossos cannot be loaded.");
        assertThat(crashed.exitCode()).isEqualTo(255);
        assertThat(sentence(crashed))
                .isEqualTo("Knossos judged 1 of 2 histories and contradicted Minos on 1. Knossos itself failed.");
    }

    @Test
    void a_pass_that_rests_on_a_lost_write_or_an_excuse_is_no_disagreement() {
        String line = "facts target=mine | 0 w y 1 | 0 r y 1 | +9000 | 0 w x 1 | 0 w x 2 | fault f1 kill n1 | active f1"
                + " | %s";
        History lost = Notation.history(line.formatted("healed f1 true | +9000 | 0 r x 1"));
        promises(lost).put("durable", false).putArray("except");
        History excused = Notation.history(line.formatted("0 r x 1 | healed f1 true"));
        promises(excused).put("durable", true).putArray("except").add("kill");

        Judgement byLoss = judge(lost, Wgl::new);
        Judgement byExcuse = judge(excused, Wgl::new);

        assertThat(registers(byLoss).lostWriteCount()).isOne();
        assertThat(registers(byExcuse).facts()).containsKey(Excuse.EXCUSED);
        assertThat(List.of(byLoss, byExcuse)).allSatisfy(judgement -> {
            assertThat(registers(judgement).verdict()).isEqualTo(Verdict.VALID);
            assertThat(sentence(judgement)).isEqualTo("Knossos judged 2 of 2 histories and agreed with Minos on each.");
        });
    }

    @Test
    void a_long_run_adds_up_its_segments() {
        CheckResult agreed = registers(judge(RIGHT, Wgl::new));
        var whole = new SegmentedCheck(agreed);

        whole.add(1, agreed);
        whole.add(2, registers(judge(RIGHT, engine((spans, budget) -> spans.size() == 2 ? NO : UNDECIDED))));
        whole.add(3, agreed);

        assertThat(whole.result().verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(CrossCheck.of(whole.result()).orElseThrow().sentence())
                .isEqualTo("Knossos judged 5 of 6 histories and contradicted Minos on 1; 1 was not decided in time.");
    }
}
