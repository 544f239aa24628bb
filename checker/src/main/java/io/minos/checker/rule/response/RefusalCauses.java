package io.minos.checker.rule.response;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Calm;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.rule.etcd.admin.EtcdRefusals;
import io.minos.checker.verdict.AnomalyKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds errors without a cause, in any store. An error that states a fact needs an earlier event that can have made it
 * true. One that only says "not now" may follow from a hiccup that the history does not show, so it needs a cause once
 * it persists.
 */
final class RefusalCauses {
    private static final AnomalyKind CORRUPTION = new AnomalyKind(
            "reported-corruption",
            "Reported corruption",
            "the store reports corrupt data",
            "Data is corrupt only after a fault that damages files.");
    private static final AnomalyKind PERSISTENT = new AnomalyKind(
            "persistent-refusal",
            "Refusal without a cause",
            "a healthy node keeps refusing one kind of request",
            "A node is unavailable only around a fault.");

    private static final Pattern CORRUPT = Pattern.compile("(?i)\\bcorrupt(ed|ion)?\\b|\\b(checksum|crc) mismatch"
            + "|invalid page in block|disk image is malformed|\\bXX00[12]\\b");
    /** PostgreSQL says this after any crash of a backend. */
    private static final String OF_SHARED_MEMORY = "possibly corrupted shared memory";
    /** A reset can cut a message short, so such a report is left to the user's judgement. */
    private static final Pattern OF_MESSAGE =
            Pattern.compile("(?i)corrupt(ed)? (message|response|reply|frame|packet)\\b");

    /** How adapters and stores in Java say "not now". They may also say it of a condition that does not hold. */
    private static final Set<String> UNAVAILABLE = Set.of("temporarily-unavailable", "refused");

    private static final int REFUSALS_MIN = 5;
    /** After one unnoticed reconnection, etcd refuses changes of members for 5 s (server.go, HealthInterval). */
    private static final Duration PERSISTENCE_MIN = Duration.ofSeconds(6);

    private static final Duration RECOVERY_MIN = Duration.ofSeconds(10);

    private final History history;
    private final Ruling ruling;
    private final EventIndex events;
    private final Guarantees guarantees;
    private final EtcdRefusals ofApi;

    RefusalCauses(History history, Ruling ruling) {
        this.history = history;
        this.ruling = ruling;
        events = EventIndex.of(history);
        guarantees = Guarantees.of(history);
        ofApi = new EtcdRefusals(history);
    }

    void check() {
        RunOrigin origin = RunOrigin.of(history);
        if (!origin.recordsEveryField() || !history.isWhole() || ForeignWrites.isShared(history.run())) return;
        for (Operation operation : history.operations()) {
            if (operation.error() == null) continue;
            if (reportsCorruption(operation) && !mayBeDamaged(operation)) {
                String summary = operation.node() + " answered #" + operation.index() + " with "
                        + operation.errorInWords() + ", and no fault had damaged any file";
                if (OF_MESSAGE.matcher(String.valueOf(operation.errorInWords())).find()) ruling.suspect(summary);
                else ruling.anomaly(CORRUPTION, summary + ".", null, operation);
            } else if (ofApi.contradictsRequest(operation)) {
                ruling.anomaly(
                        "wrong-outcome",
                        "#" + operation.index() + " (" + operation.says() + ") was refused with the error "
                                + operation.error() + ", which does not apply to it.",
                        null,
                        operation);
            }
        }
        // The simulator's network loses messages without a fault.
        if (origin == RunOrigin.RUN) checkPersistence();
    }

    private static boolean reportsCorruption(Operation operation) {
        String words = String.valueOf(operation.errorInWords()).replace(OF_SHARED_MEMORY, "");
        return !operation.f().equals(F.TEST_COMMANDS) && CORRUPT.matcher(words).find();
    }

    /** Damage can spread to other nodes, and can stay unnoticed for any time. */
    private boolean mayBeDamaged(Operation operation) {
        return faultsBefore(operation)
                .anyMatch(fault -> isExcluded(fault)
                        || fault.mayHave(FaultTrait.DAMAGES_FILES, FaultTrait.FAILS_DISK, FaultTrait.RUNS_COMMAND)
                        || (!guarantees.durable() && fault.mayHave(FaultTrait.LOSES_UNSYNCED_DATA)));
    }

    /** Follows each kind of request at each node. Any other outcome, and any disturbance, ends a series. */
    private void checkPersistence() {
        Calm calm = Calm.of(history);
        Duration recovery = guarantees.settle().compareTo(RECOVERY_MIN) > 0 ? guarantees.settle() : RECOVERY_MIN;
        Map<String, List<Operation>> series = new HashMap<>();
        Map<String, Long> lastWrites = new HashMap<>();
        for (Operation operation : history.operations()) {
            if (operation.didChange()) lastWrites.put(String.valueOf(operation.answeredBy()), operation.index());
            String kind = operation.f() + " at " + operation.node();
            if (!saysNotNow(operation) || !calm.surrounds(operation, recovery)) {
                series.remove(kind);
                continue;
            }
            List<Operation> refusals = series.computeIfAbsent(kind, absent -> new ArrayList<>());
            refusals.removeIf(earlier -> earlier.invokedNanos() < calm.sinceNanos(operation.completedNanos()));
            // A node that acknowledges no writes is a replica, or has an outage, which other checks judge.
            if (refusals.isEmpty()
                    || operation.action() instanceof Administration
                    || refusals.get(refusals.size() - 1).index()
                            < lastWrites.getOrDefault(String.valueOf(operation.node()), -1L)) {
                refusals.add(operation);
            }
            Operation last = refusals.get(refusals.size() - 1);
            long nanos = last.invokedNanos() - refusals.get(0).completedNanos();
            if (refusals.size() >= REFUSALS_MIN && nanos >= PERSISTENCE_MIN.toNanos()) {
                if (!hasLastingCause(last)) {
                    ruling.anomaly(
                            PERSISTENT,
                            "Every " + kind + " was refused for " + nanos / 1_000_000_000 + " s ("
                                    + last.errorInWords() + "), with no fault, restart or election then or in the "
                                    + recovery.toSeconds() + " s before.",
                            null,
                            refusals.get(0),
                            last);
                }
                refusals.clear();
            }
        }
    }

    private boolean saysNotNow(Operation operation) {
        String error = String.valueOf(operation.error());
        Action request = operation.action();
        if (ofApi.saysNotNow(operation)) return true;
        return UNAVAILABLE.contains(error)
                && (request instanceof Action.Read
                        || request instanceof Action.Write
                        || request instanceof Action.Range
                        || request instanceof LeaseAction.Grant);
    }

    private boolean hasLastingCause(Operation refused) {
        return faultsBefore(refused).anyMatch(fault -> isExcluded(fault) || fault.leftDamage())
                || events.exits().stream().anyMatch(exit -> exit.nanos() < refused.completedNanos() && staysDown(exit))
                || ofApi.hasLastingCause(refused);
    }

    private boolean staysDown(NodeExit exit) {
        return exit.isUnexpected()
                && events.header().nodes().contains(exit.node())
                && history.operations().stream()
                        .noneMatch(later -> later.ok()
                                && later.index() > exit.index()
                                && exit.node().equals(later.answeredBy()));
    }

    private Stream<RecordedFault> faultsBefore(Operation operation) {
        return events.faults().stream().filter(fault -> fault.injectedNanos() <= operation.completedNanos());
    }

    private boolean isExcluded(RecordedFault fault) {
        return !fault.kinds().stream().allMatch(guarantees::covers);
    }
}
