package io.minos.checker.history.imported;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Reductions;
import io.minos.checker.linear.Shrinker;
import io.minos.checker.linear.Wgl;
import io.minos.checker.linear.justintime.JustInTime;
import io.minos.checker.linear.zones.UniqueValues;
import io.minos.checker.model.AppendRegister;
import io.minos.checker.model.Register;
import io.minos.checker.model.Span;
import io.minos.checker.model.named.PorcupineFiles;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** From the text of a history to the verdict of every engine. */
class GeneratedHistoriesTest {
    private static final List<Engine> ENGINES = List.of(
            new Wgl(),
            JustInTime.both(),
            JustInTime.depthFirst(),
            JustInTime.breadthFirst(),
            new UniqueValues(JustInTime.both()));

    static Stream<Arguments> seeds() {
        return IntStream.range(0, 20).mapToObj(seed -> Arguments.of(seed, seed % 2 == 0));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void every_engine_gives_a_register_log_its_known_verdict(int seed, boolean valid) {
        List<Span<Register.Action>> spans = PorcupineFiles.registerLog(GeneratedHistories.registerLog(seed, valid));
        List<Span<Register.Action>> reduced = Reductions.apply(spans, PorcupineFiles.REGISTER);

        assertThat(spans).hasSizeGreaterThan(50);
        assertThat(new Wgl().check(spans, PorcupineFiles.REGISTER, Budget.unlimited()))
                .isInstanceOf(expected(valid));
        for (Engine engine : ENGINES) {
            assertThat(engine.check(reduced, PorcupineFiles.REGISTER, Budget.unlimited()))
                    .isInstanceOf(expected(valid));
        }
        if (new Wgl().check(reduced, PorcupineFiles.REGISTER, Budget.unlimited())
                instanceof Finding.NotLinearizable not) {
            var small = new Shrinker<>(new Wgl(), PorcupineFiles.REGISTER, Budget.unlimited()).shrink(reduced, not);
            assertThat(small.definite()).isBetween(1L, 16L);
            assertThat(new Wgl().check(small.spans(), PorcupineFiles.REGISTER, Budget.unlimited()))
                    .isInstanceOf(expected(false));
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void every_engine_gives_a_kv_history_its_known_verdict(int seed, boolean valid) {
        List<Span<AppendRegister.Action>> spans = PorcupineFiles.keyValues(GeneratedHistories.kvHistory(seed, valid))
                .get("k");

        for (Engine engine : ENGINES) {
            assertThat(engine.check(spans, new AppendRegister("k"), Budget.unlimited()))
                    .isInstanceOf(expected(valid));
        }
    }

    private static Class<? extends Finding> expected(boolean valid) {
        return valid ? Finding.Linearizable.class : Finding.NotLinearizable.class;
    }
}
