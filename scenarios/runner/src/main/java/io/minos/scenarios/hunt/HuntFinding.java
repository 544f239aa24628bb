package io.minos.scenarios.hunt;

import io.minos.checker.verdict.Fingerprint;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.shrink.Symptom;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A finding of a hunt.
 *
 * @param runs all that show it, in the order of the hunt
 * @param without the families of faults that earlier findings of its name need, and that its runs lack
 */
record HuntFinding(Triage.Item item, List<HuntedRun> runs, List<String> without) {
    private static final int NAME_LENGTH_MAX = 80;
    private static final int DIGEST_LENGTH = 6;

    /** Returns its id, and what tells it from the hunt's other findings with that id. */
    String title() {
        return id() + (without.isEmpty() ? "" : " without " + String.join(" or ", without));
    }

    /** Returns the same finding, and then another for the runs that cannot have come from what this one needs. */
    List<HuntFinding> dividedBy(Map<String, ShrunkFinding> shrunk) {
        List<String> needs = shrunk.containsKey(name()) ? shrunk.get(name()).needs() : List.of();
        List<HuntedRun> others = runs.stream()
                .skip(1)
                .filter(run -> run.item(id())
                        .filter(own -> !needs.stream().allMatch(own.finding()::mayFollow))
                        .isPresent())
                .toList();
        if (others.isEmpty()) return List.of(this);
        var other = new HuntFinding(
                others.get(0).item(id()).orElseThrow(),
                others,
                Stream.concat(without.stream(), Stream.of(String.join(" and ", needs)))
                        .toList());
        // Its own experiment may show that it needs the same faults after all.
        if (shrunk.containsKey(other.name()) && shrunk.get(other.name()).needs().equals(needs)) return List.of(this);
        var own = new HuntFinding(
                item, runs.stream().filter(run -> !others.contains(run)).toList(), without);
        return Stream.concat(Stream.of(own), other.dividedBy(shrunk).stream()).toList();
    }

    String id() {
        return item.id();
    }

    /** Returns what shrinking its first run must preserve. */
    Symptom symptom() {
        return Symptom.of(
                Fingerprint.of(item.finding().fingerprints().get(0)),
                item.finding().summary());
    }

    /** Returns its symptoms in all runs. */
    Stream<RunFinding.Sign> symptoms() {
        return runs.stream().flatMap(run -> run.symptoms(id()).stream());
    }

    List<String> fingerprints() {
        return symptoms().map(RunFinding.Sign::fingerprint).distinct().toList();
    }

    /** Returns the one sentence with which the page, the summary and the console present it. */
    String sentence() {
        return TriageText.sentence(item.finding());
    }

    /** Leaves out the dots with which large values are padded. */
    String summary() {
        return item.finding().summary().replaceAll("[.…]{8,}", "…");
    }

    /** Returns the summaries of the crashes among its consequences, which the fingerprints do not tell apart. */
    List<String> otherCrashes() {
        return item.finding().symptoms().stream()
                .filter(sign ->
                        sign.cause().startsWith("crash") && !sign.cause().equals(id()))
                .map(RunFinding.Sign::summary)
                .toList();
    }

    HuntedRun firstRun() {
        return runs.get(0);
    }

    /** Returns a name for a directory. An id may hold any text, so a digest keeps names apart. */
    String name() {
        return prefix(title()) + Sha256.ofText(title()).substring(0, DIGEST_LENGTH);
    }

    /** Returns whether a directory is named after a fingerprint or an older name, as older hunts named them. */
    boolean hadName(String directory, long seed) {
        return runs.stream()
                .filter(run -> run.seed() == seed)
                .flatMap(run -> run.symptoms(id()).stream())
                .flatMap(sign -> Stream.concat(
                        Stream.of(sign.fingerprint()),
                        sign.olderNames().stream().filter(older -> !older.equals(sign.cause()))))
                .map(HuntFinding::prefix)
                .anyMatch(start -> directory.startsWith(start) && directory.length() == start.length() + DIGEST_LENGTH);
    }

    private static String prefix(String text) {
        String words = text.replaceAll("[^A-Za-z0-9]+", "-");
        return words.substring(0, Math.min(words.length(), NAME_LENGTH_MAX)) + "-";
    }
}
