package io.minos.checker.rule.etcd.admin;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.History;
import io.minos.checker.history.MaintenanceAction;
import io.minos.checker.history.MemberAttributes;
import io.minos.checker.history.Operation;
import io.minos.checker.verdict.Shapes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the names and URLs in lists of members, the responses to {@code MemberUpdate}, and that a learner which can
 * never have started does not become a voter.
 */
public final class ListedAttributes {
    private final History history;
    private final Ruling ruling;
    private final Map<String, List<Operation>> updates = new HashMap<>();

    /** By member and attribute, the first value that no update explains. */
    private final Map<String, Sighting> originals = new HashMap<>();

    /** The members that cannot start. */
    private final Set<String> unstarted = new HashSet<>();

    private final Set<String> promoted = new HashSet<>();

    private record Sighting(String value, Operation list) {}

    public ListedAttributes(History history, Ruling ruling) {
        this.history = history;
        this.ruling = ruling;
        for (Operation operation : history.operations(MaintenanceAction.MemberUpdate.class)) {
            if (!operation.failed()) {
                updates.computeIfAbsent(update(operation).id(), absent -> new ArrayList<>())
                        .add(operation);
            }
        }
    }

    public void check() {
        if (ForeignWrites.isShared(history.run())) {
            return;
        }
        for (Operation operation :
                history.operations(Administration.MemberList.class, MaintenanceAction.MemberUpdate.class)) {
            if (operation.action() instanceof Administration.MemberList list) {
                listed(operation, list.members(), list.attributes());
            } else if (operation.ok()) {
                listed(operation, update(operation).members(), update(operation).attributes());
                showsItself(operation, update(operation));
            }
        }
        for (Operation operation : history.operations(Administration.MemberPromote.class)) {
            String id = ((Administration.MemberPromote) operation.action()).id();
            if (operation.ok() && unstarted.contains(id)) {
                ruling.anomaly(
                        "promoted-unstarted",
                        "Learner " + id + " was promoted, although it never started.",
                        null,
                        operation);
            }
        }
    }

    private void listed(
            Operation list, @Nullable List<Action.Member> members, @Nullable List<MemberAttributes> attributes) {
        if (members == null || attributes == null) {
            return;
        }
        if (!members.stream()
                .map(Action.Member::id)
                .sorted()
                .toList()
                .equals(attributes.stream().map(MemberAttributes::id).sorted().toList())) {
            ruling.anomaly(
                    "wrong-member", "#" + list.index() + " has attributes of other members than it lists.", null, list);
        }
        for (MemberAttributes member : attributes) {
            constant(member.id(), "name", member.name(), list);
            constant(member.id(), "client URLs", member.clientUrls(), list);
            if (updatesBefore(member.id(), list)
                    .noneMatch(update -> update(update).peerUrls().equals(member.peerUrls()))) {
                constant(member.id(), "peer URLs", member.peerUrls(), list);
            }
            if (member.neverStarts()) {
                unstarted.add(member.id());
                staysLearner(member.id(), members, list);
            }
        }
    }

    private void staysLearner(String id, List<Action.Member> members, Operation list) {
        if (members.contains(new Action.Member(id, false)) && promoted.add(id)) {
            Optional<Operation> update = updatesBefore(id, list).findFirst();
            ruling.anomaly(
                    update.isPresent() ? Shapes.PROMOTED_BY_UPDATE : "promoted-unstarted",
                    "Learner " + id + " never started, and is listed as a voter"
                            + (update.isPresent() ? " after its URL was updated." : "."),
                    null,
                    Stream.concat(update.stream(), Stream.of(list)).distinct().toArray(Operation[]::new));
        }
    }

    /** A name and client URLs are empty until the list has caught up with the member's start. */
    private void constant(String id, String attribute, String value, Operation list) {
        Sighting first =
                value.isEmpty() ? null : originals.putIfAbsent(id + " " + attribute, new Sighting(value, list));
        if (first != null && !first.value().equals(value)) {
            ruling.anomaly(
                    "wrong-attribute",
                    "Member " + id + " is listed with the " + attribute + " " + first.value() + " and " + value
                            + ", and no request changed that.",
                    null,
                    first.list(),
                    list);
        }
    }

    /** The response lists the members a moment after the change, so another change may have overtaken it. */
    private void showsItself(Operation operation, MaintenanceAction.MemberUpdate update) {
        Optional<MemberAttributes> shown = Objects.requireNonNull(update.attributes()).stream()
                .filter(member -> member.id().equals(update.id()))
                .findFirst();
        boolean explained = shown.map(member -> updatesBefore(update.id(), operation)
                        .anyMatch(other -> other.completed() > operation.index()
                                && update(other).peerUrls().equals(member.peerUrls())))
                .orElseGet(() -> history.operations(Administration.MemberRemove.class).stream()
                        .anyMatch(removal -> !removal.failed()
                                && removal.index() < operation.completed()
                                && removal.completed() > operation.index()));
        if (!explained) {
            ruling.anomaly(
                    "wrong-attribute",
                    "The response to the update of member " + update.id() + " does not show it with "
                            + update.peerUrls() + ".",
                    null,
                    operation);
        }
    }

    private Stream<Operation> updatesBefore(String id, Operation list) {
        return updates.getOrDefault(id, List.of()).stream().filter(update -> update.index() < list.completed());
    }

    private static MaintenanceAction.MemberUpdate update(Operation operation) {
        return (MaintenanceAction.MemberUpdate) operation.action();
    }

    /** Returns the members that cannot start. Their roles are judged here, and nowhere else. */
    public static Set<String> unstarted(History history) {
        return history.operations(Administration.MemberList.class).stream()
                .flatMap(list -> Stream.ofNullable(((Administration.MemberList) list.action()).attributes()))
                .flatMap(List::stream)
                .filter(MemberAttributes::neverStarts)
                .map(MemberAttributes::id)
                .collect(Collectors.toSet());
    }
}
