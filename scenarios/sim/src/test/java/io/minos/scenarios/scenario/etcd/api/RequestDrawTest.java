package io.minos.scenarios.scenario.etcd.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Message;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.etcd.api.ApiCheck;
import io.minos.checker.verdict.Shapes;
import io.minos.client.operation.ApiJson;
import io.minos.etcd.api.TxnRequest;
import io.minos.scenarios.scenario.generator.Generator;
import io.minos.scenarios.sim.SimulatedRun;
import io.minos.scenarios.sim.SimulatedScenarioFile;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestDrawTest {
    private static List<Message> drawn(String space, boolean hazards) {
        SplittableRandom random = new SplittableRandom(1);
        Observations seen = new Observations(500, 300, List.of(), List.of(7L), 8);
        return IntStream.range(0, 5_000)
                .mapToObj(serial -> new RequestDraw(space, 10, seen, serial, random).any(hazards, hazards))
                .toList();
    }

    private static List<TxnRequest> transactions(boolean hazards) {
        return drawn(RequestDraw.LAST_SPACE, hazards).stream()
                .filter(TxnRequest.class::isInstance)
                .map(TxnRequest.class::cast)
                .toList();
    }

    @Test
    void no_request_reaches_beyond_its_key_space() {
        for (Message request : drawn("m/", true)) {
            JsonNode json = ApiJson.json(request);

            assertThat(json.findValuesAsText("key")).allMatch(key -> key.startsWith("m/"));
            assertThat(json.findValuesAsText("range_end")).allMatch(end -> end.startsWith("m/") || end.equals("m0"));
        }
    }

    @Test
    void every_request_comes_back_from_its_json() {
        for (Message request : drawn(RequestDraw.LAST_SPACE, true)) {
            assertThat(ApiJson.merge(ApiJson.json(request), request.newBuilderForType())
                            .build())
                    .isEqualTo(request);
        }
    }

    /** Every workload of calls names that lease, and would meet the keys of another on it. */
    @Test
    void the_lease_that_stands_for_a_missing_one_is_never_granted() {
        SplittableRandom random = new SplittableRandom(1);
        Generator generator = ApiGenerator.of(new ApiGenerator.Options(10, false, true, false));

        assertThat(Stream.generate(() ->
                                (ApiCall) generator.next(random).operation().asked())
                        .limit(2_000))
                .filteredOn(call -> call.f().equals(ApiCall.LEASE_GRANT))
                .hasSizeGreaterThan(100)
                .noneMatch(call -> call.request().path("ID").asLong() == Observations.FIRST_LEASE);
    }

    @Test
    void transactions_that_damage_some_versions_are_drawn_only_when_asked_for() {
        assertThat(transactions(true))
                .anyMatch(Hazards::readsRevisionInWrite)
                .anyMatch(Hazards::putsAndDeletesUnnoticed);
        assertThat(transactions(false))
                .noneMatch(Hazards::readsRevisionInWrite)
                .noneMatch(Hazards::putsAndDeletesUnnoticed);
    }

    @Test
    void the_reference_node_accepts_a_put_and_delete_of_one_key_as_etcd_does_and_the_check_finds_it() {
        String scenario = "name: twice\nworkloads: [{kind: api, putAndDelete: %s}]\nrate: 300\nduration: 5s\n";

        assertThat(violations(scenario.formatted(false))).isEmpty();
        assertThat(violations(scenario.formatted(true))).contains(Shapes.PUT_AND_DELETE_ACCEPTED);
    }

    private static List<String> violations(String scenario) {
        History history = History.of(SimulatedRun.play(SimulatedScenarioFile.parse("test", scenario), 1)
                .history());
        return new ApiCheck()
                .check(history, Budget.unlimited()).anomalies().stream()
                        .map(anomaly -> anomaly.shape() == null ? anomaly.kind() : anomaly.shape())
                        .toList();
    }
}
