package io.minos.reports.compare;

import static io.minos.reports.compare.MadeUp.WATCH;
import static io.minos.reports.compare.MadeUp.run;
import static io.minos.reports.compare.MadeUp.runs;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.compare.Finding.News;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    private static final String LEASE = "lease/lease/comes-back";

    @Test
    void a_violation_that_a_does_not_have_decides() {
        Comparison comparison =
                Comparison.of(runs(run("old", 1), run("old", 2, LEASE)), runs(run("new", 1, WATCH), run("new", 2)));

        assertThat(comparison.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(comparison.pairs())
                .allMatch(Pair::changed)
                .extracting(Pair::name)
                .containsExactly("smoke seed 1", "smoke seed 2");
        assertThat(comparison.findings(News.NEW))
                .extracting(Finding::fingerprint)
                .containsExactly(Fingerprint.of(WATCH));
        assertThat(comparison.findings(News.GONE))
                .extracting(Finding::fingerprint)
                .containsExactly(Fingerprint.of(LEASE));
    }

    @Test
    void a_known_violation_under_another_seed_is_not_new() {
        Comparison comparison =
                Comparison.of(runs(run("old", 1, WATCH), run("old", 2)), runs(run("new", 1), run("new", 2, WATCH)));

        assertThat(comparison.verdict()).isEqualTo(Verdict.VALID);
        assertThat(comparison.findings(News.KNOWN)).hasSize(1);
    }

    @Test
    void a_violation_is_gone_only_if_b_was_tried_and_judged() {
        RecordedRuns old = runs(run("old", 1, WATCH), run("old", 2));

        assertThat(Comparison.of(old, runs(run("new", 2))).findings(News.NOT_TRIED))
                .hasSize(1);
        assertThat(Comparison.of(old, runs(MadeUp.with(run("new", 1), Verdict.UNKNOWN)))
                        .findings(News.NOT_TRIED))
                .hasSize(1);
        assertThat(Comparison.of(old, runs(run("new", 1))).findings(News.GONE)).hasSize(1);
    }

    @Test
    void an_invalid_run_without_fingerprints_is_a_violation_too() {
        assertThat(Comparison.of(runs(run("old", 1)), runs(MadeUp.with(run("new", 1), Verdict.INVALID)))
                        .verdict())
                .isEqualTo(Verdict.INVALID);
    }

    @Test
    void without_a_pair_or_a_verdict_there_is_no_evidence() {
        assertThat(Comparison.of(runs(run("old", 1)), runs(run("new", 2))).verdict())
                .isEqualTo(Verdict.UNKNOWN);
        assertThat(Comparison.of(runs(run("old", 1)), runs(MadeUp.with(run("new", 1), Verdict.UNKNOWN)))
                        .verdict())
                .isEqualTo(Verdict.UNKNOWN);
        assertThat(Comparison.of(runs(), runs()).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void what_is_not_compared_is_named() {
        var broken = new RecordedRuns(
                List.of(run("old", 1), run("old", 2), run("old", 3)),
                List.of(new RecordedRuns.Unusable(Path.of("runs/half"), "It is not a result file.")),
                2);
        Comparison comparison = Comparison.of(
                broken, runs(run("new", 1, Map.of("durationMillis", 30_000)), run("new", 2), run("new", 4)));

        assertThat(comparison.remarks())
                .containsExactly(
                        "runs/half in A is not compared. It is not a result file.",
                        "runs/old/3 in A has no counterpart: smoke seed 3 was not run on the other side.",
                        "2 runs in A occurred more than once, and counted once.",
                        "runs/new/4 in B has no counterpart: smoke seed 4 was not run on the other side.",
                        "smoke seed 1 was not run with the same configuration, so its speed is not compared: durationMillis 15000 and 30000.");
        assertThat(comparison.differences())
                .allSatisfy(difference -> assertThat(difference.each()).hasSize(1));
    }

    /** The first run of a JVM measures a slower client. */
    @Test
    void the_speed_of_a_cold_driver_is_not_compared_with_that_of_a_warm_one() {
        RecordedRun cold = run("old", 1, Map.of("driver", "cold"));

        assertThat(Comparison.of(runs(cold), runs(run("new", 1, Map.of("driver", "warm"))))
                        .remarks())
                .containsExactly(
                        "smoke seed 1 was not run with the same configuration, so its speed is not compared: driver cold and warm.");
        assertThat(Comparison.of(runs(cold), runs(run("new", 1, Map.of("driver", "cold"))))
                        .remarks())
                .isEmpty();
        assertThat(Comparison.of(runs(cold), runs(run("older", 1))).remarks()).isEmpty();
    }

    @Test
    void several_runs_of_one_seed_meet_in_their_order_and_several_stores_their_like() {
        RecordedRun first = run("etcd", 1, Map.of("started", "2026-12-01T00:00:00Z"));
        RecordedRun second = run("etcd", 1, Map.of("started", "2026-12-01T00:05:00Z"));
        RecordedRun other = run("reference", 1);

        assertThat(Comparison.of(runs(other, second, first), runs(first, second, other))
                        .pairs())
                .hasSize(3)
                .allMatch(pair -> pair.a().equals(pair.b()));
    }

    /** At most once in a hundred comparisons. */
    @Test
    void a_store_hardly_ever_differs_from_itself() {
        var random = new SplittableRandom(1);
        long wrong = IntStream.range(0, 2000)
                .filter(i -> differs(5, 1, random, Difference::isReal))
                .count();

        assertThat(wrong).isLessThan(2000 / 100);
    }

    @Test
    void a_fifth_slower_is_seen_in_ten_pairs() {
        var random = new SplittableRandom(2);
        long seen = IntStream.range(0, 200)
                .filter(i -> differs(
                        10,
                        1.2,
                        random,
                        difference -> difference.quantity() == Quantity.LATENCY && difference.isReal()))
                .count();

        assertThat(seen).isGreaterThan(180);
    }

    private static boolean differs(int pairs, double slower, SplittableRandom random, Predicate<Difference> what) {
        return Comparison.of(
                        MadeUp.noisy("old", pairs, 1, 0.05, random), MadeUp.noisy("new", pairs, slower, 0.05, random))
                .differences()
                .stream()
                .anyMatch(what);
    }

    @Test
    void each_difference_is_one_plain_sentence() {
        var random = new SplittableRandom(3);
        Comparison comparison =
                Comparison.of(MadeUp.noisy("old", 10, 1, 0.02, random), MadeUp.noisy("new", 10, 1.5, 0.02, random));

        assertThat(comparison.differences().get(0).sentence())
                .matches("Median latency is (49|50|51) % higher in B: more than noise \\(\\+4\\d % to \\+5\\d %\\)\\.");
        assertThat(comparison.differences().get(2).sentence())
                .matches("Throughput is 3\\d % lower in B: more than noise \\(−3\\d % to −3\\d %\\)\\.");
        assertThat(comparison.differences().get(4).sentence())
                .matches(
                        "Outage after a fault is \\d+ ms (longer|shorter) in B: no more than noise \\(−\\d+ ms to \\+\\d+ ms\\)\\.");
        assertThat(Comparison.of(runs(run("old", 1)), runs(run("new", 1)))
                        .differences()
                        .get(0)
                        .sentence())
                .isEqualTo(
                        "Median latency: not enough runs to tell (1 pair); at least 2 more pairs of runs are needed.");
    }

    @Test
    void a_wide_interval_is_not_called_noise_and_the_pairs_that_it_asks_for_narrow_it() {
        List<Double> few = List.of(0.3, -0.3, 0.3, -0.3);
        Difference wide = latency(few);
        int all = few.size() + wide.morePairsNeeded();
        // The same standard deviation as so far, whatever the count.
        IntFunction<Difference> from = count -> {
            List<Double> each = new ArrayList<>(Collections.nCopies(count - 2, 0.0));
            double outlier = Math.sqrt(0.12 * (count - 1) / 2);
            Collections.addAll(each, outlier, -outlier);
            return latency(each);
        };

        assertThat(wide.sentence())
                .isEqualTo(
                        "Median latency: not enough runs to tell (0 in B, within −85 % to +557 %); about 38 more pairs of runs are needed.");
        assertThat(from.apply(all - 1).morePairsNeeded()).isOne();
        assertThat(from.apply(all).sentence()).contains("no more than noise (−16 % to +20 %)");
    }

    @Test
    void a_large_mean_needs_only_the_pairs_that_separate_it_from_zero() {
        assertThat(latency(List.of(0.7, 2.2, 1.0, 2.0, 1.4)).morePairsNeeded()).isBetween(1, 3);
    }

    @Test
    void an_unknown_run_is_no_evidence() {
        Comparison comparison = Comparison.of(
                runs(run("old", 1), run("old", 2)), runs(run("new", 1), MadeUp.with(run("new", 2), Verdict.UNKNOWN)));

        assertThat(comparison.sentence()).startsWith("In 1 pair of runs").endsWith("In 1 more, B came to no verdict.");
        assertThat(comparison.differences())
                .allSatisfy(difference -> assertThat(difference.each()).hasSize(1));
    }

    private static Difference latency(List<Double> each) {
        return new Difference(Quantity.LATENCY, each, Interval.of(each, Difference.RISK / Quantity.values().length));
    }

    @Test
    void the_conclusion_does_not_call_wide_intervals_noise() {
        var random = new SplittableRandom(4);
        Comparison comparison =
                Comparison.of(MadeUp.noisy("old", 4, 1, 0.3, random), MadeUp.noisy("new", 4, 1, 0.3, random));

        assertThat(ComparisonText.conclusion(comparison))
                .contains("Not enough runs to tell for median latency", "more pairs of runs are needed")
                .doesNotContain("noise");
        assertThat(ComparisonText.rows(comparison))
                .extracting(ComparisonText.Row::mark)
                .contains("unknown");
    }

    @Test
    void wide_intervals_and_no_noise_at_all_are_sentences_too() {
        assertThat(new Difference(Quantity.LATENCY, List.of(), Optional.of(new Interval(-9, 3, 20))).sentence())
                .startsWith("Median latency: not enough runs to tell (>+900 % in B, within −100 % to >+900 %); about ");
        assertThat(new Difference(Quantity.WITHOUT_SUCCESS, List.of(), Optional.of(new Interval(0, 0, 0))).sentence())
                .isEqualTo("Time without success is the same in B.");
    }

    @Test
    void the_terminal_has_what_is_new_and_ends_with_the_verdict() {
        Comparison comparison = Comparison.of(runs(run("old", 1)), runs(run("new", 1, WATCH)));

        assertThat(ComparisonText.rows(comparison))
                .contains(new ComparisonText.Row(
                        "NEW", "watch-out-of-order in 0 of 1 run of A and 1 of 1 of B: runs/new/1"));
        assertThat(ComparisonText.conclusion(comparison)).startsWith("New violations: B has a violation that A lacks.");
    }

    @Test
    void one_cause_is_known_whichever_operation_shows_it_and_hides_no_other() {
        RecordedRuns old = runs(run("old", 1, "linearizable-register/read/stale-read"));
        String inTxn = "linearizable-txn/txn/stale-read";

        assertThat(Comparison.of(old, runs(run("new", 1, inTxn))).newAndKnown())
                .contains("0 new, 1 known. Known: stale-read.");
        assertThat(Comparison.of(old, runs(run("new", 1, inTxn, "set/read/lost")))
                        .newAndKnown())
                .contains("1 new, 1 known. New: lost-write. Known: stale-read.");
    }
}
