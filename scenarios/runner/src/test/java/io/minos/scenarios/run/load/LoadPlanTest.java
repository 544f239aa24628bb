package io.minos.scenarios.run.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.rule.register.ReadersWorkload;
import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.checker.rule.register.SessionsWorkload;
import io.minos.checker.workload.Magnitudes;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.StoreTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LoadPlanTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    private static LoadPlan<String> plan(List<String> clients, List<String> readers, Duration compactEvery, WorkloadDefinition... workloads) {
        Scenario scenario = Scenario.plain("load", "", new Scenario.Cluster(StoreTarget.parse("reference"), 3, Map.of(), 1 << 20), List.of(workloads), List.of(), Duration.ofSeconds(10), 100,
                Math.max(1, clients.size()), Duration.ofSeconds(1), compactEvery);
        return LoadPlans.of(scenario, new LoadPlan.Clients<>(clients, readers, List.of()), new SplittableRandom(1));
    }

    private static LoadPlan<String> planFor(Predicate<Operation> answers) {
        Scenario scenario = Scenario.plain("load", "", new Scenario.Cluster(StoreTarget.parse("reference"), 3, Map.of(), 1 << 20), List.of(REGISTERS), List.of(), Duration.ofSeconds(10), 100,
                1, Duration.ofSeconds(1), Duration.ofSeconds(1));
        return LoadPlans.of(scenario, new LoadPlan.Clients<>(List.of("a"), List.of(), List.of()), answers, new SplittableRandom(1));
    }

    private static final WorkloadDefinition REGISTERS = new RegisterWorkload(1, 3, 50, 0, 0);

    private static Outcome<Answer> ok(Operation operation, long revision) {
        return Outcome.ok(new Answer(operation.asked(), new Event.Facts(revision, 1, null)));
    }

    /** Everything the plan wants until then, each carried out at once. */
    private static List<Operation> play(LoadPlan<String> plan, long untilNanos, long revision) {
        List<Operation> operations = new ArrayList<>();
        for (long now = 0; now < untilNanos; now = Math.max(now + 1, plan.nextDueNanos())) {
            for (Optional<LoadPlan.Order<String>> order = plan.next(now); order.isPresent(); order = plan.next(now)) {
                operations.add(order.get().operation());
                plan.ended(order.get().client(), order.get().operation(), ok(order.get().operation(), revision), now);
            }
        }
        return operations;
    }

    @Test
    void at_rate_max_a_client_gets_its_next_operation_as_soon_as_the_last_has_ended() {
        Scenario scenario = ScenarioFile.parse("f.yaml", "name: fast\nworkloads: [{kind: register}]\nrate: max\n");
        var clients = new LoadPlan.Clients<>(List.of("a", "b"), List.of(), List.of());
        var plan = LoadPlans.of(scenario, clients, new SplittableRandom(1));

        assertThat(plan.next(0)).isPresent();
        for (int i = 0; i < 1_000; i++) {
            LoadPlan.Order<String> order = plan.next(0).orElseThrow();
            assertThat(plan.next(0)).as("both clients are busy").isEmpty();
            plan.ended(order.client(), order.operation(), ok(order.operation(), 7), 0);
        }
        assertThat(ScenarioText.full(scenario)).contains("rate: max\n");
    }

    @Test
    void operations_come_at_the_rate_asked_for() {
        assertThat(play(plan(List.of("a", "b"), List.of(), Duration.ZERO, REGISTERS), 10 * SECOND, 7)).hasSizeBetween(950, 1_050);
    }

    @Test
    void what_the_store_does_not_answer_is_not_asked_and_the_rest_is() {
        List<Operation> operations = play(planFor(operation -> operation.asked() instanceof Action.Read || operation.asked() instanceof Action.Write), 2 * SECOND, 9_999);

        assertThat(operations).map(Operation::asked).hasOnlyElementsOfTypes(Action.Read.class, Action.Write.class).hasSizeBetween(170, 230);
        assertThat(play(planFor(operation -> true), 2 * SECOND, 7)).map(Operation::asked).hasAtLeastOneElementOfType(Action.Cas.class).hasAtLeastOneElementOfType(Action.Delete.class);
    }

    @Test
    void a_client_is_busy_until_its_operation_has_ended() {
        LoadPlan<String> plan = plan(List.of("a"), List.of(), Duration.ZERO, REGISTERS);
        LoadPlan.Order<String> order = plan.next(0).orElseThrow();
        assertThat(plan.next(SECOND)).isEmpty();
        assertThat(plan.nextDueNanos()).isEqualTo(Long.MAX_VALUE);
        assertThat(plan.underWay()).isEqualTo(1);
        plan.ended("a", order.operation(), ok(order.operation(), 2), SECOND);
        assertThat(plan.next(SECOND)).isPresent();
    }

    @Test
    void after_an_error_a_client_rests_and_longer_when_its_outcome_is_unknown() {
        assertThat(restAfter(true)).isEqualTo(100 * MILLI);
        assertThat(restAfter(false)).isEqualTo(400 * MILLI);
    }

    private static long restAfter(boolean definite) {
        LoadPlan<String> plan = plan(List.of("a"), List.of(), Duration.ZERO, REGISTERS);
        Operation operation = plan.next(0).orElseThrow().operation();
        plan.ended("a", operation, Outcome.of(new CallError("some", definite, "")), SECOND);
        assertThat(plan.next(SECOND + 99 * MILLI)).isEmpty();
        return plan.nextDueNanos() - SECOND;
    }

    @Test
    void arrears_of_more_than_a_moment_are_dropped() {
        LoadPlan<String> plan = plan(List.of("a", "b", "c"), List.of(), Duration.ZERO, REGISTERS);
        List<Operation> operations = new ArrayList<>();
        for (Optional<LoadPlan.Order<String>> order = plan.next(8 * SECOND); order.isPresent(); order = plan.next(8 * SECOND)) {
            operations.add(order.get().operation());
            plan.ended(order.get().client(), order.get().operation(), ok(order.get().operation(), 2), 8 * SECOND);
        }
        assertThat(operations).hasSizeBetween(10, 40);
    }

    @Test
    void compaction_comes_in_its_time_and_leaves_what_old_watches_need() {
        LoadPlan<String> plan = plan(List.of("a"), List.of(), Duration.ofSeconds(2), REGISTERS);
        assertThat(play(plan, 9 * SECOND, 1_000)).map(Operation::asked).filteredOn(Action.Compact.class::isInstance).hasSize(4).containsOnly(new Action.Compact(800));
        assertThat(play(plan(List.of("a"), List.of(), Duration.ofSeconds(2), REGISTERS), 9 * SECOND, 150)).map(Operation::asked).noneMatch(Action.Compact.class::isInstance);
    }

    @Test
    void frequent_compactions_begin_while_the_store_has_few_revisions() {
        assertThat(play(plan(List.of("a"), List.of(), Duration.ofMillis(500), REGISTERS), 9 * SECOND, 40))
                .map(Operation::asked).filteredOn(Action.Compact.class::isInstance).hasSizeGreaterThan(10)
                .allMatch(compaction -> ((Action.Compact) compaction).revision() > 0);
    }

    @Test
    void every_other_compaction_is_at_a_deletion() {
        LoadPlan<String> plan = plan(List.of("a"), List.of(), Duration.ofSeconds(2), REGISTERS);
        deleted(plan, 300, 1);
        deleted(plan, 400, 0);
        assertThat(play(plan, 5 * SECOND, 1_000)).map(Operation::asked).filteredOn(Action.Compact.class::isInstance).containsExactly(new Action.Compact(300), new Action.Compact(800));
    }

    private static void deleted(LoadPlan<String> plan, long revision, long keys) {
        plan.ended("b", Operation.request(new Action.Delete("r/1")), Outcome.ok(new Answer(new Action.Delete("r/1", keys, null), new Event.Facts(revision, 1, null))), 0);
    }

    @Test
    void readers_read_what_was_changed_last_and_nothing_before_anything_was() {
        LoadPlan<String> plan = plan(List.of(), List.of("r1", "r2"), Duration.ZERO, REGISTERS, new ReadersWorkload(10));
        assertThat(plan.next(SECOND)).isEmpty();
        plan.ended("elsewhere", Operation.request(new Action.Write("r/9", "v")), ok(Operation.request(new Action.Write("r/9", "v")), 5), SECOND);
        assertThat(List.of(plan.next(SECOND).orElseThrow(), plan.next(SECOND).orElseThrow()))
                .containsExactly(new LoadPlan.Order<>("r1", Operation.request(new Action.Read("r/9"))), new LoadPlan.Order<>("r2", Operation.request(new Action.Read("r/9"))));
        Operation read = Operation.request(new Action.Read("r/9"));
        plan.ended("r1", read, Outcome.ok(new Answer(read.asked(), new Event.Facts(5, 1, null))), SECOND);
        assertThat(plan.next(SECOND).orElseThrow().client()).isEqualTo("elsewhere"); // it is idle, and comes first
        assertThat(plan.nextDueNanos()).isEqualTo(SECOND + 100 * MILLI);
    }

    @Test
    void sessions_write_read_elsewhere_and_read_the_past_about_the_last_compaction() {
        Scenario scenario = Scenario.plain("load", "", new Scenario.Cluster(StoreTarget.parse("reference"), 3, Map.of(), 1 << 20), List.of(REGISTERS, new SessionsWorkload(2, 10)), List.of(), Duration.ofSeconds(10), 1,
                1, Duration.ofSeconds(1), Duration.ofSeconds(1));
        LoadPlan<String> plan = LoadPlans.of(scenario, new LoadPlan.Clients<>(List.of("a"), List.of(), List.of("s", "t")), new SplittableRandom(1));
        List<Operation> operations = play(plan, 10 * SECOND, 1_000);
        List<Operation> sessions = operations.stream().filter(operation -> operation.toString().contains("c/")).toList();
        assertThat(sessions).map(Operation::asked).hasSizeBetween(190, 210).hasAtLeastOneElementOfType(Action.Write.class).hasAtLeastOneElementOfType(Action.Delete.class);
        assertThat(sessions.stream().map(Operation::asked).filter(Action.Read.class::isInstance).count()).isBetween(45L, 55L);
        assertThat(operations).map(Operation::asked).contains(new Action.Compact(800));
        assertThat(sessions.stream().map(Operation::asked).filter(Action.ReadAt.class::isInstance).map(read -> ((Action.ReadAt) read).revision())).contains(799L, 800L, 801L, 1_000L).allMatch(revision -> revision <= 1_000);
    }

    @Test
    void a_session_rests_after_an_error() {
        Scenario scenario = Scenario.plain("load", "", new Scenario.Cluster(StoreTarget.parse("reference"), 3, Map.of(), 1 << 20), List.of(REGISTERS, new SessionsWorkload(1, 100)), List.of(), Duration.ofSeconds(10), 1,
                1, Duration.ofSeconds(1), Duration.ZERO);
        LoadPlan<String> plan = LoadPlans.of(scenario, new LoadPlan.Clients<>(List.of(), List.of(), List.of("s")), new SplittableRandom(1));
        LoadPlan.Order<String> order = plan.next(0).orElseThrow();
        plan.ended("s", order.operation(), Outcome.of(new CallError("timeout", false, "")), 0);
        assertThat(plan.next(399 * MILLI)).isEmpty();
        assertThat(plan.next(400 * MILLI)).isPresent();
    }

    @Test
    void some_writes_are_read_at_once_at_another_node() {
        LoadPlan<String> plan = plan(List.of("a1", "b1", "c1", "a2"), List.of(), Duration.ZERO, REGISTERS);
        int followUps = 0;
        for (long now = 0; now < 10 * SECOND; now = plan.nextDueNanos()) {
            LoadPlan.Order<String> first = plan.next(now).orElseThrow();
            plan.ended(first.client(), first.operation(), ok(first.operation(), 7), now);
            for (LoadPlan.Order<String> second : plan.next(now).stream().toList()) {
                assertThat(second.operation().asked()).isEqualTo(new Action.Read(first.operation().asked().firstKey()));
                assertThat(second.client().charAt(0)).isNotEqualTo(first.client().charAt(0));
                plan.ended(second.client(), second.operation(), ok(second.operation(), 7), now);
                followUps++;
            }
        }
        assertThat(followUps).isBetween(10, 80);
    }

    @Test
    void numbers_come_from_every_order_of_magnitude() {
        var random = new SplittableRandom(1);
        assertThat(LongStream.range(0, 2_000).map(i -> Magnitudes.upTo(Long.MAX_VALUE, random))
                .map(Long::highestOneBit).distinct()).hasSize(63).allMatch(number -> number > 0);
        assertThat(LongStream.range(0, 200).map(i -> Magnitudes.upTo(5, random))).containsOnly(1L, 2L, 3L, 4L, 5L);
    }
}
