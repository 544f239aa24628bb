package io.minos.checker.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.Oracles;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.definitions.SmallTxn.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the definitions themselves with the papers that they come from. The papers know only committed transactions
 * that write distinct values and read their own writes, so the histories here have no others.
 */
@Tag("oracle")
class PaperAxiomsTest {
    private static final int HISTORIES = Oracles.histories(300, 3_000);
    /** The axioms are evaluated for every permutation. */
    private static final int TXNS_MAX = 5;

    /** A read of the key by the reader's step, of what the writer wrote. Transaction 0 writes every initial value. */
    private record ReadFrom(int reader, int step, int key, int writer) {}

    private final List<SmallTxn> txns = new ArrayList<>();
    private final List<ReadFrom> reads = new ArrayList<>();

    /** Biswas and Enea, "On the complexity of checking transactional consistency", OOPSLA 2019, figure 5. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "strong-session-monotonic-atomic-view",
                "strong-session-read-atomic",
                "causal",
                "strong-session-prefix",
                "strong-session-snapshot-isolation",
                "strong-session-serializable"
            })
    void registers_follow_the_axioms_of_biswas_and_enea(String level) {
        compare(
                SmallWorkload.IMPORTED_REGISTERS,
                level,
                () -> findsEachWriter()
                        && orders(all().skip(1).toList()).anyMatch(order -> satisfiesAxiom(level, order)));
    }

    /** Adya's thesis has PL-2, PL-2+ and PL-3; Cerone and Gotsman (PODC 2016) give the cycles of snapshot isolation. */
    @ParameterizedTest
    @ValueSource(strings = {"read-committed", "consistent-view", "snapshot-isolation", "serializable"})
    void lists_have_none_of_adyas_cycles(String level) {
        compare(SmallWorkload.IMPORTED_LISTS, level, () -> hasVersionOrders(level, new ArrayList<>()));
    }

    /** Goes on until it has compared enough legal histories and enough impossible ones. */
    private void compare(SmallWorkload workload, String level, BooleanSupplier paper) {
        var random = new SplittableRandom(Oracles.seed(level.hashCode()));
        int legal = 0;
        for (int i = 0; i < HISTORIES || Math.min(legal, i - legal) < HISTORIES / 10; ) {
            SloppyStore store = new SloppyStore(random, workload, Reads.LINEARIZABLE, true, 0);
            for (int mutations = random.nextInt(5); mutations > 0; mutations--) store.mutate();
            SmallHistory history = store.history();
            if (history.txns().size() > TXNS_MAX || !isOfThePapers(history)) continue;
            txns.clear();
            txns.add(new SmallTxn(
                    -1,
                    "txn",
                    SmallTxn.Ending.OK,
                    0,
                    0,
                    IntStream.range(0, EveryExplanation.KEYS)
                            .mapToObj(key -> new Step(SmallTxn.Verb.WRITE, key, List.of()))
                            .toList()));
            txns.addAll(history.txns());
            boolean explained = EveryExplanation.exists(history, LevelRow.named(level));
            assertThat(explained).as("%s", history).isEqualTo(paper.getAsBoolean());
            legal += explained ? 1 : 0;
            i++;
        }
    }

    private static boolean isOfThePapers(SmallHistory history) {
        List<Step> writes = history.txns().stream()
                .flatMap(txn -> txn.steps().stream())
                .filter(Step::writes)
                .toList();
        for (SmallTxn txn : history.txns()) {
            for (int at = 0; at < txn.steps().size(); at++) {
                List<Integer> own = EveryExplanation.after(List.of(), EveryExplanation.ownWrites(txn, at));
                List<Integer> read = txn.steps().get(at).value();
                boolean missesOwn = read.size() < own.size()
                        || !read.subList(read.size() - own.size(), read.size()).equals(own);
                if (!txn.ok() || (!txn.steps().get(at).writes() && missesOwn)) return false;
            }
        }
        return writes.stream().distinct().count() == writes.size();
    }

    private boolean findsEachWriter() {
        return findsEachWriter((key, t) -> EveryExplanation.after(List.of(), writes(t, key)));
    }

    /** @param version gives the value that a writer of a key leaves */
    private boolean findsEachWriter(BiFunction<Integer, Integer, List<Integer>> version) {
        reads.clear();
        for (int t = 1; t < txns.size(); t++) {
            for (int at = 0; at < txns.get(t).steps().size(); at++) {
                Step read = txns.get(t).steps().get(at);
                List<Step> own = EveryExplanation.ownWrites(txns.get(t), at);
                if (read.writes()) continue;
                if (!own.isEmpty()) {
                    // The read returns the version that its own transaction is about to install.
                    List<Integer> whole = version.apply(read.key(), t);
                    int later = writes(t, read.key()).size() - own.size();
                    if (own.get(0).verb() == SmallTxn.Verb.WRITE
                            || read.value().equals(whole.subList(0, whole.size() - later))) {
                        continue;
                    }
                    return false;
                }
                int writer = writers(read.key())
                        .filter(any -> version.apply(read.key(), any).equals(read.value()))
                        .findFirst()
                        .orElse(t);
                if (writer == t) return false;
                reads.add(new ReadFrom(t, at, read.key(), writer));
            }
        }
        return true;
    }

    private boolean satisfiesAxiom(String level, List<Integer> order) {
        BiPredicate<Integer, Integer> before = (a, b) -> order.indexOf(a) < order.indexOf(b);
        BiPredicate<Integer, Integer> step = (a, b) -> readsFrom(a, b)
                || (a < b && txns.get(a).process() == txns.get(b).process());
        if (all().anyMatch(a -> all().anyMatch(b -> step.test(a, b) && !before.test(a, b)))) return false;
        for (ReadFrom read : reads) {
            int t3 = read.reader();
            Predicate<Integer> visible = t2 -> switch (level.replace("strong-session-", "")) {
                case "monotonic-atomic-view" ->
                    reads.stream()
                            .anyMatch(earlier ->
                                    earlier.reader() == t3 && earlier.step() < read.step() && earlier.writer() == t2);
                case "read-atomic" -> step.test(t2, t3);
                case "causal" -> reaches(step, t2, t3);
                case "prefix" -> all().anyMatch(t4 -> !before.test(t4, t2) && step.test(t4, t3));
                case "snapshot-isolation" ->
                    all().anyMatch(t4 -> !before.test(t4, t2)
                            && (step.test(t4, t3)
                                    || (before.test(t4, t3) && txns.get(t4).conflictsWith(txns.get(t3)))));
                default -> before.test(t2, t3);
            };
            if (writers(read.key()).anyMatch(t2 -> before.test(read.writer(), t2) && visible.test(t2))) return false;
        }
        return true;
    }

    /** Tries every order of each key's writers. */
    private boolean hasVersionOrders(String level, List<List<Integer>> chosen) {
        if (chosen.size() < EveryExplanation.KEYS) {
            return orders(writers(chosen.size()).skip(1).toList())
                    .anyMatch(order -> hasVersionOrders(
                            level,
                            Stream.concat(
                                            chosen.stream(),
                                            Stream.of(Stream.concat(Stream.of(0), order.stream())
                                                    .toList()))
                                    .toList()));
        }
        if (!findsEachWriter((key, t) -> EveryExplanation.after(
                List.of(),
                chosen.get(key).stream()
                        .limit(chosen.get(key).indexOf(t) + 1L)
                        .flatMap(any -> writes(any, key).stream())
                        .toList()))) {
            return false;
        }
        BiPredicate<Integer, Integer> depends =
                (a, b) -> readsFrom(a, b) || chosen.stream().anyMatch(order -> isNext(order, a, b));
        BiPredicate<Integer, Integer> anti = (a, b) -> !a.equals(b)
                && reads.stream()
                        .anyMatch(read -> read.reader() == a && isNext(chosen.get(read.key()), read.writer(), b));
        BiPredicate<Integer, Integer> edge = switch (level) {
            case "snapshot-isolation" ->
                depends.or((a, c) -> all().anyMatch(b -> depends.test(a, b) && anti.test(b, c)));
            case "serializable" -> depends.or(anti);
            default -> depends;
        };
        return all().noneMatch(a -> reaches(edge, a, a)
                || (level.equals("consistent-view") && all().anyMatch(b -> anti.test(a, b) && reaches(depends, b, a))));
    }

    private static boolean isNext(List<Integer> order, int a, int b) {
        return order.contains(a) && order.indexOf(b) == order.indexOf(a) + 1;
    }

    private boolean readsFrom(int writer, int reader) {
        return reads.stream().anyMatch(read -> read.writer() == writer && read.reader() == reader);
    }

    private boolean reaches(BiPredicate<Integer, Integer> edge, int from, int to) {
        List<Integer> reached =
                new ArrayList<>(all().filter(next -> edge.test(from, next)).toList());
        for (int i = 0; i < reached.size(); i++) {
            int at = reached.get(i);
            reached.addAll(all().filter(next -> !reached.contains(next) && edge.test(at, next))
                    .toList());
        }
        return reached.contains(to);
    }

    private static Stream<List<Integer>> orders(List<Integer> all) {
        return all.isEmpty()
                ? Stream.of(all)
                : all.stream()
                        .flatMap(first -> orders(all.stream()
                                        .filter(other -> !other.equals(first))
                                        .toList())
                                .map(rest -> Stream.concat(Stream.of(first), rest.stream())
                                        .toList()));
    }

    private List<Step> writes(int t, int key) {
        return txns.get(t).steps().stream()
                .filter(step -> step.writes() && step.key() == key)
                .toList();
    }

    private Stream<Integer> writers(int key) {
        return all().filter(t -> txns.get(t).writes(key));
    }

    private Stream<Integer> all() {
        return IntStream.range(0, txns.size()).boxed();
    }
}
