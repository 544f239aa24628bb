package io.minos.checker.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.Value;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Builds a history from actions, one event a millisecond, for calls that the one-line notation does not have. */
public final class Script {
    private final List<Event> events = new ArrayList<>();
    private long nanos;
    private long term = 2;

    /** Adds a call that was answered, by the member whose id is the node's number. */
    public Script ok(int node, Action request, Action response, long revision) {
        String process = "" + events.size();
        add(process, "n" + node, Event.Type.INVOKE, request.f(), request, null, null);
        return add(
                process,
                "n" + node,
                Event.Type.OK,
                request.f(),
                response,
                null,
                new Event.Facts(revision, term, "" + node));
    }

    public Script ok(Action action, long revision) {
        return ok(1, action, action, revision);
    }

    /** Adds a call without a header, and the others while it is under way. */
    public Script during(Action action, UnaryOperator<Script> others) {
        String process = "" + events.size();
        return others.apply(add(process, "n1", Event.Type.INVOKE, action.f(), action, null, null))
                .add(process, "n1", Event.Type.OK, action.f(), action, null, null);
    }

    public Script ended(Event.Type type, Action request, String error) {
        String process = "" + events.size();
        add(process, "n1", Event.Type.INVOKE, request.f(), request, null, null);
        return add(process, "n1", type, request.f(), request, error, null);
    }

    public Script failed(int node, Action request, String error) {
        String process = "" + events.size();
        add(process, "n" + node, Event.Type.INVOKE, request.f(), request, null, null);
        return add(process, "n" + node, Event.Type.FAIL, request.f(), request, error, null);
    }

    /** Adds a refusal with the store's words. */
    public Script failed(int node, Action request, String error, String text) {
        failed(node, request, error);
        Event last = events.remove(events.size() - 1);
        events.add(new Event(
                last.index(),
                last.timeNanos(),
                last.process(),
                last.node(),
                last.type(),
                last.f(),
                request,
                error,
                null,
                text));
        return this;
    }

    /** Adds an event of a watch at n1. */
    public Script ofWatch(String process, Event.Type type, Value value) {
        return add(process, "n1", type, value instanceof Action ? F.WATCH : F.WATCH_RESPONSE, value, null, null);
    }

    /** Returns the beginning of a run with etcd's client. */
    public static Script ofEtcd() {
        return new Script().run("target", "etcd", "concurrency", "1", "protocol", "gRPC");
    }

    public Script writeAt(int node, long revision) {
        Action write = new Action.Write("m/key", "v" + revision);
        return ok(node, write, write, revision);
    }

    public Script inTerm(long other) {
        term = other;
        return this;
    }

    public Script write(long revision) {
        return ok(new Action.Write("m/key", "v" + revision), revision);
    }

    public Script grant(long lease, long revision) {
        return ok(1, new LeaseAction.Grant(lease, 10), new LeaseAction.Grant(lease, 10, 10), revision);
    }

    public Script pass(long seconds) {
        nanos += seconds * 1_000_000_000;
        return this;
    }

    public Script newTerm() {
        term++;
        return this;
    }

    public Script note(String process, String f, String field, String value) {
        JsonNode json = JsonNodeFactory.instance.objectNode().put("id", "f1").put(field, value);
        return add(process, null, Event.Type.INFO, f, new Value.Json(json), null, null);
    }

    /** Adds the first line of a run, with names and values in turn. */
    public Script run(String... facts) {
        var json = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < facts.length; i += 2) {
            json.put(facts[i], facts[i + 1]);
        }
        return add(Event.RUNNER, null, Event.Type.INFO, F.RUN, new Value.Json(json), null, null);
    }

    private Script add(
            String process,
            @Nullable String node,
            Event.Type type,
            String f,
            Value value,
            @Nullable String error,
            Event.@Nullable Facts facts) {
        nanos += 1_000_000;
        events.add(new Event(events.size(), nanos, process, node, type, f, value, error, facts));
        return this;
    }

    public Script fault(String kind) {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("id", "f" + events.size())
                .put("kind", kind);
        json.putArray("target").add("n2");
        return add(Event.NEMESIS, null, Event.Type.INFO, F.FAULT_INJECT, new Value.Json(json), null, null);
    }

    public History history() {
        return History.of(events);
    }

    public CheckResult result(Check check) {
        return check.check(History.of(events), Budget.unlimited());
    }

    /** Returns the kinds of the anomalies that the check finds. */
    public List<String> anomalies(Check check) {
        return result(check).anomalies().stream().map(Anomaly::kind).distinct().toList();
    }

    /** Returns the beginning of a run on these nodes. */
    public static Script on(String... nodes) {
        var json = JsonNodeFactory.instance.objectNode();
        List.of(nodes).forEach(json.putArray("nodes")::add);
        return new Script().add(Event.RUNNER, null, Event.Type.INFO, F.RUN, new Value.Json(json), null, null);
    }
}
