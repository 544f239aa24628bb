package io.minos.scenarios.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.disk.crash.CrashState;
import io.minos.nemesis.disk.crash.ScriptedJournal;
import io.minos.scenarios.scenario.section.SweepAim;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CrashPointsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            member/snap/00000000000000d4.snap.db, member/snap/*.snap.db
            sentinel.conf.OFcSAV,                 sentinel.conf.*
            tmpx_3kq9ab,                          tmp*
            version-2/acceptedEpoch.tmp,          version-*/acceptedEpoch.tmp
            obs/KDKm7Blv/meta.inf,                obs/*/meta.inf
            standby.signal,                       standby.signal
            """)
    void files_of_one_kind_share_their_points(String file, String kind) {
        assertThat(CrashPoints.withoutNumbers(file)).isEqualTo(kind);
    }

    private static List<ClusterCrash> crashes(String script, Optional<SweepAim> aim) {
        var points = new CrashPoints(
                window(script, List.of()), List.of(CrashState.NOTHING), false, 1, new SweptPoints(List.of()), aim);
        return Stream.generate(points::next)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }

    /** The script's calls have the times 4, 5 and so on. */
    private static CrashWindow window(String script, List<Acknowledgements.Write> writes) {
        return new CrashWindow(
                List.of(ScriptedJournal.of("n1", "create log; create 7.tmp; sync_all .; " + script)),
                3,
                1_000,
                new Acknowledgements(writes),
                Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void the_first_crash_follows_an_early_acknowledgement_and_every_point_still_has_its_turn(long seed) {
        // The writes at 4, 6, … 42 are acknowledged after their syncs, except for the one at 24.
        List<Acknowledgements.Write> writes = LongStream.range(2, 22)
                .mapToObj(i -> new Acknowledgements.Write(2 * i - 1, i == 12 ? 2 * i : 2 * i + 1))
                .toList();
        var points = new CrashPoints(
                window("write log; fsync log; ".repeat(20) + "rename 7.tmp db; fsync .", writes),
                List.of(CrashState.values()),
                false,
                seed,
                new SweptPoints(List.of()),
                Optional.empty());

        List<ClusterCrash> pass = Stream.generate(points::next)
                .limit(points.count() + 1L)
                .map(Optional::orElseThrow)
                .toList();

        assertThat(pass.get(0).nanos()).isEqualTo(25);
        assertThat(pass.get(0).moment()).isEqualTo("after n1's write to log and an acknowledgement");
        assertThat(pass.get(0).disk("n1").dropped()).isNotEmpty();
        assertThat(pass.get(0).kind().state()).isEqualTo(CrashState.NOTHING);
        assertThat(points.hasVisitedAll()).isTrue();
    }

    @Test
    void a_cluster_first_takes_the_points_that_no_other_cluster_has_tried() {
        var points = new CrashPoints(
                window("write log; fsync log; rename 7.tmp db; fsync .", List.of()),
                List.of(CrashState.NOTHING),
                false,
                1,
                new SweptPoints(List.of()),
                Optional.empty());
        List<String> planned = points.names();

        points.postpone(SweptPoints.named(planned.stream().limit(2)));

        assertThat(points.names()).startsWith(planned.get(2)).endsWith(planned.get(0), planned.get(1));
    }

    @Test
    void an_aimed_sweep_tries_its_point_and_the_end_of_the_window_of_the_lost_change() {
        String script = "rename 7.tmp db; write log; write db; fsync .; write log; remove log";
        SweepAim aim = crashes(script, Optional.empty()).stream()
                .map(ClusterCrash::kind)
                .filter(kind -> kind.point().equals("before the write to db"))
                .findFirst()
                .orElseThrow();

        assertThat(aim.unsynced()).containsExactly("rename of *.tmp to db");
        assertThat(crashes(script, Optional.of(aim)))
                .extracting(ClusterCrash::moment)
                .containsExactlyInAnyOrder("before n1's write to db", "before n1's sync of the data directory");
        assertThat(crashes(script.replace("write db; ", ""), Optional.of(aim)))
                .extracting(ClusterCrash::moment)
                .containsExactly("before n1's sync of the data directory");
        assertThat(crashes("write log; remove log", Optional.of(aim)))
                .as("other points stand in")
                .isNotEmpty();
    }

    @Test
    void untried_points_come_first_and_then_those_that_were_tried_longest_ago(@TempDir Path hunt) throws IOException {
        SweptPoints.named(Stream.of("a", "b")).writeTo(hunt);
        SweptPoints swept = SweptPoints.in(hunt).then(SweptPoints.named(Stream.of("c", "a")));

        assertThat(Stream.of("a", "b", "c", "d").sorted(Comparator.comparingInt(swept::recency)))
                .containsExactly("d", "b", "c", "a");
    }
}
