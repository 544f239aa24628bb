package io.minos.scenarios.cli.results;

import io.minos.reports.compare.Comparison;
import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.CandidatePattern;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.scenarios.scenario.ScenarioException;
import java.lang.module.ModuleDescriptor;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The two builds that {@code compare} takes from one directory, such as that of a campaign with two targets. */
record BuildPair(Candidate a, Candidate b) {
    /**
     * @param names of the old and the new build; if there are none, the runs must be of exactly two builds
     * @throws ScenarioException if it is not clear which two are meant
     */
    static BuildPair in(RecordedRuns runs, List<String> names) {
        List<Candidate> builds = builds(runs);
        if (names.size() == 2) {
            BuildPair named = new BuildPair(named(names.get(0), builds), named(names.get(1), builds));
            if (named.a.equals(named.b)) {
                throw new ScenarioException(
                        "--builds names " + named.a.id() + " twice; the runs are of " + ids(builds));
            }
            return named;
        } else if (!names.isEmpty()) {
            throw new ScenarioException("--builds takes two builds, the old one first; the runs are of " + ids(builds));
        } else if (builds.size() != 2) {
            throw new ScenarioException("compare needs runs of two builds, and these are of " + ids(builds) + "; "
                    + (builds.size() < 2 ? "name a second directory" : "pick two with --builds OLD,NEW"));
        }
        return isNewer(builds.get(0), builds.get(1))
                ? new BuildPair(builds.get(1), builds.get(0))
                : new BuildPair(builds.get(0), builds.get(1));
    }

    /** Returns the builds in the order of their first runs. */
    static List<Candidate> builds(RecordedRuns runs) {
        return runs.runs().stream()
                .map(Provenance::new)
                .sorted(Comparator.comparing(run -> run.started().orElse(Instant.MAX)))
                .map(Provenance::candidate)
                .distinct()
                .toList();
    }

    private static Candidate named(String name, List<Candidate> builds) {
        List<Candidate> fitting;
        try {
            fitting = builds.stream()
                    .filter(CandidatePattern.parse(name)::matches)
                    .toList();
        } catch (IllegalArgumentException e) {
            fitting = List.of();
        }
        if (fitting.size() != 1) {
            throw new ScenarioException("--builds: \"" + name + "\" fits " + (fitting.isEmpty() ? "none" : "several")
                    + " of " + ids(builds) + "; name one of them");
        }
        return fitting.get(0);
    }

    private static String ids(List<Candidate> builds) {
        return builds.isEmpty()
                ? "no build"
                : builds.stream().map(Candidate::id).collect(Collectors.joining(", "));
    }

    /** The JDK's order of module versions compares numbers as numbers, and puts a pre-release before its release. */
    private static boolean isNewer(Candidate one, Candidate other) {
        try {
            return one.store().equals(other.store())
                    && ModuleDescriptor.Version.parse(one.version())
                                    .compareTo(ModuleDescriptor.Version.parse(other.version()))
                            > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Runs that cannot be read are of no known build, so they are listed once, with the new one. */
    Comparison compare(RecordedRuns runs) {
        return Comparison.of(
                new RecordedRuns(of(a, runs), List.of(), 0),
                new RecordedRuns(of(b, runs), runs.unusable(), runs.copies()));
    }

    private static List<RecordedRun> of(Candidate build, RecordedRuns runs) {
        return runs.runs().stream()
                .filter(run -> new Provenance(run).candidate().equals(build))
                .toList();
    }
}
