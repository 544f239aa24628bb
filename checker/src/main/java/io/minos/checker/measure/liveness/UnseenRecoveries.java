package io.minos.checker.measure.liveness;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.ServiceErrors;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.measure.liveness.FaultFreePeriods.Period;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Judges every period without a fault, and not only the end of the run. An outage that exceeds the bound is a violation
 * even if it ends later, provided that the machine had processor time to spare. A long outage that the next fault or
 * the end of the history cuts short is a possible hang.
 */
final class UnseenRecoveries {

    private static final AnomalyKind LATE_RECOVERY = new AnomalyKind(
            "late-recovery",
            "Late recovery",
            "an outage outlasts its fault by too long",
            "Once every fault is healed, every node serves again within the store's time to recover.");

    /** Elections and restarts are over by then, also on a busy machine. */
    private static final Duration SUSPECT_AFTER = Duration.ofSeconds(15);
    /** Requests that are further apart than this do not show that the outage went on between them. */
    private static final Duration GAP_MAX = Duration.ofSeconds(20);

    private static final int FAILURES_MIN = 3;
    private static final String AWAITS_RECOVERY = "recovered";

    /** Failed requests without a response between them. */
    private record Streak(Operation first, Operation last, boolean ended) {
        Duration length() {
            return Duration.ofNanos(last.invokedNanos() - first.invokedNanos());
        }
    }

    private final History history;
    private final Ruling ruling;
    private boolean hasReported;

    UnseenRecoveries(History history, Ruling ruling) {
        this.history = history;
        this.ruling = ruling;
    }

    /** Reports at most one outage of each period, since an outage of the cluster is one of its nodes too. */
    void check() {
        for (Period period : FaultFreePeriods.of(history)) {
            if (period.toNanos() - period.fromNanos()
                    < Math.min(
                            SUSPECT_AFTER.toNanos(),
                            RecoveryCheck.bound(history).toNanos())) continue;
            List<Operation> requests = history.operations().stream()
                    .filter(one -> period.includes(one.invokedNanos()) && RecoveryCheck.needsQuorum(one))
                    .toList();
            hasReported = false;
            List<String> nodes = EventIndex.of(history).header().nodes();
            List<Operation> writes =
                    requests.stream().filter(one -> !one.action().readOnly()).toList();
            for (Streak streak : streaks(writes, period)) {
                if (askedEveryNode(streak, writes, nodes)) {
                    judge("the cluster accepted no write", nodes, streak, period);
                }
            }
            for (String node : nodes) {
                streaks(requests.stream().filter(one -> node.equals(one.node())).toList(), period)
                        .forEach(streak -> judge(node + " answered no request", List.of(node), streak, period));
            }
            abandonedWaitsNanos().filter(period::includes).forEach(nanos -> judgeWait(nanos, requests, period));
        }
    }

    /** Minos probes only the nodes that are still down. */
    private static boolean askedEveryNode(Streak streak, List<Operation> writes, List<String> nodes) {
        long lateNanos = streak.last().invokedNanos() - SUSPECT_AFTER.toNanos();
        return writes.stream()
                .filter(one -> one.index() >= streak.first().index()
                        && one.invokedNanos() >= lateNanos
                        && one.index() <= streak.last().index())
                .map(Operation::node)
                .distinct()
                .toList()
                .containsAll(nodes);
    }

    private static List<Streak> streaks(List<Operation> requests, Period period) {
        List<Streak> streaks = new ArrayList<>();
        List<Operation> failures = new ArrayList<>();
        for (Operation request : requests) {
            if (!request.ok() && request.error() == null) continue; // The history ends before its outcome.
            boolean failed = ServiceErrors.isOutage(request) || (!request.ok() && RecoveryCheck.isProbe(request));
            if (!failed && !request.ok()) continue;
            boolean follows = failures.isEmpty()
                    || request.invokedNanos()
                                    - failures.get(failures.size() - 1).completedNanos()
                            <= GAP_MAX.toNanos();
            if (!failed || !follows) close(failures, true, streaks);
            if (failed) failures.add(request);
        }
        close(
                failures,
                !failures.isEmpty()
                        && period.toNanos() - failures.get(failures.size() - 1).completedNanos() > GAP_MAX.toNanos(),
                streaks);
        return streaks;
    }

    private static void close(List<Operation> failures, boolean ended, List<Streak> streaks) {
        if (failures.size() >= FAILURES_MIN) {
            streaks.add(new Streak(failures.get(0), failures.get(failures.size() - 1), ended));
        }
        failures.clear();
    }

    private void judge(String what, List<String> nodes, Streak streak, Period period) {
        boolean exceedsBound = streak.length().compareTo(RecoveryCheck.bound(history)) >= 0;
        if (hasReported || !(exceedsBound || (!streak.ended() && streak.length().compareTo(SUSPECT_AFTER) >= 0))) {
            return;
        }
        hasReported = true;
        long from = streak.first().invokedNanos();
        Starvation starvation = Starvation.of(history, from, streak.last().invokedNanos());
        String outage = String.format(
                Locale.ROOT,
                "%s for %d s from %.1f s on, with no fault in force (last error: %s)",
                what,
                streak.length().toSeconds(),
                from / 1e9,
                streak.last().errorInWords());
        if (exceedsBound && starvation.isRuledOut()) {
            ruling.anomaly(new Anomaly(
                            LATE_RECOVERY,
                            "The recovery came too late: " + outage + ".",
                            null,
                            List.of(streak.first().index(), streak.last().index()),
                            List.of(
                                    streak.first().describe() + ".",
                                    streak.last().describe() + "."))
                    .at(nodes));
        } else {
            ruling.suspect(outage
                    + (exceedsBound
                            ? ""
                            : period.isLast() ? ", until the history ends" : ", until the next fault or exit")
                    + starvation.clause());
        }
    }

    /** Returns when Minos stopped waiting for a recovery, and so dropped the rest of its plan. */
    private LongStream abandonedWaitsNanos() {
        return Stream.of(
                        PlayedRound.ofStorm(history).stream()
                                .filter(one -> !one.recovered())
                                .mapToLong(PlayedRound::endedNanos),
                        PlayedEpisode.of(history).stream()
                                .filter(one -> !one.recovered())
                                .mapToLong(PlayedEpisode::endedNanos),
                        EventIndex.of(history).neverInjected().stream()
                                .filter(fault -> AWAITS_RECOVERY.equals(fault.when()))
                                .mapToLong(fault -> fault.injectedNanos()))
                .flatMapToLong(times -> times);
    }

    /** The nodes may also have failed in turns, so that none of them has a long outage. */
    private void judgeWait(long nanos, List<Operation> requests, Period period) {
        long from = nanos - SUSPECT_AFTER.toNanos();
        if (hasReported
                || from < period.fromNanos()
                || requests.stream()
                        .noneMatch(one -> !one.ok()
                                && RecoveryCheck.isProbe(one)
                                && one.invokedNanos() >= from
                                && one.invokedNanos() <= nanos)) {
            return;
        }
        hasReported = true;
        ruling.suspect(String.format(
                        Locale.ROOT,
                        "the nodes did not all serve in the %d s after %.1f s, with no fault in"
                                + " force, so Minos dropped the rest of its plan",
                        (nanos - period.fromNanos()) / 1_000_000_000,
                        period.fromNanos() / 1e9)
                + Starvation.of(history, period.fromNanos(), nanos).clause());
    }
}
