package io.minos.scenarios.identity.internal;

import io.minos.checker.verdict.Judgement;
import io.minos.reports.gate.CandidatePattern;
import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.scenarios.files.Sha256;
import io.minos.scenarios.identity.internal.CandidateBuild.Match;
import io.minos.scenarios.identity.internal.CandidateBuild.Relation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Prepares runs for a gate, which goes by digests alone. All runs that have tested a candidate get one digest, no other
 * run keeps it, and a run that may or may not have tested it gets none.
 */
public final class BuildAttribution {
    /** A run begins with one build, and an upgrade ends on another. */
    private enum Stage {
        INITIAL("target", "targetVersion", Provenance.SHA256, Provenance.BUILD),
        FINAL(Provenance.FINAL_TARGET, Provenance.FINAL_VERSION, Provenance.FINAL_SHA256, Provenance.FINAL_BUILD);

        private final String store;
        private final String version;
        private final String sha256;
        private final String record;

        Stage(String store, String version, String sha256, String record) {
            this.store = store;
            this.version = version;
            this.sha256 = sha256;
            this.record = record;
        }
    }

    private record Tested(Provenance run, Stage stage) {
        Candidate build() {
            return new Candidate(run.fact(stage.store), run.fact(stage.version), run.fact(stage.sha256));
        }

        /** Returns the build as an older Minos would have named it, unless that was the digest of a shell alone. */
        Optional<Candidate> declared() {
            return run.facts().get(stage.record) instanceof Map<?, ?> record
                    && record.get(Provenance.DECLARED_SHA256) instanceof String sha256 && !sha256.isEmpty()
                    && Boolean.TRUE.equals(record.get(RecordedBuild.DECLARES_PROGRAM))
                    ? Optional.of(new Candidate(build().store(), build().version(), sha256)) : Optional.empty();
        }

        Match match(CandidateBuild candidate) {
            return stage == Stage.INITIAL ? candidate.compareInitial(run) : candidate.compareFinal(run);
        }
    }

    private final Map<CandidateBuild, String> digests = new LinkedHashMap<>();
    /** For builds that are pinned by the digest of their declared files, that digest by the full one. */
    private final Map<String, String> pinned = new HashMap<>();

    /** @param patterns the builds that the policy and the command line name, some of them with a digest */
    public BuildAttribution(List<CandidateBuild> candidates, List<CandidatePattern> patterns, List<RecordedRun> runs) {
        List<Tested> all = runs.stream().map(Provenance::new)
                .sorted(Comparator.comparing(run -> run.started().orElse(Instant.MIN), Comparator.reverseOrder()))
                .flatMap(BuildAttribution::stages).toList();
        List<CandidatePattern> pins = patterns.stream().filter(pattern -> !pattern.sha256().isEmpty()).toList();
        candidates.forEach(candidate -> digests.put(candidate, digest(candidate, all, pins)));
        for (CandidatePattern pin : pins) {
            Map<String, String> declared = new HashMap<>();
            all.forEach(tested -> tested.declared().filter(pin::matches)
                    .ifPresent(build -> declared.put(tested.build().sha256(), build.sha256())));
            if (declared.size() == 1) {
                pinned.putAll(declared);
            }
        }
    }

    private static Stream<Tested> stages(Provenance run) {
        return Stream.of(Stage.values()).filter(stage -> run.facts().containsKey(stage.store))
                .map(stage -> new Tested(run, stage));
    }

    /** Returns the digest of its runs that is pinned, or else that of the last one. */
    private static String digest(CandidateBuild candidate, List<Tested> all, List<CandidatePattern> pins) {
        List<Candidate> names = new ArrayList<>();
        for (Tested tested : all) {
            if (!tested.build().sha256().isEmpty() && tested.match(candidate).relation() == Relation.SAME) {
                names.add(tested.build());
                tested.declared().ifPresent(names::add);
            }
        }
        if (names.isEmpty()) {
            String sha256 = candidate.sha256();
            return all.stream().anyMatch(tested -> tested.build().sha256().equals(sha256)) ? Sha256.ofText(sha256)
                    : sha256;
        }
        return names.stream().filter(name -> pins.stream().anyMatch(pin -> pin.matches(name))).findFirst()
                .orElse(names.get(0)).sha256();
    }

    /** Returns a pattern for each candidate, which matches the runs that have tested it. */
    public List<CandidatePattern> picks() {
        return digests.entrySet().stream().map(each -> new CandidatePattern(each.getKey().store(), each.getValue()))
                .toList();
    }

    public RecordedRuns applyTo(RecordedRuns runs) {
        return new RecordedRuns(applyTo(runs.runs()), runs.unusable(), runs.copies(), applyTo(runs.copied()));
    }

    public List<RecordedRun> applyTo(List<RecordedRun> runs) {
        return runs.stream().map(this::attributed).toList();
    }

    private RecordedRun attributed(RecordedRun run) {
        Judgement old = run.judgement();
        Map<String, Object> facts = new LinkedHashMap<>(old.run());
        stages(new Provenance(run)).filter(tested -> !tested.build().sha256().isEmpty())
                .forEach(tested -> attribute(tested, facts));
        return facts.equals(old.run()) ? run : new RecordedRun(run.directory(), new Judgement(old.formatVersion(),
                old.verdict(), old.reason(), facts, old.checks(), old.faults(), old.availability(), old.counts(),
                old.performance(), old.experiment(), old.skipped(), old.coverage()));
    }

    private void attribute(Tested tested, Map<String, Object> facts) {
        String own = pinned.getOrDefault(tested.build().sha256(), tested.build().sha256());
        String sha256 = digests.containsValue(own) ? Sha256.ofText("not " + own) : own;
        for (Map.Entry<CandidateBuild, String> candidate : digests.entrySet()) {
            Match match = tested.match(candidate.getKey());
            String store = candidate.getKey().store();
            if (match.relation() == Relation.SAME) {
                facts.put(tested.stage().sha256, candidate.getValue());
                facts.remove(Provenance.NOT_CANDIDATE);
                return;
            } else if (store.isEmpty() || store.equals(tested.build().store())) {
                sha256 = match.relation() == Relation.UNKNOWN ? "" : sha256;
                facts.put(Provenance.NOT_CANDIDATE, match.reason());
            }
        }
        facts.put(tested.stage().sha256, sha256);
    }
}
