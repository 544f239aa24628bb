package io.minos.scenarios.run.steady;

import io.minos.nemesis.fault.FaultSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the members' responses whether a fault may be injected, and whether a member is down that Minos did not
 * hit. It sends nothing and has no thread, so tests run it in virtual time. Thread-safe.
 *
 * <p>The two decisions have opposite burdens of proof. A fault is admitted only when every member outside Minos's
 * faults has just served. A member is down only when it has failed for a while, and Minos's faults do not explain
 * that: its own status request fails, or it fails reads while a peer serves.
 */
public final class SteadyState implements FaultGate {
    /** How long a fault waits for a member that Minos did not hit. */
    static final Duration STEADY_WITHIN = Duration.ofSeconds(15);
    /** A response that is older than this does not show that a member serves now. */
    static final Duration RECENT = Duration.ofMillis(400);

    private static final Duration DOWN_AFTER = Duration.ofMillis(1_500);
    /** After an election or a failover, the members do not all resume at the same time. */
    private static final Duration REJOINS_WITHIN = Duration.ofSeconds(5);
    /** A fault that has not been asked for in this time has lost its turn, and the next one needs newer responses. */
    private static final Duration TURN_LASTS = Duration.ofSeconds(3);

    private static final Duration BRIEF_WAIT = Duration.ofMillis(500);
    private static final long NEVER = MemberHealth.NEVER;

    /** What the history is to record. */
    sealed interface Finding {
        /** @param seenNanos when the member was last seen to serve */
        record Down(String node, long seenNanos) implements Finding {}

        record Up(String node) implements Finding {}

        /** A fault of this kind has waited for so long, until the steady state was back or it was given up. */
        record Waited(String kind, long nanos, boolean isReached) implements Finding {}
    }

    private record Wait(FaultSpec fault, long sinceNanos) {}

    private final Map<String, MemberHealth> members = new LinkedHashMap<>();
    private final boolean isAttached;
    private final Duration recoveryBound;
    private final LongSupplier nanos;
    private final long startNanos;
    /** The targets of the faults in force, by the faults' ids. */
    private final Map<String, List<String>> inForce = new HashMap<>();

    private final List<Finding> findings = new ArrayList<>();
    private boolean hasInjected;
    private boolean writesFail;
    /** Whether the writes have failed ever since a time at which Minos's faults explained that. */
    private boolean writesShareOutage;

    private long dueNanos = NEVER;
    private long askedNanos = NEVER;
    private @Nullable Wait waiting;
    private long waitedNanos;
    private volatile @Nullable String abortReason;

    /**
     * Every member has served at the end of the setup, which is now.
     *
     * @param backends those of the nodes that have no clients
     */
    SteadyState(
            List<String> nodes, List<String> backends, boolean isAttached, Duration recoveryBound, LongSupplier nanos) {
        nodes.forEach(node -> members.put(node, new MemberHealth(node, !backends.contains(node))));
        this.isAttached = isAttached;
        this.recoveryBound = recoveryBound;
        this.nanos = nanos;
        startNanos = nanos.getAsLong();
    }

    private MemberHealth member(String node) {
        return Optional.ofNullable(members.get(node)).orElseThrow();
    }

    private Stream<MemberHealth> known(List<String> nodes) {
        return members.values().stream().filter(member -> nodes.contains(member.name));
    }

    /** Notes that a fault begins to be injected. */
    synchronized void injected(String id, List<String> targets) {
        inForce.put(id, targets);
        known(targets).forEach(member -> member.faults++);
        hasInjected = true;
        askedNanos = NEVER;
    }

    synchronized void healed(String id) {
        known(Optional.ofNullable(inForce.remove(id)).orElse(List.of())).forEach(member -> {
            member.faults--;
            member.healedNanos = nanos.getAsLong();
            member.clearFailures();
        });
    }

    /** Notes that a request through this member, which needed the cluster, succeeded at that time. */
    synchronized void served(String node, long atNanos) {
        MemberHealth member = member(node);
        if (atNanos <= member.servedNanos) return;
        member.servedNanos = atNanos;
        member.sharesOutage = false;
        member.reads.clear();
    }

    synchronized void readFailed(String node, long sentNanos) {
        MemberHealth member = member(node);
        if (member.servedNanos > sentNanos) return;
        long now = nanos.getAsLong();
        member.failedNanos = now;
        long since = Math.min(sentNanos, now - RECENT.toNanos());
        // A node that uses a backend under a fault fails, while a node that uses another backend serves.
        boolean isBackendHit = members.values().stream().anyMatch(other -> !other.hasClients && other.isHit());
        if (hasInjected && (isBackendHit || !hasPeer(member, peer -> peer.servedNanos >= since))) {
            member.sharesOutage = true;
            member.reads.clear();
        } else {
            member.reads.add(sentNanos, now);
        }
    }

    /** Notes that the member has just answered a status request. */
    synchronized void answered(String node) {
        MemberHealth member = member(node);
        member.answeredNanos = nanos.getAsLong();
        member.ownStatus.clear();
        member.relayedStatus.clear();
    }

    /** @param isOwnFailure false if the request may have timed out because the member waited for its peers */
    synchronized void statusFailed(String node, long sentNanos, boolean isOwnFailure) {
        MemberHealth member = member(node);
        member.failedNanos = nanos.getAsLong();
        if (isOwnFailure || !hasInjected) {
            member.ownStatus.add(sentNanos, member.failedNanos);
        } else if (hasPeer(member, peer -> peer.answeredNanos >= sentNanos)) {
            member.relayedStatus.add(sentNanos, member.failedNanos);
        } else {
            member.relayedStatus.clear();
        }
    }

    /** Notes whether the clients' writes are in an outage, which a read does not show. */
    synchronized void writesFail(boolean fail) {
        writesFail = fail;
        writesShareOutage =
                fail && (writesShareOutage || members.values().stream().anyMatch(MemberHealth::isHit));
    }

    private boolean hasPeer(MemberHealth member, Predicate<MemberHealth> test) {
        return members.values().stream()
                .anyMatch(peer -> peer != member && peer.hasClients && !peer.isHit() && test.test(peer));
    }

    @Override
    public synchronized boolean admits(FaultSpec spec) {
        long now = nanos.getAsLong();
        if (askedNanos < now - TURN_LASTS.toNanos()) dueNanos = now;
        askedNanos = now;
        long recent = now - RECENT.toNanos();
        // A fault that reacts to something would miss its moment if it waited for new responses.
        return ask(spec, spec.isOfStorm() || isTriggered(spec) ? recent : Math.max(dueNanos, recent));
    }

    private static boolean isTriggered(FaultSpec spec) {
        return spec.trigger().moment().isPresent() && !spec.trigger().awaitsRecovery();
    }

    @Override
    public synchronized void lacksTarget(FaultSpec spec) {
        if (inForce.isEmpty()) ask(spec, nanos.getAsLong() - RECENT.toNanos());
    }

    private boolean ask(FaultSpec spec, long sinceNanos) {
        if (abortReason != null) return false;
        if (isSteadyFor(spec, sinceNanos)) {
            endWait();
            return true;
        }
        if (waiting == null) waiting = new Wait(spec, nanos.getAsLong());
        return false;
    }

    private void endWait() {
        long waited = waiting == null ? 0 : nanos.getAsLong() - waiting.sinceNanos();
        if (waiting != null && waited > BRIEF_WAIT.toNanos()) {
            findings.add(new Finding.Waited(waiting.fault().kind().text(), waited, true));
            // A storm always goes at the pace at which its store recovers.
            if (!waiting.fault().isOfStorm()) waitedNanos += waited;
        }
        waiting = null;
    }

    /** A trigger may aim at a member's recovery from an earlier fault, and then takes no further member away. */
    private boolean isSteadyFor(FaultSpec spec, long sinceNanos) {
        List<String> aimedAt = isTriggered(spec) ? spec.target().named().toList() : List.of();
        boolean writesAllow = !writesFail || mayOwnOutage() || known(aimedAt).anyMatch(MemberHealth::isRecovering);
        return writesAllow
                && unseenSince(sinceNanos).stream()
                        .allMatch(member -> member.isRecovering() && aimedAt.contains(member.name));
    }

    /** Returns the members outside Minos's faults that keep the steady state from being shown. */
    private List<MemberHealth> unseenSince(long sinceNanos) {
        boolean needsOnlyLife = isOwnOutage();
        return members.values().stream()
                .filter(member -> member.faults == 0)
                .filter(member -> member.isDown
                        || member.isRecovering()
                        || (needsOnlyLife
                                ? member.answeredNanos < sinceNanos
                                : member.seenNanos() < sinceNanos || member.seenNanos() < member.failedNanos))
                .toList();
    }

    /**
     * Returns whether the faults in force keep every other member from serving, so that a scenario with overlapping
     * faults could never show more than the members' life.
     */
    private boolean isOwnOutage() {
        return mayOwnOutage()
                && members.values().stream()
                        .filter(member -> member.faults == 0 && member.hasClients)
                        .allMatch(member -> member.sharesOutage);
    }

    /**
     * Returns whether the faults in force would explain an outage of the whole cluster. On an existing cluster somebody
     * else may have a part in it, so they do only if they have left no majority.
     */
    private boolean mayOwnOutage() {
        long hit = members.values().stream().filter(member -> member.faults > 0).count();
        return hit > 0 && (!isAttached || 2 * hit >= members.size());
    }

    /** Draws the conclusions from what was observed, and returns the new ones. To be called many times a second. */
    synchronized List<Finding> review() {
        for (MemberHealth member : members.values()) {
            if (member.isDown ? member.seenNanos() > member.failedNanos : hasFailed(member)) {
                member.isDown = !member.isDown;
                findings.add(
                        member.isDown
                                ? new Finding.Down(member.name, lastSeenNanos(member))
                                : new Finding.Up(member.name));
            }
        }
        List<MemberHealth> down =
                members.values().stream().filter(member -> member.isDown).toList();
        if (abortReason == null && !down.isEmpty() && !inForce.isEmpty()) {
            abortReason = names(down) + " went down during a fault that did not target "
                    + (down.size() == 1 ? "it" : "them") + ", so Minos healed its faults at once";
        }
        if (waiting != null && abortReason == null) review(waiting);
        List<Finding> news = List.copyOf(findings);
        findings.clear();
        return news;
    }

    private boolean hasFailed(MemberHealth member) {
        if (member.isHit()) return false;
        if (member.ownStatus.haveLasted(DOWN_AFTER)) return true;
        if (!member.sharesOutage) {
            return member.reads.haveLasted(DOWN_AFTER) || member.relayedStatus.haveLasted(REJOINS_WITHIN);
        }
        // After the heal, a member that is slow to come back from Minos's outage counts against the store.
        return !inForce.isEmpty()
                && (member.reads.haveLasted(REJOINS_WITHIN) || member.relayedStatus.haveLasted(REJOINS_WITHIN));
    }

    /** A member that shares an outage of Minos's making was well for as long as it answered status requests. */
    private long lastSeenNanos(MemberHealth member) {
        boolean lostLife = member.sharesOutage && member.ownStatus.haveLasted(DOWN_AFTER);
        return Math.max(startNanos, lostLife ? member.answeredNanos : member.seenNanos());
    }

    private void review(Wait wait) {
        long now = nanos.getAsLong();
        long sinceNanos = Math.max(wait.sinceNanos(), now - RECENT.toNanos());
        if (isSteadyFor(wait.fault(), sinceNanos)) {
            endWait();
            return;
        }
        List<MemberHealth> unseen = unseenSince(sinceNanos);
        boolean recovers = unseen.stream().noneMatch(member -> member.isDown)
                && (writesShareOutage || unseen.stream().anyMatch(MemberHealth::isRecovering));
        Duration bound = recovers ? recoveryBound : STEADY_WITHIN;
        if (now - wait.sinceNanos() >= bound.toNanos()) {
            findings.add(new Finding.Waited(wait.fault().kind().text(), now - wait.sinceNanos(), false));
            abortReason = "a fault waited " + bound.toSeconds() + " s for the steady state and was not injected: "
                    + (unseen.isEmpty() ? "the clients' writes were failing" : whyUnseen(unseen, now));
        }
    }

    private String whyUnseen(List<MemberHealth> unseen, long nowNanos) {
        List<MemberHealth> down =
                unseen.stream().filter(member -> member.isDown).toList();
        return (down.isEmpty() ? unseen : down)
                .stream()
                        .map(member -> String.format(
                                Locale.ROOT,
                                "%s had not served for %.1f s",
                                member.name,
                                (nowNanos - lastSeenNanos(member)) / 1e9))
                        .collect(Collectors.joining(", "));
    }

    private static String names(List<MemberHealth> some) {
        return some.stream().map(member -> member.name).collect(Collectors.joining(", "));
    }

    /** Returns whether the member is under a fault, so that a probe of it would show nothing. */
    synchronized boolean isUnderFault(String node) {
        return member(node).faults > 0;
    }

    /** Forgets the fault that waits, because the load has ended. */
    synchronized void cancelWait() {
        waiting = null;
    }

    @Override
    public synchronized boolean holdsBack() {
        return waiting != null && abortReason == null;
    }

    @Override
    public synchronized long waitedNanos() {
        return waitedNanos;
    }

    @Override
    public Optional<String> abortReason() {
        return Optional.ofNullable(abortReason);
    }
}
