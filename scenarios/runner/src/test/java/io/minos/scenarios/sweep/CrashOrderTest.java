package io.minos.scenarios.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.disk.crash.CrashState;
import io.minos.nemesis.disk.crash.ScriptedJournal;
import io.minos.scenarios.scenario.section.SweepAim;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CrashOrderTest {
    private static final String SET_UP = "create log; create db; sync_all .; ";
    private static final String WRITES = "write log; fsync log; ".repeat(20) + "write log";
    private static final String REPAIR = "remove db; fsync .; write log; fsync log";

    /** The order looks only at the window of a recording. */
    private static Recording recording(String script, Optional<ClusterCrash> first) {
        return new Recording(
                null,
                0,
                new CrashWindow(
                        List.of(ScriptedJournal.of("n1", SET_UP + script)),
                        3,
                        100,
                        new Acknowledgements(List.of()),
                        first));
    }

    /** Returns the first crashes of a sweep in which every recovery passes. */
    private static List<ClusterCrash> sweep(CrashOrder order, String recovery) {
        List<ClusterCrash> crashes = new ArrayList<>();
        for (var turn = order.next(); turn.isPresent() && crashes.size() < 40; turn = order.next()) {
            crashes.add(turn.get().crash());
            if (turn.get().recordsRecovery()) {
                order.add(recording(recovery, Optional.of(turn.get().crash())));
            }
        }
        return crashes;
    }

    private static CrashOrder order(Optional<SweepAim> aim) {
        return new CrashOrder(
                recording(WRITES, Optional.empty()),
                List.of(CrashState.NOTHING, CrashState.EVERYTHING),
                false,
                1,
                new SweptPoints(List.of()),
                aim);
    }

    @Test
    void every_fourth_state_crashes_a_recovery_and_first_at_a_call_that_only_recoveries_make() {
        List<ClusterCrash> crashes = sweep(order(Optional.empty()), REPAIR);

        assertThat(crashes.subList(0, 8))
                .extracting(crash -> crash.first().isPresent())
                .containsExactly(false, false, false, true, false, false, false, true);
        assertThat(crashes.get(3).kind().point()).containsAnyOf("removal of db", "sync of the data directory");
        assertThat(crashes.get(3).moments()).startsWith(crashes.get(0).moment() + ", and in the recovery a ");
        assertThat(crashes).extracting(crash -> crash.kind().point()).contains(CrashPoints.AFTER_WRITES);
    }

    @Test
    void a_sweep_that_is_aimed_at_both_crashes_repeats_them_or_says_that_it_missed() {
        SweepAim both = sweep(order(Optional.empty()), REPAIR).get(3).aim();
        CrashOrder aimed = order(SweepAim.ofRun(Map.of("crashPoint", both.written())));
        CrashOrder fixed = order(Optional.of(both));

        assertThat(sweep(aimed, REPAIR))
                .filteredOn(crash -> crash.first().isPresent())
                .isNotEmpty()
                .extracting(ClusterCrash::aim)
                .containsOnly(both);
        assertThat(aimed.missedAimInRecovery()).isEmpty();
        sweep(fixed, "write log; fsync log");
        assertThat(fixed.missedAimInRecovery()).isPresent();
    }
}
