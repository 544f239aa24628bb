package io.minos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** What becomes of tests where Java names another operating system. */
@Isolated
class SupportedSystemsTest {
    private static final String MAC = "Mac OS X";
    private static final String REASON = "Minos needs Linux to start a cluster, and this is Mac OS X;"
            + " run such tests in a Linux container or in CI";

    @TempDir
    Path reports;

    static class Run {
        @BeforeEach
        void needs_linux_too() {
            throw new IllegalStateException("the setup of a skipped test has run");
        }

        @MinosTest(seeds = 3)
        void test() {}
    }

    static class RepeatedHunt {
        @RepeatedTest(2)
        @MinosTest(hunt = "1m")
        void test() {}
    }

    static class OwnForEach {
        @RegisterExtension
        final MinosCluster cluster = MinosCluster.of(1);

        @Test
        void test(StoreClient client) {
            client.put("k", "v");
        }
    }

    static class OwnForAll {
        @RegisterExtension
        static final MinosCluster CLUSTER = MinosCluster.of(1);

        @BeforeAll
        static void fill() {
            CLUSTER.client().put("k", "v");
        }

        @Test
        void test() {}
    }

    static class OneRun {
        @MinosTest
        void test() {}
    }

    static class Simulated {
        @MinosTest(simulated = true, scenario = "smoke", seed = 7, timeLimit = "5s")
        void test() {}
    }

    @ParameterizedTest
    @ValueSource(classes = {Run.class, RepeatedHunt.class, OwnForEach.class, OwnForAll.class})
    void on_a_mac_a_test_that_needs_a_cluster_is_skipped_and_leaves_nothing_for_a_gate(Class<?> test) {
        assertThat(outcomes(MAC, test, "none")).containsExactly("SKIPPED " + REASON);
        assertThat(reports).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(classes = {OneRun.class, OwnForEach.class})
    void it_is_skipped_also_if_conditions_are_deactivated(Class<?> test) {
        assertThat(outcomes(MAC, test, "*")).containsExactly("ABORTED " + REASON);
        assertThat(reports).isEmptyDirectory();
    }

    @Test
    void a_simulation_runs_on_a_mac_and_is_skipped_on_windows() {
        // The harness of all tests starts first as on Linux, and keeps its files outside this test's directory.
        LauncherFactory.create()
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(Simulated.class))
                        .build());

        assertThat(outcomes(MAC, Simulated.class, "none")).containsExactly("SUCCESSFUL");
        assertThat(outcomes("Windows 11", Simulated.class, "none"))
                .singleElement()
                .asString()
                .startsWith("SKIPPED Minos needs Linux or macOS");
    }

    /** Returns the outcome of each test, and of each container that has not simply passed. */
    private List<String> outcomes(String system, Class<?> test, String deactivatedConditions) {
        List<String> outcomes = new ArrayList<>();
        var listener = new TestExecutionListener() {
            @Override
            public void executionSkipped(TestIdentifier each, String reason) {
                outcomes.add("SKIPPED " + reason);
            }

            @Override
            public void executionFinished(TestIdentifier each, TestExecutionResult result) {
                if (each.isTest() || result.getThrowable().isPresent()) {
                    outcomes.add(result.getStatus()
                            + result.getThrowable()
                                    .map(e -> " " + e.getMessage())
                                    .orElse(""));
                }
            }
        };
        String real = System.setProperty("os.name", system);
        try {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(test))
                                    .configurationParameter(ReportDirectories.PARAMETER, reports.toString())
                                    .configurationParameter(
                                            "junit.jupiter.conditions.deactivate", deactivatedConditions)
                                    .build(),
                            listener);
        } finally {
            System.setProperty("os.name", real);
        }
        return outcomes;
    }
}
