package io.minos.checker.linear.direct;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.Oracles;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Reductions;
import io.minos.checker.model.AppendRegister;
import io.minos.checker.model.Cell;
import io.minos.checker.model.FifoQueue;
import io.minos.checker.model.FiniteSet;
import io.minos.checker.model.Model;
import io.minos.checker.model.MultiRegister;
import io.minos.checker.model.Mutex;
import io.minos.checker.model.Register;
import io.minos.checker.model.Span;
import io.minos.checker.model.UnorderedQueue;
import io.minos.checker.model.VersionedRegister;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares each algorithm with the enumeration of all orders. {@code -Dminos.histories=N} makes more histories. */
@Tag("oracle")
class DirectDecisionTest {
    private static final int HISTORIES = Oracles.histories(1_000, 10_000);
    private static final int OPERATIONS_MAX = 10;
    private static final int PROCESSES = 4;

    /** Draws an action with any response. A write has the value {@code fresh}, and all smaller ones may be written. */
    private interface Draw<A> {
        A action(int fresh, String process);
    }

    private final Random random = new Random(Long.getLong("minos.seed", 59));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_queue_is_always_decided_as_by_enumeration(boolean fifo) {
        Draw<FifoQueue.Action> draw = (fresh, process) -> random.nextInt(4) == 0
                ? new FifoQueue.Action.Enqueue("" + fresh)
                : new FifoQueue.Action.Dequeue(random.nextInt(4) == 0 ? Cell.MISSING : new Cell(older(fresh)));
        assertThat(fifo ? undecided(new FifoQueue("q"), draw) : undecided(new UnorderedQueue("q"), draw))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 0.01"})
    void a_set_is_decided_as_by_enumeration_and_always_if_it_only_grows(boolean removes, double undecidedMax) {
        Draw<FiniteSet.Action> draw = (fresh, process) -> switch (random.nextInt(removes ? 12 : 10)) {
            case 0, 1 -> new FiniteSet.Action.Add("" + fresh, random.nextBoolean() ? null : true);
            case 2 -> new FiniteSet.Action.Contains(older(fresh), random.nextBoolean());
            case 10, 11 ->
                new FiniteSet.Action.Remove(older(fresh), random.nextBoolean() ? null : random.nextBoolean());
            default -> {
                TreeSet<String> seen = new TreeSet<>();
                for (int i = random.nextInt(4); i > 0; i--) seen.add(older(fresh));
                yield new FiniteSet.Action.Read(seen);
            }
        };
        List<FiniteSet.Action> universe = new ArrayList<>();
        for (int i = 0; i <= OPERATIONS_MAX; i++) universe.add(new FiniteSet.Action.Add("" + i, null));
        assertThat(undecided(new FiniteSet("s", universe), draw)).isLessThanOrEqualTo(undecidedMax);
    }

    @Test
    void a_text_is_always_decided_as_by_enumeration() {
        Draw<AppendRegister.Action> draw = (fresh, process) -> switch (random.nextInt(24)) {
            case 0 -> new AppendRegister.Action.Put(fresh + ";");
            case 1, 2 -> new AppendRegister.Action.Append(fresh + ";");
            default -> {
                StringBuilder text = new StringBuilder();
                for (int i = random.nextInt(4); i > 0; i--) {
                    text.append(older(fresh)).append(';');
                }
                yield new AppendRegister.Action.Get(text.toString());
            }
        };
        assertThat(undecided(new AppendRegister("x"), draw)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"false, 0.01", "true, 0.02"})
    void a_versioned_register_is_decided_as_by_enumeration(boolean refusals, double undecidedMax) {
        Draw<VersionedRegister.Action> draw = (fresh, process) -> {
            long version = random.nextInt(fresh + 2);
            String older = random.nextInt(5) == 0 ? null : older(fresh);
            return switch (random.nextInt(refusals ? 21 : 20)) {
                case 0, 1, 2 -> new VersionedRegister.Action.Write("" + fresh, version);
                case 3, 4, 5, 6, 7, 8, 9 -> new VersionedRegister.Action.Cas(older, "" + fresh, true, version);
                case 20 -> new VersionedRegister.Action.Cas(older, "" + fresh, false, null);
                default -> new VersionedRegister.Action.Read(older, version);
            };
        };
        assertThat(undecided(new VersionedRegister("x"), draw)).isLessThanOrEqualTo(undecidedMax);
    }

    @ParameterizedTest
    @CsvSource({"false, false, 0", "true, false, 0", "false, true, 0.01", "true, true, 0.01"})
    void a_lock_is_decided_as_by_enumeration_and_always_if_nothing_is_refused(
            boolean reentrant, boolean refusals, double undecidedMax) {
        Draw<Mutex.Action> draw = (fresh, process) -> {
            boolean succeeds = !refusals || random.nextInt(6) > 0;
            long fence = !succeeds || random.nextInt(3) == 0 ? 0 : random.nextInt(fresh + 2);
            return random.nextBoolean()
                    ? new Mutex.Action.Acquire(process, succeeds, fence)
                    : new Mutex.Action.Release(process, succeeds);
        };
        assertThat(undecided(new Mutex("m", reentrant), draw)).isLessThanOrEqualTo(undecidedMax);
    }

    @Test
    void transactions_are_always_decided_as_by_enumeration() {
        Draw<MultiRegister.Action> draw = (fresh, process) -> {
            List<MultiRegister.Part> parts = new ArrayList<>();
            for (int i = 1 + random.nextInt(3); i > 0; i--) {
                Cell seen =
                        random.nextInt(5) == 0 ? Cell.MISSING : new Cell(older(fresh + 1) + "." + random.nextInt(2));
                parts.add(new MultiRegister.Part(
                        "k" + random.nextInt(2),
                        random.nextInt(6) > 0
                                ? new Register.Action.Read(seen)
                                : new Register.Action.Write(fresh + "." + i % 2, null)));
            }
            return new MultiRegister.Action(parts);
        };
        assertThat(undecided(new MultiRegister(), draw)).isZero();
    }

    @Test
    void a_register_with_refusals_is_decided_as_by_enumeration() {
        Draw<Register.Action> draw = (fresh, process) -> {
            String older = random.nextInt(5) == 0 ? null : older(fresh);
            return switch (random.nextInt(8)) {
                case 0 -> new Register.Action.Write("" + fresh, null);
                case 1, 2 -> new Register.Action.Cas(older, "" + fresh, true, null);
                case 3, 4, 5 -> new Register.Action.Cas(older, "" + fresh, false, null);
                default -> new Register.Action.Read(new Cell(older));
            };
        };
        assertThat(undecided(new Register("x"), draw)).isLessThanOrEqualTo(0.01);
    }

    private String older(int fresh) {
        return "" + random.nextInt(Math.max(1, fresh));
    }

    /** Checks every verdict, and returns the share of the histories that were left to a search. */
    private <S, A> double undecided(Model<S, A> model, Draw<A> draw) {
        int undecided = 0;
        int valid = 0;
        for (int i = 0; i < HISTORIES; i++) {
            List<Span<A>> spans = history(model, draw);
            boolean expected = hasOrder(spans, model.initial(), model, new HashSet<>());
            if (expected) valid++;
            for (List<Span<A>> given : List.of(spans, Reductions.apply(spans, model))) {
                Optional<Finding> finding = DirectDecision.of(given, model);
                // Zones decide a register without refusals, and refute one whose refusals are not at fault.
                boolean forZones = model instanceof Register
                        && (!expected || given.stream().noneMatch(DirectDecision::isRefusal));
                if (finding.isEmpty() && !forZones) undecided++;
                finding.ifPresent(found -> assertThat(found instanceof Finding.Linearizable)
                        .as("%s: %s", found, given)
                        .isEqualTo(expected));
            }
            replaysAsItSteps(spans.stream().map(Span::action).toList(), model);
        }
        assertThat((double) valid / HISTORIES).isBetween(0.2, 0.9);
        return undecided / (2.0 * HISTORIES);
    }

    private static <S, A> void replaysAsItSteps(List<A> actions, Model<S, A> model) {
        S state = model.initial();
        for (int i = 0; i < actions.size() && state != null; i++) {
            state = model.step(state, actions.get(i));
            assertThat(model.allows(actions.subList(0, i + 1)))
                    .as("%s", actions)
                    .isEqualTo(state != null);
        }
    }

    /** Runs the model with an occasional wrong response, and then moves the operations a little in time. */
    private <S, A> List<Span<A>> history(Model<S, A> model, Draw<A> draw) {
        List<Span<A>> spans = new ArrayList<>();
        long[] busyUntil = new long[PROCESSES];
        int[] crashes = new int[PROCESSES];
        int written = 0;
        S state = model.initial();
        int spread = 2 + random.nextInt(10);
        for (int id = 3 + random.nextInt(OPERATIONS_MAX - 2); id > 0; id--) {
            int thread = random.nextInt(PROCESSES);
            boolean errs = random.nextInt(model instanceof Mutex ? 5 : 10) == 0;
            A action = draw.action(written, thread + "." + crashes[thread]);
            for (int tries = 0; !errs && tries < 100 && model.step(state, action) == null; tries++) {
                thread = random.nextInt(PROCESSES);
                action = draw.action(written, thread + "." + crashes[thread]);
            }
            if (!errs && model.step(state, action) == null) continue;
            if (model.footprint(action).produces().stream().anyMatch(fact -> fact.value() != null)) written++;
            S after = model.step(state, action);
            A unanswered = random.nextInt(6) == 0 ? model.unanswered(action) : null;
            if (after != null && (unanswered == null || random.nextBoolean())) state = after;
            long invoked = 20 + spans.size() * 2L - random.nextInt(spread);
            if (model instanceof Mutex) invoked = Math.max(invoked, busyUntil[thread] + 1);
            long returned = Math.max(invoked + 1, 19 + spans.size() * 2L + random.nextInt(spread) - random.nextInt(5));
            busyUntil[thread] = returned;
            if (unanswered != null) crashes[thread]++;
            spans.add(
                    unanswered == null
                            ? new Span<>(id, invoked, returned, action)
                            : new Span<>(id, invoked, Span.NEVER, unanswered));
        }
        if (random.nextBoolean()) Collections.shuffle(spans, random);
        return spans;
    }

    private static <S, A> boolean hasOrder(List<Span<A>> left, S state, Model<S, A> model, Set<List<?>> visited) {
        if (left.stream().allMatch(Span::optional)) return true;
        if (!visited.add(List.of(left.stream().map(Span::id).toList(), state))) return false;
        for (Span<A> next : left) {
            if (left.stream().anyMatch(other -> other.returned() < next.invoked())) continue;
            S after = model.step(state, next.action());
            List<Span<A>> rest = left.stream().filter(other -> other != next).toList();
            if (after != null && hasOrder(rest, after, model, visited)) return true;
        }
        return false;
    }
}
