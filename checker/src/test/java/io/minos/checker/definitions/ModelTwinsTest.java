package io.minos.checker.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.Oracles;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares each imported model with a definition that shares no code with it, from the text of a file to the verdict.
 * {@code -Dminos.histories=N} sets the number of histories for each, and prints the counts.
 */
@Tag("oracle")
class ModelTwinsTest {
    private static final int HISTORIES = Oracles.histories(100, 2_000);
    /** The tests that have the twins of the other models. */
    private static final Map<String, String> ELSEWHERE = Map.of(
            "kafka",
            "KafkaTwinTest",
            "list-append",
            "DefinitionsTest",
            "rw-register",
            "DefinitionsTest",
            "etcd",
            "EtcdModelCheckTest");

    @TempDir
    Path directory;

    static Stream<Named<ModelTwin>> twins() {
        return Stream.concat(ObjectTwins.all().stream(), InvariantTwins.all().stream())
                .map(twin -> Named.of(twin.model(), twin));
    }

    @Test
    void every_model_has_a_twin() {
        assertThat(Stream.concat(twins().map(Named::getName).distinct(), ELSEWHERE.keySet().stream()))
                .containsExactlyInAnyOrderElementsOf(ModelSpec.names());
    }

    /** A legal history may be UNKNOWN, because many small ones have no write or no read that succeeded. */
    @ParameterizedTest
    @MethodSource("twins")
    void a_history_is_invalid_exactly_if_the_definition_forbids_it(ModelTwin twin) throws IOException {
        List<String> wrong = new ArrayList<>();
        Map<Verdict, Integer> counts = new EnumMap<>(Verdict.class);
        for (int seed = 0; seed < HISTORIES; seed++) {
            List<SmallCall> calls = twin.draw(Oracles.seed(seed));
            CheckResult result = ImportedVerdicts.of(twin.model(), SmallCall.edn(calls), directory);
            counts.merge(result.verdict(), 1, Integer::sum);
            if (twin.allows().test(calls) == (result.verdict() == Verdict.INVALID)) {
                wrong.add(result.verdict() + ": " + result.reason() + "\n" + SmallCall.edn(calls));
            }
        }
        if (System.getProperty("minos.histories") != null) {
            System.out.printf("%s: %s, %d wrong%n", twin.model(), counts, wrong.size());
        }

        assertThat(wrong.stream().min(Comparator.comparingInt(String::length))).isEmpty();
        assertThat(counts).containsKeys(Verdict.VALID, Verdict.INVALID);
    }
}
