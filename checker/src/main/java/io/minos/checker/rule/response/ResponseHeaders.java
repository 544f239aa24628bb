package io.minos.checker.rule.response;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.RunOrigin;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.Values;
import io.minos.checker.history.WatchStream;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Checks the headers of one member against each other. While its process lives, a member keeps its id, and its term and
 * revision never fall from one response to a request that was sent after it. Headers of different members are not compared
 * here: etcd reports the term of the last entry that the member applied, which may lag.
 */
final class ResponseHeaders {
    /** etcd sends an empty header for some maintenance requests. */
    private static final String NO_MEMBER = "0";

    /** @param line the index of the response, which for a watch is not that of its completion */
    private record Header(Operation operation, long line, Event.Facts facts) {
        boolean ofWatch() {
            return operation.action() instanceof Action.Watch;
        }

        boolean mayBeRelayed() {
            return (operation.action() instanceof LeaseAction.KeepAlive
                            || operation.action() instanceof LeaseAction.TimeToLive)
                    && facts.memberId() != null;
        }

        String describe() {
            return (ofWatch() ? "Response #" + line + " of " : "") + operation.describe() + "; term " + facts.raftTerm()
                    + (facts.memberId() == null ? "" : ", member " + facts.memberId()) + ".";
        }
    }

    private final History history;
    private final Ruling ruling;
    private final boolean recordsEveryField;

    ResponseHeaders(History history, Ruling ruling) {
        this.history = history;
        this.ruling = ruling;
        recordsEveryField = RunOrigin.of(history).recordsEveryField();
    }

    void check() {
        List<Header> headers = new ArrayList<>();
        Map<String, Operation> open = new HashMap<>();
        Iterator<Operation> operations = history.operations().iterator();
        Operation next = operations.hasNext() ? operations.next() : null;
        Operation withoutHeader = null;
        Values values = new Values();
        for (Event event : history.events()) {
            if (next != null && event.index() == next.index()) {
                open.put(event.process(), next);
                next = operations.hasNext() ? operations.next() : null;
                continue;
            }
            Operation operation = open.get(event.process());
            if (operation == null
                    || operation.node() == null
                    || event.type() != Event.Type.OK && !event.f().equals(F.WATCH_RESPONSE)) continue;
            Event.Facts facts = event.facts();
            if (event.f().equals(F.WATCH_RESPONSE)) ofWatch(operation, event, values.message(event));
            if (facts == null || facts.equals(new Event.Facts(0, 0, null, true))) {
                if (withoutHeader == null && Told.isOfKeys(operation.action())) withoutHeader = operation;
            } else if (!NO_MEMBER.equals(facts.memberId()) || !(operation.action() instanceof Action.Administration)) {
                headers.add(new Header(operation, event.index(), facts));
            }
        }
        Map<String, List<Header>> byNode = byNode(headers);
        byNode.forEach(this::check);
        if (recordsEveryField && !ForeignWrites.isShared(history.run())) distinctIds(headers);
        boolean namesMembers = byNode.values().stream()
                .anyMatch(ofNode -> ofNode.get(0).facts().memberId() != null);
        if (withoutHeader != null && namesMembers && recordsEveryField) {
            ruling.doubt(
                    "the response to #" + withoutHeader.index() + " has no header, so its revisions were not checked");
        }
    }

    /** Only the leader renews leases, and a follower may relay its response whole, so that header counts as the leader's. */
    private Map<String, List<Header>> byNode(List<Header> headers) {
        Map<String, String> nodes = new HashMap<>();
        boolean unknownMembers = false;
        for (Operation operation : history.operations(Action.Administration.MemberAdd.class)) {
            String id = ((Action.Administration.MemberAdd) operation.action()).id();
            if (id != null) nodes.put(id, "member " + id);
            unknownMembers |= operation.indefinite();
        }
        for (Header header : headers) {
            if (!header.mayBeRelayed()) {
                nodes.put(header.facts().memberId(), header.operation().node());
            }
        }
        // With fewer clients than nodes, a leader's id may show in relayed headers alone.
        unknownMembers |= history.notes(F.LEADER).stream()
                .map(Event::value)
                .filter(Objects::nonNull)
                .anyMatch(leader -> !nodes.containsValue(leader.path("node").asText()));
        for (JsonNode node : history.run().path("nodes")) unknownMembers |= !nodes.containsValue(node.asText());
        Map<String, List<Header>> byNode = new TreeMap<>();
        for (Header header : headers) {
            String node = header.operation().node();
            String id = header.facts().memberId();
            if (header.mayBeRelayed()) node = nodes.getOrDefault(id, unknownMembers ? "member " + id : node);
            byNode.computeIfAbsent(node, absent -> new ArrayList<>()).add(header);
        }
        return byNode;
    }

    private void distinctIds(List<Header> headers) {
        Map<String, Header> first = new HashMap<>();
        for (Header header : headers) {
            String id = header.facts().memberId();
            Header other = id == null || id.equals(NO_MEMBER) || header.mayBeRelayed()
                    ? header
                    : first.computeIfAbsent(id, absent -> header);
            if (Objects.equals(other.operation().node(), header.operation().node())) continue;
            ruling.anomaly(
                    "member-id",
                    other.operation().node() + " and " + header.operation().node() + " both answered as member " + id
                            + ".",
                    null,
                    List.of(other.operation().index(), header.operation().index()),
                    List.of(other.describe(), header.describe()));
            return;
        }
    }

    /** A watch's response repeats the watch's id and its header's revision. */
    private void ofWatch(Operation watch, Event event, WatchStream.Message message) {
        boolean otherId = watch.action() instanceof Action.Watch request
                && !message.watch().isEmpty()
                && !message.watch().equals(request.watch());
        if (otherId || event.facts() != null && event.facts().revision() != message.revision()) {
            String what = otherId ? "belongs to the watch " + message.watch() : "reports two different revisions";
            ruling.anomaly(
                    "other-request",
                    "Response #" + event.index() + " of watch #" + watch.index() + " " + what + ".",
                    null,
                    List.of(watch.index()),
                    List.of(watch.describe() + "."),
                    new Impossible(watch.index(), event.index(), null));
        }
    }

    /** Splits a node's headers at its restarts. A request that overlaps a restart belongs to neither life. */
    private void check(String node, List<Header> headers) {
        long[] restarts = history.notes().stream()
                .filter(note -> mayRestart(note, node))
                .mapToLong(Event::index)
                .toArray();
        List<Header> life = new ArrayList<>();
        int passed = 0;
        for (Header header : headers) {
            for (; passed < restarts.length && restarts[passed] < header.line(); passed++) {
                checkLife(node, life);
                life.clear();
            }
            if (passed == 0 || restarts[passed - 1] < header.operation().index()) life.add(header);
            if (header.facts().memberId() != null
                    && header.facts().revision() <= 0
                    && Told.isOfKeys(header.operation().action())) {
                ruling.anomaly(
                        "incomplete",
                        "The response to #" + header.operation().index() + " has revision "
                                + header.facts().revision() + " in its header.",
                        null,
                        header.operation());
            }
        }
        checkLife(node, life);
    }

    /** Minos does not see the processes of a cluster that others run, so there any fault may have restarted a node. */
    private boolean mayRestart(Event note, String node) {
        if (note.f().equals(F.NODE_STATE)) {
            return note.value() != null && note.value().path("node").asText().equals(node);
        }
        return note.process().equals(Event.NEMESIS) && ForeignWrites.isShared(history.run());
    }

    /** @param headers in the order in which they arrived */
    private void checkLife(String node, List<Header> headers) {
        List<Header> terms = new ArrayList<>();
        List<Header> revisions = new ArrayList<>();
        Header previous = null;
        for (Header header : headers) {
            Event.Facts facts = header.facts();
            if (recordsEveryField
                    && previous != null
                    && !Objects.equals(facts.memberId(), previous.facts().memberId())) {
                anomaly(
                        "member-id",
                        node + " answered as member " + previous.facts().memberId() + " and then as member "
                                + facts.memberId(),
                        previous,
                        header);
            }
            if (facts.raftTerm() != 0 || recordsEveryField && facts.memberId() != null) {
                rising(header, terms, Event.Facts::raftTerm)
                        .ifPresent(earlier -> anomaly(
                                "term-fell",
                                "The term of " + node + " fell from "
                                        + earlier.facts().raftTerm() + " to " + facts.raftTerm(),
                                earlier,
                                header));
            }
            // The header of a watch event may be that of an old revision.
            if (recordsEveryField && facts.memberId() != null && facts.revision() != 0 && !header.ofWatch()) {
                rising(header, revisions, Event.Facts::revision)
                        .ifPresent(earlier -> anomaly(
                                "revision-fell",
                                "The revision of " + node + " fell from "
                                        + earlier.facts().revision() + " to " + facts.revision(),
                                earlier,
                                header));
            }
            previous = header;
        }
    }

    /**
     * Returns the header with a greater number that arrived before this one was requested, if there is one.
     *
     * @param records the headers so far that exceeded all before them; this one is added if it does
     */
    private static Optional<Header> rising(Header header, List<Header> records, ToLongFunction<Event.Facts> number) {
        long own = number.applyAsLong(header.facts());
        if (records.isEmpty()
                || own > number.applyAsLong(records.get(records.size() - 1).facts())) {
            records.add(header);
            return Optional.empty();
        }
        int before = Sorted.firstNotBelow(header.operation().index(), records, Header::line);
        return before > 0 && number.applyAsLong(records.get(before - 1).facts()) > own
                ? Optional.of(records.get(before - 1))
                : Optional.empty();
    }

    private void anomaly(String kind, String what, Header earlier, Header later) {
        ruling.anomaly(
                kind,
                what + ", without a restart.",
                null,
                List.of(earlier.operation().index(), later.operation().index()),
                List.of(earlier.describe(), later.describe()),
                new Impossible(later.operation().index(), later.ofWatch() ? later.line() : null, null));
    }
}
