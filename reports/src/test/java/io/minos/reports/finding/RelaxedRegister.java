package io.minos.reports.finding;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides a small history of one register by trying everything that the manual's relaxations allow. */
final class RelaxedRegister {
    static final int MISSING = 0;
    /** A history has so many moments before its first fault, after it, and after its second. */
    static final int PHASE = 10;

    static final int END = 3 * PHASE;

    /**
     * A request from one moment to a later one.
     *
     * @param expected what a read returned, or what a compare-and-set expects
     * @param outcome ok, refused, fail or info
     */
    record Request(String f, int expected, int written, String outcome, int from, int to) {
        boolean is(String... outcomes) {
            return List.of(outcomes).contains(outcome);
        }

        int end() {
            return is("info") ? END : to;
        }

        boolean fits(int value) {
            return f.equals("write") || (value == expected) != is("refused");
        }

        boolean writes() {
            return !f.equals("read") && is("ok", "info");
        }
    }

    /** @param done for each request, a bit for its effect, one for a repetition, and one for an effect in error */
    private record Moment(int time, int done, List<Integer> writes, Set<Integer> held) {
        int value() {
            return writes.isEmpty() ? MISSING : writes.get(writes.size() - 1);
        }

        Moment after(int bit, int... written) {
            return new Moment(
                    time,
                    done | bit,
                    Stream.concat(writes.stream(), IntStream.of(written).boxed())
                            .toList(),
                    Stream.concat(held.stream(), IntStream.of(written).boxed()).collect(Collectors.toSet()));
        }
    }

    private final List<Request> requests;
    private final BiPredicate<String, Integer> acceptsInPhase;
    private final Set<Moment> tried = new HashSet<>();

    RelaxedRegister(List<Request> requests, BiPredicate<String, Integer> acceptsInPhase) {
        this.requests = requests;
        this.acceptsInPhase = acceptsInPhase;
    }

    boolean isLegal() {
        return goesOn(new Moment(0, 0, List.of(), Set.of(MISSING)));
    }

    private boolean allows(String name, int from, int to) {
        return IntStream.rangeClosed(from / PHASE, Math.min(to, END - 1) / PHASE)
                .anyMatch(phase -> acceptsInPhase.test(name, phase));
    }

    private boolean allows(String name, Request one) {
        return allows(name, one.from(), one.end());
    }

    private boolean goesOn(Moment now) {
        if (now.time() == END) return true;
        if (!tried.add(now)) return false;
        List<Moment> next = new ArrayList<>();
        if (IntStream.range(0, requests.size())
                .allMatch(i -> requests.get(i).end() != now.time() + 1
                        || mayEnd(requests.get(i), (now.done() & (1 << (3 * i))) != 0, now))) {
            next.add(new Moment(now.time() + 1, now.done(), now.writes(), now.held()));
        }
        for (int i = 0; i < requests.size(); i++) {
            if (requests.get(i).from() <= now.time()) addEffects(requests.get(i), 1 << (3 * i), now, next);
        }
        for (int i = 0; i < now.writes().size() && allows("lost-write", now.time(), now.time()); i++) {
            List<Integer> left = new ArrayList<>(now.writes());
            left.subList(i, i + 1).clear();
            next.add(new Moment(now.time(), now.done(), left, now.held()));
        }
        return next.stream().anyMatch(this::goesOn);
    }

    private boolean mayEnd(Request one, boolean isDone, Moment now) {
        boolean hasFitted = now.held().stream().anyMatch(one::fits);
        return isDone
                ? hasFitted
                : one.is("fail", "info")
                        || (one.is("refused") && allows("wrong-refusal", one))
                        || (!one.writes() && hasFitted && allows("stale-read", one));
    }

    private void addEffects(Request one, int bit, Moment now, List<Moment> next) {
        if ((now.done() & bit) == 0
                && now.time() < one.end()
                && !one.is("fail")
                && (one.fits(now.value()) || (one.writes() && allows("lost-update", one)))) {
            next.add(one.writes() ? now.after(bit, one.written()) : now.after(bit));
        }
        if (one.f().equals("read")) return;
        boolean matches = one.f().equals("write") || one.expected() == now.value();
        if ((now.done() & (2 * bit)) == 0
                && matches
                && !one.is("fail")
                && allows("duplicate-write", one.from(), Math.max(now.time(), one.end()))) {
            next.add(now.after(2 * bit, one.written()));
        }
        if ((now.done() & (4 * bit)) == 0
                && (one.is("refused") || (one.is("fail") && matches))
                && allows("failed-write-applied", one)) {
            next.add(now.after(4 * bit, one.written()));
        }
    }
}
