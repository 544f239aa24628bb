package io.minos.checker.measure.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.Oracles;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.service.BruteForceService.Counted;
import io.minos.checker.measure.service.LoadHistory.Call;
import io.minos.checker.measure.service.LoadHistory.Fault;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.ServiceLevels;
import io.minos.checker.verdict.ServiceLevels.LongestOutage;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares every measure of service with brute force, on histories whose outages and faults lie at random places. */
@Tag("oracle")
class ServiceOracleTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int TICKS = 160;
    private static final long MILLI = 1_000_000;
    /** With this tick, a history lasts about ten seconds, and most of its faults are less than a second apart. */
    private static final long TICK_NANOS = 50 * MILLI;

    private static final List<String> BOUNDS = List.of(
            "errors=0%",
            "errors=10%",
            "errors=30%",
            "errors=2x",
            "p50=200ms",
            "p50=2x",
            "p90=400ms",
            "p90=2x",
            "p99=1000ms",
            "throughput=8/s",
            "throughput=15/s",
            "throughput=0.6x");

    /** The requests of these nodes fail for a time, either at once or after a wait. */
    private record Downtime(List<String> nodes, boolean onlyWrites, boolean hangs, String error, long from, long to) {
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
        }
        assertThat(verdicts).as("each measure has had each verdict").hasSize(Measure.values().length * 3);
    }

    @Test
    void every_period_and_every_limit_equals_brute_force() {
        Set<String> verdicts = new HashSet<>();
        for (int i = 0; i < Oracles.histories(1000, 50_000); i++) {
            var random = new Random(Oracles.seed(i) * 0x9E3779B97F4A7C15L);
            LoadHistory input = generate(random);
            var brute = new BruteForceLimits(input, TICK_NANOS);
            ServiceLevels service =
                    ServiceSummary.of(input.history(TICK_NANOS)).availability().service();
            assertThat(Stream.of(service.before(), service.during(), service.after(), service.load())
                            .map(ServiceOracleTest::figures))
                    .as("history %d", i)
                    .isEqualTo(brute.periods());
            for (int j = 0; j < 3; j++) {
                Limit limit = Limit.draw(random);
                CheckResult result = limit.judge(input);
                var expected = brute.judge(
                        limit.isAfter(),
                        limit.key(),
                        limit.text(),
                        limit.withinMillis() * MILLI,
                        limit.windowMillis() * MILLI);
                assertThat(result.verdict())
                        .as("%s of history %d: %s", limit, i, result.reason())
                        .isEqualTo(expected.verdict());
                assertThat(result.reason()).as("%s of history %d", limit, i).matches(expected.figure() + ".*");
                verdicts.add(limit.key().replaceAll(".*\\.|\\d", "") + limit.isAfter() + result.verdict());
            }
        }
        assertThat(verdicts).as("each kind of limit has had each verdict").hasSize(3 * 2 * 3);
    }

    @Test
    void more_healthy_time_never_turns_a_missed_limit_into_a_pass() {
        int missed = 0;
        for (int i = 0; i < Oracles.histories(1000, 50_000); i++) {
            var random = new Random(Oracles.seed(i) * 0x9E3779B97F4A7C15L);
            LoadHistory input = generate(random);
            Limit limit = Limit.draw(random);
            if (input.faults.isEmpty() || limit.judge(input).verdict() != Verdict.INVALID) continue;
            missed++;
            // This lengthens the end of a calm, or the end of a fault.
            Fault fault = input.faults.get(random.nextInt(input.faults.size()));
            boolean isFirst = input.faults.stream().allMatch(other -> other.from() >= fault.from());
            long at = Math.min(TICKS - 1, isFirst || random.nextBoolean() ? fault.to() : fault.from());
            boolean splitsFault = input.faults.stream().anyMatch(other -> other.from() < at && at < other.to());
            if (splitsFault || at == TICKS - 1) continue;
            assertThat(limit.judge(withHealthyTime(input, at, 1 + random.nextInt(400)))
                            .verdict())
                    .as("%s of history %d, lengthened at %d", limit, i, at)
                    .isNotEqualTo(Verdict.VALID);
        }
        assertThat(missed).isGreaterThan(100);
    }

    /** Inserts ticks in which every request succeeds at once, before all that happens at a tick. */
    private static LoadHistory withHealthyTime(LoadHistory input, long at, long ticks) {
        LongUnaryOperator moved = tick -> tick < at || tick == LoadHistory.UNHEALED ? tick : tick + ticks;
        var longer = new LoadHistory();
        for (Call call : input.calls) {
            long shift = moved.applyAsLong(call.arrived()) - call.arrived();
            longer.calls.add(new Call(
                    call.node(),
                    call.write(),
                    call.from() + shift,
                    call.to() + shift,
                    call.error(),
                    call.term(),
                    call.arrived() + shift,
                    call.attempt()));
        }
        input.faults.forEach(
                fault -> longer.fault(moved.applyAsLong(fault.from()), moved.applyAsLong(fault.to()), "n1"));
        input.notes.forEach(note -> longer.notes.add(new LoadHistory.Note(
                moved.applyAsLong(note.tick()), note.f(), note.value(), note.lengthField(), note.length())));
        for (long tick = at; tick < at + ticks; tick++) {
            longer.calls.add(new Call(NODES.get((int) (tick % 3)), tick % 2 == 0, tick, tick + 1, null, 1));
        }
        return longer;
    }

    private record Limit(boolean isAfter, String key, String text, long withinMillis, long windowMillis) {
        static Limit draw(Random random) {
            String[] bound = BOUNDS.get(random.nextInt(BOUNDS.size())).split("=");
            String kind = List.of("", "", "reads.", "writes.").get(random.nextInt(4));
            return new Limit(
                    random.nextBoolean(),
                    kind + bound[0],
                    bound[1],
                    250L * random.nextInt(3),
                    1000L + 1000 * random.nextInt(2));
        }

        CheckResult judge(LoadHistory input) {
            input.run
                    .putObject(ServiceLimits.FIELD)
                    .put("withinMillis", withinMillis)
                    .put("windowMillis", windowMillis);
            input.limit((isAfter ? "after." : "during.") + key, text);
            return new AvailabilityCheck().check(input.history(TICK_NANOS), Budget.unlimited());
        }
    }

    private static List<Long> figures(ServiceLevels.Period period) {
        return period == null
                ? List.of()
                : List.of(
                        period.nanos(),
                        period.requests(),
                        period.errors(),
                        period.successes(),
                        period.writes(),
                        period.p50Nanos(),
                        period.p99Nanos());
    }

    private static void assertEachFault(History history, Measure measure, List<Counted> outages, String what) {
        for (var fault : EventIndex.of(history).records()) {
            List<Counted> own = outages.stream()
                    .filter(outage -> outage.ended() || outage.tried())
                    .filter(outage ->
                            outage.fault() != null && outage.fault().id().equals(fault.id()))
                    .toList();
            long longest = own.stream().mapToLong(Counted::ticks).max().orElse(0);
            List<ServiceSummary.Span> spans = own.stream()
                    .filter(outage -> outage.ticks() == longest)
                    .map(outage -> new ServiceSummary.Span(longest, outage.ended() && !outage.shared()))
                    .toList();
            assertThat(ServiceSummary.of(history).outagesOf(fault).get(measure))
                    .as("%s under %s", what, fault.id())
                    .isIn(spans.isEmpty() ? Collections.singletonList(null) : spans);
        }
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

    private static LoadHistory generate(Random random) {
        var input = new LoadHistory();
        long phaseEnd = TICKS + random.nextInt(20);
        input.note(0, F.PHASE, LoadHistory.object().put("name", "load"));
        input.note(phaseEnd, F.PHASE, LoadHistory.object().put("name", "recovery"));
        List<Downtime> downtimes = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            long from = random.nextInt(TICKS);
            downtimes.add(new Downtime(
                    someNodes(random),
                    random.nextBoolean(),
                    random.nextBoolean(),
                    List.of("timeout", "no-leader", "conflict").get(random.nextInt(3)),
                    from,
                    from + random.nextInt(80)));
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
        for (int clients = 1 + random.nextInt(6); clients > 0; clients--) {
            client(input, 1, TICKS, downtimes, elections, random);
        }
        if (random.nextBoolean()) client(input, phaseEnd + random.nextInt(9), TICKS + 45, downtimes, elections, random);
        if (random.nextBoolean()) {
            input.note(TICKS + 130, F.PHASE, LoadHistory.object().put("name", "resumed"));
            long stall = TICKS + 130 + random.nextInt(60);
            downtimes.add(new Downtime(someNodes(random), false, true, "timeout", stall, stall + random.nextInt(30)));
            client(input, TICKS + 131, TICKS + 170, downtimes, elections, random);
        }
        return input;
    }

    /** A client of an open loop does not wait for its responses, sends some requests late, and retries once. */
    private static void client(
            LoadHistory input, long from, long to, List<Downtime> downtimes, long[] elections, Random random) {
        boolean isOpenLoop = random.nextBoolean();
        for (long tick = from + random.nextInt(4);
                tick < to;
                tick += random.nextInt(random.nextInt(12) == 0 ? 40 : 5)) {
            long arrived = tick;
            long sent = tick + (isOpenLoop && random.nextInt(8) == 0 ? 2 : 0);
            boolean write = random.nextBoolean();
            for (int attempt = 1; attempt <= (isOpenLoop ? 2 : 1); attempt++) {
                String node = NODES.get(random.nextInt(3));
                long now = sent;
                Optional<Downtime> down = downtimes.stream()
                        .filter(each -> each.hits(node, write, now))
                        .findFirst();
                sent += 1 + random.nextInt(down.isPresent() && down.get().hangs() ? 25 : 4);
                long term = 1
                        + LongStream.of(elections)
                                .filter(election -> election <= now)
                                .count();
                input.calls.add(new Call(
                        node, write, now, sent, down.map(Downtime::error).orElse(null), term, arrived, attempt));
                if (down.isEmpty()) break;
            }
            tick = isOpenLoop ? tick + 1 : sent;
        }
    }

    private static List<String> someNodes(Random random) {
        int mask = 1 + random.nextInt(7);
        return NODES.stream()
                .filter(node -> (mask >> NODES.indexOf(node) & 1) == 1)
                .toList();
    }
}
