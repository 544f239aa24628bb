package io.minos.scenarios.cluster.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.F;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.LockAction;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Seen;
import io.minos.client.CallError;
import io.minos.client.operation.Operation;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Says one operation in the messages of Maelstrom's workloads, and what is answered in the history's words.
 *
 * @param speaks the workloads that the adapter answers
 */
record Requests(Conversation adapter, Set<String> speaks, Written written) {
    private static final String KEY = "key";
    private static final String VALUE = "value";
    /** The operations that each word of {@code speaks} adds to those that every adapter has. */
    private static final Map<String, List<String>> OPERATIONS = Map.of(
            Programs.LIN_KV, List.of(F.CAS),
            Programs.TXN_RW_REGISTER, List.of(F.TXN),
            Programs.G_SET, List.of(F.ADD, F.MEMBERS),
            Programs.TXN_LIST_APPEND, List.of(F.LIST_TXN),
            Programs.DELETE, List.of(F.DELETE),
            Programs.BANK, List.of(F.OPEN_ACCOUNTS, F.TRANSFER, F.BALANCES),
            Programs.COUNTER, List.of(F.COUNTER_ADD, F.COUNTER_READ),
            Programs.WATCH, List.of(F.WATCH),
            Programs.LEASE, List.of(F.LEASE_GRANT, F.LEASE_KEEP_ALIVE, F.LEASE_REVOKE, F.LEASE_PUT, F.RANGE),
            Programs.LOCK, List.of(F.LEASE_GRANT, F.LEASE_KEEP_ALIVE, F.LEASE_REVOKE, F.LOCK_TRY, F.LOCK_RELEASE));

    static boolean supports(Set<String> speaks, String f) {
        return f.equals(F.CUSTOM)
                || (List.of(F.READ, F.WRITE, F.FINAL_READ).contains(f) && hasKeys(speaks))
                || speaks.stream()
                        .anyMatch(word ->
                                OPERATIONS.getOrDefault(word, List.of(word)).contains(f));
    }

    static boolean hasKeys(Set<String> speaks) {
        return speaks.contains(Programs.LIN_KV) || speaks.contains(Programs.TXN_RW_REGISTER);
    }

    /**
     * Returns whether the protocol can express this request. Maelstrom's compare-and-set says nothing of missing keys,
     * its transactions do not delete, and a store that chooses the ids of its leases cannot be asked for one twice.
     */
    static boolean hasMessage(Action request, Written written) {
        return !(request instanceof Action.Cas cas && cas.expect() == null
                || request instanceof Action.Txn txn
                        && txn.micros().stream().anyMatch(Action.Micro.Delete.class::isInstance)
                || request instanceof LeaseAction.Grant grant
                        && written.lease(grant.lease()).isPresent());
    }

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
        } else if (asked instanceof Action.Delete delete) {
            adapter.askUnless(Message.body("delete").put(KEY, delete.key()), ErrorCode.KEY_DOES_NOT_EXIST);
            return delete;
        } else if (asked instanceof CustomAction custom) {
            return new CustomRequests(adapter).perform(custom);
        } else if (asked instanceof ObjectAction object) {
            return new ObjectRequests(this).told(object);
        } else if (asked instanceof LeaseAction || asked instanceof LockAction) {
            return new LeaseRequests(adapter, written).told(asked);
        } else if (asked instanceof Action.Range range) {
            boolean lists = operation.f().equals(F.RANGE)
                    && speaks.contains(Programs.LEASE)
                    && written.keys(Programs.LOCK, range.prefix()).isEmpty();
            List<Kv> kvs = operation.f().equals(F.MEMBERS)
                    ? elements(range.prefix())
                    : lists ? new LeaseRequests(adapter, written).list(range.prefix()) : everything(range.prefix());
            return new Action.Range(range.prefix(), range.serializable(), kvs, kvs.size());
        }
        // A user's workload may send any request, such as a cas that expects a missing key.
        throw new Unanswered(new CallError("no-adapter-message", true, "adapters have no message for " + asked.says()));
    }

    private Seen read(String key) throws Unanswered {
        if (!speaks.contains(Programs.LIN_KV)) {
            return ((Action.Micro.Read) txn(List.of(new Action.Micro.Read(key, null)))
                            .micros()
                            .get(0))
                    .seen();
        }
        try {
            return seen(key, adapter.value(Message.body("read").put(KEY, key)));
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
            adapter.ask(Message.body("add").set("element", written.element(write.key(), write.value())));
        } else {
            written.by(speaks.contains(Programs.LIN_KV) ? Programs.LIN_KV : Programs.TXN_RW_REGISTER, write.key());
            write(write.key(), written.sent(write.key(), write.value()));
        }
    }

    void write(String key, JsonNode value) throws Unanswered {
        if (speaks.contains(Programs.LIN_KV)) {
            adapter.ask(Message.body("write").put(KEY, key).set(VALUE, value));
        } else {
            ArrayNode parts = JsonNodeFactory.instance.arrayNode();
            parts.addArray().add("w").add(key).add(value);
            adapter.txn(parts);
        }
    }

    private Action cas(Action.Cas cas, String expect) throws Unanswered {
        ObjectNode body = Message.body("cas").put(KEY, cas.key());
        body.set("from", written.sent(cas.key(), expect));
        body.set("to", written.sent(cas.key(), cas.value()));
        try {
            adapter.ask(body);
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
        ArrayNode parts = JsonNodeFactory.instance.arrayNode();
        for (Action.Micro micro : micros) {
            ArrayNode part = parts.addArray();
            if (micro instanceof Action.Micro.Write write) {
                written.by(Programs.TXN_RW_REGISTER, write.key());
                part.add("w").add(write.key()).add(written.sent(write.key(), write.value()));
            } else {
                part.add("r").add(micro.key()).addNull();
            }
        }
        JsonNode answer = adapter.txn(parts);
        List<Action.Micro> told = new ArrayList<>();
        for (int i = 0; i < micros.size(); i++) {
            JsonNode part = answer.get(i);
            told.add(
                    micros.get(i) instanceof Action.Micro.Read read
                            ? new Action.Micro.Read(read.key(), seen(read.key(), part.get(2)))
                            : micros.get(i));
        }
        return new Action.Txn(told);
    }

    private List<Kv> elements(String prefix) throws Unanswered {
        List<Kv> elements = new ArrayList<>();
        JsonNode set = adapter.value(Message.body("read"));
        if (!set.isContainerNode() && !set.isNull()) {
            throw Unanswered.malformed("answered " + set + " for the set, which must be an array");
        }
        set.forEach(told -> elements.add(written.element(told, prefix)));
        elements.removeIf(element -> !element.key().startsWith(prefix));
        return elements;
    }

    /** Each key that was ever written, read the way it was written; what transactions wrote is read by one. */
    private List<Kv> everything(String prefix) throws Unanswered {
        List<Kv> found = new ArrayList<>();
        if (!written.hasReadableKeys(prefix)) {
            read(prefix + "none"); // the history must not say that a node answered which was never asked
        }
        for (String key : written.keys(Programs.LIN_KV, prefix)) {
            add(found, read(key));
        }
        List<Action.Micro> reads = written.keys(Programs.TXN_RW_REGISTER, prefix).stream()
                .<Action.Micro>map(key -> new Action.Micro.Read(key, null))
                .toList();
        if (!reads.isEmpty()) {
            txn(reads).micros().forEach(micro -> add(found, ((Action.Micro.Read) micro).seen()));
        }
        if (!written.keys(Programs.G_SET, prefix).isEmpty()) {
            found.addAll(elements(prefix));
        }
        if (!written.keys(Programs.LEASE, prefix).isEmpty()) {
            found.addAll(new LeaseRequests(adapter, written).list(prefix));
        }
        found.addAll(new ObjectRequests(this).everything(prefix));
        found.sort(Comparator.comparing(Kv::key));
        return found;
    }

    private static void add(List<Kv> found, Seen seen) {
        if (!seen.missing()) {
            found.add(seen.kv());
        }
    }
}
