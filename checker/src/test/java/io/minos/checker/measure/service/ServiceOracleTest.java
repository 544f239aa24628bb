package io.minos.checker.measure.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.Oracles;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.measure.service.BruteForceService.Counted;
import io.minos.checker.measure.service.LoadHistory.Call;
import io.minos.checker.measure.service.LoadHistory.Fault;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.ServiceLevels;
import io.minos.checker.verdict.ServiceLevels.LongestOutage;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares every measure of service with brute force, on histories whose outages and faults lie at random places. */
@Tag("oracle")
class ServiceOracleTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int TICKS = 160;
    private static final long MILLI = 1_000_000;

    /** The requests of these nodes fail for a time, either at once or by a timeout. */
    private record Downtime(List<String> nodes, boolean onlyWrites, boolean hangs, long from, long to) {
        boolean hits(String node, boolean write, long tick) {
            return nodes.contains(node) && (write || !onlyWrites) && from <= tick && tick < to;
        }
    }

    @Test
    void every_measure_equals_brute_force() {
        Set<String> verdicts = new HashSet<>();
        for (int i = 0; i < Oracles.histories(1000, 50_000); i++) {
            var random = new Random(Oracles.seed(i) * 0x9E3779B97F4A7C15L);
            LoadHistory input = generate(random);
            var brute = new BruteForceService(input);
            History history = input.history(1);
            History inMillis = input.history(MILLI);
            ServiceLevels service = ServiceSummary.of(history).availability().service();
            for (Measure measure : Measure.values()) {
                String what = measure.text() + " of history " + i;
                List<Counted> outages = brute.outages(measure);
                assertThat(Optional.ofNullable(service.longest().get(measure)))
                        .as(what)
                        .isEqualTo(BruteForceService.longest(outages));
                assertEachFault(history, measure, outages, what);
                verdicts.add(measure.text() + agreedVerdict(inMillis, measure, random.nextInt(50), what));
            }
            assertPeriods(input, brute, service, "history " + i);
        }
        assertThat(verdicts).as("each measure has had each verdict").hasSize(Measure.values().length * 3);
    }

    private static void assertEachFault(History history, Measure measure, List<Counted> outages, String what) {
        EventIndex.of(history)
                .records()
                .forEach(fault -> assertThat(Optional.ofNullable(ServiceSummary.of(history)
                                        .outagesOf(fault)
                                        .get(measure))
                                .map(ServiceSummary.Span::nanos))
                        .as("%s under %s", what, fault.id())
                        .isEqualTo(outages.stream()
                                .filter(outage -> outage.ended() || outage.tried())
                                .filter(outage -> outage.fault() != null
                                        && outage.fault().id().equals(fault.id()))
                                .map(Counted::ticks)
                                .max(Long::compare)));
    }

    /** A scenario's limit reads the curves, and a policy's limit reads the stored bounds. Both must agree. */
    private static Verdict agreedVerdict(History history, Measure measure, long limitMillis, String what) {
        LongestOutage bounds =
                ServiceSummary.of(history).availability().service().longest().get(measure);
        var ruling = new Ruling(AvailabilityCheck.NAME, "", history);
        new OutageTrial(ServiceCurves.of(history), measure, limitMillis, ruling).judge();
        Verdict verdict = ruling.result("").verdict();
        assertThat(verdict)
                .as("%s against %d ms", what, limitMillis)
                .isEqualTo(bounds == null ? Verdict.UNKNOWN : bounds.against(limitMillis * MILLI));
        return verdict;
    }

    private static void assertPeriods(LoadHistory input, BruteForceService brute, ServiceLevels service, String what) {
        if (input.faults.isEmpty()) return;
        long first = input.faults.stream().mapToLong(Fault::from).min().orElseThrow();
        long last = input.faults.stream().mapToLong(Fault::to).max().orElseThrow();
        assertPeriod(service.before(), input, tick -> brute.isInLoad(tick) && tick < first, what);
        assertPeriod(service.during(), input, tick -> brute.isInLoad(tick) && first <= tick && tick < last, what);
        assertPeriod(service.after(), input, tick -> brute.isInLoad(tick) && last <= tick, what);
    }

    private static void assertPeriod(ServiceLevels.Period period, LoadHistory input, LongPredicate isIn, String what) {
        List<Call> arrived =
                input.calls.stream().filter(call -> isIn.test(call.from())).toList();
        List<Call> served = input.calls.stream()
                .filter(call -> call.ok() && isIn.test(call.to()))
                .toList();
        assertThat(period == null).as(what).isEqualTo(arrived.isEmpty());
        if (period == null) return;
        List<Long> latencies = arrived.stream()
                .filter(call -> call.ok() || call.error().equals("timeout"))
                .map(call -> call.to() - call.from())
                .toList();
        assertThat(List.of(
                        period.nanos(),
                        period.requests(),
                        period.errors(),
                        period.successes(),
                        period.writes(),
                        period.p50Nanos(),
                        period.p99Nanos()))
                .as(what)
                .containsExactly(
                        LongStream.range(0, 2 * TICKS).filter(isIn).count(),
                        (long) arrived.size(),
                        arrived.stream().filter(call -> !call.ok()).count(),
                        (long) served.size(),
                        served.stream().filter(Call::write).count(),
                        percentile(latencies, 50),
                        percentile(latencies, 99));
    }

    private static long percentile(List<Long> latencies, int percent) {
        return latencies.stream()
                .filter(bound ->
                        latencies.stream().filter(each -> each <= bound).count() * 100
                                >= (long) percent * latencies.size())
                .min(Long::compare)
                .orElse(0L);
    }

    private static LoadHistory generate(Random random) {
        var input = new LoadHistory();
        long phaseEnd = TICKS + random.nextInt(20);
        input.note(0, F.PHASE, LoadHistory.object().put("name", "load"));
        input.note(phaseEnd, F.PHASE, LoadHistory.object().put("name", "recovery"));
        List<Downtime> downtimes = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            long from = random.nextInt(TICKS);
            downtimes.add(new Downtime(
                    someNodes(random), random.nextBoolean(), random.nextBoolean(), from, from + random.nextInt(80)));
        }
        // No two heals share a tick, so that "the last heal" names one fault.
        random.ints(2, TICKS + 30)
                .distinct()
                .limit(random.nextInt(6))
                .boxed()
                .toList()
                .forEach(heal -> input.fault(
                        Math.max(1, heal - 1 - random.nextInt(60)),
                        random.nextInt(15) == 0 ? LoadHistory.UNHEALED : heal,
                        someNodes(random).toArray(String[]::new)));
        long[] elections = random.longs(0, TICKS)
                .distinct()
                .limit(random.nextInt(4))
                .sorted()
                .toArray();
        for (int i = 0; i < elections.length; i++) {
            if (random.nextInt(5) == 0) continue;
            input.note(
                    elections[i],
                    F.LEADER,
                    LoadHistory.object()
                            .put("node", NODES.get(random.nextInt(3)))
                            .put("term", i + 2));
        }
        if (random.nextInt(4) == 0) {
            long from = random.nextInt(TICKS);
            input.interval(F.STALL, from, from + 1 + random.nextInt(40));
        }
        for (int clients = 1 + random.nextInt(3); clients > 0; clients--) {
            client(input, 1, TICKS, downtimes, elections, random);
        }
        if (random.nextBoolean()) client(input, phaseEnd + random.nextInt(9), TICKS + 45, downtimes, elections, random);
        return input;
    }

    private static void client(
            LoadHistory input, long from, long to, List<Downtime> downtimes, long[] elections, Random random) {
        for (long tick = from + random.nextInt(4);
                tick < to;
                tick += random.nextInt(random.nextInt(12) == 0 ? 40 : 5)) {
            String node = NODES.get(random.nextInt(3));
            boolean write = random.nextBoolean();
            long sent = tick;
            Optional<Downtime> down = downtimes.stream()
                    .filter(each -> each.hits(node, write, sent))
                    .findFirst();
            tick += 1 + random.nextInt(down.isPresent() && down.get().hangs() ? 25 : 4);
            input.calls.add(new Call(
                    node,
                    write,
                    sent,
                    tick,
                    down.map(each -> each.hangs() ? "timeout" : "no-leader").orElse(null),
                    1
                            + LongStream.of(elections)
                                    .filter(election -> election <= sent)
                                    .count()));
        }
    }

    private static List<String> someNodes(Random random) {
        int mask = 1 + random.nextInt(7);
        return NODES.stream()
                .filter(node -> (mask >> NODES.indexOf(node) & 1) == 1)
                .toList();
    }
}
