package io.minos.checker.definitions;

import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.definitions.SmallHistory.SmallFault;
import io.minos.checker.definitions.SmallTxn.Ending;
import io.minos.checker.definitions.SmallTxn.Step;
import io.minos.checker.definitions.SmallTxn.Verb;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Draws a small history from a store that applies the writes in some order, and answers each read from some of them:
 * mostly from all so far, but also from an older state or from a random subset.
 */
final class SloppyStore {
    private final SplittableRandom random;
    private final SmallWorkload workload;
    private final int keys;
    private final boolean repeatsValues;
    /** Whether few things go wrong but the views, so that anomalies of four or five transactions get their chance. */
    private final boolean plain;

    private final List<SmallTxn> txns = new ArrayList<>();
    /** The transactions in the order in which the store applies them, also those that it does not keep. */
    private final List<Integer> log;

    private final SmallHistory frame;
    /** The transactions that are never applied, and those that readers miss from {@link #lostAt} on. */
    private int aborted;

    private int lost;
    private final int lostAt;
    private int values;

    SloppyStore(SplittableRandom random, SmallWorkload workload, Reads reads, boolean durable, int faults) {
        this.random = random;
        this.workload = workload;
        plain = !workload.followsReads() && oneIn(2);
        keys = plain
                ? 2
                : switch (workload) {
                    case SET -> EveryExplanation.KEYS;
                    case COUNTER -> 1 + random.nextInt(5) / 4;
                    case REGISTER -> 1 + random.nextInt(2);
                    case BANK, LONG_FORK -> 2 + random.nextInt(2);
                    default -> List.of(1, 2, 2, 2, 3).get(random.nextInt(5));
                };
        repeatsValues = !workload.hasLists() && oneIn(25);
        if (workload == SmallWorkload.BANK) {
            txns.add(new SmallTxn(
                    40,
                    "open-accounts",
                    Ending.OK,
                    1400,
                    1401,
                    IntStream.range(0, keys)
                            .mapToObj(key -> new Step(Verb.WRITE, key, List.of(3)))
                            .toList()));
        }
        boolean loses = faults > 0 && !durable;
        boolean isLong = !loses && oneIn(10);
        int count = isLong ? 8 : plain ? 4 + random.nextInt(2) : 3 + random.nextInt(4);
        int end = invoke(count, isLong ? 5 : loses ? 3 : 4);
        int settle = oneIn(3) ? 22 : 1002;
        List<SmallFault> windows = new ArrayList<>();
        for (int i = 0; i < faults; i++) {
            // A long settling time ends during the load only if the fault came that much earlier.
            int injected = 1500 + 10 * random.nextInt((end - 1500) / 10 + 2) + 3 + i - (oneIn(4) ? settle - 2 : 0);
            windows.add(new SmallFault(injected, injected + 10 * (1 + random.nextInt(2))));
        }
        // Minos passes eventual reads without a final-read only if no write is indeterminate.
        boolean asRange =
                !oneIn(3) || (reads == Reads.EVENTUAL && !txns.stream().allMatch(SmallTxn::ok));
        if (!workload.isImported()) readInTheEnd(asRange);
        frame = new SmallHistory(workload, List.of(), reads, durable, windows, settle, asRange || oneIn(2));
        List<Integer> applied = txns.stream()
                .map(txn -> random.nextInt(txn.start(), txn.end()) + (oneIn(6) ? random.nextInt(-60, 60) : 0))
                .toList();
        log = IntStream.range(0, txns.size())
                .boxed()
                .sorted(Comparator.comparing(applied::get))
                .toList();
        lostAt = windows.isEmpty() ? end : pick(windows).injected();
        for (int t : log) {
            if (txns.get(t).ending() == Ending.FAIL || (!txns.get(t).ok() && oneIn(3))) aborted |= 1 << t;
            if (faults > 0 && oneIn(isOpening(t) ? 20 : 3)) lost |= 1 << t;
        }
        log.forEach(t -> answer(t, oneIn(plain ? 2 : 3) ? sloppyView(t) : view(t), true));
    }

    SmallHistory history() {
        return frame.with(List.copyOf(txns));
    }

    /** Answers one transaction, or one of its reads, from another state. */
    void mutate() {
        int t = random.nextInt(txns.size());
        answer(t, sloppyView(t), plain || oneIn(2));
    }

    /** Returns the time at which the last operation ends. */
    private int invoke(int count, int writersMax) {
        int[] process = IntStream.range(0, (plain ? 4 : 2) + random.nextInt(3)).toArray();
        int[] busyUntil = new int[process.length];
        int now = 1500;
        boolean concurrent = oneIn(2);
        for (int i = 0; i < count; i++) {
            int client = random.nextInt(process.length);
            now = Math.max(now, busyUntil[client] / 10 * 10) + 10;
            busyUntil[client] = now + 1 + (concurrent || oneIn(5) ? 10 * random.nextInt(5) : 0);
            Ending ending =
                    plain && !oneIn(4) ? Ending.OK : oneIn(7) ? Ending.INFO : oneIn(12) ? Ending.FAIL : Ending.OK;
            long writers = txns.stream()
                    .filter(txn -> txn.writes() && txn.start() > 1500)
                    .count();
            boolean writes = writers < writersMax
                    && (plain
                            ? writers < 2 || oneIn(3)
                            : (writers == 0 || random.nextInt(count) >= i - 1) && !oneIn(4));
            List<Step> steps = new ArrayList<>();
            String f = request(writes, (int) writers, steps);
            txns.add(new SmallTxn(
                    process[client], f, writes || oneIn(4) ? ending : Ending.OK, now, busyUntil[client], steps));
            if (txns.get(txns.size() - 1).ending() == Ending.INFO) process[client] += process.length;
        }
        return IntStream.of(busyUntil).max().orElseThrow();
    }

    /** One range reads every key, or else one or two clients do so with the workload's own requests. */
    private void readInTheEnd(boolean asRange) {
        int start = SmallHistory.FINAL_PHASE + 100;
        for (int client = 50; client < (!asRange && workload.followsReads() ? 52 : 51); client++) {
            List<Step> steps = new ArrayList<>();
            String f = readAll(asRange ? "final-read" : workload.read(), steps);
            boolean keyByKey = f.endsWith("read") && !asRange;
            for (List<Step> part : keyByKey ? steps.stream().map(List::of).toList() : List.of(steps)) {
                txns.add(new SmallTxn(client, f, Ending.OK, start, start + 1, part));
                start += 10;
            }
        }
    }

    private boolean isOpening(int t) {
        return txns.get(t).f().equals("open-accounts");
    }

    /** Adds the steps of a request, and returns its name. */
    private String request(boolean writes, int writers, List<Step> steps) {
        int key = random.nextInt(keys);
        switch (workload) {
            case REGISTER -> {
                boolean compares = writes && oneIn(3);
                if (compares || !writes) steps.add(read(key));
                if (writes) steps.add(write(key, !compares));
                return compares
                        ? "cas"
                        : !writes ? "read" : steps.get(0).value().isEmpty() ? "delete" : "write";
            }
            case SET, LONG_FORK -> {
                boolean isSet = workload == SmallWorkload.SET;
                if (!writes || writers >= keys) return readAll(isSet ? "members" : "txn", steps);
                steps.add(new Step(Verb.WRITE, writers, List.of(writers + 1)));
                return isSet ? "add" : "txn";
            }
            case COUNTER -> {
                steps.add(writes ? new Step(Verb.ADD, key, List.of(pick(List.of(1, 1, 2, 3, 5, -2)))) : read(key));
                return writes ? "counter-add" : "counter-read";
            }
            case BANK -> {
                if (!writes) return readAll("balances", steps);
                int amount = 1 + random.nextInt(3);
                steps.add(new Step(Verb.COVERS, key, List.of(amount)));
                steps.add(new Step(Verb.ADD, key, List.of(-amount)));
                steps.add(new Step(Verb.ADD, (key + 1 + random.nextInt(keys - 1)) % keys, List.of(amount)));
                return "transfer";
            }
            default -> {
                if (plain) {
                    if (!writes || oneIn(4)) readAll("txn", steps);
                    else if (oneIn(3)) steps.add(read(random.nextInt(keys)));
                    if (writes) steps.add(write(writers % keys, false));
                    if (writes && oneIn(5)) steps.add(write((writers + 1) % keys, false));
                    boolean guarded = workload == SmallWorkload.TXN
                            && writes
                            && !steps.get(0).writes()
                            && oneIn(3);
                    return guarded ? "guarded-txn" : workload.read();
                }
                int length = 1 + random.nextInt(3) + random.nextInt(2);
                int surely = writes ? random.nextInt(length) : -1;
                for (int i = 0; i < length; i++) {
                    key = random.nextInt(keys);
                    steps.add(i == surely || (writes && oneIn(3)) ? write(key, true) : read(key));
                }
                return workload.read();
            }
        }
    }

    private String readAll(String f, List<Step> steps) {
        for (int key = 0; key < keys; key++) {
            steps.add(workload == SmallWorkload.LONG_FORK ? random.nextInt(key + 1) : key, read(key));
        }
        return f;
    }

    private Step read(int key) {
        return new Step(Verb.READ, key, workload.initial());
    }

    private Step write(int key, boolean mayDelete) {
        if (workload.hasLists()) return new Step(Verb.APPEND, key, List.of(++values));
        boolean deletes = mayDelete && !workload.isImported() && oneIn(8);
        return new Step(Verb.WRITE, key, deletes ? List.of() : List.of(repeatsValues ? 1 + ++values % 2 : ++values));
    }

    /** Returns the transactions that a careful store would show to this one. */
    private int view(int t) {
        return kept(t, log.indexOf(t));
    }

    private int kept(int t, int length) {
        int first =
                log.subList(0, length).stream().mapToInt(other -> 1 << other).sum();
        return first & ~aborted & ~(txns.get(t).end() > lostAt ? lost : 0) & ~(1 << t);
    }

    private int sloppyView(int t) {
        return (isOpening(0) && !oneIn(8) ? 1 : 0)
                | switch (random.nextInt(8)) {
                    case 0, 1, 2 -> kept(t, random.nextInt(log.indexOf(t) + 1));
                    case 3 -> kept(t, random.nextInt(log.size() + 1));
                    case 4 -> (view(t) ^ 1 << random.nextInt(log.size())) & ~(oneIn(4) ? 0 : 1 << t);
                    default -> (view(t) | (oneIn(2) ? lost & ~(1 << t) : 0)) & random.nextInt();
                };
    }

    private void answer(int t, int view, boolean wholly) {
        SmallTxn txn = txns.get(t);
        List<Step> steps = new ArrayList<>(txn.steps());
        int only = random.nextInt(steps.size());
        for (int at = 0; at < steps.size(); at++) {
            Step step = steps.get(at);
            if (step.writes() || (!wholly && at != only)) continue;
            List<Integer> value =
                    EveryExplanation.after(valueOf(step.key(), view), EveryExplanation.ownWrites(txn, at));
            if (!wholly && oneIn(10)) value = damaged(value, step.key(), view);
            if (step.verb() == Verb.READ && !txn.f().equals("delete")) {
                steps.set(at, new Step(Verb.READ, step.key(), value));
            }
            if (step.verb() == Verb.COVERS && txn.ok() && (!step.accepts(value) ? !oneIn(3) : oneIn(12))) {
                steps = List.of(new Step(Verb.LACKS, step.key(), step.value()));
            }
        }
        if (txn.f().matches("write|delete") && txn.ok() && steps.size() == 1 && txn.writes() && oneIn(6)) {
            // A write returns the value that it replaced, and a delete whether it found one.
            Step write = steps.get(0);
            Step read = new Step(Verb.READ, write.key(), valueOf(write.key(), view));
            steps = txn.f().equals("write")
                    ? List.of(read, write)
                    : read.value().isEmpty()
                            ? List.of(read)
                            : List.of(new Step(Verb.DIFFERS, write.key(), List.of()), write);
        }
        if (txn.f().equals("cas") && txn.ok() && steps.size() == 2 && oneIn(5)) {
            // A refusal returns the current value, or shows only that it was not the expected one.
            int key = steps.get(0).key();
            steps = List.of(oneIn(2) ? steps.get(0) : new Step(Verb.DIFFERS, key, valueOf(key, sloppyView(t))));
        }
        txns.set(t, txn.with(List.copyOf(steps)));
    }

    private List<Integer> valueOf(int key, int view) {
        return EveryExplanation.after(
                workload.initial(),
                log.stream()
                        .filter(t -> (view & 1 << t) != 0)
                        .flatMap(t -> txns.get(t).steps().stream())
                        .filter(step -> step.writes() && step.key() == key)
                        .toList());
    }

    /** Returns a value without the own writes, or one that is intermediate, out of order or never written. */
    private List<Integer> damaged(List<Integer> value, int key, int view) {
        if (oneIn(3) || workload == SmallWorkload.SET || workload == SmallWorkload.LONG_FORK) return valueOf(key, view);
        if (workload.hasSums()) {
            return value.stream().map(sum -> sum + pick(List.of(-1, 1))).toList();
        }
        List<Integer> other = new ArrayList<>(workload.hasLists() ? value : List.of());
        int element = other.isEmpty() || oneIn(4)
                ? 1 + random.nextInt(values + 1)
                : other.remove(random.nextInt(other.size()));
        if (other.isEmpty() || oneIn(2)) other.add(random.nextInt(other.size() + 1), element);
        return other;
    }

    private boolean oneIn(int n) {
        return random.nextInt(n) == 0;
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
