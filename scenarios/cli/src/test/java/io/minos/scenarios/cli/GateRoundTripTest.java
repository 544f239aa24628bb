package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.judge.ModelSpec;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.CampaignRun;
import io.minos.scenarios.campaign.CampaignState;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.scenario.ScenarioFile;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs of every kind meet the policy that {@code gate --init} drafts from them, unless they need a waiver. */
class GateRoundTripTest extends GateFixture {
    private enum Kind {
        PLAIN,
        STORM,
        EPISODES,
        SWEEP,
        SWEEP_IN_A_RUN,
        SHRUNK_SWEEP,
        LONG_RUN,
        HUNT,
        CAMPAIGN,
        REGRESSION,
        MAELSTROM,
        IMPORTED,
        ATTACHED;

        boolean isDoubtful() {
            return this == IMPORTED || this == ATTACHED;
        }
    }

    @ParameterizedTest
    @EnumSource
    void passing_runs_ship(Kind kind) {
        record(kind, Verdict.VALID);

        assertThat(roundTrip()).as(printed).isEqualTo(kind.isDoubtful() ? NOT_ENOUGH : SHIP);
        assertThat(withDraftedWaivers()).as(printed).isEqualTo(SHIP);
        assertThat(printed.contains("not counted"))
                .as("only a regression repeats a seed: %s", printed)
                .isEqualTo(kind == Kind.REGRESSION);
    }

    @ParameterizedTest
    @EnumSource
    void failing_runs_ship_only_with_the_drafted_waiver(Kind kind) {
        record(kind, Verdict.INVALID);

        assertThat(roundTrip()).as(printed).isEqualTo(DO_NOT_SHIP);
        assertThat(printed.contains("MISSING")).as(printed).isEqualTo(kind.isDoubtful());
        assertThat(withDraftedWaivers()).as(printed).isEqualTo(SHIP);
    }

    private int withDraftedWaivers() {
        minos("gate", "--init", "runs");
        String waived = printed.replaceAll("(?m)^(minos: .*|# (?=waivers:|  - ))", "")
                .replaceAll("WH[OY]", "x")
                .replace("YYYY-MM-DD", "9999-12-31");
        return gate(waived, "runs");
    }

    @Test
    void a_simulation_ships_as_the_simulator() {
        minos("sim", "--seed=3", "--seconds-simulated=3", "--keep", "--out=" + directory.resolve("runs"));

        assertThat(minos("gate", "--init", "runs")).isEqualTo(Main.USAGE);
        assertThat(printed).contains("--candidate simulator");
        assertThat(roundTrip("--candidate=simulator")).as(printed).isEqualTo(SHIP);
    }

    @Test
    void a_policy_may_name_any_check_that_a_run_has() {
        FakeRun run = run("kills", 1).passing("invented-next-year", Map.of());
        Stream.concat(CheckRegistry.names().stream(), ModelSpec.names().stream())
                .distinct()
                .forEach(check -> run.passing(check, Map.of()));
        run.in("runs/1");

        assertThat(roundTrip()).as(printed).isEqualTo(SHIP);
        assertThat(printed).contains("invented-next-year: It was tested in 1 run");
        assertThat(gate("checks: [invented-next-yaer]", "runs")).isEqualTo(Main.USAGE);
    }

    private int roundTrip(String... options) {
        String policy = directory.resolve("drafted.yaml").toString();
        assertThat(minos(with(options, "gate", "--init", "runs", "--out=" + policy)))
                .as(printed)
                .isZero();
        return minos(with(options, "gate", policy, "runs"));
    }

    private static String[] with(String[] options, String... words) {
        return Stream.concat(Stream.of(words), Stream.of(options)).toArray(String[]::new);
    }

    private void record(Kind kind, Verdict verdict) {
        switch (kind) {
            case PLAIN ->
                run("kills", 1)
                        .passing("certificate", Map.of())
                        .verdict(verdict)
                        .in("runs/1");
            case STORM -> run("storm", 1).verdict(verdict).in("runs/1");
            case EPISODES ->
                own("episodes: [{name: lag, node: follower, steps: [{kind: partition}, {writes: 9}]}]")
                        .verdict(verdict)
                        .in("runs/1");
            case SWEEP -> sweep("runs", Verdict.VALID, verdict);
            case SWEEP_IN_A_RUN ->
                own("sweep: 1m")
                        .passing("sweep", Map.of("states", 9, "powerCuts", 9))
                        .verdict(verdict)
                        .in("runs/1");
            case SHRUNK_SWEEP ->
                own("sweep: 1m, sweepAt: {point: after the sync of wal, state: nothing}")
                        .passing("sweep", Map.of("states", 1))
                        .verdict(verdict)
                        .in("runs/1");
            case LONG_RUN -> {
                run("kills", 1)
                        .passing("segments", Map.of("segments", 2))
                        .verdict(verdict)
                        .in("runs/1");
                run("kills", 11).with("segment", 1).in("runs/1/segments/0001");
                run("kills", 12).with("segment", 2).verdict(verdict).in("runs/1/segments/0002");
                write(directory.resolve("runs/1/segments.json"), "[]");
            }
            case HUNT -> hunt(verdict);
            case CAMPAIGN -> campaign("runs", Shard.WHOLE, run -> run.verdict(verdict));
            case REGRESSION -> regressions("runs", "{failed: 20, runs: 20}", verdict);
            case MAELSTROM ->
                run("kills", 1)
                        .with("scenario", "g-counter")
                        .with("target", "./node.py")
                        .without("targetVersion")
                        .passing("g-counter", Map.of())
                        .verdict(verdict)
                        .in("runs/1");
            case IMPORTED -> imported(verdict);
            case ATTACHED ->
                run("kills", 1)
                        .with("attached", "127.0.0.1:2379")
                        .without("targetSha256")
                        .verdict(verdict)
                        .in("runs/1");
        }
    }

    private FakeRun own(String fields) {
        return run(ScenarioFile.parse("mine.yaml", "{name: mine, workloads: [{kind: register}], " + fields + "}"), 1);
    }

    private void hunt(Verdict verdict) {
        try (var hunt = CampaignDirectory.open(directory.resolve("runs"), CampaignState.ofHunt(BUILD, Shard.WHOLE))) {
            for (long seed : List.of(1L, 2L)) {
                run("kills", seed)
                        .with("scenario", "hunt")
                        .with("scenarioSha256", Sha256.ofText("drawn " + seed))
                        .verdict(verdict)
                        .in(hunt.beginDrawn("etcd", seed));
                hunt.end(CampaignRun.drawnName(seed));
            }
        }
    }

    private void imported(Verdict verdict) {
        write(directory.resolve("history.edn"), """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process 0, :type :invoke, :f :read, :value nil}
                {:process 0, :type :ok, :f :read, :value %d}
                """.formatted(verdict == Verdict.VALID ? 1 : 2));
        minos("check", "history.edn", "--model=register", "--out=" + directory.resolve("runs"));
    }
}
