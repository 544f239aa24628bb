package io.minos.checker.rule.response;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.MaintenanceAction;
import io.minos.checker.history.Operation;
import io.minos.checker.rule.etcd.admin.ListedAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks the elements of member lists and lease lists against the requests that could have put them there. A list may be old,
 * but however old it is, it cannot differ from another in something that no request has changed.
 */
final class ListedElements {
    private final History history;
    private final Ruling ruling;
    private final List<Operation> changes;
    private final Set<String> unstarted;

    ListedElements(History history, Ruling ruling) {
        this.history = history;
        this.ruling = ruling;
        unstarted = ListedAttributes.unstarted(history);
        changes = history
                .operations(
                        Administration.MemberAdd.class,
                        Administration.MemberRemove.class,
                        Administration.MemberPromote.class)
                .stream()
                .filter(operation -> !operation.failed())
                .toList();
    }

    void check() {
        if (!history.isWhole() || ForeignWrites.isShared(history.run())) return;
        Operation previous = null;
        for (Operation list :
                history.operations(Administration.MemberList.class, MaintenanceAction.MemberUpdate.class)) {
            if (!list.ok()) continue;
            if (previous != null) members(previous, list);
            previous = list;
        }
        history.operations(Administration.Leases.class).stream()
                .filter(Operation::ok)
                .forEach(this::leases);
    }

    private void members(Operation one, Operation other) {
        Map<String, Boolean> first = learners(one);
        Map<String, Boolean> second = learners(other);
        long until = Math.max(one.completed(), other.completed());
        List<Action> requested = changes.stream()
                .filter(change -> change.index() < until)
                .map(Operation::action)
                .toList();
        // Each addition without a response explains one id that no request names.
        long anonymous = requested.stream()
                .filter(action -> action instanceof Administration.MemberAdd add && add.id() == null)
                .count();
        Set<String> ids = new TreeSet<>(first.keySet());
        ids.addAll(second.keySet());
        for (String id : ids) {
            boolean inBoth = first.containsKey(id) && second.containsKey(id);
            boolean learner = first.getOrDefault(id, false) || second.getOrDefault(id, false);
            boolean voter = !first.getOrDefault(id, true) || !second.getOrDefault(id, true);
            boolean promoted = requested.contains(new Administration.MemberPromote(id));
            boolean addedAsLearner = requested.contains(new Administration.MemberAdd(true, id));
            boolean addedAsVoter = requested.contains(new Administration.MemberAdd(false, id));
            if (voter && (learner || addedAsLearner) && !promoted && !unstarted.contains(id)
                    || learner && addedAsVoter) {
                ruling.anomaly(
                        "wrong-role",
                        "Member " + id + " is listed in a role that no request gave it.",
                        null,
                        one,
                        other);
            }
            if (!inBoth
                    && !addedAsLearner
                    && !addedAsVoter
                    && !requested.contains(new Administration.MemberRemove(id))
                    && anonymous-- <= 0) {
                Stream<Operation> between =
                        changes.stream().filter(change -> change.index() > one.index() && change.index() < until);
                ruling.anomaly(
                        "wrong-member",
                        "Member " + id + " is in one of two lists, and no request added or removed it.",
                        null,
                        Stream.of(Stream.of(one), between, Stream.of(other))
                                .flatMap(part -> part)
                                .toArray(Operation[]::new));
            }
        }
    }

    private static Map<String, Boolean> learners(Operation list) {
        Map<String, Boolean> learners = new HashMap<>();
        List<Action.Member> members = list.action() instanceof MaintenanceAction.MemberUpdate update
                ? update.members()
                : ((Administration.MemberList) list.action()).members();
        if (members != null) members.forEach(member -> learners.put(member.id(), member.learner()));
        return learners;
    }

    private void leases(Operation list) {
        List<String> ids = ((Administration.Leases) list.action()).ids();
        if (ids == null || ids.isEmpty() || !RunOrigin.of(history).recordsEveryField()) return;
        Set<String> granted = new HashSet<>();
        long anonymous = 0;
        for (Operation grant : history.operations(LeaseAction.Grant.class)) {
            if (grant.failed() || grant.index() > list.completed()) continue;
            long id = ((LeaseAction.Grant) grant.action()).lease();
            if (id == 0) anonymous++;
            else granted.add(Long.toHexString(id));
        }
        for (Operation grant : history.operations(ApiCall.class)) {
            if (!grant.f().equals(ApiCall.LEASE_GRANT) || grant.failed() || grant.index() > list.completed()) continue;
            ApiCall call = (ApiCall) grant.action();
            long id = Objects.requireNonNullElse(call.response(), call.request())
                    .path("ID")
                    .asLong();
            if (id == 0) anonymous++;
            else granted.add(Long.toHexString(id));
        }
        for (String id : ids) {
            if (!granted.contains(id) && anonymous-- <= 0) {
                ruling.anomaly("never-granted", "Lease " + id + " is listed, and was never granted.", null, list);
            }
        }
    }
}
