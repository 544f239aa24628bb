package io.minos.scenarios.bench.mutation;

import static io.minos.scenarios.bench.mutation.KeyValueRules.CHANGED;
import static io.minos.scenarios.bench.mutation.KeyValueRules.FAR;
import static io.minos.scenarios.bench.mutation.KeyValueRules.byType;
import static io.minos.scenarios.bench.mutation.KeyValueRules.when;

import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.ElectionAction;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LeaseAction.TimeToLive;
import io.minos.checker.history.MaintenanceAction.HashKv;
import io.minos.checker.history.MaintenanceAction.MemberUpdate;
import io.minos.checker.history.MaintenanceAction.Status;
import io.minos.checker.history.MemberAttributes;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Seen;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The mutations of hashes, statuses, members' attributes, times to live, and the leaders of locks and elections. */
final class ServiceRules {
    private final History history;

    /** Whether the run has no fault, no indeterminate operation and one term. */
    private final boolean calm;

    ServiceRules(History history) {
        this.history = history;
        calm = history.notes(F.FAULT_INJECT).isEmpty()
                && history.operations().stream()
                        .noneMatch(operation -> operation.indefinite()
                                && operation.ofLoad()
                                && !operation.f().equals(F.WATCH))
                && history.operations().stream()
                                .map(Operation::facts)
                                .filter(Objects::nonNull)
                                .map(Event.Facts::raftTerm)
                                .filter(term -> term > 0)
                                .distinct()
                                .count()
                        == 1;
    }

    /** The result is empty if the field has no rule here. */
    Optional<List<HistoryMutation>> mutations(FieldSite site) {
        Operation operation = site.operation();
        if (operation.action() instanceof ElectionAction.Leader
                || operation.action() instanceof ElectionAction.Observe) {
            return leader(site);
        }
        return Optional.ofNullable(
                switch (site.field()) {
                    case "HashKv.hash" ->
                        isCompared(operation, site.parent(HashKv.class)) ? site.offByOne() : List.of();
                    case "HashKv.compactRevision", "HashKv.hashRevision" -> List.of(site.to("far", FAR));
                    case "Status.version" -> hasLaterStatus(operation) ? byType(site) : List.of();
                    case "Status.leader" -> List.of(site.to("changed", "c4a26ed"));
                    case "Status.raftTerm" ->
                        List.of(site.to(
                                "below the header",
                                Objects.requireNonNull(operation.facts()).raftTerm() - 1));
                    case "Status.raftIndex" -> when(operation.revision() > 1, site.to("zero", 0L));
                    case "Status.raftAppliedIndex" ->
                        when(hasLaterStatus(operation), site.to("far", site.number() + FAR));
                    case "Status.dbSize", "Status.dbSizeInUse" -> List.of(site.to("zero", 0L));
                    case "Status.learner" ->
                        when(
                                calm
                                        && history.operations(Administration.MemberAdd.class).stream()
                                                .noneMatch(Operation::indefinite),
                                site.to("flipped", true));
                    case "Status.errors", "TimeToLive.keys" -> List.of(site.to("invented", List.of(CHANGED)));
                    case "Status.errors[]" -> List.of(site.to("changed", CHANGED));
                    case "MemberAttributes.name" -> attribute(site, MemberAttributes::name);
                    case "MemberAttributes.peerUrls" -> attribute(site, MemberAttributes::peerUrls);
                    case "MemberAttributes.clientUrls" -> attribute(site, MemberAttributes::clientUrls);
                    case "TimeToLive.ttl" ->
                        site.parent(TimeToLive.class).granted() == 0
                                ? site.offByOne()
                                : when(
                                        calm && wasGrantedOnce(site) && isBetweenWrites(site),
                                        site.to(
                                                "above the grant",
                                                site.parent(TimeToLive.class).granted() + 1));
                    case "TimeToLive.granted" ->
                        when(site.number() > 0 && wasGrantedOnce(site), site.to("+1", site.number() + 1));
                    default -> null;
                });
    }

    private Optional<List<HistoryMutation>> leader(FieldSite site) {
        boolean exact =
                history.operations(ElectionAction.Proclaim.class).stream().noneMatch(Operation::indefinite);
        return Optional.ofNullable(
                switch (site.field()) {
                    case "Observe.responses" ->
                        site.value() instanceof List<?> list && !list.isEmpty()
                                ? List.of(site.to("duplicated", KeyValueRules.duplicated(list, 0)))
                                : List.of();
                    case "Observed.revision" -> List.of(site.to("zero", 0L));
                    case "Leader.seen", "Observed.seen" -> List.of(site.to("missing", Seen.MISSING));
                    case "Kv.key", "Kv.value", "Kv.lease" -> byType(site);
                    case "Kv.create", "Kv.mod", "Kv.version" ->
                        exact ? site.offByOne() : List.of(site.to("far", site.number() + FAR));
                    default -> null;
                });
    }

    /** Returns whether another member hashed the same, at a revision at which the workload's key exists and nothing was compacted. */
    private boolean isCompared(Operation operation, HashKv hash) {
        return history.operations(HashKv.class).stream()
                        .anyMatch(other -> other.ok()
                                && hash.equals(other.action())
                                && !Objects.equals(other.node(), operation.node()))
                && history.operations(Action.Write.class).stream()
                        .anyMatch(write -> write.ok()
                                && write.action().firstKey().startsWith("m/")
                                && write.revision() <= hash.revision())
                && history.operations(Action.Compact.class).stream()
                        .noneMatch(compaction -> ((Action.Compact) compaction.action()).revision() == hash.revision());
    }

    private boolean hasLaterStatus(Operation status) {
        List<Operation> ofNode = history.operations(Status.class).stream()
                .filter(other -> other.ok() && Objects.equals(other.node(), status.node()))
                .toList();
        int next = ofNode.indexOf(status) + 1;
        return calm && next < ofNode.size() && ofNode.get(next).index() > status.completed();
    }

    /** Another list must have shown the same before any update can have changed it. */
    private List<HistoryMutation> attribute(FieldSite site, Function<MemberAttributes, String> attribute) {
        MemberAttributes member = site.parent(MemberAttributes.class);
        long updated = history.operations(MemberUpdate.class).stream()
                .mapToLong(Operation::index)
                .min()
                .orElse(Long.MAX_VALUE);
        boolean known = history.operations(Administration.MemberList.class).stream()
                .filter(list -> list.ok() && list.completed() < updated && !list.equals(site.operation()))
                .flatMap(list -> Stream.ofNullable(((Administration.MemberList) list.action()).attributes()))
                .flatMap(List::stream)
                .anyMatch(other -> other.id().equals(member.id())
                        && !attribute.apply(other).isEmpty());
        return known ? byType(site) : List.of();
    }

    /** Returns whether writes before the grant and after the query show the term. */
    private boolean isBetweenWrites(FieldSite site) {
        List<Operation> writes = history.operations(Action.Write.class).stream()
                .filter(Operation::ok)
                .toList();
        return writes.stream()
                        .anyMatch(
                                write -> write.completed() < grants(site).get(0).index())
                && writes.stream()
                        .anyMatch(write -> write.index() > site.operation().completed());
    }

    private List<Operation> grants(FieldSite site) {
        return history.operations(LeaseAction.Grant.class).stream()
                .filter(grant -> !grant.failed()
                        && ((LeaseAction) grant.action()).lease()
                                == site.parent(TimeToLive.class).lease())
                .toList();
    }

    private boolean wasGrantedOnce(FieldSite site) {
        List<Operation> grants = grants(site);
        return grants.size() == 1
                && grants.get(0).completed() < site.operation().index();
    }
}
