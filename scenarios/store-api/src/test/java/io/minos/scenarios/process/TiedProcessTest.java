package io.minos.scenarios.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.ProcFs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class TiedProcessTest {
    @Test
    void a_daemon_ends_with_the_process_that_started_it_and_not_with_another() throws Exception {
        TiedProcess process = TiedProcess.start(new ProcessBuilder("sh", "-c", "(setsid sleep 60 & echo $!); exec sleep 60"));
        TiedProcess bystander = TiedProcess.start(new ProcessBuilder("sleep", "60"));
        try {
            long daemon = Long.parseLong(process.root().inputReader().readLine());
            while (!ProcFs.describe(daemon).startsWith("sleep")) {
                Pause.brief();
            }

            assertThat(TiedProcess.start(new ProcessBuilder("sleep", "60")).end()).isEmpty();
            assertThat(ProcFs.alive(daemon)).isTrue();
            assertThat(process.end()).containsExactly("sleep (pid " + daemon + ")");
            assertThat(bystander.root().isAlive()).isTrue();
        } finally {
            process.end();
            bystander.end();
        }
    }

    @Test
    void a_child_that_left_the_session_and_cleared_its_environment_ends_too() throws Exception {
        TiedProcess process = TiedProcess.start(new ProcessBuilder("sh", "-c", "setsid env -i sh -c 'echo $$; exec sleep 60' & wait"));
        long child = Long.parseLong(process.root().inputReader().readLine());
        try {
            process.end();

            while (ProcFs.alive(child)) {
                Pause.brief(); // The test's timeout is the deadline.
            }
            assertThat(process.root().waitFor()).isNotZero();
        } finally {
            ProcessHandle.of(child).ifPresent(ProcessHandle::destroyForcibly);
        }
    }
}
