package io.minos.checker.rule.etcd.admin;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.MemberProgress;
import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration.MemberAdd;
import io.minos.checker.history.Action.Administration.MemberList;
import io.minos.checker.history.Action.Administration.MemberPromote;
import io.minos.checker.history.Action.Administration.MemberRemove;
import io.minos.checker.history.History;
import io.minos.checker.history.MaintenanceAction.MemberUpdate;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.verdict.AnomalyKind;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Holds member lists and refused changes to the memberships that the answering member can have had. The causes of a
 * refusal are those of etcd's {@code ValidateConfigurationChange}.
 */
final class PossibleMembers {
    private static final AnomalyKind GROUNDLESS = new AnomalyKind(
            "groundless-refusal",
            "Refusal without a cause",
            "a change of members is refused for a reason that does not hold",
            "A change of members is refused only because of the members that the cluster has.");
    private static final AnomalyKind STALE = new AnomalyKind(
            "stale-members",
            "Stale member list",
            "a member lists members as they were before a change that it has applied",
            "A member's list has every change that precedes a write which it has acknowledged.");
    /** etcd derives an id from the URL and the second, and refuses one that was removed as "not found". */
    private static final long SAME_ID_NANOS = 2_000_000_000L;

    private final History history;
    private final Ruling ruling;
    private final MemberProgress progress;
    private final List<Operation> additions;
    /** By id, the first response that shows the member. */
    private final Map<String, Operation> shown = new LinkedHashMap<>();

    private final Set<String> learners = new HashSet<>();
    private final Set<String> added = new HashSet<>();
    /** The removals and promotions that may have taken effect, by their request. */
    private final Map<Action, List<Operation>> changes;

    PossibleMembers(History history, Ruling ruling) {
        this.history = history;
        this.ruling = ruling;
        progress = MemberProgress.of(history);
        additions = history.operations(MemberAdd.class).stream()
                .filter(add -> !add.failed())
                .toList();
        changes = history.operations(MemberRemove.class, MemberPromote.class).stream()
                .filter(change -> !change.failed())
                .collect(Collectors.groupingBy(Operation::action));
        for (Operation operation : history.operations(MemberAdd.class, MemberList.class)) {
            for (Action.Member member : members(operation)) {
                shown.putIfAbsent(member.id(), operation);
                if (member.learner()) learners.add(member.id());
                if (operation.action() instanceof MemberAdd) added.add(member.id());
            }
        }
    }

    private static List<Action.Member> members(Operation operation) {
        if (operation.action() instanceof MemberAdd add && add.id() != null) {
            return List.of(new Action.Member(add.id(), add.learner()));
        }
        return operation.action() instanceof MemberList list && list.members() != null ? list.members() : List.of();
    }

    void check() {
        history.operations(MemberList.class).stream().filter(Operation::ok).forEach(this::list);
        for (Operation refused : history.operations(MemberAdd.class, MemberRemove.class, MemberUpdate.class)) {
            if (refused.failed() && "members".equals(refused.error()) && !hasCause(refused)) {
                ruling.anomaly(
                        GROUNDLESS,
                        "#" + refused.index() + " (" + refused.says() + ") was refused (" + refused.errorInWords()
                                + "), which no possible membership explains.",
                        null,
                        refused);
            }
        }
    }

    private void list(Operation list) {
        Set<String> listed = members(list).stream().map(Action.Member::id).collect(Collectors.toSet());
        shown.forEach((id, first) -> {
            Optional<Operation> missed = listed.contains(id)
                    ? applied(new MemberRemove(id), list)
                    : Optional.of(first).filter(any -> added.contains(id) && isCertain(id, list));
            missed.or(() -> applied(new MemberPromote(id), list)
                            .filter(any -> members(list).contains(new Action.Member(id, true))))
                    .ifPresent(change -> ruling.anomaly(
                            STALE,
                            "The list of " + list.node() + " does not reflect #"
                                    + change.index() + " (" + change.says()
                                    + "), although that member has acknowledged a "
                                    + "later request.",
                            null,
                            change,
                            list));
        });
    }

    /** A history without the error's text allows every cause. */
    private boolean hasCause(Operation refused) {
        String text = Objects.requireNonNullElse(refused.errorText(), "");
        Predicate<String> says = words -> text.isEmpty() || text.contains(words);
        if (says.test("not found") && mayBeUnknown(refused)) return true;
        if (refused.action() instanceof MemberRemove) return false;
        // A cluster that never has a learner may be configured to allow none.
        return (says.test("already exist") && mayHaveNewMember(refused, false))
                || (says.test("too many learner") && (learners.isEmpty() || mayHaveNewMember(refused, true)));
    }

    private boolean mayBeUnknown(Operation refused) {
        if (refused.action() instanceof MemberRemove remove) return !isCertain(remove.id(), refused);
        if (refused.action() instanceof MemberUpdate update) return !isCertain(update.id(), refused);
        EventIndex events = EventIndex.of(history);
        boolean oneClock = !events.header().remote()
                && events.faults(FaultTrait.SKEWS_CLOCK).isEmpty();
        return additions.stream()
                .anyMatch(add -> add.index() < refused.completed()
                        && (!oneClock
                                || add.indefinite()
                                || refused.invokedNanos() - add.completedNanos() < SAME_ID_NANOS));
    }

    /** Minos adds no URL of a first member before it has removed that member, so only later ones can be in the way. */
    private boolean mayHaveNewMember(Operation refused, boolean asLearner) {
        long unnamed = additions.stream()
                .filter(add -> add.indefinite()
                        && add.index() < refused.completed()
                        && (!asLearner || ((MemberAdd) add.action()).learner()))
                .count();
        for (String id : asLearner ? learners : shown.keySet()) {
            Operation first = Objects.requireNonNull(shown.get(id));
            boolean isGone = applied(new MemberRemove(id), refused).isPresent()
                    || (asLearner && applied(new MemberPromote(id), refused).isPresent());
            boolean isNew = added.contains(id) || learners.contains(id) || changes.containsKey(new MemberRemove(id));
            if (isNew && !isGone && first.index() < refused.completed()) return true;
            if (isGone && learners.contains(id) && !added.contains(id)) unnamed--;
        }
        return unnamed > 0;
    }

    private boolean isCertain(String id, Operation during) {
        Operation first = shown.get(id);
        return first != null
                && first.completed() < progress.appliedBefore(during)
                && changes.getOrDefault(new MemberRemove(id), List.of()).stream()
                        .noneMatch(removal -> removal.index() < during.completed());
    }

    /** A follower may acknowledge a change before it has applied it, but its next change comes after that one. */
    private Optional<Operation> applied(Action request, Operation during) {
        return changes.getOrDefault(request, List.of()).stream()
                .filter(change -> change.completed() < progress.appliedBefore(during)
                        || (during.failed() && request instanceof MemberRemove && progress.hasApplied(change, during)))
                .findFirst();
    }
}
