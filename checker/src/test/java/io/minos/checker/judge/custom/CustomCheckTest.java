package io.minos.checker.judge.custom;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.Oracles;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.CustomJson;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Operation;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.OneCheck;
import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.Generators;
import io.minos.checker.workload.HistoryChecker;
import io.minos.checker.workload.HistoryChecker.Entry;
import io.minos.checker.workload.HistoryChecker.Violation;
import io.minos.checker.workload.NondeterministicModel;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.checker.workload.SequentialModel;
import io.minos.checker.workload.Specification;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Users' models and checkers, right and wrong ones, on histories of a stock that is filled and taken from. */
public class CustomCheckTest {
    public sealed interface Op {}

    public record Add(int amount) implements Op {}

    public record Take(int amount, String by) implements Op {}

    @CustomAction.ReadOnly
    public record Level() implements Op {}

    public record Stock(int start, Duration unused) implements CustomWorkload, SequentialModel<Integer, Op> {
        public Stock() {
            this(0, Duration.ofSeconds(1));
        }

        @Override
        public OperationGenerator generator() {
            return Generators.of(context -> new Level());
        }

        @Override
        public Integer initial() {
            return start;
        }

        @Override
        public Transition<Integer> apply(Integer level, Op op) {
            if (op instanceof Add add) return new Transition<>(level + add.amount(), null);
            if (op instanceof Take take && take.amount() <= level) return new Transition<>(level - take.amount(), true);
            return new Transition<>(level, op instanceof Level ? level : false);
        }
    }

    private interface Steps<S> {
        Collection<S> next(S state, Op op, JsonNode result);
    }

    private record Modelled<S>(S initial, Steps<S> steps) implements NondeterministicModel<S, Op> {
        @Override
        public Collection<S> next(S state, Op op, JsonNode result) {
            return steps.next(state, op, result);
        }
    }

    private record Checked(Function<List<Entry<Op>>, List<Violation>> rule) implements HistoryChecker<Op> {
        @Override
        public List<Violation> check(List<Entry<Op>> history) {
            return rule.apply(history);
        }
    }

    private static final Stock STOCK = new Stock();
    /** An addition may be dropped, and only a later response tells. */
    private static final Modelled<Integer> LEAKY = new Modelled<>(
            0,
            (level, op, result) ->
                    op instanceof Add add ? List.of(level, level + add.amount()) : STOCK.next(level, op, result));

    private static final Checked NEVER_NEGATIVE = new Checked(history -> history.stream()
            .filter(read -> read.result().asInt() < 0)
            .map(read -> new Violation("Negative level", "The level is " + read.result() + ".", List.of(read.index())))
            .toList());

    private final List<Event> events = new ArrayList<>();
    private String key = "stock/1";

    private void record(String process, Event.Type type, Op op, Object result) {
        CustomAction request = CustomAction.of("stock", key, op);
        events.add(new Event(
                events.size(),
                events.size(),
                process,
                "n1",
                type,
                request.f(),
                type == Event.Type.OK ? request.answered(result) : request,
                type == Event.Type.FAIL ? "down" : null,
                null,
                type == Event.Type.FAIL ? "no route" : null));
    }

    private void ok(Op op, Object result) {
        record("0", Event.Type.INVOKE, op, null);
        record("0", Event.Type.OK, op, result);
    }

    private void note(String f, JsonNode value) {
        events.add(new Event(events.size(), events.size(), Event.RUNNER, null, Event.Type.INFO, f, value, null, null));
    }

    private void phase(String name) {
        note(F.PHASE, JsonNodeFactory.instance.objectNode().put("name", name));
    }

    private void fillAndRead() {
        for (int level = 1; level <= 10; level++) {
            ok(new Add(2), null);
            ok(new Take(1, "me"), true);
            ok(new Level(), level);
        }
    }

    private CheckResult check(Specification specification) {
        return CustomCheck.ofRun("stock", () -> specification, Duration.ofMinutes(1))
                .check(History.of(events), Budget.unlimited());
    }

    private void assertUnknown(Specification specification, String... words) {
        CheckResult result = check(specification);
        assertThat(result.reason()).contains(words);
        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("oracle")
    void the_search_agrees_with_trying_every_order(boolean nondeterministic) {
        NondeterministicModel<Integer, Op> model = nondeterministic ? LEAKY : STOCK;
        var random = new SplittableRandom(Oracles.seed(1));
        Map<Verdict, Integer> verdicts = new TreeMap<>();
        for (int i = 0; i < Oracles.histories(500, 10_000); i++) {
            drawHistory(random);
            CheckResult result = check(model);
            List<Operation> operations = History.of(events).operations().stream()
                    .filter(one -> !one.failed())
                    .toList();

            assertThat(result.verdict() != Verdict.INVALID).as("%s", events).isEqualTo(hasOrder(model, 0, operations));
            if (result.verdict() == Verdict.VALID) assertThat(result.proved()).isTrue();
            if (result.verdict() == Verdict.UNKNOWN) {
                assertThat(result.reason()).containsPattern("no result dep|no operation was|accepts everything");
            }
            verdicts.merge(result.verdict(), 1, Integer::sum);
        }
        assertThat(List.of(verdicts.get(Verdict.VALID), verdicts.get(Verdict.INVALID)))
                .allMatch(count -> count > 50);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_retired_object_must_be_read_back_too(boolean readsRetired) {
        note(
                F.RUN,
                JsonNodeFactory.instance
                        .objectNode()
                        .set(
                                "awaitedWorkloads",
                                JsonNodeFactory.instance.arrayNode().add("stock")));
        phase("load");
        fillAndRead();
        key = "stock/2";
        fillAndRead();
        phase("final");
        ok(new Level(), 10);
        key = "stock/1";
        if (readsRetired) ok(new Level(), 10);
        phase("done");

        if (readsRetired) assertThat(check(STOCK).verdict()).isEqualTo(Verdict.VALID);
        else assertUnknown(STOCK, "nothing was read back of 1 object, such as stock/1");
    }

    private void drawHistory(SplittableRandom random) {
        events.clear();
        List<Map.Entry<String, Op>> open = new ArrayList<>();
        for (int sent = 0; sent < 7 || !open.isEmpty(); ) {
            if (sent < 7 && (open.isEmpty() || random.nextBoolean())) {
                Op op = List.of(new Add(1), new Add(2), new Take(2, "me"), new Level(), new Level())
                        .get(random.nextInt(5));
                open.add(Map.entry("" + sent, op));
                record("" + sent++, Event.Type.INVOKE, op, null);
            } else {
                Map.Entry<String, Op> ended = open.remove(random.nextInt(open.size()));
                Op op = ended.getValue();
                int luck = random.nextInt(8);
                record(
                        ended.getKey(),
                        luck == 0 ? Event.Type.FAIL : luck < 3 ? Event.Type.INFO : Event.Type.OK,
                        op,
                        op instanceof Add
                                ? null
                                : op instanceof Take ? (Object) random.nextBoolean() : (Object) random.nextInt(4));
            }
        }
    }

    private static boolean hasOrder(NondeterministicModel<Integer, Op> model, int state, List<Operation> left) {
        return left.stream().noneMatch(Operation::ok)
                || left.stream()
                        .filter(first -> left.stream().noneMatch(other -> other.completed() < first.index()))
                        .anyMatch(first -> {
                            CustomAction action = (CustomAction) first.action();
                            List<Operation> rest = left.stream()
                                    .filter(other -> other.index() != first.index())
                                    .toList();
                            return model.next(state, (Op) action.request(), action.result()).stream()
                                    .anyMatch(next -> hasOrder(model, next, rest));
                        });
    }

    @Test
    void a_saved_run_is_judged_by_the_class_and_the_parameters_that_it_names(@TempDir Path directory)
            throws IOException {
        ObjectNode run = JsonNodeFactory.instance.objectNode();
        PlannedWorkloads.write(new Stock(5, Duration.ofMillis(1500)), run);
        note(F.RUN, run);
        ok(new Take(2, "me"), true);
        ok(new Level(), 5);
        record("0", Event.Type.INVOKE, new Level(), null);
        record("0", Event.Type.FAIL, new Level(), null);
        HistoryWriter.write(directory.resolve("history.jsonl"), events);

        Judgement judgement = new Judge(Runnable::run, Duration.ofMinutes(1))
                .judgeRun(HistoryReader.read(directory.resolve("history.jsonl")), CheckContext.NONE);

        assertThat(judgement.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(judgement.reason())
                .startsWith("workload-stock: ")
                .endsWith("level stock/1 → 5 is impossible: the model returns 3 when stock/1 is 3.");
        assertThat(judgement.counts().errorTexts()).isEqualTo(Map.of("down", List.of("no route")));
    }

    @Test
    void a_model_that_checks_nothing_gives_no_pass() {
        fillAndRead();

        assertThat(check(STOCK).verdict()).isEqualTo(Verdict.VALID);
        assertUnknown(new Modelled<>(0, (level, op, result) -> List.of(level)), "the model accepts everything");
        assertUnknown(
                new Modelled<>(0, (level, op, result) -> STOCK.next(level, op, op instanceof Level ? null : result)),
                "the model accepts every result of level");
    }

    @Test
    void a_store_that_refuses_every_write_gets_no_pass() {
        ok(new Take(1, "me"), false);
        ok(new Level(), 0);

        assertUnknown(STOCK, "no result depends on a write");
    }

    @Test
    void a_wrong_model_is_blamed_and_not_the_store() {
        fillAndRead();

        assertUnknown(
                new Modelled<>(0, (level, op, result) -> List.of(1 / level)),
                "the model threw java.lang.ArithmeticException",
                "at CustomCheckTest.java:",
                "add stock/1 2 → null in the state 0");
        assertUnknown(
                new Modelled<>(0, (level, op, result) -> List.of(level + 1)),
                "although that operation is declared a read");
        assertUnknown(
                new Modelled<>(0, (level, op, result) -> result == null ? List.of() : STOCK.next(level, op, result)),
                "but not without its result");
        assertUnknown(
                new Modelled<List<Op>>(new ArrayList<>(), (log, op, result) -> log.add(op) ? List.of(log) : List.of()),
                "the model modified its state");
    }

    @Test
    void a_model_that_hangs_is_reported_with_its_step() {
        fillAndRead();
        var never = new CompletableFuture<List<Integer>>();

        CheckResult result = CustomCheck.ofRun(
                        "stock", () -> new Modelled<>(0, (level, op, any) -> never.join()), Duration.ofSeconds(1))
                .check(History.of(events), Budget.unlimited());
        never.complete(List.of());

        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.reason()).startsWith("the model did not return within 1 s from ");
    }

    @Test
    void a_checker_passes_only_if_it_can_fail() {
        fillAndRead();

        assertThat(check(NEVER_NEGATIVE).verdict()).isEqualTo(Verdict.VALID);
        assertUnknown(new Checked(history -> List.of()), "the checker accepts everything");
        assertUnknown(
                new Checked(history -> List.of(new Violation("lost", "", List.of(999L)))), "names the operation 999");
        ok(new Level(), -1);
        assertThat(check(NEVER_NEGATIVE).violations())
                .map(found -> found.fingerprint().toString())
                .containsExactly("workload-stock/custom/negative-level");
    }

    @Test
    void a_run_without_its_final_reads_is_no_pass() {
        phase("load");
        fillAndRead();
        assertUnknown(STOCK, "the run ended before its final operations");
        assertUnknown(NEVER_NEGATIVE, "the checker was not run");

        phase("final");
        record("0", Event.Type.INVOKE, new Level(), null);
        record("0", Event.Type.FAIL, new Level(), null);
        phase("done");
        assertUnknown(STOCK, "n1 did not answer the final level stock/1 (down: no route)");
    }

    @Test
    void a_workload_that_ends_before_the_first_fault_is_no_pass() {
        phase("load");
        fillAndRead();
        note(
                F.FAULT_INJECT,
                JsonNodeFactory.instance.objectNode().put("id", "f1").put("kind", "kill"));
        phase("final");
        phase("done");

        assertUnknown(STOCK, "after the last fault");
    }

    private void send(String name, Object value, Event.Type type, Object result) {
        var request = new CustomAction("stock", name, "stock/1", name.equals("read"), CustomJson.of(value), null);
        String process = "" + events.size();
        events.add(new Event(
                events.size(), events.size(), process, "n1", Event.Type.INVOKE, request.f(), request, null, null));
        events.add(new Event(
                events.size(),
                events.size(),
                process,
                "n1",
                type,
                request.f(),
                type == Event.Type.OK ? request.answered(result) : request,
                type == Event.Type.OK ? null : "error-1000",
                null));
    }

    @ParameterizedTest
    @CsvSource({
        "total-queue, 2, INFO, VALID",
        "total-queue, 3, INFO, INVALID",
        "total-queue, 2, FAIL, INVALID",
        "fifo-queue, 2, INFO, VALID",
        "fifo-queue, 3, INFO, INVALID",
        "fifo-queue, 1, FAIL, VALID"
    })
    void an_indeterminate_dequeue_explains_one_missing_value(
            String model, int values, Event.Type type, Verdict verdict) {
        IntStream.rangeClosed(1, values).forEach(value -> send("enqueue", value, Event.Type.OK, null));
        send("dequeue", null, type, null);
        send("dequeue", null, Event.Type.OK, 1);
        send("dequeue", null, Event.Type.OK, null);

        assertThat(check(new Specification.BuiltIn(model)).verdict()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"1, INVALID", "2, VALID"})
    void a_built_in_model_takes_an_adapters_error_for_a_refusal(int expected, Verdict verdict) {
        send("read", null, Event.Type.OK, Map.of("error", "key-does-not-exist"));
        send("write", 1, Event.Type.OK, null);
        send("cas", List.of(expected, 3), Event.Type.OK, Map.of("error", "precondition-failed"));
        send("read", null, Event.Type.OK, 1);

        assertThat(check(new Specification.BuiltIn("cas-register")).verdict()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({
        "2, false, 1, VALID",
        "1, false, 3, INVALID",
        "1, true, 3, VALID",
        "2, true, 1, INVALID",
        "1, 0, 3, UNKNOWN"
    })
    void a_built_in_model_reads_the_result_of_a_write_or_gives_no_verdict(
            int expected, String result, int read, Verdict verdict) throws IOException {
        send("write", 1, Event.Type.OK, true);
        send("write", 9, Event.Type.OK, false);
        send("cas", List.of(expected, 3), Event.Type.OK, new ObjectMapper().readTree(result));
        send("read", null, Event.Type.OK, read);

        assertThat(check(new Specification.BuiltIn("cas-register")).verdict()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"1, VALID", "null, INVALID", "true, INVALID", "[], INVALID", "{}, INVALID"})
    void an_acknowledged_send_needs_its_offset(String offset, Verdict verdict) throws IOException {
        send("send", 7, Event.Type.OK, 0);
        send("send", 8, Event.Type.OK, new ObjectMapper().readTree(offset));
        send("poll", 0, Event.Type.OK, List.of(List.of(0, 7), List.of(1, 8)));

        assertThat(check(new Specification.BuiltIn("kafka")).verdict()).isEqualTo(verdict);
    }

    @Test
    void a_missing_counter_is_zero() {
        send("read", null, Event.Type.OK, Map.of("error", "key-does-not-exist"));
        send("add", 2, Event.Type.OK, null);
        send("read", null, Event.Type.OK, 2);

        assertThat(check(new Specification.BuiltIn("counter")).verdict()).isEqualTo(Verdict.VALID);
    }

    @ParameterizedTest
    @CsvSource({"1, 4, 14, false", "5, 0, 10, false", "2, 1, 11, true", "1, 3, 13, true", "1, 1, 1, true"})
    void a_fault_may_undo_any_writes_and_explains_nothing_else(int during, int settled, int refilled, boolean invalid) {
        ObjectNode run = JsonNodeFactory.instance.objectNode();
        run.putObject(Guarantees.FIELD)
                .put("reads", "linearizable")
                .put("isolation", "strict-serializable")
                .put("durable", false)
                .put("settleMillis", 0)
                .putArray("except");
        ObjectNode fault = JsonNodeFactory.instance.objectNode().put("id", "f1").put("kind", "kill");
        note(F.RUN, run);
        ok(new Add(1), null);
        ok(new Add(4), null);
        note(F.FAULT_INJECT, fault);
        ok(new Level(), during);
        note(F.FAULT_HEALED, fault);
        ok(new Level(), settled);
        ok(new Add(10), null);
        ok(new Level(), refilled);
        CheckResult result =
                OneCheck.judge(CustomCheck.ofRun("stock", () -> STOCK, Duration.ofMinutes(1)), History.of(events));
        assertThat(result.verdict()).as(result.reason()).isEqualTo(invalid ? Verdict.INVALID : Verdict.VALID);
    }

    private void fault(String id) {
        ObjectNode fault = JsonNodeFactory.instance.objectNode().put("id", id).put("kind", "kill");
        note(F.FAULT_INJECT, fault);
        note(F.FAULT_HEALED, fault);
    }

    @ParameterizedTest
    @CsvSource({"p/stock/1, -1, INVALID", "p/stock/1, 2, VALID", "p/stock, -1, VALID"})
    void probes_are_judged_except_on_the_key_that_older_runs_wrote_unrecorded(
            String probed, int read, Verdict verdict) {
        fillAndRead();
        key = probed;
        ok(new Add(2), null);
        ok(new Level(), read);

        assertThat(List.of(check(STOCK).verdict(), check(NEVER_NEGATIVE).verdict()))
                .containsOnly(verdict);
    }

    @ParameterizedTest
    @CsvSource({"true, true, VALID", "false, true, UNKNOWN", "true, false, UNKNOWN"})
    void a_pass_needs_load_after_the_last_fault_and_a_read_back(boolean resumes, boolean readsBack, Verdict verdict) {
        phase("load");
        fault("f1");
        fillAndRead();
        key = "stock/2";
        fillAndRead();
        fault("f2");
        if (resumes) ok(new Take(99, "me"), false);
        phase("final");
        ok(readsBack ? new Level() : new Add(1), readsBack ? 10 : null);
        phase("done");

        assertThat(check(STOCK).verdict()).isEqualTo(verdict);
    }

    private void exceptKills() {
        ObjectNode run = JsonNodeFactory.instance.objectNode();
        Guarantees.UNSTATED.without("kill").writeTo(run);
        note(F.RUN, run);
        fault("f1");
    }

    /** Some of these histories have too few responses for a pass. */
    private List<Anomaly> violationsWithExcuses(String model) {
        return OneCheck.judge(
                        CustomCheck.ofRun("stock", () -> new Specification.BuiltIn(model), Duration.ofMinutes(1)),
                        History.of(events))
                .anomalies();
    }

    private Verdict withExcuses(Specification specification) {
        return OneCheck.judge(
                        CustomCheck.ofRun("stock", () -> specification, Duration.ofMinutes(1)), History.of(events))
                .verdict();
    }

    @ParameterizedTest
    @CsvSource({"register, write, read", "fifo-queue, enqueue, dequeue", "total-queue, enqueue, dequeue"})
    void no_fault_excuses_a_value_from_the_future(String model, String write, String read) {
        exceptKills();
        send(write, 1, Event.Type.OK, null);
        send(read, null, Event.Type.OK, null);
        assertThat(violationsWithExcuses(model)).isEmpty();
        send(read, null, Event.Type.OK, 2);
        send(write, 2, Event.Type.OK, null);

        assertThat(withExcuses(new Specification.BuiltIn(model))).isEqualTo(Verdict.INVALID);
    }

    @ParameterizedTest
    @CsvSource({
        "register, write, read",
        "cas-register, write, read",
        "unordered-queue, enqueue, dequeue",
        "total-queue, enqueue, dequeue",
        "counter, add, read",
        "pn-counter, add, read"
    })
    void no_fault_excuses_a_value_that_no_loss_or_repetition_gives(String model, String write, String read) {
        exceptKills();
        send(write, 2, Event.Type.OK, null);
        send(read, null, Event.Type.OK, model.endsWith("counter") ? Integer.valueOf(4) : null);
        send(read, null, Event.Type.OK, 2);
        send(read, null, Event.Type.OK, 2);
        assertThat(violationsWithExcuses(model)).isEmpty();
        send(read, null, Event.Type.OK, 7);

        assertThat(withExcuses(new Specification.BuiltIn(model))).isEqualTo(Verdict.INVALID);
    }

    @ParameterizedTest
    @CsvSource({"2, VALID", "7, INVALID"})
    void no_fault_excuses_an_element_or_a_message_that_nobody_sent(int shown, Verdict verdict) {
        exceptKills();
        send("add", 1, Event.Type.OK, null);
        send("add", 2, Event.Type.OK, null);
        send("read", null, Event.Type.OK, List.of(shown));
        assertThat(List.of("set", "g-set", "set-full"))
                .allMatch(model -> withExcuses(new Specification.BuiltIn(model)) == verdict);

        events.removeIf(event -> event.type() != Event.Type.INFO);
        send("send", 1, Event.Type.OK, 0);
        send("send", 2, Event.Type.OK, 0);
        send("poll", 0, Event.Type.OK, List.of(List.of(0, shown)));
        assertThat(withExcuses(new Specification.BuiltIn("kafka"))).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"1, VALID", "3, INVALID"})
    void no_fault_excuses_a_state_that_the_writes_so_far_cannot_reach(int read, Verdict verdict) {
        exceptKills();
        ok(new Add(1), null);
        ok(new Add(2), null);
        ok(new Level(), read);
        ok(new Add(3), null);

        assertThat(withExcuses(new Modelled<>(
                        0,
                        (level, op, result) ->
                                op instanceof Add add ? List.of(add.amount()) : STOCK.next(level, op, result))))
                .isEqualTo(verdict);
    }
}
