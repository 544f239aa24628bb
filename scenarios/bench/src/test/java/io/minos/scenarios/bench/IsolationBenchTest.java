package io.minos.scenarios.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.imported.HistoryFile;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.scenarios.bench.IsolatedStore.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class IsolationBenchTest {
    private static final int TRANSACTIONS = 2_000;
    private static final IsolationBench BENCH =
            new IsolationBench(OptionalInt.of(TRANSACTIONS), Duration.ofMinutes(10), 1);

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void each_store_has_its_level_and_not_the_next_stronger_one(Kind store) {
        List<String> lines = new ArrayList<>();

        assertThat(BENCH.run(List.of(store.level), lines::add)).isTrue();

        assertThat(lines)
                .hasSize(2)
                .last()
                .asString()
                .matches(store.level + " +2,000  proved .*  " + store.stronger + " \\(.+\\)");
    }

    @Test
    void an_exported_history_has_the_committed_and_the_aborted_transactions(@TempDir Path directory)
            throws IOException {
        Path file = directory.resolve("history.edn");

        BENCH.export(ConsistencyModel.SNAPSHOT_ISOLATION, file);

        List<Recorded> all = HistoryFile.read(file, null).operations();
        assertThat(all.stream().filter(Recorded::ok).count()).isEqualTo(TRANSACTIONS);
        assertThat(all.stream().filter(Recorded::failed).count()).isPositive().isEqualTo(all.size() - TRANSACTIONS);
    }
}
