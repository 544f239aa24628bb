package io.minos.reports.text;

import static java.util.stream.Collectors.joining;

import io.minos.checker.measure.liveness.CatchUpEvidence;
import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.measure.plan.PlanAccount.Tally;
import io.minos.reports.plot.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Puts the account of a run's plan into words, which are the same on the console, in the reports and in the gate. */
public record PlanText(PlanAccount account) {

    /** Returns the sentences for the verdict's own line; none if the run kept to its plan. */
    public List<String> shortfalls() {
        List<String> parts = parts(true);
        List<String> sentences = new ArrayList<>();
        if (!parts.isEmpty()) sentences.add("The run departed from its plan: " + String.join(", ", parts) + ".");
        if (!account.unshownNodes().isEmpty()) {
            sentences.add("It was not shown that " + String.join(", ", account.unshownNodes()) + " caught up.");
        }
        return sentences;
    }

    /** Returns a clause for each part of the plan of which less happened, so none for a fault that lasted longer. */
    public List<String> missing() {
        return parts(false);
    }

    private List<String> parts(boolean withStretched) {
        List<String> parts = new ArrayList<>();
        share(account.episodes(), "episode", "completed").ifPresent(parts::add);
        share(account.allInjections(), "planned fault", "took effect").ifPresent(parts::add);
        if (withStretched && account.stretched() > 0) {
            parts.add(Units.count(account.stretched(), "fault") + " lasted far longer");
        }
        if (account.recoveries().missing() > 0) {
            parts.add("Minos saw " + account.recoveries().happened() + " of "
                    + account.recoveries().planned()
                    + (account.recoveries().planned() == 1 ? " recovery" : " recoveries"));
        }
        if (account.loadMillis().missing() > 0) {
            parts.add("the load lasted " + Units.millis(account.loadMillis().happened()) + " of "
                    + Units.millis(account.loadMillis().planned()));
        }
        return parts;
    }

    private static Optional<String> share(Tally tally, String noun, String verb) {
        return tally.missing() == 0
                ? Optional.empty()
                : Optional.of(Units.count(tally.happened()) + " of " + Units.count(tally.planned(), noun) + " " + verb);
    }

    /** Returns the sentences that say more about {@link #shortfalls}. */
    public List<String> details() {
        List<String> sentences = new ArrayList<>();
        if (account.allInjections().missing() > 0) {
            sentences.add(account.injections().entrySet().stream()
                    .filter(kind -> kind.getValue().missing() > 0)
                    .map(kind -> kind.getKey() + " " + kind.getValue().happened() + " of "
                            + kind.getValue().planned())
                    .collect(joining(", ", "Fewer faults took effect than were planned: ", ".")));
        }
        if (account.stretched() > 0) sentences.add("Faults lasted longer than planned: " + stretches() + ".");
        if (!account.unshownNodes().isEmpty()) {
            sentences.add("After the faults, " + CatchUpEvidence.words(account.unshownNodes())
                    + ". The check recovery says why no bare majority has shown it.");
        }
        return sentences;
    }

    private String stretches() {
        long more = account.stretched() - account.mostStretched().size();
        return account.mostStretched().stream()
                        .map(one -> one.fault() + " took " + Units.millis(one.millis()) + " in place of "
                                + Units.millis(one.plannedMillis()))
                        .collect(joining("; "))
                + (more > 0 ? "; and " + Units.count(more) + " more" : "");
    }

    /** Returns the rows of a table: a part of the plan, how much was planned, and how much happened. */
    public List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        addRow("Episodes completed", account.episodes(), rows);
        account.injections().forEach((kind, tally) -> addRow(kind + ", with effect", tally, rows));
        addRow("Recoveries seen", account.recoveries(), rows);
        // The load goes on until all faults have been injected, and a tally leaves that overtime out.
        Tally load = account.loadMillis();
        rows.add(List.of(
                account.episodes().planned() > 0 ? "Load after the episodes" : "Load",
                Units.millis(load.planned()),
                (load.missing() == 0 ? "at least " : "") + Units.millis(load.happened())));
        return rows;
    }

    private static void addRow(String name, Tally tally, List<List<String>> rows) {
        if (tally.planned() > 0) rows.add(List.of(name, Units.count(tally.planned()), Units.count(tally.happened())));
    }
}
