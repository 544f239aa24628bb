package io.minos.scenarios.draw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.IoPoints;
import io.minos.nemesis.fault.IoPoints.Point;
import io.minos.scenarios.scenario.ScenarioFile;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class IoPointDrawTest {
    private static final IoPoints LEARNED = new IoPoints(List.of(new Point(IoActivity.LOAD, "write", "wal/*", 5_000),
            new Point(IoActivity.LOAD, "unlink", "snap/*", 1), new Point(IoActivity.DEFRAGMENTATION, "rename", "db.*", 1)));

    private static List<Map<String, String>> drawn(String subject) {
        assumeTrue(FaultKind.IO_POINT.missing().isEmpty(), "skipped: this machine cannot trace processes");
        ScenarioDraw draw = ScenarioDraw.of(ScenarioFile.parse("subject.yaml",
                "name: subject\nworkloads: [{kind: register}]\n" + subject), List.of()).with(LEARNED);
        return LongStream.rangeClosed(1, 800).mapToObj(draw::draw).flatMap(one -> one.scenario().faults().stream())
                .filter(fault -> fault.kind() == FaultKind.IO_POINT).map(FaultSpec::parameters).toList();
    }

    @Test
    void a_rare_point_is_drawn_as_often_as_a_frequent_one_and_never_beyond_its_count() {
        List<Map<String, String>> faults = drawn("");
        List<Map<String, String>> rare = faults.stream().filter(fault -> fault.get("call").equals("unlink")).toList();
        int frequent = (int) faults.stream().filter(fault -> fault.get("call").equals("write")).count();

        assertThat(rare).hasSizeBetween(Math.max(20, frequent * 2 / 3), frequent * 3 / 2).allSatisfy(fault ->
                assertThat(fault).containsEntry("count", "1").containsEntry("file", "snap/*").doesNotContainValue("enospc"));
    }

    @Test
    void about_a_quarter_of_the_calls_fail() {
        List<Map<String, String>> faults = drawn("");

        assertThat(faults).filteredOn(fault -> List.of("eio", "enospc").contains(fault.get("action")))
                .hasSizeBetween(faults.size() / 5, faults.size() / 3);
    }

    @Test
    void actions_that_the_promises_do_not_cover_are_not_drawn() {
        assertThat(drawn("promises: {except: [power-cut, disk-error]}")).extracting(fault -> fault.get("action"))
                .containsOnly("kill", "enospc", "delay");
    }

    @Test
    void activities_that_the_store_lacks_are_not_drawn() {
        assertThat(drawn("cluster: {target: redis}")).extracting(fault -> fault.get("during")).containsOnly("load");
    }
}
