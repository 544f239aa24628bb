package io.minos.scenarios.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.canary.Canary;
import io.minos.scenarios.cli.StoreRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens directories that an earlier Minos has written, and requires the exit codes, verdicts, names of findings and
 * fingerprints of {@code pins.txt}. The script {@code record} beside that file says how each directory came about.
 */
@Timeout(400)
class CorpusTest {
    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0}")
    @MethodSource("io.minos.scenarios.corpus.CorpusEntry#names")
    void stored_runs_keep_their_verdicts_and_findings(String name) throws Exception {
        var entry = new CorpusEntry(name, directory);
        assertThat(entry.runs()).isNotEmpty();

        for (Path run : entry.runs()) entry.reopen(run);

        Pins.require(name, entry.lines());
    }

    @Test
    void every_pin_has_its_archive() throws IOException {
        assertThat(CorpusEntry.names())
                .containsAll(Pins.sections().keySet().stream()
                        .map(section -> section.split(",")[0])
                        .toList());
    }

    @Test
    @Tag("programs")
    void an_interrupted_campaign_keeps_its_finished_run_and_repeats_the_other() throws Exception {
        CorpusEntry entry = withPython("campaign");
        Path finished = entry.runs().get(0).resolve("history.jsonl");
        byte[] history = Files.readAllBytes(finished);

        entry.noteExit("campaign suite.yaml --out out");
        entry.noteFields("out/campaign.json", "/exitCode", "/counts");

        Pins.require("campaign, resumed", entry.lines());
        assertThat(finished).hasBinaryContent(history);
    }

    /** The hunt gets a few more seconds. Timing decides what it finds in them, so only its first finding is pinned. */
    @Test
    @Tag("programs")
    void a_hunt_keeps_its_finding_and_goes_on() throws Exception {
        CorpusEntry entry = withPython("hunt");
        Path finished = entry.runs().get(0).resolve("history.jsonl");
        byte[] history = Files.readAllBytes(finished);
        long limitSeconds = entry.json("out/hunt.json").get("spentMillis").asLong() / 1000 + 8;

        entry.noteExit("hunt store.yaml --seed 1 --jobs 1 --shrink 0s --out out --time-limit " + limitSeconds + "s");
        entry.noteFields(
                "out/hunt.json",
                "/exitCode",
                "/firstSeed",
                "/findings/0/id",
                "/findings/0/name",
                "/findings/0/fingerprints",
                "/findings/0/runs/0");

        Pins.require("hunt, resumed", entry.lines());
        assertThat(finished).hasBinaryContent(history);
        assertThat(entry.json("out/hunt.json").get("spentMillis").asLong()).isGreaterThan((limitSeconds - 6) * 1000);
    }

    /** A sweep cannot be resumed, so this test does what its result suggests. */
    @Test
    @Tag("programs")
    void the_store_starts_on_the_crash_state_that_a_sweep_has_kept() throws Exception {
        CorpusEntry entry = withPython("sweep");
        entry.pointScenariosHere();
        String state = "out/states/"
                + entry.json("out/sweep.json").at("/findings/0/states/0").asText();
        entry.reservePorts(state);

        entry.noteExit("recover " + state + " --for 0s --out recovered");
        entry.noteExit("accept out --baseline accepted.yaml --reason pinned");
        entry.noteExit("recheck " + state + " --baseline accepted.yaml");

        Pins.require("sweep, resumed", entry.lines());
    }

    /** Whether the finding recurs within the few seconds depends on the machine, so both exit codes are right. */
    @Test
    @Tag("programs")
    void a_shrunk_finding_becomes_a_regression_scenario_and_is_shrunk_further() throws Exception {
        CorpusEntry entry = withPython("shrink");
        entry.pointScenariosHere();
        String failing =
                "out/" + entry.json("out/shrink.json").get("failingRun").asText();

        entry.noteExit("regression out regressions");
        entry.noteExit("run regressions/lost-write.yaml --dry-run");
        assertThat(entry.minos("shrink " + failing + " --time-limit 8s --jobs 1 --out further"))
                .isIn(1, 2);
        entry.noteFields("further/shrink.json", "/finding", "/fingerprint");

        Pins.require("shrink, resumed", entry.lines());
    }

    /** Unpacks an entry whose store is written in Python, and whose faults need the recorder of disk writes. */
    private CorpusEntry withPython(String name) throws Exception {
        StoreRuns.assumeInstalled("python3");
        Canary.RECORDER
                .failure()
                .filter(Canary.Failure::remediable)
                .ifPresent(lack -> Assumptions.abort("recording " + lack.reason()));
        return new CorpusEntry(name, directory);
    }
}
