package io.minos.scenarios.run.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlannedInjectionsTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            once;         {kill=2};           {kind: kill, at: 1s}, {kind: kill, afterOperations: 5}
            repeated;     {kill=6};           {kind: kill, at: 5s, every: 10s, for: 1s}
            taking turns; {kill=4, pause=4};  {kind: kill, at: 0s, every: 10s, for: 8s}, {kind: pause, at: 0s, every: 10s, for: 8s}
            overlapping;  {kill=6, pause=6};  {kind: kill, at: 0s, every: 10s, for: 8s, overlaps: true}, {kind: pause, at: 0s, every: 10s, for: 8s, overlaps: true}
            odd times;    {kill=60, pause=87}; {kind: kill, at: 7ms, every: 1001ms, for: 13ms, overlaps: true}, {kind: pause, at: 0s, every: 690ms, for: 31ms, overlaps: true}
            a trigger;    {kill=1};           {kind: kill, at: 0s, every: 10s, for: 1s, when: {leaderElected: 1s}}
            a recovery;   {kill=6};           {kind: kill, at: 0s, every: 10s, for: 1s, when: {recovered: true}}
            """)
    void the_plan_is_what_the_schedule_would_do_if_faults_took_no_time(String name, String expected, String faults) {
        Scenario scenario = ScenarioFile.parse(
                "test",
                "name: timed\nworkloads: [{kind: register}]\nduration: 60s\nfaults: ["
                        + faults.replace(", at", ", target: random, at").replace(", after", ", target: random, after")
                        + "]");

        assertThat(PlannedInjections.of(scenario.faults(), scenario.duration())).hasToString(expected);
    }
}
