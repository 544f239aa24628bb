package io.minos.scenarios.bench.mutation;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Judges the mutations of {@link InexcusableRules} under every {@link Allowance}. Each pair of an allowance and a kind
 * of mutation is judged once, in the first history that has it. The unchanged history must not become INVALID.
 */
final class ExcusedMutations {
    /** A sample still judges each unchanged history under one in so many allowances. */
    private static final int UNCHANGED_ONE_IN = 8;

    private final List<Allowance> allowances = Allowance.all();
    private final int oneIn;
    private final Set<String> judged = new HashSet<>();
    private final List<String> wrong = new ArrayList<>();
    private int histories;
    private int copies;

    /** @param oneIn 1 to judge every pair, or more for a sample */
    ExcusedMutations(int oneIn) {
        this.oneIn = oneIn;
    }

    /** Returns a line for each wrong verdict about this history and its copies. */
    List<String> add(TrueHistory history, long seed) {
        List<HistoryMutation> mutations = history.inexcusableMutations(seed);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < allowances.size() && !mutations.isEmpty(); i++) {
            Allowance allowance = allowances.get(i);
            if ((i + histories) % Math.min(oneIn, UNCHANGED_ONE_IN) == 0) {
                Judgement unchanged = history.judgement(allowance);
                if (unchanged.verdict() == Verdict.INVALID) {
                    lines.add("the true history is INVALID under " + allowance.name() + ": " + unchanged.reason());
                }
            }
            List<HistoryMutation> chosen = new ArrayList<>();
            for (HistoryMutation mutation : mutations) {
                String kind = InexcusableRules.kind(mutation);
                if (Math.floorMod(kind.hashCode() + i, oneIn) == 0
                        && history.isImpossible(mutation, allowance)
                        && judged.add(allowance.name() + " " + kind)) {
                    chosen.add(mutation);
                }
            }
            copies += chosen.size();
            lines.addAll(history.survivors(chosen, allowance));
        }
        histories++;
        wrong.addAll(lines);
        return lines;
    }

    int copies() {
        return copies;
    }

    List<String> wrongVerdicts() {
        return List.copyOf(wrong);
    }

    /** Returns a sentence with the totals. */
    String summary() {
        return String.format(
                Locale.ROOT,
                "Under %d excuses and weaker guarantees: %,d copies that no loss, repetition"
                        + " or delay explains, and %,d wrong verdicts.",
                allowances.size(),
                copies,
                wrong.size());
    }
}
