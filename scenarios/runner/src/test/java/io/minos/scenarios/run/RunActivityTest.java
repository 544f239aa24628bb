package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.members.StuckMembers;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RunActivityTest {
    private long seconds;
    private final RunActivity run = new RunActivity(() -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void a_run_waits_from_the_end_of_its_load_until_the_load_resumes_and_not_in_its_setup() {
        run.enter("setup");
        seconds += 20;
        assertThat(run.isUnderLoad()).isFalse();
        assertThat(run.waitingTime()).isZero();

        run.enter("load");
        seconds += 20;
        assertThat(run.isUnderLoad()).isTrue();

        run.enter("heal");
        seconds += 1;
        run.enter("recovery");
        seconds += 4;
        assertThat(run.waitingTime()).hasSeconds(5);
        assertThat(run.isUnderLoad()).isFalse();

        run.enter("resumed");
        assertThat(run.isUnderLoad()).isTrue();
    }

    @Test
    void a_load_waits_if_nothing_has_succeeded_for_longer_than_a_fault_explains() {
        run.enter("load");
        seconds += 2;
        run.completed(false);
        assertThat(run.isUnderLoad()).isTrue();

        seconds += 8;
        assertThat(run.waitingTime()).hasSeconds(7);

        run.completed(true);
        assertThat(run.isUnderLoad()).isTrue();
    }

    @Test
    void a_run_waits_while_a_member_is_overdue_although_the_others_serve() throws IOException {
        var members = new StuckMembers();
        var late = new AtomicLong();
        var real = new RunActivity(() -> System.nanoTime() + late.get());
        real.followMembers(members::awaitedSinceNanos);
        real.enter("load");

        members.await("n1", () -> {
            late.set(TimeUnit.SECONDS.toNanos(20));
            assertThat(real.waitingTime().toSeconds()).isGreaterThanOrEqualTo(15);
        });

        assertThat(real.isUnderLoad()).isTrue();
    }

    @Test
    void an_eased_load_waits_although_some_nodes_serve() {
        run.enter("load");
        for (int second = 0; second < 6; second++) {
            run.ease(true);
            run.completed(true);
            seconds++;
        }
        assertThat(run.waitingTime()).hasSeconds(6);

        run.ease(false);
        assertThat(run.isUnderLoad()).isTrue();
    }
}
