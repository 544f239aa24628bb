package io.minos.scenarios.gate;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.gate.CampaignPlan;
import io.minos.reports.gate.HuntDemand;
import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.CandidatePattern;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.reports.text.BuildMatch;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.os.build.CandidateBuild;
import io.minos.scenarios.os.build.CandidateBuild.Match;
import io.minos.scenarios.os.build.CandidateBuild.Relation;
import io.minos.scenarios.os.build.TestedBuild;
import io.minos.scenarios.scenario.plan.BuildSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Compares each run with each candidate, for a gate. All runs of a candidate get one digest, and every run gets a
 * {@link BuildMatch}. For a store that has no given candidate, the candidates are the builds of its runs that still lie
 * where those runs found them.
 */
public final class BuildAttribution {
    /**
     * A build that {@code --candidate} names by its files.
     *
     * @param build makes it from the builds of the runs, the newest first
     * @param settings those with which it ships; none if they are not known
     */
    public record Given(Function<List<TestedBuild>, CandidateBuild> build, List<Map<String, String>> settings) {}

    /** A candidate with the runs that have tested it. */
    private static final class Contender {
        private final CandidateBuild build;
        private final ShippedSettings settings;
        private final boolean isGiven;
        private final Map<TestedBuild, Match> runs = new LinkedHashMap<>();
        private String digest = "";

        Contender(CandidateBuild build, ShippedSettings settings, boolean isGiven) {
            this.build = build;
            this.settings = settings;
            this.isGiven = isGiven;
        }

        /** Returns whether the run has the store's name. A given file has the name of the runs that tested it. */
        boolean isNamedBy(TestedBuild tested) {
            String store = tested.build().store();
            return build.store().isEmpty()
                    ? runs.keySet().stream()
                            .limit(1)
                            .allMatch(first -> first.build().store().equals(store))
                    : build.store().equals(store);
        }

        Match compare(TestedBuild tested) {
            return runs.containsKey(tested)
                    ? runs.get(tested)
                    : build.compare(tested).and(settings.compare(tested));
        }

        boolean accept(TestedBuild tested) {
            Optional<Match> same = Optional.of(tested)
                    .filter(this::isNamedBy)
                    .map(this::compare)
                    .filter(Match::isSame);
            if (same.isPresent()) {
                runs.put(tested, same.get());
                build.learnFrom(tested);
                settings.learnFrom(tested);
            }
            return same.isPresent();
        }
    }

    private final List<Contender> contenders = new ArrayList<>();
    private final Map<TestedBuild, Contender> owners = new HashMap<>();
    private final Function<String, Optional<Map<String, String>>> settingsOfTarget;
    private final List<CandidatePattern> pins;

    /**
     * @param patterns the builds that the policy and the command line name, some of them with a digest
     * @param settingsOfTarget returns those of a target now; nothing if they cannot be read
     */
    public BuildAttribution(
            List<Given> given,
            List<CandidatePattern> patterns,
            List<RecordedRun> runs,
            Function<String, Optional<Map<String, String>>> settingsOfTarget) {
        this.settingsOfTarget = settingsOfTarget;
        pins = patterns.stream().filter(CandidatePattern::hasDigest).toList();
        List<TestedBuild> all = runs.stream()
                .map(Provenance::new)
                .filter(BuildAttribution::isComparable)
                .sorted(Comparator.comparing(run -> run.started().orElse(Instant.MIN), Comparator.reverseOrder()))
                .flatMap(run -> TestedBuild.of(run).stream())
                .toList();
        for (Given one : given) {
            CandidateBuild build = one.build().apply(all);
            contenders.stream()
                    .filter(each -> each.build.store().equals(build.store())
                            && each.build.home().equals(build.home())
                            && each.build.sha256().equals(build.sha256()))
                    .findFirst()
                    .ifPresentOrElse(
                            same -> same.settings.add(one.settings()),
                            () -> contenders.add(contender(build, one.settings(), true)));
        }
        all.forEach(this::assign);
        for (TestedBuild tested : all) {
            if (!assign(tested)
                    && tested.isLast()
                    && contenders.stream().noneMatch(each -> each.isGiven && each.isNamedBy(tested))) {
                CandidateBuild.inPlace(tested)
                        .map(build -> contender(build, List.of(), false))
                        .filter(contender -> contender.accept(tested))
                        .ifPresent(contender -> {
                            contenders.add(contender);
                            owners.put(tested, contender);
                        });
            }
        }
        all.forEach(this::assign);
        contenders.forEach(contender -> contender.digest = digest(contender));
    }

    private static boolean isComparable(Provenance run) {
        return !run.isSimulated() && !run.isAttached() && run.plantedBug().isEmpty();
    }

    private Contender contender(CandidateBuild build, List<Map<String, String>> settings, boolean isGiven) {
        return new Contender(build, new ShippedSettings(build, settings, settingsOfTarget), isGiven);
    }

    /** Returns whether the run has a candidate. */
    private boolean assign(TestedBuild tested) {
        for (Contender contender : contenders) {
            if (!owners.containsKey(tested) && contender.accept(tested)) {
                owners.put(tested, contender);
            }
        }
        return owners.containsKey(tested);
    }

    /** Returns the digest of its runs that is pinned, or else that of the newest. No two candidates share one. */
    private String digest(Contender contender) {
        List<Candidate> names = contender.runs.keySet().stream()
                .sorted(Comparator.comparing(run -> !run.hasFiles()))
                .map(TestedBuild::build)
                .toList();
        String digest = names.stream()
                .filter(this::isPinned)
                .findFirst()
                .or(() -> names.stream().findFirst())
                .map(Candidate::sha256)
                .filter(sha256 -> !sha256.isEmpty())
                .orElse(contender.build.sha256());
        for (Contender other : contenders) {
            if (other.digest.equals(digest) && other.build.store().equals(contender.build.store())) {
                digest = Sha256.ofText(digest);
            }
        }
        return digest;
    }

    private boolean isPinned(Candidate build) {
        return pins.stream().anyMatch(pin -> pin.matches(build));
    }

    /** Returns a pattern for each given candidate, which matches the runs that have tested it. */
    public List<CandidatePattern> picks() {
        return contenders.stream()
                .filter(each -> each.isGiven)
                .map(each -> new CandidatePattern(each.build.store(), each.digest))
                .toList();
    }

    /** @param hunts tell which settings of drawn runs were given by {@code --set} */
    public RecordedRuns applyTo(RecordedRuns runs, List<CampaignPlan> hunts) {
        Map<String, String> sets = HuntDemand.setOptions(hunts);
        UnaryOperator<RecordedRun> attributed = run -> attributed(run, sets.getOrDefault(run.identity(), ""));
        return new RecordedRuns(
                runs.runs().stream().map(attributed).toList(),
                runs.unusable(),
                runs.copies(),
                runs.copied().stream().map(attributed).toList());
    }

    /** Returns earlier runs, of which those that have tested a candidate have its digest. */
    public List<RecordedRun> applyTo(List<RecordedRun> baseline) {
        return baseline.stream().map(run -> attributed(run, "")).toList();
    }

    private RecordedRun attributed(RecordedRun stored, String huntSet) {
        var provenance = new Provenance(stored);
        if (!isComparable(provenance)) {
            return stored;
        }
        RecordedRun run = stored;
        Set<String> mayBeOf = new HashSet<>();
        List<TestedBuild> builds = TestedBuild.of(provenance);
        for (TestedBuild tested : builds) {
            if (assign(tested)) {
                run = GateEvidence.with(run, tested.digestFact(), owners.get(tested).digest);
            }
            contenders.stream()
                    .filter(each -> each.compare(tested).relation() != Relation.OTHER
                            && (each.isNamedBy(tested) || each.build.sharesFileWith(tested)))
                    .forEach(each -> mayBeOf.add(each.digest));
        }
        TestedBuild last = builds.get(builds.size() - 1);
        return GateEvidence.with(
                run,
                BuildMatch.FACT,
                match(stored, last, Optional.of(mayBeOf).filter(any -> last.hasFiles()), huntSet));
    }

    private BuildMatch match(RecordedRun run, TestedBuild tested, Optional<Set<String>> mayBeOf, String huntSet) {
        Optional<BuildSettings> settings = BuildSettings.in(tested.run());
        boolean isOlder = settings.isEmpty()
                || (!tested.hasFiles()
                        && run.fact("images").isEmpty()
                        && run.judgement().verdict() == Verdict.VALID);
        Contender owner = owners.get(tested);
        if (owner == null) {
            return new BuildMatch(
                    objection(tested), mayBeOf, !isPinned(tested.build()), isOlder, "", List.of(), List.of());
        }
        boolean isUnchecked = owner.compare(tested).relation() == Relation.UNCHECKED
                && !isPinned(
                        new Candidate(tested.build().store(), tested.build().version(), owner.digest));
        if (settings.isEmpty()) {
            return new BuildMatch("", mayBeOf, isUnchecked, true, "", List.of(), List.of());
        }
        // A hunt and a built-in scenario set flags in order to provoke bugs. Another scenario's flags may hide one.
        Set<String> own = new HashSet<>(settings.get().ofScenario());
        own.removeIf(name -> (", " + huntSet).contains(" " + name + "="));
        boolean isOfMinos = HuntDemand.isDrawn(run) || GateEvidence.isBuiltIn(run);
        return new BuildMatch(
                "",
                mayBeOf,
                isUnchecked,
                isOlder,
                !owner.settings.met(settings.get(), own).isEmpty() ? "" : owner.settings.objection(settings.get(), own),
                owner.settings.wanted(),
                owner.settings.met(settings.get(), isOfMinos ? own : Set.of()));
    }

    /** A run without files that no given candidate claims is a build of its own, by its digest. */
    private String objection(TestedBuild tested) {
        Optional<Contender> rival = contenders.stream()
                .filter(each -> each.isGiven && each.isNamedBy(tested))
                .findFirst()
                .or(() -> CandidateBuild.inPlace(tested).map(build -> contender(build, List.of(), false)));
        return rival.map(contender -> contender.compare(tested).reason())
                .map(reason -> reason.isEmpty() ? "It has other files than the candidate." : reason)
                .orElse("");
    }
}
