package io.minos.checker.check.excuse;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.ExcusePeriods.Period;
import io.minos.checker.history.Action;
import io.minos.checker.history.Effects;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides what becomes of the violations that a rule has found in the reach of a fault which may lose writes, or for
 * which the store guarantees nothing. A violation is in that reach if it shows after the injection, and concerns a
 * request that was sent, or something that was written, by the end of the fault's window.
 *
 * <p>Only a step of the certificate under that fault excuses it. Without one the violation stands if the search has
 * refuted it too, and otherwise it is a doubt. Two kinds of rule need no step, because a certificate has none for
 * them: those that compare the members' own states, and the models of queues, logs and users' operations.
 */
public final class ViolationExcuses {
    /** The variant of an anomaly that is wrong in every state of the store. */
    public static final String INEXCUSABLE = "inexcusable";
    /** What no request had sent by then, and what the protocols of watches and alarms never allow. */
    private static final Set<String> INEXCUSABLE_KINDS =
            Set.of("future-read", "unwritten", "watch-id", "fragment", "filter", "alarm-invented");
    /** A lost write does not come back, so it explains no read that missed what a later one saw. Nor does it grant a lease. */
    private static final Set<String> BEYOND_LOSS = Set.of("stale", "never-granted", "beyond-loss");

    /** What the search for a certificate has found. */
    public interface Steps {
        /** For the rules that a certificate has no steps for. */
        Steps NOT_NEEDED = new Steps() {
            @Override
            public boolean hasStepUnder(long injectedNanos) {
                return true;
            }

            @Override
            public boolean refutes(Anomaly anomaly) {
                return false;
            }
        };

        boolean hasStepUnder(long injectedNanos);

        /** Returns whether no allowed step explains the anomaly. */
        boolean refutes(Anomaly anomaly);
    }

    private final History history;
    private final List<Period> periods;
    /** When a request first named each key and each lease in order to change it. */
    private final NavigableMap<String, Long> firstKeyNanos = new TreeMap<>();

    private final Map<Long, Long> firstLeaseNanos = new HashMap<>();

    private ViolationExcuses(History history) {
        this.history = history;
        periods = new ExcuseEngine(history).forViolations().all();
        for (Operation operation : periods.isEmpty() ? List.<Operation>of() : history.operations()) {
            if (operation.action().readOnly()) continue;
            keys(operation.action()).forEach(key -> firstKeyNanos.putIfAbsent(key, operation.invokedNanos()));
            if (operation.action() instanceof LeaseAction lease) {
                firstLeaseNanos.putIfAbsent(lease.lease(), operation.invokedNanos());
            }
        }
    }

    public static ViolationExcuses of(History history) {
        return history.derived(ViolationExcuses.class, ViolationExcuses::new);
    }

    private static List<String> keys(Action action) {
        return action instanceof LockAction.Try attempt
                ? List.of(attempt.lock(), attempt.key())
                : action instanceof ElectionAction
                        ? List.of(action.firstKey())
                        : action.effects().keys();
    }

    /** Returns whether the history has a fault for which the store guarantees nothing. */
    public boolean hasUncoveredFault() {
        return periods.stream().anyMatch(period -> period.subject() == Excuse.Subject.VIOLATION);
    }

    /** Returns the beginning of the history, up to and including the first injection of a fault that can excuse a check. */
    public History beforeFaults(boolean byLoss) {
        long first = periods.stream()
                .filter(period -> byLoss || period.subject() != Excuse.Subject.LOSS)
                .mapToLong(Period::fromNanos)
                .min()
                .orElse(Long.MAX_VALUE);
        long last = history.notes(F.FAULT_INJECT).stream()
                .filter(note -> note.timeNanos() == first)
                .mapToLong(Event::index)
                .findFirst()
                .orElse(-1);
        return history.with(history.events().stream()
                .takeWhile(event -> event.index() <= last)
                .toList());
    }

    /** Returns an anomaly that no fault excuses, although others of its kind can be excused. */
    public static Anomaly inexcusable(String kind, String summary, Operation... operations) {
        List<Long> indices =
                Stream.of(operations).map(Operation::index).distinct().sorted().toList();
        return new Anomaly(
                        kind,
                        summary,
                        null,
                        indices,
                        Stream.of(operations)
                                .map(operation -> operation.describe() + ".")
                                .toList())
                .ofVariant(INEXCUSABLE);
    }

    /**
     * Returns the excuses that the faults could give, the earliest first.
     *
     * @param byLoss whether a lost write violates the check, so that the faults which may lose writes count too
     */
    List<Excuse> inReach(Anomaly anomaly, boolean byLoss) {
        if (INEXCUSABLE_KINDS.contains(anomaly.kind()) || INEXCUSABLE.equals(anomaly.variant())) return List.of();
        List<Operation> operations = anomaly.operations().stream()
                .map(history::operation)
                .flatMap(Optional::stream)
                .toList();
        long observed =
                operations.stream().mapToLong(Operation::completedNanos).max().orElse(Long.MAX_VALUE);
        long since = sinceNanos(anomaly, operations);
        return periods.stream()
                .filter(period -> period.fromNanos() <= observed && since <= period.toNanos())
                .filter(period ->
                        period.subject() != Excuse.Subject.LOSS || (byLoss && !BEYOND_LOSS.contains(anomaly.kind())))
                .map(period -> period.grant("", anomaly.summary(), observed))
                .toList();
    }

    /** Returns whether no fault can have caused an anomaly, even by a loss. */
    public boolean isOutOfReach(Anomaly anomaly) {
        return inReach(anomaly, true).isEmpty();
    }

    /** Returns the time of the first request on which an anomaly depends. A member's whole state depends on every one. */
    private long sinceNanos(Anomaly anomaly, List<Operation> operations) {
        List<Long> times = new ArrayList<>();
        Long ofKey = anomaly.key() == null ? null : firstKeyNanos.get(anomaly.key());
        for (Operation operation : operations) {
            Action action = operation.action();
            Effects.Subject subject = action.effects().subject();
            times.add(
                    subject == Effects.Subject.CLUSTER || subject == Effects.Subject.USERS
                            ? Long.MIN_VALUE
                            : operation.invokedNanos());
            if (action instanceof LeaseAction lease) times.add(firstLeaseNanos.get(lease.lease()));
            if (ofKey != null) continue;
            keys(action).forEach(key -> times.add(firstKeyNanos.get(key)));
            if (action instanceof Action.Range range) {
                times.addAll(firstKeyNanos
                        .subMap(range.prefix(), range.prefix() + Character.MAX_VALUE)
                        .values());
            }
        }
        times.add(operations.isEmpty() ? (Long) Long.MIN_VALUE : ofKey);
        return times.stream().filter(Objects::nonNull).min(Long::compare).orElse(Long.MIN_VALUE);
    }

    /** Returns the result with only the violations that stand. */
    public CheckResult applyTo(CheckResult whole, boolean byLoss, Supplier<Steps> search) {
        if (whole.anomalies().stream()
                .allMatch(anomaly -> inReach(anomaly, byLoss).isEmpty())) return whole;
        Steps steps = search.get();
        var ruling = new Ruling(whole.check(), whole.promise(), history);
        List<Excuse> excuses = new ArrayList<>();
        for (Anomaly anomaly : whole.anomalies()) {
            List<Excuse> possible = inReach(anomaly, byLoss);
            if (possible.isEmpty() || steps.refutes(anomaly)) {
                ruling.anomaly(anomaly);
                continue;
            }
            possible.stream()
                    .filter(excuse -> steps.hasStepUnder(excuse.fromNanos()))
                    .reduce((earlier, later) -> later)
                    .ifPresentOrElse(
                            excuses::add,
                            () -> ruling.doubt("no step of a certificate explains a violation "
                                    + possible.getLast().clause()));
        }
        if (whole.facts().get(Ruling.ALSO_UNKNOWN) instanceof String doubt) ruling.doubt(doubt);
        if (whole.facts().get(Ruling.UNFINISHED) instanceof String reason) ruling.unfinished(reason);
        if (ruling.hasAnomalies()) {
            boolean allStand = excuses.isEmpty()
                    && ruling.result("").anomalyCount() == whole.anomalies().size();
            if (allStand) return whole;
            // A waiver of the violations that stand must not clear those that were left out.
            ruling.doubt("it found further violations, which faults outside the guarantees may excuse");
        }
        if (excuses.isEmpty() || ruling.hasAnomalies()) return ruling.result("").in(whole.millis());
        String excused = Quantity.of(whole.anomalyCount(), "violation") + " excused; the first came "
                + excuses.getFirst().clause();
        ruling.fact(Excuse.EXCUSED, excused);
        ruling.fact(Excuse.EXCUSED_COUNT, whole.anomalyCount());
        if (steps == Steps.NOT_NEEDED) ruling.fact(Excuse.WHOLLY_EXCUSED, true);
        Excuse.record(excuses, ruling);
        return ruling.result(excused).in(whole.millis());
    }
}
