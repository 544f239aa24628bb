package io.minos.scenarios.bench.mutation;

import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.util.Locale;
import java.util.function.Consumer;

/** Mutates true histories one after the other, prints a row for each, and sums them up. */
public final class MutationBench {
    private static final String ROW = "%-44s %8s %9s %8s %8s";
    private static final int LISTED_MAX = 20;

    private final int each;
    private final long seed;
    private final Consumer<String> out;
    private final ExcusedMutations excused = new ExcusedMutations(1);
    private MutationScore total = MutationScore.NONE;
    private int unusable;

    /** @param each how many mutations of each field and edit are drawn from each half of a history */
    public MutationBench(int each, long seed, Consumer<String> out) {
        this.each = each;
        this.seed = seed;
        this.out = out;
        out.accept(String.format(Locale.ROOT, ROW, "true history", "timeouts", "mutations", "INVALID", "named"));
    }

    public void add(TrueHistory history) {
        Judgement unchanged = history.judgement();
        if (unchanged.verdict() == Verdict.INVALID) {
            leaveOut(history.name(), "it is INVALID as it is: " + unchanged.reason());
            return;
        }
        MutationScore score = history.score(history.mutations(each, seed));
        out.accept(String.format(Locale.ROOT, ROW, history.name(), history.timeouts(), score.mutations(), score.invalid(), score.named()));
        score.survivors().stream().limit(LISTED_MAX).forEach(line -> out.accept("  survived: " + line));
        score.unnamed().stream().limit(LISTED_MAX).forEach(line -> out.accept("  not named: " + line));
        total = total.and(score);
        excused.add(history, seed).stream().limit(LISTED_MAX).forEach(line -> out.accept("  wrong verdict: " + line));
    }

    /** Reports a history that could not be had or used. */
    public void leaveOut(String name, String why) {
        out.accept(String.format(Locale.ROOT, "%-44s left out: %s", name, why));
        unusable++;
    }

    /** Prints the totals, and returns whether every verdict was right and at least 95% named the changed operation. */
    public boolean conclude() {
        out.accept("");
        out.accept(String.format(Locale.ROOT, "%,d impossible histories, changed in %d fields: %,d INVALID, %,d of them (%.1f%%) name the changed operation.%s",
                total.mutations(), total.fields().size(), total.invalid(), total.named(), 100.0 * total.named() / Math.max(1, total.invalid()),
                unusable == 0 ? "" : " Left out: " + unusable + " of the true histories."));
        if (excused.copies() > 0) out.accept(excused.summary());
        return total.passes() && excused.wrongVerdicts().isEmpty();
    }
}
