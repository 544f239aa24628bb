package io.minos.scenarios.bench.mutation;

import static io.minos.scenarios.bench.mutation.KeyValueRules.when;

import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The mutations of responses about leases, members and alarms. */
final class ClusterRules {
    private static final String UNKNOWN_ID = "c4a26ed";

    private final History history;
    private final List<Operation> memberLists;
    /** An addition without a response may explain any member, and a grant without one any lease. */
    private final boolean allMembersKnown;

    private final boolean allLeasesKnown;

    ClusterRules(History history) {
        this.history = history;
        memberLists = history.operations(Administration.MemberList.class).stream()
                .filter(Operation::ok)
                .toList();
        allMembersKnown =
                history.operations(Administration.MemberAdd.class).stream().noneMatch(Operation::indefinite);
        allLeasesKnown = history.operations(LeaseAction.Grant.class).stream().noneMatch(Operation::indefinite);
    }

    /** The result is empty if the field has no rule here. */
    Optional<List<HistoryMutation>> mutations(FieldSite site, RandomGenerator random) {
        boolean comparable = allMembersKnown && memberLists.size() > 1;
        return Optional.ofNullable(
                switch (site.field()) {
                    case "Grant.lease" ->
                        when(
                                isRenewed(site.number(), site.operation()),
                                site.to("changed", site.number() + KeyValueRules.FAR));
                    case "Grant.granted" -> granted(site, site.parent(LeaseAction.Grant.class));
                    case "KeepAlive.ttl" -> keptAlive(site, site.parent(LeaseAction.KeepAlive.class));
                    case "MemberList.members" ->
                        list(site, random, member -> comparable && isUnchanged(((Action.Member) member).id()));
                    case "Member.id" -> when(comparable, site.to("changed", UNKNOWN_ID));
                    case "Member.learner" ->
                        comparable
                                        && isUnchanged(
                                                site.parent(Action.Member.class).id())
                                ? KeyValueRules.byType(site)
                                : List.of();
                    case "MemberAdd.id" ->
                        when(comparable && isListed(String.valueOf(site.value())), site.to("changed", UNKNOWN_ID));
                    case "Leases.ids", "Alarms.alarms" -> list(site, random, element -> false);
                    case "Leases.ids[]" -> when(allLeasesKnown, site.to("changed", UNKNOWN_ID));
                    case "Alarm.member" -> List.of(site.to("changed", UNKNOWN_ID));
                    default -> null;
                });
    }

    private static List<HistoryMutation> list(FieldSite site, RandomGenerator random, Predicate<Object> mustBeListed) {
        if (!(site.value() instanceof List<?> list) || list.isEmpty()) return List.of();
        int at = random.nextInt(list.size());
        return Stream.concat(
                        Stream.of(site.to("duplicated", KeyValueRules.duplicated(list, at))),
                        when(mustBeListed.test(list.get(at)), site.to("dropped", KeyValueRules.without(list, at)))
                                .stream())
                .toList();
    }

    private List<HistoryMutation> granted(FieldSite site, LeaseAction.Grant grant) {
        return Stream.concat(
                        when(grant.ttl() > 1, site.to("below the request", grant.ttl() - 1)).stream(),
                        when(isRenewed(grant.lease(), site.operation()), site.to("+1", grant.granted() + 1)).stream())
                .toList();
    }

    private List<HistoryMutation> keptAlive(FieldSite site, LeaseAction.KeepAlive keepAlive) {
        List<Operation> grants =
                ofLease(LeaseAction.Grant.class, keepAlive.lease()).toList();
        if (site.number() == 0 || grants.size() != 1 || !grants.get(0).ok()) return List.of();
        return Stream.concat(
                        Stream.of(site.to("+1", site.number() + 1)),
                        when(isRenewed(keepAlive.lease(), site.operation()), site.to("gone", 0L)).stream())
                .toList();
    }

    private Stream<Operation> ofLease(Class<? extends LeaseAction> kind, long lease) {
        return history.operations(kind).stream()
                .filter(operation -> !operation.failed() && ((LeaseAction) operation.action()).lease() == lease);
    }

    /** Returns whether a lease that was granted once is renewed after this operation. */
    private boolean isRenewed(long lease, Operation after) {
        return ofLease(LeaseAction.Grant.class, lease).count() == 1
                && ofLease(LeaseAction.KeepAlive.class, lease)
                        .anyMatch(later -> later.ok()
                                && later.index() > after.completed()
                                && !Long.valueOf(0).equals(((LeaseAction.KeepAlive) later.action()).ttl()));
    }

    private boolean isUnchanged(String id) {
        return history.operations(Administration.class).stream()
                .map(Operation::action)
                .noneMatch(action -> action instanceof Administration.MemberAdd add && id.equals(add.id())
                        || action.equals(new Administration.MemberRemove(id))
                        || action.equals(new Administration.MemberPromote(id)));
    }

    /** Returns whether an earlier list lacks the member and a later one has it. */
    private boolean isListed(String id) {
        List<Boolean> listed = memberLists.stream()
                .map(list -> Objects.requireNonNull(((Administration.MemberList) list.action()).members()).stream()
                        .anyMatch(member -> member.id().equals(id)))
                .toList();
        return listed.indexOf(true) > 0;
    }
}
