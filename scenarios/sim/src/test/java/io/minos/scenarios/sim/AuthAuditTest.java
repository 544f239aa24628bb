package io.minos.scenarios.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.AuthCall;
import io.minos.checker.history.Credentials;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class AuthAuditTest {
    private static final Scenario USERS = ScenarioFile.parse("users.yaml", """
            name: users
            workloads: [{kind: auth, users: 3, keys: 4, changePercent: 1}]
            rate: 200
            duration: 4s
            """);

    @Test
    void every_survivor_is_asked_anonymously_and_by_every_user_about_every_key_and_nothing_changes() {
        Played played = SimulatedRun.play(
                new SimulatedScenario(
                        USERS,
                        WorldOptions.quiet(3),
                        Duration.ofSeconds(30),
                        0,
                        0,
                        Duration.ZERO,
                        SimulatedScenario.WITHOUT_END),
                1);
        assertThat(played.violation()).isEmpty();
        History history = History.of(played.history());
        long from = history.phaseIndex("recovery").orElseThrow();
        long until = history.phaseIndex("final").orElseThrow();

        Map<String, List<Operation>> audits = history.operations(ApiCall.class, AuthCall.class).stream()
                .filter(request -> request.index() > from && request.index() < until)
                .collect(Collectors.groupingBy(Operation::node));

        assertThat(audits).as("the surviving majority").hasSizeGreaterThan(1).allSatisfy((node, requests) -> {
            assertThat(requests.get(0).error()).isEqualTo("user-name-empty");
            assertThat(requests)
                    .filteredOn(request -> request.f().equals(AuthCall.GET))
                    .hasSize(2 + 3 + 3);
            assertThat(requests)
                    .filteredOn(AuthAuditTest::isByUser)
                    .hasSize(3 * 4 * 2)
                    .anyMatch(Operation::ok)
                    .anyMatch(request -> "permission-denied".equals(request.error()));
            assertThat(requests)
                    .noneMatch(request -> request.f().equals(AuthCall.CHANGE)
                            || request.action() instanceof ApiCall call && call.madeRevision());
        });
    }

    private static boolean isByUser(Operation request) {
        Credentials caller = Credentials.of(request.action());
        return caller != null && !caller.isAnonymous();
    }
}
