package io.minos.scenarios.campaign;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Headline;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.Violation;
import io.minos.scenarios.pool.Ending;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run in {@code campaign.json}. What is empty is left out there.
 *
 * @param name its directory in {@value CampaignDirectory#RUNS}
 * @param target as the suite has it
 * @param shard whose it is
 * @param sentence why it ended so
 * @param started the moment, as the run's history has it; for a run that has not ended, when it was begun
 * @param loadMillis how long clients were at work
 * @param fingerprints of its violations
 * @param skippedFaults the kinds of its scenario's faults that the target cannot have, separated by commas
 * @param countsAs how it ends without its findings, if the baseline accepts them all; otherwise null
 * @param doubt why such a run is still no pass
 * @param toConfirm its exits and hangs that may be bugs
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record CampaignRun(
        String name,
        String scenario,
        String target,
        long seed,
        int shard,
        Ending ending,
        String sentence,
        String started,
        long loadMillis,
        List<String> fingerprints,
        String skippedFaults,
        @Nullable Ending countsAs,
        String doubt,
        List<String> toConfirm) {
    private static final String NOT_YET = "It has not been run, or its record is lost.";

    public CampaignRun {
        sentence = given(sentence);
        started = given(started);
        fingerprints = fingerprints == null ? List.of() : List.copyOf(fingerprints);
        skippedFaults = given(skippedFaults);
        doubt = given(doubt);
        toConfirm = toConfirm == null ? List.of() : List.copyOf(toConfirm);
    }

    /** Creates a run that has nothing to confirm. */
    public CampaignRun(
            String name,
            String scenario,
            String target,
            long seed,
            int shard,
            Ending ending,
            String sentence,
            String started,
            long loadMillis,
            List<String> fingerprints,
            String skippedFaults,
            @Nullable Ending countsAs,
            String doubt) {
        this(
                name,
                scenario,
                target,
                seed,
                shard,
                ending,
                sentence,
                started,
                loadMillis,
                fingerprints,
                skippedFaults,
                countsAs,
                doubt,
                List.of());
    }

    /** Creates a run that no baseline accepts. */
    public CampaignRun(
            String name,
            String scenario,
            String target,
            long seed,
            int shard,
            Ending ending,
            String sentence,
            String started,
            long loadMillis,
            List<String> fingerprints,
            String skippedFaults) {
        this(
                name,
                scenario,
                target,
                seed,
                shard,
                ending,
                sentence,
                started,
                loadMillis,
                fingerprints,
                skippedFaults,
                null,
                "");
    }

    /** Creates a run in which no fault was skipped. */
    public CampaignRun(
            String name,
            String scenario,
            String target,
            long seed,
            int shard,
            Ending ending,
            String sentence,
            String started,
            long loadMillis,
            List<String> fingerprints) {
        this(name, scenario, target, seed, shard, ending, sentence, started, loadMillis, fingerprints, "");
    }

    private static String given(@Nullable String text) {
        return text == null ? "" : text;
    }

    static CampaignRun planned(SuiteRun run, int shard) {
        return new CampaignRun(
                run.name(),
                run.scenario().name(),
                run.target(),
                run.seed(),
                shard,
                Ending.MISSING,
                NOT_YET,
                "",
                0,
                List.of());
    }

    /** Returns the name of the run that a hunt draws from this seed. */
    public static String drawnName(long seed) {
        return "hunt-" + seed;
    }

    static CampaignRun drawn(String target, long seed, int shard) {
        return new CampaignRun(drawnName(seed), "hunt", target, seed, shard, Ending.MISSING, NOT_YET, "", 0, List.of());
    }

    CampaignRun judged(Judgement judgement) {
        List<String> broken = Violation.of(judgement).stream()
                .map(violation -> violation.fingerprint().toString())
                .toList();
        long millis =
                new Provenance(judgement.run()).duration().orElse(Duration.ZERO).toMillis();
        return new CampaignRun(
                name,
                scenario,
                target,
                seed,
                shard,
                Ending.of(judgement),
                Headline.of(judgement).sentence(),
                String.valueOf(judgement.run().getOrDefault("started", "")),
                millis,
                broken,
                new Provenance(judgement.run()).skippedFaults(),
                null,
                "",
                judgement.toConfirm());
    }

    /** Returns the ending that counts for the exit code. */
    public Ending outcome() {
        return countsAs == null ? ending : countsAs;
    }

    /** Returns why the run has its outcome. */
    String reason() {
        return doubt.isEmpty() ? sentence : "The baseline accepts its findings, but the run is no pass: " + doubt;
    }

    CampaignRun countedAs(@Nullable Ending other, String why) {
        return new CampaignRun(
                name,
                scenario,
                target,
                seed,
                shard,
                ending,
                sentence,
                started,
                loadMillis,
                fingerprints,
                skippedFaults,
                other,
                why,
                toConfirm);
    }

    /** Without a judgement. */
    CampaignRun ended(Ending how, String why) {
        return new CampaignRun(name, scenario, target, seed, shard, how, why, "", 0, List.of());
    }

    /** Returns the record of a run that has begun, or with an empty time of one that has left nothing behind. */
    CampaignRun begunAt(String time) {
        return new CampaignRun(name, scenario, target, seed, shard, Ending.MISSING, NOT_YET, time, 0, List.of());
    }

    /** Returns the record of a run that has no result and is not done again. */
    CampaignRun undecided(String time, String why) {
        return new CampaignRun(
                name, scenario, target, seed, shard, Ending.UNKNOWN, why, time, 0, List.of(), "", null, "", toConfirm);
    }

    /** Returns the same record, as the only shard of a merged campaign has it. */
    CampaignRun merged() {
        return new CampaignRun(
                name,
                scenario,
                target,
                seed,
                Shard.WHOLE.index(),
                ending,
                sentence,
                started,
                loadMillis,
                fingerprints,
                skippedFaults,
                null,
                "",
                toConfirm);
    }

    /** The same run, planned for another shard. */
    CampaignRun in(int other) {
        return new CampaignRun(name, scenario, target, seed, other, Ending.MISSING, NOT_YET, "", 0, List.of());
    }
}
