package io.minos.checker.rule.etcd.api;

import io.minos.checker.check.OmittedFields;
import io.minos.checker.check.facts.RevisionOwners;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.etcd.Answer;
import io.minos.checker.model.etcd.Difference;
import io.minos.checker.model.etcd.KeySpace;
import io.minos.checker.model.etcd.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replays the calls of one key space against the model of etcd, in the order of their revisions. A write takes place at
 * the revision that it made. Every other response, and every range at a revision of the past, is a claim about the state
 * at one revision. A refusal has no revision, and needs a cause in some state between its request and its response.
 * After a violation the replay resumes at the next read of all keys, so one violation hides no later one.
 */
final class KeySpaceReplay {
    /** Beyond so many revisions in a row without a call, the rest are skipped. */
    private static final int GAP_MAX = 100_000;
    private static final String NO_SPACE = "no-space";
    /** A write that timed out can take effect at any later time, but it nearly always does so soon or never. */
    private static final Comparator<ModelledCall> NEWEST_FIRST = Comparator.comparingLong(call -> -call.operation().index());

    /** A response, or a part of one, that the model must give at a revision. */
    private record Claim(ModelledCall call, Request request, Answer response) {}

    /** A refusal, and the revisions at which it can have been decided. */
    private record Refusal(ModelledCall call, long from, long to) {}

    private final History history;
    private final CallOutcomes outcomes;
    private final CallLeases leases;
    private final OmittedFields omitted;
    private final PossibleStates states;
    private final NavigableMap<Long, List<Claim>> claims = new TreeMap<>();
    private final NavigableMap<Long, List<Claim>> writes = new TreeMap<>();
    /** The acknowledged revocations by the revision in their header, which they may have made. */
    private final Map<Long, List<ModelledCall>> revocations = new HashMap<>();
    private final List<ModelledCall> indeterminate = new ArrayList<>();
    /** The last revision that an indeterminate write can have made, if there is one, by the write's index. */
    private final Map<Long, Long> lastChances = new HashMap<>();
    private final PriorityQueue<Refusal> futureRefusals = new PriorityQueue<>(Comparator.comparingLong(Refusal::from));
    private final List<Refusal> openRefusals = new ArrayList<>();
    /** The indexes of the refusals that a dropped state may have explained. A later revision can still explain them. */
    private final Set<Long> doubtful = new HashSet<>();
    private final ReplayResult result = new ReplayResult();

    KeySpaceReplay(History history, List<ModelledCall> calls, CallLeases leases, KeySightings sightings, PossibleStates.Effort effort) {
        this.history = history;
        this.leases = leases;
        outcomes = new CallOutcomes(history, leases);
        omitted = OmittedFields.of(history);
        states = new PossibleStates(effort, sightings);
        indeterminate.addAll(leases.expiries());
        calls.forEach(this::file);
    }

    private void file(ModelledCall call) {
        Operation operation = call.operation();
        if (CallOutcomes.isRefusal(operation)) {
            fileRefusal(call);
        } else if (outcomes.isInvalid(call.request()) || call.request() instanceof Request.LeaseGrant) {
            return;
        } else if (operation.indefinite() && call.call().mayMakeRevision()) {
            indeterminate.add(call);
            if (NO_SPACE.equals(operation.error())) {
                // It is open whether etcd applied the write, but it has decided that before it answered.
                int next = Sorted.firstNotBelow(operation.completedNanos() + 1, history.operations(), Operation::invokedNanos);
                lastChances.put(operation.index(), next == history.operations().size()
                        ? Long.MAX_VALUE : Told.of(history).oldestAfter(history.operations().get(next).index()));
            }
        } else if (call.response() != null) {
            fileResponse(call, call.response());
        }
    }

    private void fileRefusal(ModelledCall call) {
        Operation operation = call.operation();
        if (!call.call().serializable() && call.request() instanceof Request.Txn || call.request() instanceof Request.Put) {
            Told told = Told.of(history);
            futureRefusals.add(new Refusal(call, told.newestBefore(operation.index()), told.oldestAfter(operation.completed())));
        } else if (!outcomes.explainsRefusal(call, call.request().leaves(), KeySpace.EMPTY)) {
            result.wrongRefusal(call, null);
        }
    }

    private void fileResponse(ModelledCall call, Answer response) {
        long revision = call.operation().revision();
        if (call.request() instanceof Request.LeaseRevoke) {
            revocations.computeIfAbsent(revision, absent -> new ArrayList<>()).add(call);
        }
        (call.call().madeRevision() ? writes : claims).computeIfAbsent(revision, absent -> new ArrayList<>())
                .add(new Claim(call, call.request(), response));
        for (ModelledCall.Part part : call.performed()) {
            if (part.request() instanceof Request.Range range && part.response() instanceof Answer.Range shown
                    && range.revision() > 0 && range.revision() <= call.revisionBefore()) {
                Request now = new Request.Range(range.range(), 0, range.limit(), range.order(), range.target(),
                        range.keysOnly(), range.countOnly(), range.bounds());
                claims.computeIfAbsent(range.revision(), absent -> new ArrayList<>())
                        .add(new Claim(call, now, new Answer.Range(range.revision(), shown.kvs(), shown.more(), shown.count())));
            }
        }
    }

    ReplayResult run(Budget budget) {
        NavigableSet<Long> stops = new TreeSet<>(claims.keySet());
        stops.addAll(writes.keySet());
        long reached = 1;
        for (long stop : stops) {
            for (long revision = reached + 1; revision <= stop; revision++) {
                if (revision - reached > GAP_MAX && revision < stop) {
                    states.skip();
                    revision = stop;
                }
                if (!budget.lasts()) {
                    result.outOfTime();
                    return result;
                }
                pass(revision);
            }
            reached = Math.max(reached, stop);
            claims.getOrDefault(stop, List.of()).forEach(claim -> verify(claim, stop));
        }
        explainRefusals(reached);
        openRefusals.stream().map(Refusal::call).filter(call -> doubtful.contains(call.operation().index()))
                .forEach(call -> result.notJudged(call, true));
        result.reached(reached);
        return result;
    }

    /** Takes the states from the revision before this one to this one. */
    private void pass(long revision) {
        explainRefusals(revision - 1);
        List<KeySpace> before = states.all();
        boolean wasComplete = !states.areIncomplete();
        List<Claim> acknowledged = writes.getOrDefault(revision, List.of());
        RevisionOwners owners = RevisionOwners.of(history);
        if (!acknowledged.isEmpty()) {
            acknowledged.forEach(write -> verify(write, revision - 1));
        } else if (owners.isFree(revision)) {
            indeterminate.removeIf(call -> lastChances.getOrDefault(call.operation().index(), Long.MAX_VALUE) < revision);
            List<ModelledCall> candidates = Stream.concat(revocations.getOrDefault(revision, List.of()).stream(), indeterminate.stream())
                    .filter(call -> owners.inTime(call.operation(), revision)).sorted(NEWEST_FIRST).toList();
            states.branch(revision, candidates, (call, keys) -> effect(call, keys, revision));
        } else {
            return;
        }
        result.passed(revision, wasComplete ? before : List.of(), states.areIncomplete() ? List.of() : states.all());
    }

    private KeySpace effect(ModelledCall call, KeySpace keys, long revision) {
        boolean mayChange = false;
        for (Request part : keys.taken(call.request())) {
            if (part instanceof Request.Put put && leases.endedBefore(put.lease(), revision)) {
                return keys;
            }
            mayChange |= !(part instanceof Request.Range);
        }
        return mayChange ? keys.step(call.request(), revision - 1, null).after() : keys;
    }

    private void verify(Claim claim, long revision) {
        List<KeySpace> before = states.all();
        boolean right = states.advance(keys -> {
            KeySpace.Step step = keys.step(claim.request(), revision, claim.response());
            return omitted.removedFrom(step.answer(), claim.call().call()).equals(claim.response())
                    ? Optional.of(step.after()) : Optional.empty();
        });
        if (before.isEmpty() || !right && states.areIncomplete()) {
            result.notJudged(claim.call(), !before.isEmpty());
        } else if (!right) {
            Answer expected = omitted.removedFrom(before.get(0).step(claim.request(), revision, claim.response()).answer(),
                    claim.call().call());
            result.wrongResponse(claim.call(), revision, Difference.between(expected, claim.response()).orElseThrow(), before,
                    lastWrite(revision));
        }
        if (claim.call().showsEverything() && claim.response() instanceof Answer.Range everything
                && (right || before.isEmpty() || states.areIncomplete())) {
            states.resetTo(KeySpace.of(everything.kvs().stream().map(omitted::existing).toList()));
        }
    }

    private @Nullable ModelledCall lastWrite(long revision) {
        Map.Entry<Long, List<Claim>> last = writes.floorEntry(revision);
        return last == null ? null : last.getValue().get(0).call();
    }

    /** Looks for the causes of the refusals that can have been decided at this revision. */
    private void explainRefusals(long revision) {
        while (!futureRefusals.isEmpty() && futureRefusals.peek().from() <= revision) {
            openRefusals.add(futureRefusals.remove());
        }
        if (openRefusals.isEmpty()) {
            return;
        }
        List<KeySpace> possible = states.all();
        openRefusals.removeIf(refusal -> {
            ModelledCall call = refusal.call();
            if (possible.stream().anyMatch(keys -> outcomes.explainsRefusal(call, keys.taken(call.request()), keys))) {
                return true;
            } else if (states.areLost()) {
                result.notJudged(call, false);
                return true;
            }
            if (states.areIncomplete()) {
                doubtful.add(call.operation().index());
            }
            if (refusal.to() > revision) {
                return false;
            } else if (doubtful.contains(call.operation().index())) {
                result.notJudged(call, true);
            } else {
                result.wrongRefusal(call, possible.get(0));
            }
            return true;
        });
    }
}
