package io.minos.reports.gate;

import static java.util.stream.Collectors.joining;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.CandidatePattern;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.text.BuildMatch;
import io.minos.reports.text.NextCommands;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the builds that a gate decides about: one for each target of the policy. It never guesses between two. */
final class Selection {
    private static final String CANDIDATE = "candidate";
    private static final String SIMULATOR = "simulator";
    private static final int NAMED_MAX = 6;

    private final List<Candidate> builds;
    private final List<CandidatePattern> picks;
    /** Why the last run that was compared with a candidate's files, or that saw its build change, is no evidence. */
    private final Optional<String> objection;

    private final boolean comparedFiles;
    private final Map<Candidate, String> chosen = new LinkedHashMap<>();
    private final List<Finding> findings = new ArrayList<>();

    /**
     * @param targets the policy's
     * @param picks from {@code --candidate}; they narrow the targets, and never replace one
     */
    Selection(List<RecordedRun> runs, Collection<String> targets, List<CandidatePattern> picks) {
        List<CandidatePattern> wanted =
                targets.stream().map(CandidatePattern::parse).toList();
        boolean simulator = Stream.concat(wanted.stream(), picks.stream())
                .anyMatch(pattern -> pattern.name().regionMatches(true, 0, SIMULATOR, 0, SIMULATOR.length()));
        this.builds = runs.stream()
                .map(Provenance::new)
                .filter(run -> run.plantedBug().isEmpty() && !run.isMixed() && (simulator || !run.isSimulated()))
                .filter(run -> objection(run).isEmpty())
                .sorted(Comparator.comparing(run -> run.started().orElse(Instant.MIN), Comparator.reverseOrder()))
                .map(Provenance::candidate)
                .distinct()
                .toList();
        this.picks = picks;
        this.objection = runs.stream()
                .filter(run -> !objection(new Provenance(run)).isEmpty())
                .max(Comparator.comparing(run -> new Provenance(run).started().orElse(Instant.MIN)))
                .map(run -> " The run in " + run.directory() + " is no evidence: " + objection(new Provenance(run)));
        this.comparedFiles = runs.stream()
                .anyMatch(
                        run -> !BuildMatch.in(run.judgement().run()).objection().isEmpty());
        List<CandidatePattern> all = wanted.isEmpty() ? List.of(CandidatePattern.ANY) : wanted;
        picks.forEach(pick -> check(pick, all));
        if (findings.isEmpty()) {
            all.forEach(this::choose);
        }
    }

    /** Returns each candidate with what findings call it: the policy's words for it, or else its name and digest. */
    Map<Candidate, String> candidates() {
        return chosen;
    }

    /** Returns why a target has no candidate. */
    List<Finding> findings() {
        return findings;
    }

    /** Returns every build that could be a candidate, the one that was tested last first. */
    List<Candidate> builds() {
        return builds;
    }

    private void check(CandidatePattern pick, List<CandidatePattern> targets) {
        List<Candidate> picked = builds.stream().filter(pick::matches).toList();
        if (picked.isEmpty() && pick.hasDigest() && comparedFiles) {
            // Only a run shows all files of a build, so the candidate has no true digest yet.
            missing(
                    CANDIDATE,
                    "",
                    "No run tested " + (pick.name().isEmpty() ? "the candidate" : pick.name()) + " as it is now."
                            + objection.orElse(""));
        } else if (picked.isEmpty()) {
            missing(
                    CANDIDATE,
                    "",
                    "No run tested " + new CandidatePattern(pick.name(), Candidate.abbreviated(pick.sha256())) + ". "
                            + whatThereIs() + remedy(pick));
        } else if (picked.stream().noneMatch(build -> targets.stream().anyMatch(target -> target.matches(build)))) {
            missing(
                    CANDIDATE,
                    "",
                    "--candidate " + pick + " is not among the policy's targets: "
                            + targets.stream().map(CandidatePattern::toString).collect(joining(", ")) + ".");
        }
    }

    private void choose(CandidatePattern target) {
        List<Candidate> fitting = builds.stream().filter(target::matches).toList();
        if (fitting.isEmpty()) {
            if (target.equals(CandidatePattern.ANY)) {
                missing(Finding.RUNS, "", whatThereIs() + objection.orElse(""));
            } else {
                missing(
                        "targets",
                        target.toString(),
                        "No run tested this target. " + whatThereIs() + objection.orElse(""));
            }
            return;
        }
        List<List<Candidate>> picked = picks.stream()
                .map(pick -> fitting.stream().filter(pick::matches).toList())
                .filter(matching -> !matching.isEmpty())
                .distinct()
                .toList();
        for (List<Candidate> choice : picked.isEmpty() ? List.of(fitting) : picked) {
            Candidate first = choice.get(0);
            if (choice.size() == 1) {
                chosen.putIfAbsent(first, picked.size() > 1 ? first.id() : target.toString());
            } else {
                missing(
                        CANDIDATE,
                        target.toString(),
                        "The runs tested " + Units.count(choice.size(), "build") + ": "
                                + ids(choice) + ". Pick one; the one tested last is --candidate "
                                + NextCommands.quoted(first.id()) + ".");
            }
        }
    }

    private static String objection(Provenance run) {
        return run.isMixed()
                ? run.buildDoubt().orElse("")
                : BuildMatch.in(run.facts()).objection();
    }

    private String remedy(CandidatePattern pick) {
        if (!pick.hasDigest() && pick.name().contains("/")) {
            return " No file has that path either.";
        } else if (!pick.hasDigest() && pick.name().matches("[a-z][\\w.]*\\.[A-Z][\\w$]*")) {
            return " A class needs --classpath.";
        } else if (!pick.hasDigest() || objection.isPresent()) {
            return objection.orElse("");
        }
        return " Test the build that ships.";
    }

    private String whatThereIs() {
        return builds.isEmpty() ? "No run can count for a release." : "The runs tested " + ids(builds) + ".";
    }

    private static String ids(List<Candidate> builds) {
        return builds.stream().limit(NAMED_MAX).map(Candidate::id).collect(joining(", "))
                + (builds.size() > NAMED_MAX ? " and " + (builds.size() - NAMED_MAX) + " more" : "");
    }

    private void missing(String rule, String subject, String says) {
        findings.add(new Finding(rule, subject, Verdict.UNKNOWN, says));
    }
}
