package io.minos.reports.gate;

import static java.util.stream.Collectors.joining;

import io.minos.checker.internal.events.RunHeader;
import io.minos.reports.internal.Times;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.Provenance;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What is known of one candidate, for the top of the reports.
 *
 * @param files the names of the files that its digest covers; empty if no run says
 * @param tested when its counted runs started; empty if none says
 * @param clean its counted runs without any violation, waived or not
 * @param notes sentences on what the decision cannot vouch for, such as facts that older runs lack
 * @param extent sentences on what its counted runs have tested, by their labels
 */
public record CandidateSummary(Candidate candidate, String files, Optional<Period> tested, Coverage coverage,
        Sensitivity clean, List<String> notes, Map<String, String> extent) {
    /** Without a maxAge, runs from this age on get a note. */
    private static final Duration OLD = Duration.ofDays(30);

    public CandidateSummary {
        notes = List.copyOf(notes);
        extent = Collections.unmodifiableMap(new LinkedHashMap<>(extent));
    }

    public CandidateSummary(Candidate candidate, String files, Optional<Period> tested, Coverage coverage,
            Sensitivity clean, List<String> notes) {
        this(candidate, files, tested, coverage, clean, notes, Map.of());
    }

    /** The starts of the first and the last run. */
    public record Period(Instant first, Instant last) {}

    static CandidateSummary of(CandidateRuns runs, Policy policy, Evidence evidence, List<CandidatePattern> picks,
            Instant now) {
        List<Instant> starts = runs.counted().stream().flatMap(run -> run.provenance().started().stream()).sorted()
                .toList();
        Optional<Period> tested = starts.stream().findFirst()
                .map(first -> new Period(first, starts.get(starts.size() - 1)));
        String files = runs.own().stream().filter(run -> run.provenance().initial().equals(runs.candidate()))
                .map(run -> run.run().fact(Provenance.FILES)).filter(text -> !text.isEmpty()).findFirst().orElse("");
        ScenarioNames names = new ScenarioNames(evidence.builtIn());
        Coverage coverage = Coverage.of(runs.counted(), policy, names);
        var text = new TestedText(runs, coverage);
        List<String> notes = new ArrayList<>(text.regressions());
        notes.addAll(missingFacts(runs));
        boolean isBound = Stream.concat(picks.stream(), policy.targets().keySet().stream().map(CandidatePattern::parse))
                .anyMatch(pattern -> pattern.hasDigest() && pattern.matches(runs.candidate()));
        if (!isBound && !runs.candidate().sha256().isEmpty()) {
            notes.add("The build may have changed since these runs. To check that, give --candidate its program, or "
                    + "the scenario file that starts it.");
        }
        runs.own().stream().filter(run -> !run.provenance().setOptions().isEmpty())
                .map(run -> names.label(run.run()) + " ran with " + run.provenance().setOptions() + ".").distinct()
                .forEach(notes::add);
        tested.map(period -> Duration.between(period.first(), now))
                .filter(age -> policy.runLimits().maxAge().isEmpty() && age.compareTo(OLD) > 0).ifPresent(age ->
                        notes.add("The oldest counted run is " + Times.span(age) + " old; the policy has no maxAge."));
        runs.counted().stream().filter(run -> !run.provenance().skippedFaults().isEmpty())
                .map(run -> run.run().scenario() + " ran without these faults, which the cluster cannot have: "
                        + run.provenance().skippedFaults() + ".").distinct().forEach(notes::add);
        runs.counted().stream().filter(run -> !run.unlistedChecks().isEmpty())
                .map(run -> run.run().scenario() + " ran without these checks, which its scenario does not list: "
                        + String.join(", ", run.unlistedChecks()) + ".").distinct().forEach(notes::add);
        runs.counted().stream().flatMap(run -> run.checksByBoundsOnly().stream()
                .map(check -> "In " + run.run().scenario() + ", the check " + check
                        + " could not finish its search for a legal order, and confirmed only that the sums are"
                        + " possible.")).distinct().forEach(notes::add);
        if (!runs.counted().isEmpty() && coverage.faults().isEmpty()) {
            notes.add("No counted run had a fault that took effect.");
        }
        if (!runs.candidate().sha256().isEmpty()
                && evidence.baseline().stream().anyMatch(run -> runs.isOwn(new Provenance(run)))) {
            notes.add("The performance baseline has runs of the candidate itself.");
        }
        runs.counted().stream().map(run -> undeclaredDirectories(run.provenance())).filter(paths -> !paths.isEmpty())
                .findFirst().ifPresent(directories -> notes.add("Minos recognizes this build by the files in "
                        + directories + " (in build output and outside the program's directory, only by code and "
                        + "configuration). If the store reads any other file, list it under cluster.build, or a change "
                        + "to it goes unnoticed."));
        return new CandidateSummary(runs.candidate(), files, tested, coverage,
                new Sensitivity(runs.counted().stream().filter(WeighedRun::clean).count()), notes, text.rows());
    }

    private static List<String> missingFacts(CandidateRuns runs) {
        List<String> notes = new ArrayList<>();
        if (runs.counted().stream().anyMatch(run -> run.provenance().isSimulated())) {
            return List.of("The runs are simulated: they test the reference node's logic, and no program.");
        }
        String clusters = runs.counted().stream().map(run -> run.run().fact("attached"))
                .filter(endpoints -> !endpoints.isEmpty()).distinct().collect(joining("; "));
        if (!clusters.isEmpty()) {
            notes.add("Minos cannot read the program of an existing cluster (" + clusters
                    + "), so the build is known only by the version that it reports.");
        }
        note(notes, runs, run -> runs.candidate().sha256().isEmpty() && !run.isAttached(),
                "The program's SHA-256 is not recorded in %s, so builds with one version cannot be told apart.");
        note(notes, runs, run -> run.scenarioSha256().isEmpty(),
                "The scenario's SHA-256 is not recorded in %s, so its name and its kinds of faults stand for it.");
        note(notes, runs, run -> run.started().isEmpty(), "The start time is not recorded in %s.");
        note(notes, runs, run -> run.fact("seed").isEmpty(),
                "The seed is not recorded in %s, so repeats cannot be recognised.");
        note(notes, runs, run -> !run.isAttached() && RunHeader.isRemote(run::fact)
                        && run.fact(Provenance.BUILD).isEmpty(),
                "The nodes of %s ran with --hosts. The SHA-256 is that of the program on the machine of Minos.");
        return notes;
    }

    /** Returns the directories that stand for a build which has no declaration, without those of packages. */
    private static String undeclaredDirectories(Provenance run) {
        List<String> paths = new ArrayList<>();
        if (run.facts().get(Provenance.BUILD) instanceof Map<?, ?> build
                && Boolean.FALSE.equals(build.get("vouchedFor"))
                && build.get("directories") instanceof List<?> directories) {
            for (Object each : directories) {
                if (each instanceof Map<?, ?> directory
                        && String.valueOf(directory.get("scope")).matches("whole|around")) {
                    paths.add(String.valueOf(directory.get("path")));
                }
            }
        }
        return String.join(", ", paths);
    }

    private static void note(List<String> notes, CandidateRuns runs, Predicate<Provenance> applies, String sentence) {
        long count = runs.counted().stream().map(WeighedRun::provenance).filter(applies).count();
        if (count > 0) {
            notes.add(sentence.replace("%s", Units.count(count, "counted run")));
        }
    }

    /** Returns {@code 2026-12-21 14:05 to 16:40 UTC}. */
    public String testedText() {
        return tested.map(period -> {
            String first = Times.minute(period.first());
            String last = Times.minute(period.last());
            String day = first.substring(0, first.indexOf(' ') + 1);
            return first + (first.equals(last) ? "" : " to " + last.replace(day, "")) + " UTC";
        }).orElse(coverage.runs() == 0 ? "no run counts" : "not recorded");
    }

    /** @deprecated the reports show {@link #extent} */
    @Deprecated
    public String countedText() {
        return Units.count(coverage.runs(), "run") + " (" + Units.count(clean.runs()) + " clean), "
                + Units.count(coverage.rows().stream().mapToLong(Coverage.Row::operations).sum(), "operation") + ", "
                + Units.count(coverage.rows().stream().flatMap(row -> row.faults().values().stream())
                        .mapToLong(Long::longValue).sum(), "fault");
    }
}
