package io.minos.scenarios.hunt.draw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.IoPoints;
import io.minos.nemesis.fault.IoPoints.Point;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
final class IoPointDrawTest {
    private static final IoPoints LEARNED = new IoPoints(List.of(
            new Point(IoActivity.LOAD, "write", "wal/*", 5_000),
            new Point(IoActivity.LOAD, "unlink", "snap/*", 1),
            new Point(IoActivity.DEFRAGMENTATION, "rename", "db.*", 1)));

    private static List<Scenario> scenarios(String subject, IoPoints learned, int seeds) {
        assumeTrue(FaultKind.IO_POINT.missing().isEmpty(), "skipped: this machine cannot trace processes");
        ScenarioDraw draw = ScenarioDraw.of(
                        ScenarioFile.parse("subject.yaml", "name: subject\nworkloads: [{kind: register}]\n" + subject),
                        List.of(),
                        List.of())
                .with(learned);
        return ScenarioDrawTest.drawn(draw, seeds);
    }

    private static List<Map<String, String>> drawn(String subject) {
        return sweeps(scenarios(subject, LEARNED, Integer.getInteger("minos.seeds", 150))).stream()
                .flatMap(scenario -> ioFaults(scenario).stream())
                .toList();
    }

    private static List<Map<String, String>> ioFaults(Scenario scenario) {
        return scenario.allFaults().stream()
                .filter(fault -> fault.kind() == FaultKind.IO_POINT)
                .map(FaultSpec::parameters)
                .toList();
    }

    private static List<Scenario> sweeps(List<Scenario> scenarios) {
        return scenarios.stream()
                .filter(scenario -> scenario.description().startsWith("profile io-points"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "cluster: {target: etcd}", "cluster: {nodes: 1}"})
    void each_run_of_the_profile_continues_where_the_last_one_ended(String subject) {
        var learned = new IoPoints(IntStream.range(0, 80)
                .mapToObj(file -> new Point(IoActivity.LOAD, "write", "f" + file, 9))
                .toList());
        List<Scenario> all = scenarios(subject, learned, 51);

        assertThat(sweeps(all))
                .flatMap(IoPointDrawTest::ioFaults)
                .map(fault -> fault.get("file"))
                .hasSizeBetween(60, 80)
                .doesNotHaveDuplicates();
    }

    @Test
    void a_fault_waits_for_no_more_calls_than_its_load_can_be_expected_to_make() {
        var learned = new IoPoints(List.of(
                new Point(IoActivity.LOAD, "fsync", "wal", 12),
                new Point(IoActivity.COMPACTION, "fsync", "wal", 6),
                new Point(IoActivity.COMPACTION, "write", "db", 6)));
        Map<String, Integer> highest = new TreeMap<>();
        sweeps(scenarios("", learned, 800))
                .forEach(sweep -> ioFaults(sweep)
                        .forEach(fault -> highest.merge(
                                (sweep.rate() < 50 ? "light " : "") + fault.get("during") + " " + fault.get("file"),
                                Integer.parseInt(fault.get("count")),
                                Math::max)));

        assertThat(highest)
                .isEqualTo(Map.of(
                        "load wal",
                        4,
                        "compaction wal",
                        6,
                        "compaction db",
                        6,
                        "light load wal",
                        1,
                        "light compaction wal",
                        2,
                        "light compaction db",
                        6));
    }

    @Test
    void a_rare_point_is_drawn_as_often_as_a_frequent_one_and_never_beyond_its_count() {
        List<Map<String, String>> faults = drawn("");
        List<Map<String, String>> rare = faults.stream()
                .filter(fault -> fault.get("call").equals("unlink"))
                .toList();
        int frequent = (int) faults.stream()
                .filter(fault -> fault.get("call").equals("write"))
                .count();

        assertThat(rare)
                .hasSizeBetween(Math.max(20, frequent * 2 / 3), frequent * 3 / 2)
                .allSatisfy(fault -> assertThat(fault)
                        .containsEntry("count", "1")
                        .containsEntry("file", "snap/*")
                        .doesNotContainValue("enospc"));
    }

    @Test
    void calls_that_change_no_file_are_only_delayed() {
        var learned = new IoPoints(
                List.of(new Point(IoActivity.LOAD, "send", "*", 900), new Point(IoActivity.START, "read", "wal", 3)));

        assertThat(sweeps(scenarios("", learned, 20)))
                .flatMap(IoPointDrawTest::ioFaults)
                .map(fault -> fault.get("action") + " " + fault.get("call"))
                .containsOnly("delay send", "delay read");
    }

    @Test
    void about_a_quarter_of_the_calls_fail() {
        List<Map<String, String>> faults = drawn("");

        assertThat(faults)
                .filteredOn(fault -> List.of("eio", "enospc").contains(fault.get("action")))
                .hasSizeBetween(faults.size() / 5, faults.size() / 3);
    }

    @Test
    void actions_that_the_promises_do_not_cover_are_not_drawn() {
        assertThat(drawn("promises: {except: [power-cut, disk-error]}"))
                .extracting(fault -> fault.get("action"))
                .containsOnly("kill", "enospc", "delay");
    }

    @Test
    void activities_that_the_store_lacks_are_not_drawn() {
        assertThat(drawn("cluster: {target: redis}"))
                .extracting(fault -> fault.get("during"))
                .containsOnly("load");
    }
}
