package io.minos.scenarios.bench.storemutation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.bench.plainstore.JsonSocket;
import io.minos.scenarios.bench.storemutation.TrialLedger.Fate;
import io.minos.scenarios.bench.storemutation.TrialLedger.Result;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class StoreMutationBenchTest {
    private static final Path HOME =
            Path.of(System.getProperty("minos.home")).toAbsolutePath().normalize();

    @TempDir
    static Path out;

    private static StoreBuilds builds;

    @TempDir
    Path directory;

    @BeforeAll
    static void generate() throws Exception {
        new StoreMutationBench(HOME, HOME, out, 1, line -> {}).close();
        builds = new StoreBuilds(HOME, out.resolve("classes"));
    }

    private static StoreMutant mutant(String kind, String source) {
        return builds.shuffled(1).stream()
                .filter(one -> one.kind().equals(kind) && one.source().contains(source))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void every_mutant_has_its_own_name_and_passes_the_verifier() throws Exception {
        assertThat(builds.shuffled(1)).hasSizeGreaterThan(300).isNotEqualTo(builds.shuffled(2));
        for (StoreMutant mutant : builds.shuffled(1)) {
            List<URL> path = new ArrayList<>();
            for (String entry : builds.classPath(mutant.name()).split(":", -1)) {
                path.add(Path.of(entry).toUri().toURL());
            }
            try (var loader = new URLClassLoader(path.toArray(URL[]::new), null)) {
                Class.forName(StoreMutant.PACKAGE.replace('/', '.') + mutant.type(), true, loader);
            }
            assertThat(builds.named(mutant.name())).isEqualTo(mutant);
        }
    }

    @Test
    void the_store_keeps_edge_values_across_a_restart_and_sends_them_to_a_new_replica() throws Exception {
        Map<String, Object> values = new HashMap<>(Map.of(
                "",
                "",
                "a",
                Long.MIN_VALUE,
                "A",
                Long.MAX_VALUE - 1,
                "a\0\n\"",
                "é😀\0\r\n",
                "😀".repeat(300),
                "ü".repeat(100_000)));
        for (long i = 0; i < 1_200; i++) values.put("many/" + i, -i);
        List<Object> steps = new ArrayList<>(List.of(List.of("w", "a", 1)));
        values.forEach((key, value) -> steps.add(List.of("w", key, value)));
        try (var cluster = new PlainCluster(builds.classPath(StoreBuilds.ORIGINAL), directory);
                JsonSocket primary = cluster.start()) {
            primary.call(Map.of("type", "txn", "txn", steps));
            primary.call(Map.of("type", "add", "key", "A", "delta", -2));
            values.put("A", Long.MAX_VALUE - 3);
        }
        try (var cluster = new PlainCluster(builds.classPath(StoreBuilds.ORIGINAL), directory);
                JsonSocket primary = cluster.start();
                JsonSocket replica = cluster.start()) {
            Map<String, String> list = Map.of("type", "list", "prefix", "");
            assertThat(primary.call(list)).containsEntry("value", values);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> replica.call(Map.of("type", "index")).get("value"), Long.valueOf(2)::equals);
            assertThat(replica.call(list)).containsEntry("value", values);
        }
    }

    @Test
    void minos_passes_the_store_and_fails_a_mutant() throws Exception {
        StoreStage load = StoreStage.forMutants().get(0);
        StoreMutant mutant = mutant("drop", "batch.add(to, amount)");
        try (var minos = new WarmMinos(HOME, directory.resolve("minos"))) {
            var runner = new StageRunner(builds, minos, directory.resolve("runs"), 1);

            assertThat(runner.run(StoreBuilds.PROBED, load)).isEqualTo(new Result(Fate.VALID, ""));
            assertThat(Files.readAllLines(runner.coverage(load)))
                    .contains(mutant.place())
                    .doesNotContain(
                            mutant("int", "reached + 1").trigger(),
                            mutant("drop", "watches.put").place());
            assertThat(runner.run(mutant.name(), load).fate()).isEqualTo(Fate.INVALID);
            assertThat(runner.startFailure(mutant("drop", "Files.move").name())).isPresent();
        }
    }

    @Test
    void a_mutant_meets_only_the_stages_that_reach_it() throws IOException {
        StoreStage load = StoreStage.forMutants().get(0);
        StoreStage faults = StoreStage.forMutants().get(1);
        StoreMutant dropped = mutant("drop", "log.force(false)");
        StoreMutant narrowed = mutant("int", "long amount");
        Set<String> lines = Set.of(dropped.place(), narrowed.place());

        assertThat(StoreMutationBench.stages(dropped, Map.of(load, lines, faults, lines)))
                .containsExactly(faults);
        assertThat(StoreMutationBench.stages(dropped, Map.of(load, lines, faults, Set.of())))
                .containsExactly(load);
        assertThat(StoreMutationBench.stages(narrowed, Map.of(load, lines))).isEmpty();
        assertThat(StoreMutationBench.stages(narrowed, Map.of(load, Set.of(narrowed.place(), narrowed.trigger()))))
                .containsExactly(load);
    }

    @Test
    void a_benchmark_resumes_with_its_own_options_and_lists_survivors() throws Exception {
        var ledger = new TrialLedger(out.resolve("results.tsv"));
        for (StoreStage stage : StoreStage.forMutants()) {
            ledger.put("coverage of " + stage.name(), new Result(Fate.VALID, ""));
            Path run = Files.createDirectories(out.resolve("runs/probed/" + stage.name()));
            Files.createFile(run.resolve("coverage.txt"));
        }
        ledger.put(builds.shuffled(1).get(0).name(), new Result(Fate.INVALID, "two\nlines"));
        List<String> lines = new ArrayList<>();
        try (var bench = new StoreMutationBench(HOME, HOME, out, 1, lines::add)) {
            bench.mutate(List.of(), 2);
            assertThatThrownBy(() -> bench.mutate(List.of("none"), 2)).hasMessageContaining("no mutant \"none\"");
        }

        assertThat(String.join("\n", lines))
                .contains(builds.shuffled(1).get(1).source())
                .endsWith("1 INVALID, 1 UNREACHED.");
        assertThatThrownBy(() -> new StoreMutationBench(HOME, HOME, out, 2, lines::add))
                .hasMessageContaining("--seed 1: choose another --out");
    }

    @Test
    void the_control_has_every_pair_of_workload_and_applicable_fault_and_a_sweep() throws IOException {
        int faults = FaultKind.values().length - StoreStage.inapplicable().size();

        assertThat(StoreStage.forControl(true))
                .extracting(StoreStage::name)
                .contains("kill+lock", "sweep")
                .hasSize(faults * StoreStage.read("store.yaml").get("workloads").size() + 1);
    }
}
