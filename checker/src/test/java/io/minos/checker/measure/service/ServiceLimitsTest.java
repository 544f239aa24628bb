package io.minos.checker.measure.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.judge.Judge;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.service.LoadHistory.Call;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Limits on errors, latency and throughput. Each load lasts 12 s, and has a fault from 4 s to 8 s. */
class ServiceLimitsTest {
    private static final long MILLI = 1_000_000;

    /** Adds a request every {@code every} ms, of which each {@code failing}th is refused. */
    private static void load(LoadHistory input, long from, long to, long every, long latency, int failing) {
        for (long tick = from, i = 1; tick < to; tick += every, i++) {
            String error = failing > 0 && i % failing == 0 ? "no-leader" : null;
            input.calls.add(new Call(i % 3 == 0 ? "n1" : "n2", true, tick, tick + latency, error, 1));
        }
    }

    /** The steady state is 100 requests a second, of 5 ms each. A part is "interval latency failing". */
    private static LoadHistory run(String during, String after) {
        var input = new LoadHistory().fault(4000, 8000, "n1");
        load(input, 1, 4000, 10, 5, 0);
        for (int part = 0; part < 2; part++) {
            String[] words = (part == 0 ? during : after).split(" ");
            load(
                    input,
                    4001 + 4000L * part,
                    8000 + 4000L * part,
                    Long.parseLong(words[0]),
                    Long.parseLong(words[1]),
                    Integer.parseInt(words[2]));
        }
        return input;
    }

    private static CheckResult judge(LoadHistory input, String limit) {
        String[] words = limit.split("=");
        input.limit(words[0], words[1]);
        return new AvailabilityCheck().check(input.history(MILLI), Budget.unlimited());
    }

    private static String outcome(CheckResult result) {
        return result.anomalies().stream()
                .map(Anomaly::kind)
                .findFirst()
                .orElse(result.verdict().name());
    }

    @ParameterizedTest(name = "{0}: {1} with {2}, then {3}")
    @CsvSource(textBlock = """
            VALID,                  during.errors=10%,      10 5 10,  10 5 0,   20 of 200 requests (10%) failed in the worst window
            errors,                 during.errors=9%,       10 5 10,  10 5 0,   and the limit errors is 9%
            VALID,                  after.errors=0%,        10 5 10,  10 5 0,   after the heal of f1 (pause of n1)
            lasting-errors,         after.errors=1%,        10 5 0,   10 5 10,  40 of 400 requests
            errors,                 during.errors=2x,       10 5 10,  10 5 0,   0% (2x of the steady state)
            VALID,                  during.p99=50ms,        10 50 0,  10 5 0,   0 of 400 requests (0%) waited too long
            high-latency,           during.p99=49ms,        10 50 0,  10 5 0,   the limit p99 is 49 ms
            VALID,                  after.p50=2x,           10 50 0,  10 10 0,  10 ms (2x of the steady state)
            lasting-high-latency,   after.p50=2x,           10 5 0,   10 11 0,  200 of 200 requests (100%) waited too long
            VALID,                  during.throughput=45/s, 20 5 0,   10 5 0,   50 requests a second succeeded
            low-throughput,         during.throughput=80/s, 20 5 0,   10 5 0,   50 requests a second succeeded
            UNKNOWN,                during.throughput=55/s, 20 5 0,   10 5 0,   chance can explain
            VALID,                  after.throughput=90%,   20 5 0,   10 5 0,   (90% of the steady state)
            lasting-low-throughput, after.throughput=90%,   10 5 0,   100 90 0, (90% of the steady state)
            UNKNOWN,                during.errors=10%,      400 5 0,  10 5 0,   only 10 of the 20 necessary requests
            UNKNOWN,                during.p99=1s,          10 5 1,   10 5 0,   only 0 of the 20 necessary requests
            UNKNOWN,                during.errors=15%,      100 5 10, 10 5 0,   use arrivals: open-loop
            UNKNOWN,                during.p42=1s,          10 5 0,   10 5 0,   cannot be checked
            """)
    void a_limit_holds_only_if_the_load_shows_it(
            String expected, String limit, String during, String after, String says) {
        CheckResult result = judge(run(during, after), limit);

        assertThat(outcome(result)).isEqualTo(expected);
        assertThat(result.reason()).contains(says);
    }

    @ParameterizedTest(name = "{0}: {1} with {2} beside {3}")
    @CsvSource(textBlock = """
            UNKNOWN,        during.errors=5%,       10 5 2,   stall,           Minos itself was starved
            UNKNOWN,        during.p99=100ms,       10 900 0, stall,           Minos itself was starved
            UNKNOWN,        during.throughput=80/s, 50 5 0,   stall,           Minos itself was starved
            UNKNOWN,        during.p99=100ms,       10 200 0, processors-busy, processors were saturated
            UNKNOWN,        during.throughput=80/s, 50 5 0,   processors-busy, processors were saturated
            high-latency,   during.p99=100ms,       10 900 0, processors-busy, 400 of 400
            errors,         during.errors=5%,       10 5 2,   processors-busy, 100 of 200 requests
            VALID,          during.p99=100ms,       10 50 0,  stall,           0 of 400
            """)
    void starvation_explains_a_miss_and_never_makes_it_a_pass(
            String expected, String limit, String during, String note, String says) {
        CheckResult result = judge(run(during, "10 5 0").interval(note, 4000, 9000), limit);

        assertThat(outcome(result)).isEqualTo(expected);
        assertThat(result.reason()).contains(says);
    }

    @ParameterizedTest(name = "{0}: {1} with {2}")
    @CsvSource(textBlock = """
            errors,         during.errors=5%,       no-leader
            UNKNOWN,        during.errors=5%,       no-free-client
            low-throughput, during.throughput=80/s, no-leader
            UNKNOWN,        during.throughput=80/s, no-free-client
            VALID,          during.p90=100ms,       no-leader
            UNKNOWN,        during.p90=100ms,       no-free-client
            """)
    void requests_that_found_no_free_client_neither_blame_the_store_nor_pass(
            String expected, String limit, String error) {
        LoadHistory input = run("50 5 0", "10 5 0");
        for (long tick = 4002; tick < 8000; tick += 12) input.calls.add(new Call("n2", true, tick, tick + 1, error, 1));

        CheckResult result = judge(input, limit);

        assertThat(outcome(result)).isEqualTo(expected);
        assertThat(result.reason().contains("raise concurrency")).isEqualTo(expected.equals("UNKNOWN"));
    }

    @ParameterizedTest
    @CsvSource({"late-elsewhere, no-leader", "UNKNOWN, no-free-client"})
    void clients_that_all_wait_for_one_node_show_no_outage_of_the_others(String expected, String error) {
        var input = new LoadHistory().fault(4000, 8000, "n1");
        load(input, 1, 4000, 10, 5, 0);
        load(input, 8001, 9000, 10, 5, 0);
        for (long tick = 4002; tick < 8000; tick += 10) input.calls.add(new Call("n2", true, tick, tick + 1, error, 1));
        input.run.putObject(AvailabilityCheck.LIMITS).put("elsewhere", 1000);

        assertThat(outcome(new AvailabilityCheck().check(input.history(MILLI), Budget.unlimited())))
                .isEqualTo(expected);
    }

    /** The clients of n1 wait or rest for 400 ms each time, and those of n2 make up the rate. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(textBlock = """
            UNKNOWN, during.errors=10%, 400, timeout
            UNKNOWN, during.errors=10%, 1,   no-leader
            VALID,   during.errors=40%, 400, timeout
            UNKNOWN, during.p90=200ms,  400,
            VALID,   during.p50=200ms,  400,
            VALID,   during.p90=400ms,  400,
            """)
    void one_bad_node_does_not_hide_behind_the_requests_that_its_clients_held_back(
            String expected, String limit, long latency, String error) {
        var input = new LoadHistory().fault(4000, 8000, "n1");
        load(input, 1, 4000, 10, 5, 0);
        for (long tick = 4001; tick < 8000; tick += 10) {
            boolean isBad = tick % 400 == 1;
            input.calls.add(
                    new Call(isBad ? "n1" : "n2", true, tick, tick + (isBad ? latency : 5), isBad ? error : null, 1));
        }

        CheckResult result = judge(input, limit);

        assertThat(outcome(result)).isEqualTo(expected);
        assertThat(result.reason().contains("use arrivals: open-loop")).isEqualTo(expected.equals("UNKNOWN"));
    }

    @Test
    void a_short_stall_explains_only_its_own_time() {
        assertThat(outcome(judge(run("10 5 2", "10 5 0").interval(F.STALL, 5000, 5100), "during.errors=5%")))
                .isEqualTo("errors");
    }

    @Test
    void a_member_that_failed_by_itself_is_named_and_the_fault_is_not_blamed() {
        LoadHistory input = run("10 5 2", "10 5 0")
                .note(4000, F.MEMBER_DOWN, LoadHistory.object().put("node", "n3"));

        CheckResult result = judge(input, "during.errors=5%");

        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.reason()).contains("n3 was down although no fault had hit it");
    }

    @Test
    void an_outage_that_kept_every_fault_away_violates_no_limit() {
        var input = new LoadHistory();
        load(input, 1, 4000, 10, 5, 1);
        assertThat(outcome(judge(input, "during.errors=5%"))).isEqualTo("errors");

        input.note(3000, F.STEADY_STATE, LoadHistory.object().put("reached", false));
        CheckResult result = judge(input, "during.errors=5%");

        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.reason()).contains("the cluster was not in its steady state");
    }

    @Test
    void timeouts_below_a_latency_limit_do_not_show_that_it_held() {
        LoadHistory input = run("10 5 0", "10 5 0");
        for (long tick = 5000; tick < 5020; tick++) {
            input.calls.add(new Call("n1", true, tick, tick + 500, "timeout", 1));
        }

        assertThat(judge(input, "during.p99=1s").reason()).contains("too many requests timed out");
    }

    @Test
    void within_gives_the_store_time_to_recover() {
        LoadHistory input = run("10 5 0", "10 5 0");
        load(input, 8001, 9000, 10, 5, 1);
        assertThat(outcome(judge(input, "after.errors=1%"))).isEqualTo("lasting-errors");

        input.run.withObjectProperty(ServiceLimits.FIELD).put("withinMillis", 1000);
        assertThat(outcome(judge(input, "after.errors=1%"))).isEqualTo("VALID");

        input.run.withObjectProperty(ServiceLimits.FIELD).put("withinMillis", 5000);
        assertThat(judge(input, "after.errors=1%").reason()).contains("was not tested, because there was no load");
    }

    @Test
    void a_store_that_stays_slow_is_named_and_confirms_no_hypothesis() {
        Judgement slow = withHypothesis(run("10 5 0", "80 80 0"));

        assertThat(slow.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(slow.reason()).contains("The hypothesis is undecided, because the service stayed degraded");
        assertThat(slow.availability().service().degradation().orElseThrow())
                .contains("did not return to its steady state", "at a median of 80 ms", "100 requests a second");
        assertThat(slow.experiment().hypothesis().outcome()).isEqualTo(Verdict.UNKNOWN);

        Judgement recovered = withHypothesis(run("80 80 0", "10 5 0"));
        assertThat(recovered.availability().service().degradation()).isEmpty();
        assertThat(recovered.experiment().hypothesis().outcome()).isEqualTo(Verdict.VALID);
        assertThat(recovered.verdict()).isEqualTo(Verdict.VALID);
    }

    @Test
    void neither_few_requests_nor_busy_processors_hide_a_store_that_stays_slow() {
        Judgement slowest = withHypothesis(run("10 5 0", "500 900 0"));
        assertThat(slowest.availability().degradation().orElseThrow())
                .contains("900 ms")
                .doesNotContain("blame");

        Judgement busy = withHypothesis(run("10 5 0", "80 80 0").interval(F.PROCESSORS_BUSY, 8000, 12_000));
        assertThat(busy.availability().degradation().orElseThrow())
                .contains("may not be to blame", "processors were saturated");
        assertThat(busy.experiment().hypothesis().outcome()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void a_member_without_a_success_after_the_last_heal_is_not_called_recovered() {
        assertThat(ServiceSummary.of(run("10 5 0", "10 5 3").history(MILLI))
                        .availability()
                        .service()
                        .unrecovered())
                .containsExactly("n1");
        assertThat(ServiceSummary.of(run("10 5 3", "10 5 0").history(MILLI))
                        .availability()
                        .service()
                        .unrecovered())
                .isEmpty();
    }

    @Test
    void the_live_totals_equal_those_of_the_curves() {
        History history = run("10 5 4", "10 5 0").history(MILLI);
        var live = new LiveService();

        history.events().forEach(live::observe);

        List<Request> requests = ServiceCurves.of(history).all().requests();
        assertThat(live.errors())
                .isEqualTo(100)
                .isEqualTo(requests.stream().filter(Request::isError).count());
        assertThat(live.successes())
                .isEqualTo(1100)
                .isEqualTo(requests.stream().filter(Request::succeeded).count());
    }

    @Test
    void a_calm_between_two_faults_does_not_dilute_their_errors() {
        var input = new LoadHistory().fault(3000, 5000, "n1").fault(44_000, 46_000, "n1");
        load(input, 1, 3000, 125, 5, 0);
        load(input, 3001, 5000, 125, 5, 1);
        load(input, 5001, 44_000, 125, 5, 0);
        load(input, 44_001, 46_000, 125, 5, 1);

        assertThat(judge(input, "during.errors=10%").reason())
                .isEqualTo(
                        "16 of 16 requests (100%) failed in the worst window, from 3.001 s on, during f1 (pause of n1), and the limit errors is 10%.");
    }

    @ParameterizedTest
    @CsvSource({"2000, errors", "10000, VALID"})
    void a_longer_window_allows_a_short_outage(long windowMillis, String expected) {
        var input = new LoadHistory().fault(4000, 24_000, "n1");
        load(input, 1, 4000, 10, 5, 0);
        load(input, 4001, 4900, 10, 5, 1);
        load(input, 4901, 24_000, 10, 5, 0);
        input.run.withObjectProperty(ServiceLimits.FIELD).put("windowMillis", windowMillis);

        assertThat(outcome(judge(input, "during.errors=10%"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, lasting-errors", "0, VALID"})
    void every_heal_is_judged(int failing, String expected) {
        LoadHistory input = run("10 5 0", "10 5 " + failing).fault(12_000, 13_000, "n2");
        load(input, 12_001, 60_000, 10, 5, 0);

        assertThat(outcome(judge(input, "after.errors=1%"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1500, high-latency", "300, VALID"})
    void a_long_wait_counts_although_it_ends_in_an_error(long wait, String expected) {
        LoadHistory input = run("10 5 0", "10 5 0");
        for (long tick = 4002; tick < 8000; tick += 25) {
            input.calls.add(new Call("n3", true, tick, tick + wait, "crash", 1));
        }

        assertThat(outcome(judge(input, "during.p90=400ms"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"4000, errors", "0, VALID"})
    void refusals_are_errors_where_they_exceed_their_share_before_the_faults(long from, String expected) {
        LoadHistory input = run("10 5 0", "10 5 0");
        for (long tick = from + 2; tick < 8000; tick += 20) {
            input.calls.add(new Call("n2", true, tick, tick + 5, "conflict", 1));
        }

        assertThat(outcome(judge(input, "during.errors=1%"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"100, high-latency", "8, VALID"})
    void a_cold_start_is_not_the_steady_state(long latency, String expected) {
        LoadHistory input = run("10 " + latency + " 0", "10 5 0");
        load(input, 2, 800, 20, 200, 0);

        assertThat(outcome(judge(input, "during.p99=2x"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"writes, errors", "reads, VALID"})
    void a_limit_can_count_one_kind_of_request(String kind, String expected) {
        LoadHistory input = run("10 5 2", "10 5 0");
        for (long tick = 2; tick < 12_000; tick += 10) input.calls.add(new Call("n2", false, tick, tick + 5, null, 1));

        assertThat(outcome(judge(input, "during." + kind + ".errors=5%"))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "1, errors=1%, lasting-errors",
        "1, throughput=80%, lasting-low-throughput",
        "0, errors=1%, VALID",
        "0, throughput=80%, VALID"
    })
    void the_resumed_load_counts_and_its_pauses_do_not(int failing, String limit, String expected) {
        LoadHistory input = run("10 5 0", "10 5 0")
                .note(12_010, F.PHASE, LoadHistory.object().put("name", "recovery"));
        for (long round : List.of(15_000L, 19_000L)) {
            input.note(round, F.PHASE, LoadHistory.object().put("name", "resumed"));
            load(input, round + 1, round + 2000, 10, 5, failing);
        }

        assertThat(outcome(judge(input, "after." + limit))).isEqualTo(expected);
    }

    @Test
    void a_heal_is_not_charged_with_the_outage_of_the_next_fault() {
        var input = new LoadHistory().fault(1000, 2000, "n1").fault(2500, 3500, "n3");
        load(input, 1, 2500, 10, 5, 0);
        load(input, 2501, 3500, 10, 5, 1);
        load(input, 3501, 5000, 10, 5, 0);

        assertThat(ServiceSummary.of(input.history(MILLI)).availability().recoveries())
                .allSatisfy(recovery -> assertThat(recovery.afterHealMillis()).isLessThan(40));
    }

    @ParameterizedTest
    @CsvSource({"invalid-token", "permission-denied"})
    void a_store_that_locks_its_clients_out_has_errors_also_without_a_steady_state(String error) {
        var input = new LoadHistory();
        load(input, 1, 4000, 10, 5, 0);
        for (long tick = 4001; tick < 8000; tick += 10) input.calls.add(new Call("n2", true, tick, tick + 5, error, 1));

        assertThat(outcome(judge(input, "during.errors=1%"))).isEqualTo("errors");
    }

    private static Judgement withHypothesis(LoadHistory input) {
        input.run
                .put(Judge.HYPOTHESIS, "it recovers")
                .putObject(AvailabilityCheck.LIMITS)
                .put("withoutSuccess", 1000);
        return new Judge(Runnable::run, Duration.ofSeconds(10))
                .judge(input.history(MILLI), List.of(new AvailabilityCheck()));
    }
}
