package io.minos.scenarios.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Measure;
import io.minos.reports.gate.Amount;
import io.minos.reports.gate.HuntDemand;
import io.minos.reports.gate.Policy;
import io.minos.reports.gate.Speed;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyFileTest {
    @TempDir
    private Path directory;

    private static Policy parse(String yaml) {
        return PolicyFile.parse("p.yaml", yaml, check -> false);
    }

    @Test
    void everything_can_be_said() {
        Policy policy = parse("""
                scenarios: {default: 5, smoke: 1}
                targets: [etcd 3.5.36]
                checks: {watch: 3}
                operations: 10000
                faults: 20
                leaderChanges: 5
                unknown: 1
                limits: {withoutSuccess: 10s, newLeader: 1500ms}
                performance: {baseline: ".", p50: 20%%, throughput: 12.5%%}
                bugs: {oneRunIn: 20, confidence: 90%%}
                waivers:
                  - {fingerprint: watch/watch/back-in-time, reason: "etcd issue 1", owner: ana, until: 2026-12-31}
                  - {fingerprint: node-logs/none/panic, matching: bad index, reason: r, owner: ana, until: 2026-12-31}
                """.replace("%%", "%"));

        assertThat(policy)
                .isEqualTo(new Policy(
                        "p.yaml",
                        Map.of("default", 5, "smoke", 1),
                        Map.of("etcd 3.5.36", 1),
                        Map.of("watch", 3),
                        Map.of(Amount.OPERATIONS, 10_000L, Amount.FAULTS, 20L, Amount.LEADER_CHANGES, 5L),
                        1,
                        Map.of(
                                Measure.WITHOUT_SUCCESS,
                                Duration.ofSeconds(10),
                                Measure.NEW_LEADER,
                                Duration.ofMillis(1500)),
                        new Policy.Performance(".", Map.of(Speed.P50, 20.0, Speed.THROUGHPUT, 12.5)),
                        new Policy.Bugs(20, 0.9),
                        List.of(
                                new Policy.Waiver(
                                        Fingerprint.of("watch/watch/back-in-time"),
                                        "etcd issue 1",
                                        "ana",
                                        LocalDate.of(2026, 12, 31),
                                        ""),
                                new Policy.Waiver(
                                        Fingerprint.of("node-logs/none/panic"),
                                        "r",
                                        "ana",
                                        LocalDate.of(2026, 12, 31),
                                        "bad index")),
                        Policy.RunLimits.NONE,
                        List.of(),
                        HuntDemand.NONE,
                        List.of(),
                        true,
                        List.of()));
    }

    @Test
    void the_checks_that_follow_all_others_can_be_demanded() {
        assertThat(parse("checks: [certificate, segments, sweep]").checks())
                .containsOnlyKeys("certificate", "segments", "sweep");
    }

    @Test
    void nothing_needs_to_be_said() {
        assertThat(parse("{}"))
                .isEqualTo(new Policy(
                        "p.yaml",
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        0,
                        Map.of(),
                        null,
                        null,
                        List.of(),
                        Policy.RunLimits.NONE,
                        List.of(),
                        HuntDemand.NONE,
                        List.of(),
                        true,
                        List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE"})
    void a_file_is_read_as_people_save_it(String charset) throws Exception {
        Path file = directory.resolve("p.yaml");
        Files.write(
                file,
                ((charset.equals("UTF-16") ? "" : "\uFEFF") + "Scenarios: [smoke]\r\nLEADERCHANGES: 3\r\n")
                        .getBytes(Charset.forName(charset)));

        assertThat(parse(ScenarioFile.text(file))).satisfies(policy -> {
            assertThat(policy.scenarios()).containsExactly(Map.entry("smoke", 1));
            assertThat(policy.least()).containsExactly(Map.entry(Amount.LEADER_CHANGES, 3L));
        });
        Files.write(file, "{}".getBytes(StandardCharsets.US_ASCII));
        assertThat(parse(ScenarioFile.text(file)).scenarios()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            faultz: 3                                                    ~ line 2, column 1: faultz is not a field                        ~ (did you mean faults?)
            checks: [wach]                                               ~ line 2, column 1: checks cannot be "wach"                      ~ (did you mean watch?)
            Checks: {watch: 0}                                           ~ line 2, column 10: checks.watch must be a whole number         ~ not "0"
            operations: many                                             ~ line 2, column 1: operations must be a whole number            ~ not "many"
            unknown: -1                                                  ~ line 2, column 1: unknown must be a whole number               ~ not "-1"
            limits: {newLeeder: 3s}                                      ~ line 2, column 10: limits.newLeeder is not a field             ~ (did you mean newLeader?)
            limits: {withoutSuccess: 300ms}                              ~ line 2, column 10: limits.withoutSuccess must be 1s at least   ~ shorter spans
            performance: {baseline: none, p50: 20%}                      ~ line 2, column 15: performance.baseline must be a directory    ~ no directory none
            performance: {baseline: .}                                   ~ line 2, column 1: performance must say how much worse          ~ p50: 20%
            performance: {baseline: ., p50: 20}                          ~ line 2, column 28: performance.p50 must be a percentage        ~ not "20"
            targets: [etcd@abc]                                          ~ line 2, column 1: targets cannot have "etcd@abc"               ~ digits of a SHA-256
            scenarios: {mine@: 2}                                        ~ line 2, column 1: scenarios cannot have "mine@"                ~ digits of a SHA-256
            maxAge: 7                                                    ~ line 2, column 1: maxAge must be an age such as 14d            ~ not "7"
            maxAge:                                                      ~ line 2, column 1: maxAge has no value                          ~ remove the field
            minDuration:                                                 ~ line 2, column 1: minDuration has no value                     ~ remove the field
            minDuration: {kills: 30s}                                    ~ line 2, column 1: minDuration must be a duration               ~ names no scenarios
            {scenarios: [kills], minDuration: {kils: 30s}}               ~ line 2, column 36: minDuration.kils is not a field             ~ (did you mean kills?)
            bugs: {confidence: 95%}                                      ~ line 2, column 1: bugs.oneRunIn is missing                     ~ missing
            bugs: {oneRunIn: 9, confidence: 100%}                        ~ line 2, column 21: bugs.confidence must be above 0%            ~ certain
            waivers: [{fingerprint: watch}]                              ~ line 2, column 12: waivers[0].fingerprint must be check/     ~ not "watch"
            waivers: [{fingerprint: wach/a/b}]                           ~ line 2, column 12: waivers[0].fingerprint cannot be "wach"     ~ (did you mean watch?)
            waivers: [{fingerprint: set/a/b, reason: x, owner: ' '}]     ~ line 2, column 45: waivers[0].owner is missing                 ~ missing
            waivers: [{fingerprint: set/a/b, reason: x, owner: y}]       ~ line 2, column 11: waivers[0].until is missing                 ~ missing
            waivers: [{fingerprint: set/a/b, reason: x, owner: y, until: 31.12.2026}] ~ line 2, column 55: waivers[0].until must be a day ~ not "31.12.2026"
            waivers: [{fingerprint: set/a/b, reason: x, owner: y, until: 2026-12-31, matching: }] ~ line 2, column 74: waivers[0].matching is missing ~ missing
            """, quoteCharacter = '`')
    void a_mistake_is_one_line_with_its_place(String yaml, String begins, String ends) {
        assertThatThrownBy(() -> parse("# a policy\n" + yaml))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("p.yaml " + begins)
                .hasMessageEndingWith(ends)
                .message()
                .doesNotContain("\n");
    }

    @Test
    void a_demand_without_a_value_is_refused() {
        assertThatThrownBy(() -> parse("faults: 3\noperations:\n"))
                .hasMessageStartingWith("p.yaml line 2, column 1: operations has no value");
    }
}
