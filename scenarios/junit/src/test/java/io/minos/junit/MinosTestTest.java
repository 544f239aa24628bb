package io.minos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The annotation as tests use it: alone, beside JUnit's own, and when something fails. */
class MinosTestTest {
    private static final String BUG = "quorum-is-half";

    @RepeatedTest(2)
    @MinosTest(simulated = true, scenario = "smoke", seed = 7, timeLimit = "5s")
    void it_runs_as_often_as_it_is_repeated(Verdict verdict) {
        VerdictAssert.assertThat(verdict).isValid();
        assertThat(verdict.seed()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 4})
    @MinosTest(simulated = true, scenario = "smoke", timeLimit = "5s")
    void an_argument_takes_the_place_of_an_element(@Vary("seed") long seed, Verdict verdict) {
        assertThat(verdict.seed()).isEqualTo(seed);
    }

    static class Failing {
        @MinosTest(simulated = true, seed = 1, seeds = 20, timeLimit = "10s", mutant = BUG)
        void fails() {}
    }

    static class Misspelt {
        @MinosTest(scenario = "kils")
        void fails() {}
    }

    static class HuntWithRate {
        @MinosTest(hunt = "1m", rate = 5)
        void fails() {}
    }

    static class Late {
        @Timeout(value = 3, unit = TimeUnit.SECONDS)
        @MinosTest(scenario = "kills", timeLimit = "1m")
        void fails() {}
    }

    @Test
    void a_broken_promise_fails_with_the_seed_the_command_and_the_report() {
        assertThat(failure(Failing.class))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("INVALID: ")
                .hasMessageContaining("\nseed    ")
                .hasMessageContaining("minos --mutant " + BUG + " sim --seconds-simulated 10")
                .hasMessageContaining("\nnext    Shrink it")
                .hasMessageContaining("minos --mutant " + BUG + " sim shrink --seconds-simulated 10")
                .hasMessageContaining(" --seed ")
                .hasMessageContaining("report.html");
    }

    @Test
    void a_mistake_in_the_annotation_is_one_line() {
        assertThat(failure(Misspelt.class))
                .isInstanceOf(MinosException.class)
                .hasMessageContaining("did you mean kills?")
                .message()
                .hasLineCount(1);
    }

    @Test
    void a_hunt_refuses_what_it_would_ignore() {
        assertThat(failure(HuntWithRate.class))
                .isInstanceOf(MinosException.class)
                .hasMessageStartingWith("rate does not apply to a hunt");
    }

    @Test
    void a_test_that_takes_too_long_leaves_no_process_behind() {
        List<ProcessHandle> before = ProcessHandle.current().descendants().toList();

        assertThat(failure(Late.class)).isInstanceOf(TimeoutException.class);

        assertThat(ProcessHandle.current().descendants().filter(ProcessHandle::isAlive))
                .filteredOn(process -> !isHelperOfJvm(process))
                .isSubsetOf(before);
    }

    /** The first run that needs this helper starts it. It belongs to no run, and ends with the JVM. */
    private static boolean isHelperOfJvm(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"))
                    .startsWith("minos-system-calls");
        } catch (IOException ended) {
            return false;
        }
    }

    /** Of its one test. */
    private static Throwable failure(Class<?> test) {
        List<TestExecutionResult> results = new ArrayList<>();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(test))
                                .build(),
                        new TestExecutionListener() {
                            @Override
                            public void executionFinished(TestIdentifier each, TestExecutionResult result) {
                                if (each.isTest()) {
                                    results.add(result);
                                }
                            }
                        });
        assertThat(results).hasSize(1);
        return results.get(0).getThrowable().orElseThrow();
    }
}
