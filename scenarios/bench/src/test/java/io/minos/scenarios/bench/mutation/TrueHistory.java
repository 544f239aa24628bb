package io.minos.scenarios.bench.mutation;

import io.minos.checker.check.Check;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.rule.response.Responses;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Reports;
import io.minos.scenarios.run.maelstrom.MaelstromHistory;
import io.minos.scenarios.run.maelstrom.MaelstromJudge;
import io.minos.scenarios.sim.SimulatedRun;
import io.minos.scenarios.sim.SimulatedScenario;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A history that a correct store produced, with the rules that mutate it and the judge that decides about the copies as
 * {@code minos recheck} would.
 */
public final class TrueHistory {
    private static final Duration TIME_PER_CHECK = Duration.ofSeconds(20);
    private static final Judge JUDGE = new Judge(Runnable::run, TIME_PER_CHECK);

    private final String name;
    private final History history;
    private final MutationRules rules;
    private final Function<List<Event>, Judgement> judge;

    private TrueHistory(String name, History history, MutationRules rules, Function<List<Event>, Judgement> judge) {
        this.name = name;
        this.history = history;
        this.rules = rules;
        this.judge = judge;
    }

    /** Takes a history in Minos's own format. */
    public static TrueHistory of(String name, History history) {
        return new TrueHistory(
                name,
                history,
                new KeyValueRules(history),
                events -> JUDGE.judgeRun(History.of(events), CheckContext.NONE));
    }

    /** Plays a seed of the simulator. */
    public static TrueHistory simulated(SimulatedScenario scenario, long seed) {
        return of(
                "simulator, seed " + seed,
                History.of(SimulatedRun.play(scenario, seed).history()));
    }

    /** Reads the directory of a run. */
    public static TrueHistory recorded(String name, Path directory) {
        History history = HistoryReader.read(directory.resolve(Reports.HISTORY));
        return MaelstromHistory.isDescribedBy(history.run())
                ? new TrueHistory(
                        name, history, new MaelstromRules(history), events -> MaelstromJudge.judge(events, JUDGE))
                : of(name, history);
    }

    public String name() {
        return name;
    }

    /** Returns the number of operations whose outcome is indeterminate. */
    public long timeouts() {
        return history.operations().stream()
                .filter(operation -> operation.indefinite() && !operation.f().equals(F.WATCH))
                .count();
    }

    /** Returns the judgement on the history as it is. A history that is INVALID by itself says nothing about its mutations. */
    public Judgement judgement() {
        return judge.apply(history.events());
    }

    /** Returns the judgement on the first events, as an interrupted run would have left them. */
    Judgement judgementOfBeginning(int percent) {
        return judge.apply(history.events().subList(0, history.events().size() * percent / 100));
    }

    /** @param each how many mutations of each field and edit are drawn from each half of the history */
    public List<HistoryMutation> mutations(int each, long seed) {
        return Mutator.draw(history, rules, each, new SplittableRandom(seed));
    }

    /** Returns the mutations of {@link InexcusableRules}. Maelstrom's workloads have no excuses, and so have none. */
    List<HistoryMutation> inexcusableMutations(long seed) {
        if (!(rules instanceof KeyValueRules)) return List.of();
        List<HistoryMutation> all =
                new ArrayList<>(Mutator.draw(history, new InexcusableRules(history), 1, new SplittableRandom(seed)));
        Collections.shuffle(all, new Random(seed));
        return all;
    }

    boolean isImpossible(HistoryMutation mutation, Allowance allowance) {
        return InexcusableRules.isImpossible(mutation, allowance, history);
    }

    /** Returns the judgement on the unchanged history, as if its store had guaranteed less. */
    Judgement judgement(Allowance allowance) {
        return judge.apply(allowance.applyTo(history.events()));
    }

    /** Returns a line for each mutation that is not INVALID under the allowance. */
    List<String> survivors(List<HistoryMutation> mutations, Allowance allowance) {
        return mutations.parallelStream()
                .filter(mutation -> !isInvalid(History.of(allowance.applyTo(mutation.applyTo(history.events())))))
                .map(mutation -> mutation.describe() + " under " + allowance.name())
                .toList();
    }

    /** One violation decides the verdict, so the check that finds most of them runs first. */
    private static boolean isInvalid(History copy) {
        List<Check> checks =
                new ArrayList<>(CheckSelection.forRun(copy, CheckContext.NONE).checks());
        checks.sort(Comparator.comparing(check -> !check.name().equals(Responses.NAME)));
        return Stream.of(checks.subList(0, 1), checks)
                .anyMatch(some -> JUDGE.judge(copy, some).verdict() == Verdict.INVALID);
    }

    /** Judges a copy of the history for each mutation, on all processors. */
    public MutationScore score(List<HistoryMutation> mutations) {
        return mutations.parallelStream()
                .map(mutation -> MutationScore.of(mutation, judge.apply(mutation.applyTo(history.events()))))
                .reduce(MutationScore.NONE, MutationScore::and);
    }
}
