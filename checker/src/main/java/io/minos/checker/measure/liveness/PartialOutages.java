package io.minos.checker.measure.liveness;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Calm;
import io.minos.checker.check.facts.ServiceErrors;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.check.profile.StoreTimes;
import io.minos.checker.history.Effects;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds a node that keeps failing one kind of request while it promptly serves others that need a quorum too. Those
 * others show that the node is back in the cluster and that the machine is fast enough, so seconds suffice as proof.
 */
final class PartialOutages {

    private static final AnomalyKind PARTIAL_OUTAGE = new AnomalyKind(
            "partial-outage",
            "Partial outage",
            "a node fails one kind of request while it serves others",
            "A node that is back in the cluster serves every kind of request.");
    private static final Duration LENGTH_MIN = Duration.ofSeconds(3);
    private static final int FAILURES_MIN = 5;
    /** The other requests must have succeeded in each of so many parts of the outage. */
    private static final int PARTS = 3;
    /** A timeout says something only if it is so many times as long as comparable requests took. */
    private static final int TIMES_AS_LONG = 4;

    /** The requests of one name, or all reads, or all writes. */
    private record RequestKind(String name, Predicate<Operation> includes) {}

    private final History history;
    private final Calm calm;
    private final long lengthNanosMin;
    private final List<Operation> requests;

    PartialOutages(History history) {
        this.history = history;
        calm = Calm.of(history);
        StoreTimes time = StoreProfile.of(history).time();
        Duration election = time.electionTimeout().orElse(Duration.ZERO);
        lengthNanosMin =
                time.catchUp().map(Duration::toNanos).orElse(Math.max(LENGTH_MIN.toNanos(), 3 * election.toNanos()));
        // A compaction takes as long as there is to compact.
        requests = history.operations().stream()
                .filter(one -> one.node() != null
                        && !one.redirected()
                        && one.ofLoad()
                        && one.effects().subject() != Effects.Subject.REVISIONS)
                .toList();
    }

    /** Reports at most one outage of each of these nodes. */
    void check(Collection<String> nodes, Ruling ruling) {
        Guarantees guarantees = Guarantees.of(history);
        // With weaker guarantees, a success does not show that a node has caught up.
        if (!guarantees.hasLinearizableReads() || guarantees.replicas().isPresent()) return;
        if (RunHeader.hasClientRouting(history)) return; // The successes may be those of another node or shard.
        for (String node : nodes) {
            List<Operation> own =
                    requests.stream().filter(one -> node.equals(one.node())).toList();
            kinds(own)
                    .flatMap(
                            kind -> streaks(own.stream().filter(kind.includes()).toList()).stream()
                                    .flatMap(streak -> judge(node, kind, streak, own).stream()))
                    .findFirst()
                    .ifPresent(ruling::anomaly);
        }
    }

    private static Stream<RequestKind> kinds(List<Operation> own) {
        return Stream.concat(
                Stream.of(
                        new RequestKind("reads", PartialOutages::isRead),
                        new RequestKind("writes", one -> one.effects().isWrite())),
                own.stream()
                        .filter(ServiceErrors::isOutage)
                        .map(PartialOutages::name)
                        .distinct()
                        .map(name -> new RequestKind(
                                name + " requests", one -> name(one).equals(name))));
    }

    private static String name(Operation request) {
        return request.action().serializable() ? "serializable " + request.f() : request.f();
    }

    private static boolean isRead(Operation request) {
        return request.action().readOnly()
                && request.effects().reads()
                && !request.action().serializable();
    }

    /** Returns the runs of failures that no response, fault, restart or election interrupts. */
    private List<List<Operation>> streaks(List<Operation> ofKind) {
        List<List<Operation>> streaks = new ArrayList<>();
        long period = Long.MAX_VALUE;
        for (Operation request : ofKind) {
            long since = ServiceErrors.isOutage(request) ? calm.sinceNanos(request.completedNanos()) : Long.MAX_VALUE;
            if (since > request.invokedNanos()) {
                period = Long.MAX_VALUE;
                continue;
            }
            if (since != period) streaks.add(new ArrayList<>());
            streaks.get(streaks.size() - 1).add(request);
            period = since;
        }
        streaks.removeIf(streak -> streak.size() < FAILURES_MIN);
        return streaks;
    }

    private Optional<Anomaly> judge(String node, RequestKind kind, List<Operation> streak, List<Operation> own) {
        Operation last = streak.get(streak.size() - 1);
        List<Operation> served = successes(own, streak.get(0).invokedNanos(), last.completedNanos())
                .filter(one -> one.didChange() || (isRead(one) && one.effects().isOfKeys()))
                .toList();
        if (served.isEmpty()) return Optional.empty();
        long from = served.get(0).completedNanos();
        long length = last.invokedNanos() - from;
        List<Operation> failed =
                streak.stream().filter(one -> one.invokedNanos() >= from).toList();
        if (length < Math.max(1, lengthNanosMin)
                || failed.size() < FAILURES_MIN
                || !isSpread(served, from, length)
                || !isSpread(failed, from, length)) {
            return Optional.empty();
        }
        List<Operation> elsewhere = successes(requests, from, last.completedNanos())
                .filter(kind.includes())
                .filter(one -> !node.equals(one.node()))
                .toList();
        List<Operation> usual =
                own.stream().filter(Operation::ok).filter(kind.includes()).toList();
        if (usual.isEmpty() || !shouldHaveSucceeded(failed, served, elsewhere, usual)) return Optional.empty();
        List<Operation> shown = List.of(failed.get(0), served.get(served.size() / 2), last);
        return Optional.of(new Anomaly(
                        PARTIAL_OUTAGE,
                        String.format(
                                Locale.ROOT,
                                "With no fault in force, %s failed %d %s in a row over %.1f s, while it served %d other requests that"
                                        + " need a quorum, and the other nodes served %d %s (last error: %s).",
                                node,
                                failed.size(),
                                kind.name(),
                                length / 1e9,
                                served.size(),
                                elsewhere.size(),
                                kind.name(),
                                last.errorInWords()),
                        null,
                        shown.stream().map(Operation::index).sorted().toList(),
                        shown.stream().map(one -> one.describe() + ".").toList())
                .at(List.of(node)));
    }

    private static boolean shouldHaveSucceeded(
            List<Operation> failed, List<Operation> served, List<Operation> elsewhere, List<Operation> usual) {
        // A follower may refuse what only the leader serves.
        if (!failed.stream().allMatch(ServiceErrors::isTimeout)
                && elsewhere.stream().map(Operation::node).distinct().count() < 2) {
            return false;
        }
        // Writes and transactions may wait at every node for the locks of a client that is gone.
        if (elsewhere.size() < FAILURES_MIN
                && !failed.stream()
                        .allMatch(one -> one.effects().subject() == Effects.Subject.LEASE
                                || (isRead(one) && one.effects().isOfKeys()))) {
            return false;
        }
        List<Operation> timeouts =
                failed.stream().filter(ServiceErrors::isTimeout).toList();
        return timeouts.isEmpty()
                || Stream.of(served, elsewhere, usual)
                        .allMatch(others -> TIMES_AS_LONG * medianNanos(others) <= medianNanos(timeouts));
    }

    private static Stream<Operation> successes(List<Operation> all, long from, long to) {
        return all.subList(Sorted.firstNotBelow(from, all, Operation::invokedNanos), all.size()).stream()
                .takeWhile(one -> one.invokedNanos() <= to)
                .filter(one -> one.ok() && one.completedNanos() <= to);
    }

    private static boolean isSpread(List<Operation> some, long from, long length) {
        return some.stream()
                        .mapToLong(one -> Math.max(0, one.invokedNanos() - from) * PARTS / length)
                        .map(part -> Math.min(part, PARTS - 1))
                        .distinct()
                        .count()
                == PARTS;
    }

    private static long medianNanos(List<Operation> some) {
        return some.stream()
                .mapToLong(one -> one.completedNanos() - one.invokedNanos())
                .sorted()
                .skip(some.size() / 2)
                .findFirst()
                .orElse(0);
    }
}
