package io.minos.checker.rule.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.Oracles;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the watch check with deciders that follow the manual's definitions, and share no code with it. */
@Tag("oracle")
class WatchBruteForceTest {
    private static final int HISTORIES = Oracles.histories(600, 10_000);
    private static final long TICK_NANOS = 100_000_000L;
    private static final int LIMIT_TICKS = 50;
    private static final int LAG_TICKS = 5;

    /** A put, or with a null value a deletion. */
    private record Put(String key, @Nullable String value) {}

    private record Notice(Put put, int revision) {}

    /** @param progress the revision of a progress notification, or 0 */
    private record Reply(List<Notice> notices, int progress) {}

    @Test
    void a_stream_is_valid_exactly_if_it_is_the_beginning_of_a_replay_of_the_writes() {
        Map<String, Integer> outcomes = new TreeMap<>();
        for (int seed = 0; seed < HISTORIES; seed++) {
            Contents run = new Contents(new SplittableRandom(Oracles.seed(seed)));
            CheckResult result = run.tape.judged();
            boolean legal = run.isLegal(new ArrayList<>(), run.indeterminate);
            boolean proved = "proved".equals(result.facts().get("passed"));
            if (legal || proved || run.indeterminate.isEmpty()) {
                assertThat(result.verdict() != Verdict.INVALID)
                        .as(
                                "seed %d: %s; %s, %s, %s from %d: %s",
                                seed,
                                result.reason(),
                                run.acknowledged,
                                run.indeterminate,
                                run.prefix,
                                run.start,
                                run.replies)
                        .isEqualTo(legal);
            }
            outcomes.merge((legal ? "legal " : "illegal ") + (proved ? "proved" : result.verdict()), 1, Integer::sum);
        }
        assertThat(outcomes.get("legal proved")).as("%s", outcomes).isGreaterThan(HISTORIES / 10);
        assertThat(outcomes.get("illegal INVALID")).as("%s", outcomes).isGreaterThan(HISTORIES / 10);
        assertThat(outcomes.getOrDefault("illegal VALID", 0)).as("%s", outcomes).isLessThan(HISTORIES / 25);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void an_event_is_late_exactly_if_its_healthy_time_adds_up_to_the_limit(boolean hasRevisions) {
        int late = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            Delays run = new Delays(new SplittableRandom(Oracles.seed(seed)), hasRevisions);
            CheckResult result = run.tape.judged();
            boolean expected = run.writes().stream().anyMatch(run::isLate);
            assertThat(result.verdict() == Verdict.INVALID)
                    .as("seed %d: %s", seed, result.reason())
                    .isEqualTo(expected);
            late += expected ? 1 : 0;
        }
        assertThat(late).isBetween(HISTORIES / 5, HISTORIES * 4 / 5);
    }

    /** Writes, and one stream of their events that is often damaged. */
    private static final class Contents {
        final Tape tape = new Tape();
        final Map<Integer, List<Put>> acknowledged = new TreeMap<>();
        final List<List<Put>> indeterminate = new ArrayList<>();
        final List<Reply> replies = new ArrayList<>();
        final String prefix;
        final int start;

        Contents(SplittableRandom random) {
            prefix = random.nextInt(3) == 0 ? "r/a" : "r/";
            start = 2 + random.nextInt(2);
            tape.open(prefix, start);
            List<List<Put>> log = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                List<String> keys = new ArrayList<>(List.of("r/a1", "r/a2", "r/b"));
                List<Put> txn = new ArrayList<>(List.of(new Put(keys.remove(random.nextInt(3)), "v" + i)));
                while (!keys.isEmpty() && random.nextBoolean()) {
                    txn.add(
                            random.nextInt(txn.size() + 1),
                            new Put(keys.remove(random.nextInt(keys.size())), random.nextInt(3) == 0 ? null : "v" + i));
                }
                int luck = random.nextInt(12);
                Event.Type outcome = luck == 0 ? Event.Type.FAIL : luck < 3 ? Event.Type.INFO : Event.Type.OK;
                if (luck > 1) {
                    log.add(txn);
                }
                if (outcome == Event.Type.OK) {
                    acknowledged.put(log.size() + 1, txn);
                } else if (outcome == Event.Type.INFO) {
                    indeterminate.add(txn);
                }
                tape.txn("n1", txn, outcome, outcome == Event.Type.OK ? log.size() + 1 : 0);
            }
            List<Notice> notices = replay(log);
            send(notices, random.nextInt(4) == 0 ? random.nextInt(log.size() + 2) : log.size() + 1, random);
            replies.forEach(tape::reply);
            tape.close();
        }

        private void send(List<Notice> notices, int last, SplittableRandom random) {
            notices.removeIf(notice -> notice.revision() > last);
            int at = notices.isEmpty() ? 0 : random.nextInt(notices.size());
            switch (notices.size() < 2 ? -1 : random.nextInt(10)) {
                case 0, 1 -> notices.remove(at);
                case 2 -> Collections.swap(notices, at, (at + 1) % notices.size());
                case 3 -> notices.add(at, notices.get(random.nextInt(notices.size())));
                case 4 ->
                    notices.set(
                            at,
                            new Notice(
                                    new Put(
                                            notices.get(at).put().key(),
                                            random.nextInt(3) == 0 ? null : "v" + random.nextInt(5)),
                                    notices.get(at).revision()));
                case 5 -> notices.set(at, new Notice(notices.get(at).put(), 2 + random.nextInt(last - 1)));
                default -> {
                    /* The stream stays correct. */
                }
            }
            List<Notice> batch = new ArrayList<>();
            for (int i = 0; i < notices.size(); i++) {
                batch.add(notices.get(i));
                boolean atEnd = i + 1 == notices.size();
                boolean whole =
                        atEnd || notices.get(i + 1).revision() != notices.get(i).revision();
                if (atEnd || random.nextInt(whole ? 2 : 20) == 0) {
                    replies.add(new Reply(List.copyOf(batch), 0));
                    batch.clear();
                    if (random.nextInt(4) == 0) {
                        int error = random.nextInt(6) == 0 ? 2 * random.nextInt(2) - 1 : 0;
                        replies.add(new Reply(
                                List.of(), Math.min(last, notices.get(i).revision() + error)));
                    }
                }
            }
        }

        /** Returns the events of the watch if the log has the transactions of revision 2 and later. */
        private List<Notice> replay(List<List<Put>> log) {
            Set<String> existing = new HashSet<>();
            List<Notice> notices = new ArrayList<>();
            for (int revision = 2; revision < log.size() + 2; revision++) {
                for (Put put : log.get(revision - 2)) {
                    boolean existed = put.value() == null ? existing.remove(put.key()) : !existing.add(put.key());
                    if ((existed || put.value() != null) && put.key().startsWith(prefix) && revision >= start) {
                        notices.add(new Notice(put, revision));
                    }
                }
            }
            return notices;
        }

        /** Tries every log that begins with this one, and that gives each acknowledged write its revision. */
        boolean isLegal(List<List<Put>> log, List<List<Put>> unused) {
            int next = log.size() + 2;
            if (acknowledged.keySet().stream().allMatch(revision -> revision < next) && fits(replay(log))) {
                return true;
            }
            for (List<Put> txn : acknowledged.containsKey(next) ? List.of(acknowledged.get(next)) : unused) {
                List<List<Put>> longer = new ArrayList<>(log);
                longer.add(txn);
                if (isLegal(
                        longer,
                        unused.stream().filter(other -> !other.equals(txn)).toList())) {
                    return true;
                }
            }
            return false;
        }

        /** After each response, the stream has delivered exactly the events up to the revision that it has reached. */
        private boolean fits(List<Notice> expected) {
            List<Notice> delivered = new ArrayList<>();
            int before = start - 1;
            for (Reply reply : replies) {
                delivered.addAll(reply.notices());
                int reached = reply.progress() > 0
                        ? reply.progress()
                        : delivered.get(delivered.size() - 1).revision();
                if (reached < before
                        || !delivered.equals(expected.stream()
                                .filter(one -> one.revision() <= reached)
                                .toList())) {
                    return false;
                }
                before = reached;
            }
            return true;
        }
    }

    /** A stream on n1 that delivers the right events at random times, among faults and elections. */
    private static final class Delays {
        record Request(String node, boolean writes, int revision, int began, int ended) {}

        record Fault(String id, String node, boolean cutsLinks) {}

        /** The faults and the leader from one note of the nemesis or the runner to the next. */
        record Phase(int began, List<Fault> faults, String leader, boolean beginsWithElection) {}

        final Tape tape = new Tape();
        private final boolean hasRevisions;
        private final List<Request> requests = new ArrayList<>();
        private final List<Phase> phases = new ArrayList<>(List.of(new Phase(0, List.of(), "", false)));
        /** When the event of each revision arrived. */
        private final Map<Integer, Integer> arrivals = new TreeMap<>();

        private final List<Fault> faults = new ArrayList<>();
        private String leader = "";
        private int revision = 1;

        Delays(SplittableRandom random, boolean hasRevisions) {
            this.hasRevisions = hasRevisions;
            tape.note("phase", Tape.object().put("phase", "load"));
            tape.open("r/", 0);
            tape.created(hasRevisions ? 1 : 0);
            for (int i = 0; i < 36; i++) {
                step(random);
                tape.tick += random.nextInt(3) == 0 ? random.nextInt(30) : 0;
            }
            while (!faults.isEmpty()) {
                heal(faults.get(0));
            }
            deliver(random.nextInt(4) == 0 ? 0 : revision);
            tape.close();
        }

        private void step(SplittableRandom random) {
            String node = "n" + (1 + random.nextInt(3));
            switch (random.nextInt(12)) {
                case 0, 1, 2 -> request(node, true);
                case 3, 4 -> request(node, false);
                case 5 -> {
                    faults.add(new Fault("f" + tape.tick, node, random.nextBoolean()));
                    Fault fault = faults.get(faults.size() - 1);
                    ObjectNode value =
                            Tape.object().put("id", fault.id()).put("kind", fault.cutsLinks() ? "partition" : "pause");
                    value.putArray("target").add(node);
                    change("fault-inject", value);
                }
                case 6, 7 -> List.copyOf(faults).stream().findFirst().ifPresent(this::heal);
                case 8 -> {
                    if (random.nextBoolean()) {
                        leader = node;
                        change("leader", Tape.object().put("node", node).put("term", tape.tick));
                    }
                }
                case 9 -> tape.reply(new Reply(List.of(), hasRevisions ? arrivals.size() + 1 : 0));
                default -> deliver(1 + random.nextInt(3));
            }
        }

        private void request(String node, boolean writes) {
            revision += writes ? 1 : 0;
            requests.add(new Request(node, writes, revision, tape.tick + 1, tape.tick + 2));
            ObjectNode value = Tape.object().put("key", writes ? "r/0" : "r/1");
            tape.call(
                    node,
                    writes ? "write" : "read",
                    writes ? value.put("value", "v" + revision) : value.putNull("kv"),
                    Event.Type.OK,
                    hasRevisions ? revision : 0);
        }

        private void heal(Fault fault) {
            faults.remove(fault);
            change("fault-healed", Tape.object().put("id", fault.id()).put("effective", true));
        }

        private void change(String f, ObjectNode value) {
            tape.note(f, value);
            phases.add(new Phase(tape.tick, List.copyOf(faults), leader, f.equals("leader")));
        }

        private void deliver(int most) {
            List<Notice> notices = new ArrayList<>();
            while (notices.size() < most && arrivals.size() + 2 <= revision) {
                int next = arrivals.size() + 2;
                notices.add(new Notice(new Put("r/0", "v" + next), hasRevisions ? next : 0));
                arrivals.put(next, tape.tick + 1);
            }
            if (!notices.isEmpty()) {
                tape.reply(new Reply(notices, 0));
            }
        }

        List<Request> writes() {
            return requests.stream().filter(Request::writes).toList();
        }

        /** Runs the clock of one event, tick by tick. */
        boolean isLate(Request write) {
            Integer arrival = arrivals.get(write.revision());
            int end = arrival == null
                    ? tape.tick
                    : requests.stream()
                            .filter(one -> one.ended() <= arrival - LAG_TICKS)
                            .mapToInt(Request::began)
                            .max()
                            .orElse(0);
            int clock = 0;
            for (int tick = write.ended(); tick < end && clock < LIMIT_TICKS; tick++) {
                boolean held = nodeHasShown(write, tick);
                if (!held
                        && (!receives(tick - 1)
                                || phase(tick).began() == tick && phase(tick).beginsWithElection())
                        && !awaitsFirstWrite(tick - 1)) {
                    clock = 0;
                }
                boolean readerIsBusy = arrivals.containsValue(tick + 1);
                clock += !readerIsBusy && (held ? delivers(tick) : receives(tick)) ? 1 : 0;
            }
            return clock >= LIMIT_TICKS;
        }

        private boolean nodeHasShown(Request write, int tick) {
            return requests.stream()
                    .anyMatch(one -> one.node().equals("n1")
                            && one.ended() <= tick
                            && (hasRevisions
                                    ? one.revision() >= write.revision()
                                    : one.writes() && one.began() >= write.ended() + LAG_TICKS));
        }

        private Phase phase(int tick) {
            return phases.stream()
                    .filter(phase -> phase.began() <= tick)
                    .reduce((one, later) -> later)
                    .orElseThrow();
        }

        private boolean hadSuccess(int tick, Predicate<Request> such) {
            Phase phase = phase(tick);
            return requests.stream()
                    .anyMatch(one -> such.test(one) && phase(one.began()).equals(phase));
        }

        /** The node can deliver what it has: no fault hits it, and the store as a whole has not stopped. */
        private boolean delivers(int tick) {
            List<Fault> active = phase(tick).faults();
            return active.isEmpty()
                    || active.stream().noneMatch(fault -> fault.node().equals("n1")) && hadSuccess(tick, any -> true);
        }

        /** The node can also receive changes: the faults spare its way to the leader, and a write shows a quorum. */
        private boolean receives(int tick) {
            return phase(tick).faults().isEmpty()
                    || sparesLeader(tick) && hadSuccess(tick, one -> one.writes() && one.ended() <= tick);
        }

        /** The faults turn out to be harmless, so they only stop the clock until a write shows that. */
        private boolean awaitsFirstWrite(int tick) {
            return !receives(tick) && sparesLeader(tick) && hadSuccess(tick, Request::writes);
        }

        private boolean sparesLeader(int tick) {
            Phase phase = phase(tick);
            return delivers(tick)
                    && phase.faults().stream()
                            .noneMatch(fault -> phase.leader().isEmpty()
                                    ? fault.cutsLinks()
                                    : fault.node().equals(phase.leader()));
        }
    }

    /** Writes a history in which each event takes one tick. */
    private static final class Tape {
        private final List<Event> events = new ArrayList<>();
        private final ObjectNode watch = object().put("watch", "w").put("prevKv", false);
        int tick;

        static ObjectNode object() {
            return JsonNodeFactory.instance.objectNode();
        }

        private void add(String process, @Nullable String node, Event.Type type, String f, ObjectNode value, long at) {
            tick++;
            events.add(new Event(
                    events.size(),
                    tick * TICK_NANOS,
                    process,
                    node,
                    type,
                    f,
                    value,
                    null,
                    at == 0 ? null : new Event.Facts(at, 1, node)));
        }

        void note(String f, ObjectNode value) {
            add(f.startsWith("fault") ? Event.NEMESIS : Event.RUNNER, null, Event.Type.INFO, f, value, 0);
        }

        void call(String node, String f, ObjectNode value, Event.Type outcome, int revision) {
            String process = "p" + events.size();
            add(process, node, Event.Type.INVOKE, f, value, 0);
            add(process, node, outcome, f, value, revision);
        }

        void txn(String node, List<Put> puts, Event.Type outcome, int revision) {
            ObjectNode value = object();
            ArrayNode parts = value.putArray("ops");
            puts.forEach(put -> parts.addArray()
                    .add(put.value() == null ? "d" : "w")
                    .add(put.key())
                    .add(put.value()));
            call(node, "txn", value, outcome, revision);
        }

        void open(String prefix, int start) {
            add(
                    "w",
                    "n1",
                    Event.Type.INVOKE,
                    "watch",
                    watch.put("prefix", prefix).put("startRevision", start),
                    0);
        }

        void created(int revision) {
            respond(object().put("created", true).put("revision", revision));
        }

        void reply(Reply reply) {
            ObjectNode value =
                    object().put("progress", reply.notices().isEmpty()).put("revision", reply.progress());
            ArrayNode notices = value.putArray("events");
            for (Notice notice : reply.notices()) {
                String written = notice.put().value();
                ObjectNode kv = notices.addObject()
                        .put("type", written == null ? "delete" : "put")
                        .putObject("kv");
                kv.put("key", notice.put().key())
                        .put("mod", notice.revision())
                        .put("value", written == null ? "" : written);
                value.put("revision", notice.revision());
            }
            respond(value);
        }

        private void respond(ObjectNode value) {
            add("w", "n1", Event.Type.INFO, "watch-response", value.put("watch", "w"), 0);
        }

        void close() {
            add("w", "n1", Event.Type.OK, "watch", watch, 0);
        }

        CheckResult judged() {
            return new WatchCheck().check(History.of(events), Budget.unlimited());
        }
    }
}
