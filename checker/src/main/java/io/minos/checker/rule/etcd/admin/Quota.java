package io.minos.checker.rule.etcd.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Changes;
import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Effects;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.etcd.admin.AlarmTimeline.Standing;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What a full store owes: while NOSPACE stands, every member refuses writes with that error, and answers reads and deletions;
 * once space was made and the alarm disarmed, writes work again. (That nothing acknowledged is lost is durability's.)
 *
 * <p>The alarm certainly stands from an answer that lists it to the next disarming, since it is raised, listed and disarmed by
 * the log. A refusal before that is no mistake: the write that trips the quota is refused first, and raises it.
 */
public final class Quota implements Check {
    private static final String NO_SPACE = AlarmTimeline.NO_SPACE;
    /** For so long after a disarming or a full disk, a member that is cut off or down may still refuse writes. */
    private static final long LAGS_NANOS_MAX = 60_000_000_000L;

    @Override
    public String name() {
        return "quota";
    }

    @Override
    public boolean concerns(History history) {
        return wasFull(history) || history.operations(Administration.Alarms.class).stream().anyMatch(listing -> !AlarmTimeline.shown(listing).isEmpty());
    }

    private static boolean wasFull(History history) {
        return history.operations(Administration.Alarms.class).stream().anyMatch(Quota::lists) || history.operations().stream().anyMatch(operation -> NO_SPACE.equals(operation.error()));
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "While NOSPACE is raised, every member refuses writes with that error and serves reads and deletions; once it is disarmed, writes succeed again.", history);
        AlarmTimeline timeline = new AlarmTimeline(history);
        new AlarmAnswers(history, timeline, ruling).check();
        if (concerns(history) && !wasFull(history)) return ruling.result("no store was full; " + Quantity.of(timeline.listings().size(), "list") + " of other alarms, each with a cause");
        List<Standing> standings = timeline.standings().stream().filter(standing -> AlarmTimeline.isNoSpace(standing.alarm())).toList();
        List<Operation> refused = new ArrayList<>();
        List<Operation> reads = new ArrayList<>();
        List<Operation> deletions = new ArrayList<>();
        for (Operation operation : history.operations()) {
            boolean stands = standings.stream().anyMatch(standing -> standing.covers(operation));
            boolean write = writes(operation);
            boolean refusal = NO_SPACE.equals(operation.error());
            if (write && stands && operation.ok()) accepted(operation, standings, ruling);
            if (write && refusal) refused.add(operation);
            if (write && refusal && !stands) requireAlarm(operation, timeline, ruling);
            if (refusal) needless(operation, ruling);
            if (stands && operation.ok() && isDeletion(operation)) deletions.add(operation);
            else if (stands && operation.ok() && reads(operation)) reads.add(operation);
        }
        ruling.fact("alarmsSeen", standings.size());
        ruling.fact("writesRefused", (long) refused.size());
        ruling.fact("readsMeanwhile", (long) reads.size());
        ruling.fact("deletionsMeanwhile", (long) deletions.size());
        if (standings.isEmpty()) ruling.doubt("no response showed the alarm NOSPACE");
        if (refused.isEmpty()) ruling.doubt("no write was refused for lack of space");
        if (reads.isEmpty()) ruling.doubt("no read was answered while NOSPACE was raised");
        if (deletions.isEmpty()) ruling.doubt("no deletion was answered while NOSPACE was raised");
        List<String> refusing = nodes(refused);
        nodes(reads).stream().filter(node -> !refusing.contains(node)).forEach(node ->
                ruling.doubt(node + " answered while NOSPACE was raised, and was seen to refuse no write"));
        worksAgain(history, ruling);
        return ruling.result(Quantity.of(refused.size(), "write") + " refused by " + String.join(", ", refusing)
                + "; meanwhile " + Quantity.of(reads.size(), "read") + " and "
                + Quantity.of(deletions.size(), "deletion") + " answered, and writes after disarming");
    }

    private static boolean lists(Operation operation) {
        return AlarmTimeline.shown(operation).stream().anyMatch(AlarmTimeline::isNoSpace);
    }

    /** Whether it puts anything: a comparison that fails, a deletion and what only reads need no space. */
    static boolean writes(Operation operation) {
        Action action = operation.action();
        if (action instanceof ApiCall call) return takesSpace(call);
        if (action instanceof ElectionAction.Acquire || action instanceof ElectionAction.Proclaim) return true;
        if (action instanceof LockAction.Try attempt) return attempt.entered(); // A later attempt only reads.
        Effects effects = action.effects();
        return action instanceof LeaseAction.Grant || effects.isOfKeys() && effects.mayChange()
                && effects.writes().stream().anyMatch(write -> write.value() != null);
    }

    /** etcd's quota does not count a put in a nested transaction (quota.go, costTxn), so that is left undecided. */
    private static boolean takesSpace(ApiCall call) {
        JsonNode response = call.response();
        Stream<JsonNode> lists = response == null ? Stream.of(call.request().path("success"), call.request().path("failure")) : Stream.of(response.path("responses"));
        return call.f().equals(ApiCall.PUT) || call.f().equals(ApiCall.LEASE_GRANT)
                || lists.flatMap(JsonNode::valueStream).anyMatch(part -> part.has("request_put") || part.has("response_put"));
    }

    /** A comparison that fails only reads. What is done with a lease or a lock may need space; so may what this version does not know. */
    private static boolean reads(Operation operation) {
        Action action = operation.action();
        if (action instanceof ApiCall || action instanceof ElectionAction) return action.readOnly();
        boolean other = action instanceof Action.Compact || action instanceof Action.Other || action instanceof Action.Delete || action instanceof LeaseAction || action instanceof LockAction;
        return operation.ofLoad() && !other && !Changes.mayMakeRevision(operation);
    }

    private static boolean isDeletion(Operation operation) {
        return operation.action() instanceof Action.Delete || operation.f().equals(ApiCall.DELETE_RANGE);
    }

    /** A refusal for want of space of what needs none. */
    private static void needless(Operation refused, Ruling ruling) {
        boolean deletion = isDeletion(refused);
        if (!deletion && (writes(refused) || !reads(refused))) return;
        String summary = refused.describe() + ": refused for lack of space, which it does not need.";
        ruling.anomaly(deletion ? "deletion-refused" : "read-refused", summary, null, List.of(refused.index()), List.of(), new Impossible(refused.index(), null, deletion ? "done" : "an answer"));
    }

    private static void accepted(Operation write, List<Standing> standings, Ruling ruling) {
        Standing standing = standings.stream().filter(one -> one.covers(write)).findFirst().orElseThrow();
        ruling.anomaly("accepted", write.describe() + ": accepted while NOSPACE was raised, as #" + standing.listed().index() + " had listed it.", null, List.of(standing.listed().index(), write.index()),
                List.of(standing.listed().describe() + ".", write.describe() + "."),
                new Impossible(write.index(), null, "refused for lack of space"));
    }

    /** A write is refused because the alarm stands, or raises it. Either way it is there until somebody disarms it. */
    private static void requireAlarm(Operation refused, AlarmTimeline timeline, Ruling ruling) {
        List<Operation> later = timeline.listings().stream().filter(listing -> listing.index() > refused.index() && listing.invokedNanos() >= refused.completedNanos()).toList();
        if (later.isEmpty()) {
            if (timeline.disarmings().stream().noneMatch(disarm -> timeline.mayApplyAfter(disarm, refused))) ruling.doubt("no request listed the alarms after the last refused write");
            return;
        }
        Operation next = later.get(0);
        // The alarm is raised through the log, which takes a while.
        boolean listed = lists(next) || later.stream().anyMatch(listing -> lists(listing) && !timeline.hasSettled(refused.completedNanos(), listing));
        if (listed || timeline.disarmings().stream().anyMatch(disarm -> disarm.index() < next.completed() && timeline.mayApplyAfter(disarm, refused))) return;
        OptionalLong freedNanos = LongStream.concat(timeline.healedNanos(FaultTrait.FILLS_DISK, refused),
                timeline.disarmings().stream().filter(disarm -> disarm.index() < refused.index()).mapToLong(Operation::completedNanos)).max();
        boolean recently = freedNanos.isPresent() && refused.invokedNanos() - freedNanos.getAsLong() < LAGS_NANOS_MAX;
        if (!timeline.mayLag(refused)) {
            ruling.anomaly("stuck", refused.describe() + ": refused for lack of space, although #" + next.index() + " then listed no alarm and no request had disarmed one since.",
                    null, List.of(refused.index(), next.index()), List.of(refused.describe() + ".", next.describe() + "."), new Impossible(refused.index(), null, "accepted"));
        } else if (!recently) {
            ruling.doubt("a write was refused for lack of space during a fault, and no alarm followed");
        }
    }

    private static void worksAgain(History history, Ruling ruling) {
        long disarmed = history.operations(Administration.Disarm.class).stream().filter(Operation::ok).mapToLong(Operation::completed).max().orElse(Long.MAX_VALUE);
        long taken = history.operations().stream().filter(operation -> operation.index() > disarmed && operation.ok() && writes(operation)).count();
        ruling.fact("writesAfterwards", taken);
        if (disarmed == Long.MAX_VALUE) ruling.doubt("nobody disarmed NOSPACE");
        else if (taken == 0) ruling.doubt("no write was answered after the last disarming");
    }

    private static List<String> nodes(List<Operation> operations) {
        return operations.stream().map(operation -> String.valueOf(operation.node())).distinct().sorted().toList();
    }
}
