package io.minos.checker.check;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Maelstrom's checkers {@code stats} and {@code availability}: each type of request succeeds at least once, and a
 * required fraction of all requests does. A cas whose compare failed has been served, and counts as a success.
 *
 * @param required from 0 to 1
 */
public record SuccessfulRequests(Recording recording, double required) implements Check {
    private static final int SHOWN_MAX = 3;
    private static final long OUTAGE_NANOS_MIN = 1_000_000_000;
    private static final Set<String> COMPARE_FAILED = Set.of("precondition-failed", "key-does-not-exist");

    @Override
    public String name() {
        return "availability";
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        String guarantee = required == 0
                ? "Each type of request succeeds at least once."
                : required == 1
                        ? "Every request succeeds."
                        : "At least " + percent(required) + " of the requests succeed.";
        Ruling ruling = new Ruling(name(), guarantee, history);
        List<Recorded> all = recording.operations();
        List<Recorded> unsuccessful =
                all.stream().filter(operation -> !succeeded(operation)).toList();
        int successes = all.size() - unsuccessful.size();
        double fraction = all.isEmpty() ? 0 : (double) successes / all.size();
        String figure =
                successes + " of " + Quantity.of(all.size(), "request") + " succeeded (" + percent(fraction) + ")";
        ruling.fact("okFraction", fraction);
        if (all.isEmpty()) {
            ruling.doubt("no request was sent");
        } else if (fraction < required) {
            List<Recorded> shown = unsuccessful.subList(0, Math.min(SHOWN_MAX, unsuccessful.size()));
            ruling.anomaly(
                    "unavailable",
                    "Only " + figure + "; --availability asks for " + percent(required) + ".",
                    null,
                    shown.stream().map(Recorded::index).toList(),
                    shown.stream().map(SuccessfulRequests::describe).toList());
        }
        Set<String> served = all.stream()
                .filter(SuccessfulRequests::succeeded)
                .map(Recorded::f)
                .collect(Collectors.toSet());
        for (Recorded operation : unsuccessful) {
            if (served.add(operation.f())) {
                ruling.doubt("no " + operation.f() + " succeeded; the first ended with " + operation.error());
            }
        }
        findFailedRecovery(history, ruling);
        findOutageAtTheEnd(ruling);
        ruling.proved();
        return ruling.result(figure + (required == 0 ? "" : ", and " + percent(required) + " had to"));
    }

    /** A store that stops serving for good has few requests against it, since each of them waits for its timeout. */
    private void findOutageAtTheEnd(Ruling ruling) {
        List<Recorded> all = recording.operations();
        long lastSuccess = all.stream()
                .filter(SuccessfulRequests::succeeded)
                .mapToLong(Recorded::returnedNanos)
                .max()
                .orElse(Long.MAX_VALUE);
        List<Recorded> after = all.stream()
                .filter(request -> request.returnedNanos() > lastSuccess)
                .toList();
        long unserved = after.stream().mapToLong(Recorded::returnedNanos).max().orElse(Long.MIN_VALUE);
        // One request that was lost near the end is no outage. Every node must have left one unserved.
        if (after.stream().map(Recorded::node).distinct().count()
                        < all.stream().map(Recorded::node).distinct().count()
                || after.size() < 2
                || unserved - lastSuccess < OUTAGE_NANOS_MIN) {
            return;
        }
        ruling.doubt("the store stopped serving: no request succeeded after " + lastSuccess / 1_000_000 + " ms, of "
                + after.size() + "; the first ended with " + after.get(0).error());
    }

    /** After the heal, some request must succeed and each node must respond. */
    private void findFailedRecovery(History history, Ruling ruling) {
        long healed = history.phaseIndex("recovery").orElse(Long.MAX_VALUE);
        List<Recorded> after = recording.operations().stream()
                .filter(request -> request.index() > healed)
                .toList();
        if (after.isEmpty() || history.notes(F.FAULT_INJECT).isEmpty()) {
            return;
        }
        if (after.stream().noneMatch(SuccessfulRequests::succeeded)) {
            ruling.doubt("the store did not recover: no request succeeded after the heal, of " + after.size());
            return;
        }
        Set<String> silent = after.stream().map(Recorded::node).collect(Collectors.toCollection(TreeSet::new));
        after.stream()
                .filter(request -> request.outcome() != Event.Type.INFO)
                .map(Recorded::node)
                .forEach(silent::remove);
        silent.forEach(
                node -> ruling.doubt(node + " did not recover: all its requests after the heal are indeterminate"));
    }

    private static boolean succeeded(Recorded operation) {
        return operation.ok()
                || operation.f().equals("cas")
                        && COMPARE_FAILED.contains(operation.error().toString());
    }

    private static String describe(Recorded operation) {
        return "#" + operation.index() + " on " + operation.node() + ": " + operation.words() + " ended with "
                + operation.error() + ".";
    }

    /** Rounds down, so that only all of them are 100%. */
    private static String percent(double fraction) {
        return BigDecimal.valueOf(fraction)
                        .movePointRight(2)
                        .setScale(2, RoundingMode.DOWN)
                        .stripTrailingZeros()
                        .toPlainString()
                + "%";
    }
}
