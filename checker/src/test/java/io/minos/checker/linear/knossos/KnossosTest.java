package io.minos.checker.linear.knossos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.history.imported.GeneratedHistories;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Wgl;
import io.minos.checker.linear.knossos.Knossos.Algorithm;
import io.minos.checker.model.AppendRegister;
import io.minos.checker.model.Cell;
import io.minos.checker.model.Model;
import io.minos.checker.model.Register;
import io.minos.checker.model.Register.Action;
import io.minos.checker.model.Span;
import io.minos.checker.model.named.PorcupineFiles;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Against Knossos itself, which the build does not bring along: {@code -Dminos.knossos.classpath=…} (its jars or its sources,
 * Clojure, and what Knossos needs), such as the jars that {@code minos setup-knossos} has installed.
 */
class KnossosTest {
    private static final String CLASS_PATH = System.getProperty("minos.knossos.classpath", "");
    private static final Register REGISTER = new Register("x");
    private static final int RANDOM_HISTORIES = 500;

    private static Knossos wgl;
    private static Knossos linear;

    @BeforeAll
    static void knossos_is_there() {
        assumeTrue(!CLASS_PATH.isEmpty(), "Knossos is not on the class path: -Dminos.knossos.classpath=…");
        wgl = Knossos.load(CLASS_PATH, Algorithm.WGL);
        linear = Knossos.load(CLASS_PATH, Algorithm.LINEAR);
    }

    private static Engine engine(Algorithm algorithm) {
        return algorithm == Algorithm.WGL ? wgl : linear;
    }

    @Test
    void generated_register_logs_get_their_known_verdicts() {
        for (int seed = 0; seed < 20; seed++) {
            List<Span<Action>> spans = PorcupineFiles.registerLog(GeneratedHistories.registerLog(seed, seed % 2 == 0));
            assertThat(wgl.check(spans, PorcupineFiles.REGISTER, seconds(120))).as("seed " + seed).isInstanceOf(seed % 2 == 0 ? Finding.Linearizable.class : Finding.NotLinearizable.class);
        }
    }

    @Test
    void generated_kv_histories_get_their_known_verdicts() {
        for (int seed = 0; seed < 6; seed++) {
            List<Span<AppendRegister.Action>> spans = PorcupineFiles.keyValues(GeneratedHistories.kvHistory(seed, seed % 2 == 0)).get("k");
            assertThat(wgl.check(spans, new AppendRegister("k"), seconds(120))).as("seed " + seed).isInstanceOf(seed % 2 == 0 ? Finding.Linearizable.class : Finding.NotLinearizable.class);
        }
    }

    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void small_histories_are_judged_as_our_own_engine_judges_them(Algorithm algorithm) {
        SplittableRandom random = new SplittableRandom(5);
        int invalid = 0;
        int refused = 0;
        for (int i = 0; i < RANDOM_HISTORIES; i++) {
            List<Span<Action>> spans = history(random);
            refused += spans.stream().anyMatch(span -> span.action() instanceof Action.Cas cas && Boolean.FALSE.equals(cas.succeeded())) ? 1 : 0;
            Finding ours = new Wgl().check(spans, REGISTER, Budget.unlimited());
            assertThat(engine(algorithm).check(spans, REGISTER, seconds(120))).as(spans.toString()).isInstanceOf(ours.getClass());
            invalid += ours instanceof Finding.NotLinearizable ? 1 : 0;
        }
        assertThat(invalid).as("both verdicts occur").isBetween(RANDOM_HISTORIES / 5, RANDOM_HISTORIES * 4 / 5);
        assertThat(refused).isGreaterThan(RANDOM_HISTORIES / 10);
    }

    @Test
    void only_what_a_refused_cas_says_tells_these_two_apart() {
        Span<Action> write = new Span<>(0, 0, 1, new Action.Write("a", null));
        assertThat(wgl.check(List.of(write, new Span<>(1, 2, 3, new Action.Cas("b", "c", false, null))), REGISTER, seconds(120))).isInstanceOf(Finding.Linearizable.class);
        Finding finding = wgl.check(List.of(write, new Span<>(1, 2, 3, new Action.Cas("a", "c", false, null))), REGISTER, seconds(120));
        assertThat(((Finding.NotLinearizable) finding).blocked()).extracting(Finding.Blocked::id).containsExactly(1L);
    }

    /** The permutations of eleven open calls, which Knossos would go through to explain itself, take for ever, and all memory. */
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void a_contradiction_beside_many_open_calls_is_told_at_once(Algorithm algorithm) {
        List<Span<Action>> spans = new ArrayList<>();
        for (int i = 0; i < 11; i++) spans.add(new Span<>(i, i, Span.NEVER, new Action.Cas("no such value", "w" + i, null, null)));
        spans.add(new Span<>(20, 30, 40, new Action.Read(new Cell("never written"))));
        assertThat(engine(algorithm).check(spans, REGISTER, seconds(5))).isInstanceOf(Finding.NotLinearizable.class);
    }

    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void out_of_time_nothing_goes_on_working(Algorithm algorithm) throws InterruptedException {
        assertThat(engine(algorithm).check(endless(), REGISTER, new Budget(System::nanoTime, 300_000_000, Long.MAX_VALUE))).isInstanceOf(Finding.Undecided.class);
        expectNoSearch();
    }

    @ParameterizedTest
    @EnumSource(Algorithm.class)
    void after_an_interrupt_nothing_goes_on_working(Algorithm algorithm) throws InterruptedException {
        Thread.currentThread().interrupt();
        Finding finding = engine(algorithm).check(endless(), REGISTER, seconds(120));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(finding).isInstanceOf(Finding.Undecided.class);
        expectNoSearch();
    }

    static List<Span<Action>> endless() {
        List<Span<Action>> spans = new ArrayList<>();
        for (int i = 0; i < 40; i++) spans.add(new Span<>(i, i, 100 + i, new Action.Write("w" + i, null)));
        spans.add(new Span<>(50, 200, 201, new Action.Read(new Cell("never written"))));
        return spans;
    }

    private static void expectNoSearch() throws InterruptedException {
        // It has given its answer, and may still be on its way out.
        for (int i = 0; i < 200 && !working().isEmpty(); i++) Thread.sleep(50);
        assertThat(working()).isEmpty();
    }

    /** Threads somewhere inside a search. */
    private static List<String> working() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> Stream.of(thread.getValue()).anyMatch(frame -> frame.getClassName().startsWith("knossos.")))
                .map(thread -> thread.getKey().getName()).toList();
    }

    /** Knossos cannot be stopped while it tabulates the states, which would take two million steps here. */
    @Test
    @SuppressWarnings("unchecked")
    void unique_values_are_not_tabulated() {
        var steps = new AtomicLong();
        var counting = (Model<Object, Action>) Proxy.newProxyInstance(Model.class.getClassLoader(),
                new Class<?>[] {Model.class}, (proxy, method, arguments) -> {
                    steps.incrementAndGet();
                    return method.invoke(REGISTER, arguments);
                });
        List<Span<Action>> spans = new ArrayList<>();
        for (int i = 0; i < 1000; i++) spans.add(new Span<>(i, 2 * i, 2 * i + 1, new Action.Write("w" + i, null)));

        assertThat(wgl.check(spans, counting, seconds(120))).isInstanceOf(Finding.Linearizable.class);
        assertThat(steps.get()).isBetween(1000L, 10_000L);
    }

    private static Budget seconds(long seconds) {
        return new Budget(System::nanoTime, seconds * 1_000_000_000, Long.MAX_VALUE);
    }

    /** Up to eight operations of a few clients, about one in five of unknown outcome. */
    static List<Span<Action>> history(RandomGenerator random) {
        List<Span<Action>> spans = new ArrayList<>();
        int size = 2 + random.nextInt(7);
        for (int i = 0; i < size; i++) {
            long invoked = 4L * i + random.nextInt(8);
            boolean optional = random.nextInt(5) == 0;
            spans.add(new Span<>(i, invoked, optional ? Span.NEVER : invoked + 1 + random.nextInt(12), action(random, optional)));
        }
        return spans;
    }

    private static Action action(RandomGenerator random, boolean optional) {
        String value = "v" + random.nextInt(3);
        return switch (random.nextInt(3)) {
            case 0 -> optional ? new Action.Write(value, null) : new Action.Read(random.nextInt(6) == 0 ? Cell.MISSING : new Cell(value));
            case 1 -> new Action.Write(value, null);
            default -> new Action.Cas(random.nextInt(6) == 0 ? null : "v" + random.nextInt(3), value, optional ? null : (Boolean) random.nextBoolean(), null);
        };
    }
}
