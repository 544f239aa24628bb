package io.minos.checker.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.Oracles;
import io.minos.checker.definitions.SmallHistory.SmallFault;
import io.minos.checker.definitions.SmallTxn.Ending;
import io.minos.checker.definitions.SmallTxn.Step;
import io.minos.checker.definitions.SmallTxn.Verb;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.CompanionWorkload;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.WorkloadRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares Minos with the definitions of its guarantees, for every workload, guarantee and kind of loss.
 *
 * <p>{@code -Dminos.histories=100000} sets the number of histories and prints the table, {@code -Dminos.seed=2} draws
 * others, and {@code -Dminos.cells='bank.*one-fault'} selects cells. The smallest disagreement of each kind in each
 * cell is saved in {@code target/disagreements}, as a file for {@code minos check}.
 */
class DefinitionsTest {
    /** The workloads that have no cells, each with the reason. */
    private static final Map<String, String> WITHOUT_CELLS = Map.of(
            "readers", "It only reads the keys of the workload register, whose cells have such reads.",
            "sessions", "Its keys are registers, and its reads at a revision are compared with the revision directly.",
            "predicate", "It is reduced to registers, and PredicateBruteForceTest is the twin of that reduction.",
            "watch", "A stream is compared with the writes directly, so there is no explanation to search for.",
            "lease", "Its guarantee is a bound on time, and no level of consistency.",
            "lock", "Its guarantee is mutual exclusion, which is the same at every level.",
            "lock-service", "It runs only with linearizable reads, and revisions give the order of the holders.",
            "election", "It runs only with linearizable reads, and revisions give the order of the leaders.");

    private static final int HISTORIES_PER_CELL = 10;
    private static final Path SAVED = Path.of("target", "disagreements");

    private enum Agreement {
        RIGHT,
        WRONG_INVALID,
        WRONG_VALID,
        UNKNOWN,
        /** The history is VALID, but lost writes are not listed exactly when only a loss explains it. */
        WRONG_LOSSES,
        /**
         * The isolation level allows the history, and only the rule of {@code durable-writes} rejects it. It demands of the
         * final values that a write replaces earlier ones, also at a level that has no session or real-time order.
         */
        REPLACED_WRITE
    }

    private record Compared(GuaranteeCell cell, SmallHistory history, boolean legal, Agreement agreement) {}

    @TempDir
    Path directory;

    /** Queues, logs and ids are judged by named models, which have one level and tests of their own. */
    @Test
    void every_workload_has_cells_or_a_reason_to_have_none() {
        Stream<String> withCells = GuaranteeCell.all().stream()
                .filter(cell -> !cell.workload().isImported())
                .map(cell -> cell.workload().kind)
                .distinct();

        assertThat(WorkloadRegistry.all().stream()
                        .filter(workload -> !(workload instanceof CustomWorkload)
                                && !(workload instanceof CompanionWorkload) // Their checks only compare.
                                && workload.getClass().getName().contains(".rule."))
                        .map(WorkloadDefinition::kind))
                .containsExactlyInAnyOrderElementsOf(Stream.concat(withCells, WITHOUT_CELLS.keySet().stream())
                        .toList());
    }

    /** It also fails for a level that has no definition. */
    @Test
    @Tag("oracle")
    void a_history_that_a_level_allows_is_allowed_by_every_level_that_it_contains() {
        var random = new SplittableRandom(Oracles.seed(1));
        for (GuaranteeCell cell : GuaranteeCell.all()) {
            for (int i = 0; cell.workload().isImported() && i < 4; i++) {
                for (SmallHistory history : cell.draw(random)) {
                    if (!cell.isLegal(history)) continue;
                    assertThat(Stream.of(ConsistencyModel.values()).filter(cell.isolation()::contains))
                            .as("%s%n%s", cell, history)
                            .allMatch(weaker -> EveryExplanation.exists(history, LevelRow.of(weaker)));
                }
            }
        }
    }

    @Test
    @Tag("long")
    @Tag("oracle")
    void minos_judges_small_histories_as_the_definitions_do() throws IOException {
        String selected = System.getProperty("minos.cells");
        List<GuaranteeCell> cells = GuaranteeCell.all().stream()
                .filter(cell -> selected == null || cell.toString().matches(selected))
                .toList();
        int total = Oracles.histories(HISTORIES_PER_CELL * cells.size(), 100_000);
        int each = (total + cells.size() - 1) / cells.size();

        List<List<Compared>> byCell =
                cells.parallelStream().map(cell -> compare(cell, each)).toList();

        List<Compared> all = byCell.stream().flatMap(List::stream).toList();
        if (each != HISTORIES_PER_CELL || selected != null) System.out.println(table(all));
        List<String> wrong = saveSmallest(byCell);
        assertThat(wrong.stream().limit(3))
                .as("%d disagreements are saved in %s", wrong.size(), SAVED)
                .isEmpty();
        assertThat(count(all, Agreement.UNKNOWN)).as("UNKNOWN").isLessThanOrEqualTo(all.size() / 50);
        for (List<Compared> ofCell : byCell) {
            assertThat(Math.min(count(ofCell, true), count(ofCell, false)))
                    .as("the rarer of legal and impossible in %s", ofCell.get(0).cell())
                    .isGreaterThan(each / 3);
        }
    }

    @Test
    void the_final_value_of_a_counter_counts_although_its_only_request_was_a_failed_read() {
        for (int value : List.of(0, -1, 7)) {
            assertAgrees(
                    "counter.eventual.durable",
                    value == 0,
                    new SmallTxn(0, "counter-add", Ending.OK, 1520, 1541, List.of(step(Verb.ADD, 0, 5))),
                    new SmallTxn(1, "counter-read", Ending.FAIL, 1560, 1561, List.of(step(Verb.READ, 1, 0))),
                    new SmallTxn(
                            50,
                            "final-read",
                            Ending.OK,
                            5100,
                            5101,
                            List.of(step(Verb.READ, 0, 5), step(Verb.READ, 1, value))));
        }
    }

    /** The store has caught up with the second addition, which follows the first in the order of a client. */
    @Test
    void the_final_read_of_a_counter_follows_the_acknowledged_additions_to_the_others() {
        for (int value : List.of(0, 1)) {
            assertAgrees(
                    "counter.sequential.durable",
                    value == 1,
                    new SmallTxn(0, "counter-add", Ending.INFO, 1510, 1511, List.of(step(Verb.ADD, 0, 1))),
                    new SmallTxn(1, "counter-read", Ending.OK, 1550, 1551, List.of(step(Verb.READ, 0, 1))),
                    new SmallTxn(1, "counter-add", Ending.OK, 1560, 1561, List.of(step(Verb.ADD, 1, 1))),
                    new SmallTxn(
                            50,
                            "final-read",
                            Ending.OK,
                            5100,
                            5101,
                            List.of(step(Verb.READ, 0, value), step(Verb.READ, 1, 1))));
        }
    }

    @Test
    void an_early_final_read_leaves_in_doubt_only_what_depends_on_it() {
        var finalRead = new SmallTxn(
                50, "final-read", Ending.OK, 5100, 5101, List.of(step(Verb.READ, 0, 2), step(Verb.READ, 1, 1)));
        var base = new SmallTxn(3, "counter-add", Ending.OK, 1505, 1506, List.of(step(Verb.ADD, 0, 2)));
        var read = new SmallTxn(1, "counter-read", Ending.OK, 1550, 1551, List.of(step(Verb.READ, 0, 3)));
        var first = new SmallTxn(0, "counter-add", Ending.INFO, 1510, 1511, List.of(step(Verb.ADD, 0, 1)));
        var second = new SmallTxn(1, "counter-add", Ending.OK, 1560, 1561, List.of(step(Verb.ADD, 1, 1)));
        var seesSecond = new SmallTxn(2, "counter-read", Ending.OK, 1570, 1571, List.of(step(Verb.READ, 1, 1)));
        var missesFirst = new SmallTxn(2, "counter-read", Ending.OK, 1580, 1581, List.of(step(Verb.READ, 0, 2)));

        assertThat(beforeSettling(base, first, read, second, finalRead)).isEqualTo(Verdict.UNKNOWN);
        assertThat(beforeSettling(base, first, read, second, seesSecond, missesFirst, finalRead))
                .isEqualTo(Verdict.INVALID);
    }

    private Verdict beforeSettling(SmallTxn... txns) {
        GuaranteeCell cell = GuaranteeCell.all().stream()
                .filter(any -> any.toString().equals("counter.sequential.durable"))
                .findFirst()
                .orElseThrow();
        var history = new SmallHistory(cell.workload(), List.of(txns), cell.reads(), true, List.of(), 60_000, true);
        return cell.judge(history, directory).stream()
                .filter(result -> result.check().equals("counter"))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Test
    void real_time_shows_an_indeterminate_write_to_the_final_state_only_at_a_level_with_snapshots() {
        for (String level : List.of("strong-read-committed", "strong-snapshot-isolation")) {
            assertAgrees(
                    "txn." + level + ".durable",
                    level.endsWith("committed"),
                    new SmallTxn(3, "txn", Ending.INFO, 1510, 1511, List.of(step(Verb.WRITE, 1, 2))),
                    new SmallTxn(2, "txn", Ending.OK, 1560, 1591, List.of(step(Verb.READ, 1, 2))),
                    new SmallTxn(
                            50, "final-read", Ending.OK, 5100, 5101, List.of(step(Verb.READ, 0), step(Verb.READ, 1))));
        }
    }

    /** The first transaction must come after the read, and would then have replaced the value of the other key too. */
    @Test
    void the_final_state_has_all_writes_of_a_late_indeterminate_transaction_or_none() {
        for (int value : List.of(1, 4)) {
            assertAgrees(
                    "txn.strict-serializable.durable",
                    value == 1,
                    new SmallTxn(
                            0, "txn", Ending.INFO, 1510, 1541, List.of(step(Verb.WRITE, 0, 1), step(Verb.WRITE, 1, 2))),
                    new SmallTxn(1, "txn", Ending.OK, 1520, 1561, List.of(step(Verb.WRITE, 1, 3))),
                    new SmallTxn(4, "txn", Ending.OK, 1550, 1591, List.of(step(Verb.WRITE, 0, 4))),
                    new SmallTxn(
                            1, "txn", Ending.OK, 1570, 1571, List.of(step(Verb.READ, 0, 4), step(Verb.READ, 1, 3))),
                    new SmallTxn(
                            50,
                            "final-read",
                            Ending.OK,
                            5100,
                            5101,
                            List.of(step(Verb.READ, 0, value), step(Verb.READ, 1, 2))));
        }
    }

    @Test
    void an_indeterminate_transaction_has_written_only_where_its_guards_held() {
        for (List<Integer> guard : List.of(List.of(1), List.<Integer>of())) {
            assertAgrees(
                    "txn.strict-serializable.durable",
                    !guard.isEmpty(),
                    new SmallTxn(3, "txn", Ending.OK, 1510, 1531, List.of(step(Verb.WRITE, 0, 1))),
                    new SmallTxn(
                            1,
                            "guarded-txn",
                            Ending.INFO,
                            1540,
                            1561,
                            List.of(new Step(Verb.READ, 0, guard), step(Verb.WRITE, 0, 3))),
                    new SmallTxn(50, "final-read", Ending.OK, 5100, 5101, List.of(step(Verb.READ, 0, 3))));
        }
    }

    private static Step step(Verb verb, int key, Integer... value) {
        return new Step(verb, key, List.of(value));
    }

    private void assertAgrees(String name, boolean legal, SmallTxn... txns) {
        GuaranteeCell cell = GuaranteeCell.all().stream()
                .filter(any -> any.toString().equals(name))
                .findFirst()
                .orElseThrow();
        Compared compared = compare(
                cell, new SmallHistory(cell.workload(), List.of(txns), cell.reads(), true, List.of(), 22, true));

        assertThat(compared)
                .as(describe(compared))
                .returns(legal, Compared::legal)
                .returns(Agreement.RIGHT, Compared::agreement);
    }

    /** Compares as many legal histories as impossible ones, if the store draws enough of both. */
    private List<Compared> compare(GuaranteeCell cell, int histories) {
        var random = new SplittableRandom(
                Long.getLong("minos.seed", 1) << 32 ^ cell.toString().hashCode());
        List<Compared> all = new ArrayList<>();
        for (int draws = 0; draws < histories * 10 && all.size() < histories; draws++) {
            for (SmallHistory history : cell.draw(random)) {
                boolean legal = cell.isLegal(history);
                if (count(all, legal) < (histories + 1) / 2) all.add(compare(cell, history));
            }
        }
        return all;
    }

    private Compared compare(GuaranteeCell cell, SmallHistory history) {
        boolean legal = cell.isLegal(history);
        List<CheckResult> results = cell.judge(history, directory);
        assertThat(results).as("%s%n%s", cell, history).isNotEmpty().noneMatch(CheckResult::crashed);
        boolean replaced = legal
                && !cell.workload().followsReads()
                && results.stream()
                        .filter(result -> result.verdict() != Verdict.VALID)
                        .allMatch(result -> result.reason().startsWith("A lost write: "))
                && !EveryExplanation.exists(history, LevelRow.STRICT);
        Verdict verdict = results.stream().map(CheckResult::verdict).reduce(Verdict.VALID, Verdict::and);
        return new Compared(
                cell,
                history,
                legal,
                switch (verdict) {
                    case VALID ->
                        !legal
                                ? Agreement.WRONG_VALID
                                : results.stream()
                                                        .anyMatch(result ->
                                                                result.facts().containsKey("lostWrites"))
                                                == needsLoss(cell, history)
                                        ? Agreement.RIGHT
                                        : Agreement.WRONG_LOSSES;
                    case INVALID ->
                        !legal ? Agreement.RIGHT : replaced ? Agreement.REPLACED_WRITE : Agreement.WRONG_INVALID;
                    case UNKNOWN -> Agreement.UNKNOWN;
                });
    }

    private static boolean needsLoss(GuaranteeCell cell, SmallHistory history) {
        return !history.durable() && !cell.isLegal(history.asDurable());
    }

    /** Returns the descriptions of the wrong verdicts that it has saved, the shortest first. */
    private List<String> saveSmallest(List<List<Compared>> byCell) throws IOException {
        try (Stream<Path> older = Files.list(Files.createDirectories(SAVED))) {
            for (Path file : older.toList()) Files.delete(file);
        }
        List<String> wrong = new ArrayList<>();
        for (List<Compared> ofCell : byCell) {
            for (Agreement kind : EnumSet.range(Agreement.WRONG_INVALID, Agreement.WRONG_LOSSES)) {
                Compared one = ofCell.stream()
                        .filter(any -> any.agreement() == kind)
                        .min(Comparator.comparingInt(
                                any -> any.history().toString().length()))
                        .orElse(null);
                if (one == null) continue;
                // A history that shrinks to nothing would be UNKNOWN for another reason.
                if (kind != Agreement.UNKNOWN) one = shrink(one);
                String name = one.cell() + "." + kind;
                String description =
                        name + ", in " + count(ofCell, kind) + " of " + ofCell.size() + "\n" + describe(one);
                Files.writeString(SAVED.resolve(name + ".txt"), description);
                Files.writeString(
                        SAVED.resolve(name + (one.cell().workload().isImported() ? ".edn" : ".jsonl")),
                        one.cell().text(one.history()));
                if (kind != Agreement.UNKNOWN) wrong.add(description);
            }
        }
        wrong.sort(Comparator.comparingInt(String::length));
        return wrong;
    }

    private String describe(Compared one) {
        return one.history() + "\nBy the definition it is " + (one.legal() ? "legal" : "impossible") + ".\n"
                + one.cell().judge(one.history(), directory).stream()
                        .filter(result -> result.verdict() != Verdict.VALID)
                        .map(result -> result.check() + " is " + result.verdict() + ": " + result.reason() + "\n")
                        .collect(Collectors.joining())
                + "\n";
    }

    private Compared shrink(Compared wrong) {
        for (SmallHistory smaller : smaller(wrong.history())) {
            Compared next = compare(wrong.cell(), smaller);
            if (next.agreement() == wrong.agreement()) return shrink(next);
        }
        return wrong;
    }

    /** Returns the histories that lack one operation, one fault, or one step of a free-form transaction. */
    private static List<SmallHistory> smaller(SmallHistory history) {
        List<SmallHistory> all = new ArrayList<>();
        for (List<SmallTxn> txns : withoutOne(history.txns())) all.add(history.with(txns));
        for (List<SmallFault> faults : withoutOne(history.faults())) all.add(history.withFaults(faults));
        for (SmallTxn txn : history.txns()) {
            if (!txn.f().matches("txn|list-txn") || txn.steps().size() == 1) continue;
            for (List<Step> steps : withoutOne(txn.steps())) {
                all.add(history.with(history.txns().stream()
                        .map(any -> any.equals(txn) ? txn.with(steps) : any)
                        .toList()));
            }
        }
        // Without the opening, a bank's check has nothing to judge.
        all.removeIf(smaller -> history.workload() == SmallWorkload.BANK
                && smaller.txns().stream().noneMatch(txn -> txn.f().equals("open-accounts")));
        return all;
    }

    private static <T> List<List<T>> withoutOne(List<T> all) {
        return IntStream.range(0, all.size())
                .mapToObj(i -> Stream.concat(all.stream().limit(i), all.stream().skip(i + 1L))
                        .toList())
                .toList();
    }

    private static String table(List<Compared> all) {
        Map<String, List<Compared>> rows = all.stream()
                .collect(Collectors.groupingBy(
                        one -> one.cell().workload() + " | " + one.cell().guarantee(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        all.forEach(one -> rows.computeIfAbsent(one.cell().workload() + " | all", row -> new ArrayList<>())
                .add(one));
        rows.put("all | all", all);
        StringBuilder table = new StringBuilder("| workload | guarantee | legal | impossible | wrong INVALID "
                + "| wrong VALID | UNKNOWN | INVALID by durable-writes alone |\n|---|---|---|---|---|---|---|---|\n");
        rows.forEach((name, row) -> {
            table.append("| %s | %d | %d | %d | %d | %d | %d |%n"
                    .formatted(
                            name,
                            count(row, true),
                            count(row, false),
                            count(row, Agreement.WRONG_INVALID),
                            count(row, Agreement.WRONG_VALID),
                            count(row, Agreement.UNKNOWN),
                            count(row, Agreement.REPLACED_WRITE)));
        });
        return table.toString();
    }

    private static long count(List<Compared> all, boolean legal) {
        return all.stream().filter(one -> one.legal() == legal).count();
    }

    private static long count(List<Compared> all, Agreement agreement) {
        return all.stream().filter(one -> one.agreement() == agreement).count();
    }
}
