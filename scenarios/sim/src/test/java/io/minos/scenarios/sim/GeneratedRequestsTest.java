package io.minos.scenarios.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.minos.checker.history.F;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.workload.CompanionWorkload;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.client.Endpoint;
import io.minos.client.OpenWatch;
import io.minos.client.Outcome;
import io.minos.client.Rpc;
import io.minos.client.Streams;
import io.minos.client.WatchEnd;
import io.minos.client.WatchListener;
import io.minos.client.coverage.CoverageRows;
import io.minos.client.coverage.RequestCounter;
import io.minos.client.operation.EtcdStore;
import io.minos.etcd.api.*;
import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.etcd.api.AuthWorkload;
import io.minos.scenarios.scenario.etcd.maintenance.MaintenanceWorkload;
import io.minos.scenarios.scenario.generator.Generator;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plays every kind of workload, and holds what was sent against the schema and the list of what no workload sends:
 * client/src/main/resources/io/minos/client/coverage/not-generated.txt.
 */
@Tag("long")
class GeneratedRequestsTest {
    /** The parameters besides flags that make a workload send more than it does by default. */
    private static final Map<String, Object> OPTIONS = Map.of("perStream", 6);

    private static ApiCoverage sent = ApiCoverage.NONE;

    @BeforeAll
    static void playEveryWorkload() throws ReflectiveOperationException {
        List<WorkloadDefinition> withEveryOption = new ArrayList<>();
        for (WorkloadDefinition workload : ofEtcd()) {
            withEveryOption.add(withEveryOption(workload));
        }
        // Among the other workloads, the administrator of auth makes too few changes to reach every kind.
        sent = ApiCoverage.merge(List.of(
                play(ofEtcd()),
                play(withEveryOption),
                play(List.of(new AuthWorkload(1, 3, 3, 6, 30, true))),
                driveWhatIsNotSimulated()));
    }

    /** Queues, logs, ids, selects and test commands send no request of etcd's API. */
    private static List<WorkloadDefinition> ofEtcd() {
        return ScenarioFile.workloads().stream()
                .filter(workload -> !(workload instanceof CustomWorkload)
                        && !(workload instanceof CompanionWorkload)
                        && !List.of(F.TEST_COMMANDS, "predicate").contains(workload.kind()))
                .toList();
    }

    /** Gives the requests of workloads that the simulator skips, wholly or in part, to a store that accepts all. */
    private static ApiCoverage driveWhatIsNotSimulated() {
        RequestCounter counter = new RequestCounter();
        EtcdStore store = new EtcdStore(counter.counting(new AcceptingEndpoint()));
        RandomGenerator random = new SplittableRandom(1);
        for (WorkloadDefinition workload : ofEtcd()) {
            if (workload.share() > 0
                    && (workload instanceof MaintenanceWorkload
                            || !workload.missing(SimulatorOffer::simulates).isEmpty())) {
                Generator generator = Generator.of(workload, f -> true);
                for (int i = 0; i < 2_000; i++) {
                    Generator.Step step =
                            generator.next(random, Duration.ofMillis(40).toNanos() * i);
                    generator = step.next()
                            .observe(
                                    step.operation(),
                                    store.perform(step.operation()).join());
                }
            }
        }
        return counter.coverage();
    }

    /** Answers with as much as the generators need to go on. */
    private static final class AcceptingEndpoint implements Endpoint {
        private static final Member VOTER = Member.newBuilder()
                .setID(1)
                .setName("n1")
                .addPeerURLs("http://n1")
                .build();

        private List<Member> members = List.of(VOTER);

        /** A stream answers its request, and ends. */
        @Override
        public Optional<Streams> streams() {
            return Optional.of(new Streams() {
                @Override
                public <Q extends Message, R extends Message> Sender<Q> open(
                        Rpc<Q, R> rpc, Options options, Listener<R> listener) {
                    return new Sender<>() {
                        @Override
                        public void send(Q request) {
                            listener.onResponse(rpc.answer());
                        }

                        @Override
                        public void request(int responses) {}

                        @Override
                        public void halfClose() {
                            listener.onEnd(new WatchEnd.Finished());
                        }

                        @Override
                        public void close() {}
                    };
                }
            });
        }

        @Override
        @SuppressWarnings("unchecked") // each request gets the response of its type
        public <Q extends Message, R extends Message> CompletableFuture<Outcome<R>> call(Rpc<Q, R> rpc, Q request) {
            Message response = rpc.answer();
            if (request instanceof PutRequest) {
                response = PutResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder().setRevision(5))
                        .build();
            } else if (request instanceof CampaignRequest) {
                response = CampaignResponse.newBuilder()
                        .setLeader(LeaderKey.newBuilder().setRev(5))
                        .build();
            } else if (request instanceof MemberListRequest) {
                response =
                        MemberListResponse.newBuilder().addAllMembers(members).build();
            } else if (request instanceof MemberAddRequest add) {
                members = List.of(
                        VOTER,
                        Member.newBuilder()
                                .setID(2)
                                .setIsLearner(true)
                                .addAllPeerURLs(add.getPeerURLsList())
                                .build());
            } else if (request instanceof MemberRemoveRequest) {
                members = List.of(VOTER);
            }
            return CompletableFuture.completedFuture(Outcome.ok((R) response));
        }

        @Override
        public OpenWatch watch(WatchCreateRequest request, WatchListener listener) {
            throw new AssertionError("generators open no watches");
        }
    }

    private static WorkloadDefinition withEveryOption(WorkloadDefinition workload) throws ReflectiveOperationException {
        RecordComponent[] components = workload.getClass().getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = types[i] == boolean.class
                    ? Boolean.TRUE
                    : OPTIONS.getOrDefault(
                            components[i].getName(), components[i].getAccessor().invoke(workload));
        }
        return workload.getClass().getConstructor(types).newInstance(values);
    }

    private static ApiCoverage play(List<WorkloadDefinition> workloads) {
        var scenario = Scenario.plain(
                "all",
                "",
                new Scenario.Cluster(StoreTarget.parse("reference"), 3, Map.of(), 1 << 30),
                workloads.stream()
                        .filter(workload ->
                                workload.missing(SimulatorOffer::simulates).isEmpty())
                        .toList(),
                List.of(),
                Duration.ofSeconds(12),
                300,
                12,
                Duration.ofSeconds(2),
                Duration.ofMillis(500));
        Played played = SimulatedRun.play(
                new SimulatedScenario(
                        scenario,
                        WorldOptions.quiet(3),
                        Duration.ofSeconds(60),
                        0,
                        0,
                        Duration.ZERO,
                        SimulatedScenario.WITHOUT_END),
                1);
        return played.history().stream()
                .filter(event -> event.f().equals(F.COVERAGE))
                .map(event -> ApiCoverage.ofEventValue(event.value()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the simulation ended early: " + played.violation()));
    }

    @Test
    void every_rpc_field_and_enum_value_is_generated_or_listed_with_a_reason() {
        List<String> missing = CoverageRows.names().stream()
                .filter(name ->
                        sent.row(name).sent() == 0 && CoverageRows.reason(name).isEmpty())
                .toList();

        assertThat(missing.stream().filter(name -> !missing.contains(ApiCoverage.parentOf(name))))
                .as("No workload sends these. Generate them, or add them to not-generated.txt with a reason")
                .isEmpty();
    }

    @Test
    void nothing_that_is_listed_is_generated() {
        assertThat(CoverageRows.names().stream()
                        .filter(name -> sent.row(name).sent() > 0
                                && !CoverageRows.reason(name).isEmpty()))
                .as("A workload sends these. Remove them from not-generated.txt")
                .isEmpty();
    }

    @Test
    void a_healthy_store_can_meet_a_demand_for_all() {
        assertThat(CoverageRows.names().stream()
                        .filter(name -> CoverageRows.isAnswerable(name)
                                && sent.row(name).answered() == 0))
                .as("These were never answered. If that is meant, add their RPC to always-refused.txt")
                .isEmpty();
    }

    @Test
    void everything_that_is_listed_is_in_the_schema() {
        assertThat(CoverageRows.notGenerated()).isSubsetOf(CoverageRows.names());
    }
}
