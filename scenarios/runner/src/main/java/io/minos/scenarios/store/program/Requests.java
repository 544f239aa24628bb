package io.minos.scenarios.store.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Seen;
import io.minos.client.operation.Operation;
import io.minos.scenarios.maelstrom.ErrorCode;
import io.minos.scenarios.maelstrom.Message;
import io.minos.scenarios.scenario.Programs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Says one operation in the messages of Maelstrom's workloads, and what is answered in the history's words.
 *
 * @param speaks the workloads that the adapter answers
 * @param deadlineNanos for all messages together
 */
record Requests(Adapter adapter, Set<String> speaks, Written written, long deadlineNanos) {
    private static final String KEY = "key";
    private static final String VALUE = "value";
    private static final String TXN = "txn";

    Action told(Operation operation) throws Unanswered {
        Action asked = operation.asked();
        if (asked instanceof Action.Read read) {
            return new Action.Read(read.key(), read.serializable(), read(read.key()));
        } else if (asked instanceof Action.Write write) {
            write(write, operation.f().equals(F.ADD));
            return write;
        } else if (asked instanceof Action.Cas cas && cas.expect() != null) {
            return cas(cas, cas.expect());
        } else if (asked instanceof Action.Txn txn) {
            return txn(txn.micros());
        } else if (asked instanceof Action.Range range) {
            List<Kv> kvs = operation.f().equals(F.MEMBERS) ? elements(range.prefix()) : everything(range.prefix());
            return new Action.Range(range.prefix(), range.serializable(), kvs, kvs.size());
        }
        throw new IllegalArgumentException("no message of Maelstrom's is known for this: " + asked.says());
    }

    private ObjectNode ask(ObjectNode body) throws Unanswered {
        return adapter.ask(body, Duration.ofNanos(deadlineNanos - System.nanoTime()));
    }

    private JsonNode value(ObjectNode body) throws Unanswered {
        ObjectNode answer = ask(body);
        if (!answer.has(VALUE)) {
            throw adapter.complaint("answered " + body + " without a value: " + answer);
        }
        return answer.get(VALUE);
    }

    private Seen read(String key) throws Unanswered {
        if (!speaks.contains(Programs.LIN_KV)) {
            return ((Action.Micro.Read) txn(List.of(new Action.Micro.Read(key, null))).micros().get(0)).seen();
        }
        try {
            return seen(key, value(Message.body("read").put(KEY, key)));
        } catch (Unanswered e) {
            if (ErrorCode.KEY_DOES_NOT_EXIST.is(e.error())) {
                return Seen.MISSING;
            }
            throw e;
        }
    }

    private Seen seen(String key, JsonNode value) {
        return value.isNull() ? Seen.MISSING : new Seen(written.told(key, value));
    }

    private void write(Action.Write write, boolean isElement) throws Unanswered {
        if (isElement) {
            written.by(Programs.G_SET, write.key());
            ask(Message.body("add").set("element", written.element(write.key(), write.value())));
        } else if (speaks.contains(Programs.LIN_KV)) {
            written.by(Programs.LIN_KV, write.key());
            ask(Message.body("write").put(KEY, write.key()).set(VALUE, written.sent(write.key(), write.value())));
        } else {
            txn(List.of(new Action.Micro.Write(write.key(), write.value())));
        }
    }

    private Action cas(Action.Cas cas, String expect) throws Unanswered {
        ObjectNode body = Message.body("cas").put(KEY, cas.key());
        body.set("from", written.sent(cas.key(), expect));
        body.set("to", written.sent(cas.key(), cas.value()));
        try {
            ask(body);
            return new Action.Cas(cas.key(), expect, cas.value(), true, null);
        } catch (Unanswered e) {
            boolean missing = ErrorCode.KEY_DOES_NOT_EXIST.is(e.error());
            if (missing || ErrorCode.PRECONDITION_FAILED.is(e.error())) {
                return new Action.Cas(cas.key(), expect, cas.value(), false, missing ? Seen.MISSING : null);
            }
            throw e;
        }
    }

    private Action.Txn txn(List<Action.Micro> micros) throws Unanswered {
        ObjectNode body = Message.body(TXN);
        ArrayNode parts = body.putArray(TXN);
        for (Action.Micro micro : micros) {
            ArrayNode part = parts.addArray();
            if (micro instanceof Action.Micro.Write write) {
                written.by(Programs.TXN_RW_REGISTER, write.key());
                part.add("w").add(write.key()).add(written.sent(write.key(), write.value()));
            } else {
                part.add("r").add(micro.key()).addNull();
            }
        }
        JsonNode answer = ask(body).path(TXN);
        List<Action.Micro> told = new ArrayList<>();
        for (int i = 0; i < micros.size(); i++) {
            JsonNode part = answer.path(i);
            if (answer.size() != micros.size() || part.size() != 3 || !part.get(0).equals(parts.get(i).get(0)) || !part.get(1).equals(parts.get(i).get(1))) {
                throw adapter.complaint("was asked for the transaction " + parts + " and answered another one: " + answer);
            }
            told.add(micros.get(i) instanceof Action.Micro.Read read ? new Action.Micro.Read(read.key(), seen(read.key(), part.get(2))) : micros.get(i));
        }
        return new Action.Txn(told);
    }

    private List<Kv> elements(String prefix) throws Unanswered {
        List<Kv> elements = new ArrayList<>();
        value(Message.body("read")).forEach(told -> elements.add(written.element(told, prefix)));
        elements.removeIf(element -> !element.key().startsWith(prefix));
        return elements;
    }

    /** Each key that was ever written, read the way it was written; what transactions wrote is read by one. */
    private List<Kv> everything(String prefix) throws Unanswered {
        List<Kv> found = new ArrayList<>();
        for (String key : written.keys(Programs.LIN_KV, prefix)) {
            add(found, read(key));
        }
        List<Action.Micro> reads = written.keys(Programs.TXN_RW_REGISTER, prefix).stream().<Action.Micro>map(key -> new Action.Micro.Read(key, null)).toList();
        if (!reads.isEmpty()) {
            txn(reads).micros().forEach(micro -> add(found, ((Action.Micro.Read) micro).seen()));
        }
        if (!written.keys(Programs.G_SET, prefix).isEmpty()) {
            found.addAll(elements(prefix));
        }
        found.sort(Comparator.comparing(Kv::key));
        return found;
    }

    private static void add(List<Kv> found, Seen seen) {
        if (!seen.missing()) {
            found.add(seen.kv());
        }
    }
}
