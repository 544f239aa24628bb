package io.minos.reports.gate;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.reports.runs.RecordedRuns.Unusable;
import io.minos.reports.text.BuildMatch;
import io.minos.reports.text.SweepTally;
import io.minos.reports.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One line of the list of all runs that a gate was given.
 *
 * @param build that it tested, as {@code --candidate} takes it; empty, like scenario and seed, if it cannot be read
 * @param why it does not count; for a run that counts, what else a reader should know, or nothing
 */
public record ListedRun(
        String directory,
        String build,
        String scenario,
        String seed,
        Optional<Instant> started,
        Optional<Duration> duration,
        Outcome outcome,
        boolean counted,
        String why) {
    /** A run's verdict, where waivers are taken into account. The gravest comes first. */
    public enum Outcome {
        INVALID,
        UNREADABLE,
        UNKNOWN,
        WAIVED,
        VALID;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the counted runs first, and within both groups the gravest first. */
    static List<ListedRun> all(
            List<WeighedRun> runs, RecordedRuns recorded, List<CandidateRuns> candidates, ScenarioNames names) {
        List<ListedRun> listed = new ArrayList<>();
        for (WeighedRun run : runs) {
            Optional<CandidateRuns> owner = candidates.stream()
                    .filter(each -> each.isOwn(run.provenance()))
                    .findAny();
            Optional<String> exclusion =
                    owner.isPresent() ? owner.get().exclusion(run) : Optional.of(foreign(run.provenance(), candidates));
            String still = owner.isPresent() && run.outcome() == Verdict.INVALID ? " Its violation still counts." : "";
            listed.add(of(
                    run.run(),
                    names,
                    outcome(run),
                    exclusion.isEmpty(),
                    exclusion.map(why -> why + still).orElseGet(() -> remarks(run, names))));
        }
        WeighedRun.all(recorded.copied(), Waivers.NONE, true)
                .forEach(copy -> listed.add(of(
                        copy.run(),
                        names,
                        copy.outcome() == Verdict.INVALID
                                ? Outcome.INVALID
                                : Outcome.valueOf(
                                        copy.run().judgement().verdict().name()),
                        false,
                        "It is a copy of another run in this list.")));
        for (Unusable run : recorded.unusable()) {
            Provenance begun = run.provenance();
            boolean known = !begun.facts().isEmpty();
            boolean foreign = known && candidates.stream().noneMatch(each -> each.isInvolved(begun));
            listed.add(new ListedRun(
                    run.directory().toString(),
                    known ? begun.candidate().id() : "",
                    begun.fact("scenario"),
                    begun.fact("seed"),
                    begun.started(),
                    begun.duration(),
                    Outcome.UNREADABLE,
                    false,
                    (foreign ? foreign(begun, candidates) + " " : "") + run.why()));
        }
        listed.sort(Comparator.comparing(ListedRun::counted).reversed().thenComparing(ListedRun::outcome));
        return listed;
    }

    private static ListedRun of(RecordedRun run, ScenarioNames names, Outcome outcome, boolean counted, String why) {
        Provenance provenance = new Provenance(run);
        return new ListedRun(
                run.directory().toString(),
                provenance.candidate().id(),
                names.label(run),
                run.seed(),
                provenance.started(),
                provenance.duration(),
                outcome,
                counted,
                why);
    }

    private static Outcome outcome(WeighedRun run) {
        return run.outcome() == Verdict.VALID && !run.clean()
                ? Outcome.WAIVED
                : Outcome.valueOf(run.outcome().name());
    }

    private static String foreign(Provenance run, List<CandidateRuns> candidates) {
        if (run.plantedBug().isPresent()) {
            return "It has the planted bug " + run.plantedBug().get() + ".";
        }
        if (run.isSimulated()) {
            return "It is simulated, and counts only for the target simulator.";
        }
        if (run.isMixed()) {
            return run.buildDoubt().orElse("Its nodes ran different builds when the load ended.");
        }
        BuildMatch match = BuildMatch.in(run.facts());
        boolean isUndecided = candidates.stream().anyMatch(candidate -> candidate.isInvolved(run));
        return ((run.upgradedTo().isEmpty() ? "It tested " : "It ended on ")
                        + run.candidate().id()
                        + (candidates.isEmpty() || isUndecided ? ". " : ", another build. ")
                        + match.objection())
                .strip();
    }

    private static String remarks(WeighedRun weighed, ScenarioNames names) {
        RecordedRun run = weighed.run();
        long states = SweepTally.in(run.judgement()).states();
        Provenance provenance = new Provenance(run);
        return ((provenance.upgradedTo().isEmpty()
                                ? ""
                                : "It is an upgrade from "
                                        + provenance.initial().name() + ".")
                        + (names.isImpostor(run) ? " It is not the built-in scenario " + run.scenario() + "." : "")
                        + (states == 0 ? "" : " It stands for a sweep of " + Units.count(states, "crash state") + "."))
                .strip();
    }

    String startedText() {
        return started.map(Times::minute).orElse("");
    }

    String lengthText() {
        return duration.map(length -> Units.millis(length.toMillis())).orElse("");
    }
}
