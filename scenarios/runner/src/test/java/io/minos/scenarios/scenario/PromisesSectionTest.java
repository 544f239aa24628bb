package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.check.Guarantees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromisesSectionTest {
    private static final String HEAD = "name: weak\nworkloads: [{kind: register}]\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                               | true  | ''
            {reads: eventual, settle: 2s}                    | true  | reads are eventual, not linearizable
            {isolation: read-committed, except: [power-cut]} | true  | transactions are read-committed; nothing is guaranteed under power-cut
            {durable: false, faults: [pause]}                | false | acknowledged writes may be lost; nothing is guaranteed under faults other than pause
            {durable: false, lostUnder: [skews-clock, -clock-drift]} | true | acknowledged writes may be lost under clock-jump
            {durable: false, lostUnder: [kill, failover]}    | true  | acknowledged writes may be lost under failover, kill
            {survives: [pause]}                              | true  | ''
            {faults: []}                                     | false | nothing is guaranteed under faults
            """)
    void promises_are_read_and_written_back(String promises, boolean coversKill, String weaknesses) {
        Scenario scenario = ScenarioFile.parse("weak.yaml", HEAD + "promises: " + promises);

        assertThat(String.join("; ", scenario.promises().weaknesses())).isEqualTo(weaknesses);
        assertThat(scenario.promises().covers("kill")).isEqualTo(coversKill);
        assertThat(ScenarioFile.parse("again.yaml", ScenarioText.full(scenario)))
                .isEqualTo(scenario);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {reads: sequental}                | promises.reads cannot be "sequental"
            {isolation: snapshot}             | promises.isolation cannot be "snapshot"
            {except: [kill, powercut]}        | promises.except[1] cannot be "powercut"
            {faults: [kill], except: [pause]} | are mutually exclusive
            {lostUnder: [kill]}               | promises.lostUnder needs durable: false
            {durable: false, lostUnder: [-kill]} | a minus only takes out a kind that the list has through a trait
            {durable: false, lostUnder: [end-process]} | (did you mean ends-process?); allowed are the kinds of fault
            {durable: false, lostUnder: []}   | and at least one kind of fault
            {durable: false, lostUnder: [x]}  | promises.lostUnder[0] cannot be "x"
            {survives: [x]}                   | promises.survives[0] cannot be "x"
            {settle: 2h}                      | promises.settle must be at most 1h
            eventual                          | promises must be a mapping
            """)
    void a_mistake_is_named_with_its_field(String promises, String complaint) {
        assertThatThrownBy(() -> ScenarioFile.parse("weak.yaml", HEAD + "promises: " + promises))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(complaint);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {reads: eventual}                              | true
            {reads: eventual, isolation: read-uncommitted} | false
            {reads: sequential}                            | false
            """)
    void only_the_weakest_reads_leave_the_isolation_level_open(String promises, boolean isOpen) {
        assertThat(ScenarioFile.parse("weak.yaml", HEAD + "promises: " + promises)
                        .promises()
                        .isolationUnstated())
                .isEqualTo(isOpen);
    }

    @Test
    void a_scenario_takes_the_promises_of_the_file_that_describes_its_target(@TempDir Path directory)
            throws IOException {
        Path store = Files.writeString(directory.resolve("store.yaml"), HEAD + "promises: {reads: eventual}");
        var target = RunOptions.NONE.with(RunOption.TARGET, "program:" + store);

        assertThat(new Overrides(target)
                        .apply(ScenarioFile.parse("plain.yaml", HEAD))
                        .promises()
                        .reads())
                .isEqualTo(Guarantees.Reads.EVENTUAL);
        assertThat(new Overrides(target)
                        .apply(ScenarioFile.parse("own.yaml", HEAD + "promises: {}"))
                        .promises()
                        .reads())
                .isEqualTo(Guarantees.Reads.LINEARIZABLE);
    }
}
