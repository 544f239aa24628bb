package io.minos.checker.rule.weak;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Holds the checks of weak reads against long histories of a store with lagging replicas. */
class WeakReadsTest {
    private static CheckResult check(Reads level, History history) {
        return new WeakReads(level).check(history, Budget.ofSteps(200_000_000, 32L << 20));
    }

    @Test
    void a_long_history_of_lagging_replicas_is_sequential() {
        for (int seed = 0; seed < Integer.getInteger("minos.seeds", 1); seed++) {
            CheckResult result = check(Reads.SEQUENTIAL, Notation.history(lagging(new SplittableRandom(seed), false)));

            assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.VALID);
            assertThat((long) result.facts().get("staleReads")).isGreaterThan(100);
        }
    }

    @Test
    @Tag("long")
    void a_replica_that_goes_back_in_time_is_found_and_shown_in_a_few_operations() {
        CheckResult result = check(Reads.SEQUENTIAL, Notation.history(lagging(new SplittableRandom(1), true)));

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INVALID);
        assertThat(result.anomalies().get(0).operations()).hasSizeLessThan(12);
    }

    /**
     * Simulates a store such as ZooKeeper: six clients send overlapping requests, writes go through one log, and each
     * client reads from a prefix of it that includes its own writes.
     */
    private static String lagging(SplittableRandom random, boolean goesBack) {
        List<Map<String, String>> log = new ArrayList<>(List.of(Map.of()));
        int[] applied = new int[6];
        int[] process = IntStream.range(0, applied.length).toArray();
        List<String> words = new ArrayList<>();
        for (int round = 0; round < 1000; round++) {
            List<String> invocations = new ArrayList<>();
            List<String> completions = new ArrayList<>();
            for (int turn = 0, client = random.nextInt(6); turn < 6; turn++, client = (client + 1) % 6) {
                String key = "k" + (round / 60 * 4 + random.nextInt(4));
                int kind = random.nextInt(100);
                boolean indeterminate = kind >= 60 && random.nextInt(25) == 0;
                String operation;
                if (kind < 60) {
                    applied[client] = Math.min(log.size() - 1, applied[client] + random.nextInt(3));
                    int at = goesBack && round > 900
                            ? Math.max(0, applied[client] - random.nextInt(9))
                            : applied[client];
                    operation = "r " + key + " " + log.get(at).getOrDefault(key, "-");
                } else {
                    Map<String, String> state = new HashMap<>(log.get(log.size() - 1));
                    String value = "v" + round + "_" + turn;
                    String before = kind < 93 ? state.put(key, value) : state.remove(key);
                    operation = kind < 80
                            ? "w " + key + " " + value
                            : kind < 93
                                    ? "cas " + key + " " + (before == null ? "-" : before) + " " + value
                                    : "del " + key + (before == null ? " 0" : " 1");
                    if (!indeterminate || random.nextBoolean()) log.add(state);
                    applied[client] = log.size() - 1;
                }
                invocations.add(random.nextInt(turn + 1), "(" + process[client] + " " + operation);
                completions.add(random.nextInt(turn + 1), process[client] + (indeterminate ? "?" : ")"));
                if (indeterminate) process[client] += process.length;
            }
            words.addAll(invocations);
            words.addAll(completions);
        }
        return String.join(" | ", words);
    }
}
