package io.minos.scenarios.hunt;

import io.minos.scenarios.files.Sha256;
import io.minos.scenarios.hunt.HuntedRun.SeenViolation;
import io.minos.scenarios.shrink.Symptom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Violations that look like no known bug and have always occurred together, so that they most likely have one cause.
 *
 * @param violations as the first run shows them, the most telling first
 * @param runs all that show them, in the order of the hunt
 */
record HuntFinding(List<SeenViolation> violations, List<HuntedRun> runs) {
    private static final int NAME_LENGTH_MAX = 80;
    private static final int DIGEST_LENGTH = 6;

    /** Returns the findings in the order in which they first occurred. */
    static List<HuntFinding> in(List<HuntedRun> runs) {
        Map<Symptom, SeenViolation> first = new LinkedHashMap<>();
        Map<Symptom, Map<Long, HuntedRun>> showing = new LinkedHashMap<>();
        for (HuntedRun run : runs) {
            for (SeenViolation violation : run.unexplained()) {
                first.putIfAbsent(violation.symptom(), violation);
                showing.computeIfAbsent(violation.symptom(), key -> new LinkedHashMap<>()).put(run.seed(), run);
            }
        }
        Map<List<Long>, HuntFinding> bySeeds = new LinkedHashMap<>();
        showing.forEach((symptom, shown) -> bySeeds.computeIfAbsent(List.copyOf(shown.keySet()),
                seeds -> new HuntFinding(new ArrayList<>(), List.copyOf(shown.values())))
                .violations().add(first.get(symptom)));
        return List.copyOf(bySeeds.values());
    }

    /** Returns the fingerprint that stands for the finding. It keeps that place when others split off. */
    String fingerprint() {
        return violations.get(0).fingerprint();
    }

    Symptom symptom() {
        return violations.get(0).symptom();
    }

    List<String> fingerprints() {
        return violations.stream().map(SeenViolation::fingerprint).distinct().toList();
    }

    /** Leaves out the dots with which large values are padded. */
    String summary() {
        return violations.get(0).summary().replaceAll("[.…]{8,}", "…");
    }

    /** Returns the summaries of its further crashes, which the fingerprints do not show. */
    List<String> otherCrashes() {
        return violations.stream().skip(1).filter(violation -> !violation.symptom().message().isEmpty())
                .map(SeenViolation::summary).toList();
    }

    HuntedRun firstRun() {
        return runs.get(0);
    }

    /** Returns a name for a directory. A fingerprint may hold any text, so a digest keeps names apart. */
    String name() {
        String words = fingerprint().replaceAll("[^A-Za-z0-9]+", "-");
        return words.substring(0, Math.min(words.length(), NAME_LENGTH_MAX)) + "-"
                + Sha256.ofText(symptom().toString()).substring(0, DIGEST_LENGTH);
    }
}
