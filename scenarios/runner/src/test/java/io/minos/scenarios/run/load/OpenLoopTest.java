package io.minos.scenarios.run.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.measure.plan.ArrivalAccount;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.surge.Surge;
import io.minos.nemesis.surge.Surges;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs open loops in virtual time, against a server with one thread that also serves abandoned requests. */
class OpenLoopTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final List<String> NODES = List.of("n1", "n2");

    private record Sent(LoadPlan.Order<Integer> order, Attempt attempt, long nanos, long endNanos, boolean ok) {}

    private record Stall(long endNanos, long nanos) {}

    private static final class World implements OpenLoop.Driver<Integer> {
        final List<Sent> sent = new ArrayList<>();
        final List<Attempt> rejected = new ArrayList<>();
        final List<Stall> stalls = new ArrayList<>();
        final Surges surges = new Surges();
        final OpenLoop<Integer> loop;
        long serviceNanos = MILLI;
        long nowNanos;
        /** The time that Minos needs to send a request. */
        long sendNanos;

        private final Scenario scenario;
        private final LoadPlan<Integer> plan;
        private final PriorityQueue<Sent> open = new PriorityQueue<>(Comparator.comparingLong(Sent::endNanos));
        private long serverFreeNanos;

        World(String fields) {
            scenario = ScenarioFile.parse("test.yaml", """
                    name: test
                    cluster: {nodes: 2}
                    workloads: [{kind: register}]
                    arrivals: open-loop
                    timeout: 500ms
                    """ + fields.replace("; ", "\n"));
            var random = new SplittableRandom(1);
            plan = LoadPlans.of(
                    scenario,
                    new LoadPlan.Clients<>(
                            IntStream.range(0, scenario.concurrency()).boxed().toList(), List.of(), List.of()),
                    random);
            loop = new OpenLoop<>(scenario, NODES, plan, client -> NODES.get(client % 2), this, random);
        }

        World run(int seconds) {
            for (long endNanos = nowNanos + seconds * SECOND; nowNanos < endNanos; ) {
                while (!open.isEmpty() && open.element().endNanos() <= nowNanos) end(open.remove());
                assertThat(plan.next(nowNanos))
                        .as("the plan sends nothing of its own accord")
                        .isEmpty();
                loop.follow(scenario.rate(), surges.inForce(), nowNanos);
                if (!loop.step(nowNanos)) {
                    nowNanos = Math.min(
                            Math.min(endNanos, loop.nextDueNanos()),
                            open.isEmpty() ? endNanos : open.element().endNanos());
                }
            }
            return this;
        }

        private void end(Sent one) {
            Operation operation = one.order().operation();
            Outcome<Answer> outcome = one.ok()
                    ? Outcome.ok(new Answer(operation.asked()))
                    : Outcome.of(new CallError("timeout", false, ""));
            plan.ended(one.order().client(), operation, outcome, nowNanos);
            loop.ended(one.order().client(), operation, outcome, nowNanos);
        }

        Evidence surge(List<String> targets, int factor, int seconds) {
            List<Evidence> seen = new ArrayList<>();
            var surge = new Surge(surges, targets, factor);
            surge.inject(seen::add);
            run(seconds);
            surge.heal(seen::add);
            assertThat(seen).hasSize(1);
            return seen.get(0);
        }

        long count(Predicate<Sent> which) {
            return sent.stream().filter(which).count();
        }

        @Override
        public void send(LoadPlan.Order<Integer> order, Attempt attempt) {
            nowNanos += sendNanos;
            serverFreeNanos = Math.max(serverFreeNanos, nowNanos) + serviceNanos;
            long timeoutNanos = nowNanos + scenario.timeout().toNanos();
            var one = new Sent(
                    order, attempt, nowNanos, Math.min(serverFreeNanos, timeoutNanos), serverFreeNanos <= timeoutNanos);
            sent.add(one);
            open.add(one);
        }

        @Override
        public void reject(String node, Operation operation, Attempt attempt, CallError error) {
            assertThat(error.definite()).isTrue();
            rejected.add(attempt);
        }

        @Override
        public void stall(long nanos) {
            stalls.add(new Stall(nowNanos, nanos));
        }
    }

    private static World withDeadServer(String fields) {
        var world = new World(fields);
        world.serviceNanos = 1_000 * SECOND;
        return world;
    }

    @Test
    void requests_arrive_on_time_although_the_store_answers_none() {
        World world = withDeadServer("rate: 100; concurrency: 80").run(10);

        assertThat(world.sent)
                .hasSizeBetween(970, 1_030)
                .allMatch(one -> one.nanos() == one.attempt().arrivedNanos()
                        && one.attempt().number() == 1);
        assertThat(world.stalls).isEmpty();
        assertThat(world.loop.account().shortfalls()).isEmpty();
    }

    @Test
    void past_the_limit_requests_fail_unsent_and_that_is_no_stall() {
        World world = withDeadServer("rate: 100; concurrency: 10").run(10);

        assertThat(world.sent)
                .hasSizeBetween(195, 205)
                .anyMatch(one -> one.nanos() > one.attempt().arrivedNanos());
        assertThat(world.rejected).hasSizeBetween(750, 820);
        assertThat(world.stalls).isEmpty();
        assertThat(world.loop.account().openMax()).isEqualTo(10);
        assertThat(world.loop.account().shortfalls())
                .containsExactly("The load reached its limit of 10 open requests" + " (concurrency), so "
                        + world.rejected.size() + " attempts failed without being sent.");
    }

    @Test
    void a_pause_of_minos_is_a_stall_and_neither_a_surge_nor_an_error_of_the_store() {
        World world = new World("rate: 500; concurrency: 4").run(1);
        world.nowNanos += 3 * SECOND;
        world.run(1);

        assertThat(world.stalls).singleElement().satisfies(stall -> {
            assertThat(stall.endNanos()).isEqualTo(4 * SECOND);
            assertThat(stall.nanos()).isBetween(2_990 * MILLI, 3 * SECOND);
        });
        assertThat(world.rejected).isEmpty();
        assertThat(world.count(one -> one.nanos() >= 4 * SECOND)).isBetween(570L, 630L);
        ArrivalAccount account = world.loop.account();
        assertThat(account.skipped()).isBetween(1_390L, 1_410L);
        assertThat(account.shortfalls())
                .singleElement()
                .asString()
                .matches("Minos fell behind its schedule by up to [23],\\d+ ms, and skipped about 1,\\d+ arrivals.");
    }

    @Test
    void a_rate_that_minos_cannot_send_is_covered_by_stalls_that_do_not_overlap() {
        var world = new World("rate: 1000; concurrency: 20");
        world.sendNanos = 2 * MILLI;
        world.run(5);

        assertThat(world.rejected).isEmpty();
        assertThat(world.stalls.stream().mapToLong(Stall::nanos).sum()).isBetween(4_900 * MILLI, 5 * SECOND);
    }

    @Test
    void client_threads_that_are_late_together_make_one_stall() {
        var world = new World("rate: 100; concurrency: 10").run(1);

        world.loop.noteLateness(world.nowNanos - 150 * MILLI, world.nowNanos);
        world.loop.noteLateness(world.nowNanos - 140 * MILLI, world.nowNanos + MILLI);

        assertThat(world.stalls).containsExactly(new Stall(world.nowNanos, 150 * MILLI));
        assertThat(world.loop.account().shortfalls())
                .containsExactly("Minos fell behind its schedule by up to 150 ms.");
    }

    @Test
    void a_load_that_was_paused_begins_anew_without_a_stall_or_old_retries() {
        World world = withDeadServer("rate: 50; concurrency: 200; retry: {attempts: 2, backoff: 10s}")
                .run(2);
        world.loop.follow(0, List.of(), world.nowNanos);
        world.nowNanos += SECOND;
        List.copyOf(world.open).forEach(world::end);
        world.open.clear();
        world.sent.clear();
        world.run(20);

        assertThat(world.stalls).isEmpty();
        assertThat(world.sent).isNotEmpty().allMatch(one -> one.attempt().arrivedNanos() >= 3 * SECOND);
    }

    @Test
    void a_retry_is_the_same_kind_of_operation_with_a_new_value_and_keeps_the_first_arrival() {
        World world = withDeadServer("rate: 50; concurrency: 200; retry: {attempts: 3}")
                .run(10);

        Map<Long, List<Sent>> requests = world.sent.stream()
                .filter(one -> one.attempt().arrivedNanos() < 8 * SECOND)
                .collect(Collectors.groupingBy(one -> one.attempt().arrivedNanos()));
        assertThat(requests.values()).hasSizeGreaterThan(350).allSatisfy(attempts -> {
            assertThat(attempts).extracting(one -> one.attempt().number()).containsExactly(1, 2, 3);
            assertThat(attempts)
                    .extracting(one -> one.order().operation().f())
                    .containsOnly(attempts.get(0).order().operation().f());
            assertThat(attempts.get(1).nanos()).isEqualTo(attempts.get(0).endNanos());
        });
        assertThat(world.sent.stream()
                        .map(one -> one.order().operation().asked())
                        .filter(Action.Write.class::isInstance)
                        .map(write -> ((Action.Write) write).value()))
                .hasSizeGreaterThan(300)
                .doesNotHaveDuplicates();
    }

    @Test
    void a_success_is_not_retried() {
        assertThat(new World("rate: 50; concurrency: 5; retry: {attempts: 3}")
                        .run(5)
                        .loop
                        .account()
                        .retries())
                .isZero();
    }

    @Test
    void the_back_off_doubles_up_to_its_maximum_and_is_jittered() {
        World world = withDeadServer(
                        "rate: 50; concurrency: 300; retry: {attempts: 5, backoff: 100ms, maxBackoff: 300ms}")
                .run(10);

        Map<Long, List<Sent>> requests = world.sent.stream()
                .filter(one -> one.attempt().arrivedNanos() < 5 * SECOND)
                .collect(Collectors.groupingBy(one -> one.attempt().arrivedNanos()));
        Map.of(1, 100L, 2, 200L, 3, 300L, 4, 300L).forEach((retry, ceiling) -> {
            var millis = requests.values().stream()
                    .mapToLong(
                            all -> (all.get(retry).nanos() - all.get(retry - 1).endNanos()) / MILLI)
                    .summaryStatistics();
            assertThat(millis.getMin()).isBetween(0L, ceiling / 10);
            assertThat(millis.getMax()).isBetween(ceiling * 9 / 10, ceiling);
        });
    }

    @Test
    void a_budget_bounds_the_retries_however_long_the_store_was_healthy_before() {
        World world = new World("rate: 50; concurrency: 200; retry: {attempts: 5, budget: 10%}").run(60);
        world.serviceNanos = 1_000 * SECOND;

        assertThat(world.run(10).loop.account().retries())
                .as("a full bucket, and a tenth of 500")
                .isBetween(54L, 62L);
    }

    private static long successesLongAfterSurge(String retry) {
        var world = new World("rate: 15; concurrency: 50; retry: " + retry);
        world.serviceNanos = 25 * MILLI;
        assertThat(world.run(3).sent).allMatch(Sent::ok);
        assertThat(world.surge(NODES, 6, 1).weight()).isEqualTo(Evidence.Weight.FOR);
        return world.run(65).count(one -> one.ok() && one.nanos() >= 9 * SECOND);
    }

    @Test
    void retries_keep_a_store_down_after_a_surge_unless_they_have_a_budget() {
        assertThat(successesLongAfterSurge("{attempts: 4}")).isZero();
        assertThat(successesLongAfterSurge("{attempts: 4, backoff: 200ms, budget: 10%}"))
                .isBetween(870L, 930L);
    }

    @Test
    void a_surge_multiplies_the_requests_of_its_targets_until_it_is_healed() {
        var world = new World("rate: 100; concurrency: 40");

        Evidence evidence = world.surge(List.of("n2"), 5, 4);
        world.run(4);

        assertThat(evidence.weight()).isEqualTo(Evidence.Weight.FOR);
        assertThat(world.sent.stream().filter(one -> one.attempt().surge() != null))
                .hasSizeBetween(770, 830)
                .allMatch(one -> one.order().client() % 2 == 1 && one.nanos() < 4 * SECOND);
        assertThat(world.count(one -> one.attempt().surge() == null)).isBetween(770L, 830L);
    }

    @Test
    void a_surge_that_the_clients_could_not_deliver_has_evidence_against_it() {
        var world = new World("rate: 100; concurrency: 2");
        world.serviceNanos = 9 * MILLI;

        Evidence evidence = world.surge(NODES, 5, 4);

        assertThat(world.count(one -> one.ok() && one.attempt().surge() != null))
                .isPositive();
        assertThat(evidence.weight()).isEqualTo(Evidence.Weight.AGAINST);
        assertThat(evidence.detail()).contains("raise concurrency");
    }

    @Test
    void a_surge_that_minos_was_too_late_for_does_not_ask_for_more_clients() {
        var world = new World("rate: 100; concurrency: 200");
        world.sendNanos = 9 * MILLI;

        Evidence evidence = world.surge(NODES, 5, 4);

        assertThat(evidence.weight()).isEqualTo(Evidence.Weight.AGAINST);
        assertThat(evidence.detail()).contains("Minos was behind its schedule").doesNotContain("concurrency");
    }

    @Test
    void a_surge_has_no_proof_if_none_of_its_requests_succeeded_or_there_is_no_load() {
        World world = withDeadServer("rate: 20; concurrency: 200");
        List<Evidence> seen = new ArrayList<>();
        var unanswered = new Surge(world.surges, NODES, 3);
        unanswered.inject(seen::add);
        world.run(2);
        List.copyOf(world.open).forEach(world::end);
        unanswered.heal(seen::add);
        new Surge(new Surges(), NODES, 3).heal(seen::add);

        assertThat(seen).extracting(Evidence::weight).containsExactly(Evidence.Weight.AGAINST, Evidence.Weight.AGAINST);
        assertThat(seen.get(0).detail()).endsWith("and 0 had succeeded by the heal");
        assertThat(seen.get(1).detail()).contains("open-loop");
    }
}
