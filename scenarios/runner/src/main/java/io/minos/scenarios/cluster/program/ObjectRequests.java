package io.minos.scenarios.cluster.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Kv;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.StoredValues;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The messages for lists, counters and accounts. Those for lists and counters are Maelstrom's, with a key. */
final class ObjectRequests {
    private final Requests keys;
    private final Conversation adapter;
    private final Written written;

    ObjectRequests(Requests keys) {
        this.keys = keys;
        this.adapter = keys.adapter();
        this.written = keys.written();
    }

    ObjectAction told(ObjectAction request) throws Unanswered {
        if (request instanceof ObjectAction.ListTxn txn) {
            return new ObjectAction.ListTxn(txn.ops(), lists(txn.ops()));
        } else if (request instanceof ObjectAction.CounterRead read) {
            return new ObjectAction.CounterRead(read.key(), counter(read.key()));
        } else if (request instanceof ObjectAction.Balances read) {
            return new ObjectAction.Balances(read.keys(), balances(read.keys()));
        } else if (request instanceof ObjectAction.Transfer transfer) {
            ObjectNode body = Message.body("transfer")
                    .put("from", transfer.from())
                    .put("to", transfer.to())
                    .put("amount", transfer.amount());
            return new ObjectAction.Transfer(
                    transfer.from(),
                    transfer.to(),
                    transfer.amount(),
                    adapter.askUnless(body, ErrorCode.PRECONDITION_FAILED).isPresent());
        } else if (request instanceof ObjectAction.CounterAdd add) {
            written.by(Programs.COUNTER, add.key());
            adapter.ask(Message.body("add").put("key", add.key()).put("delta", add.delta()));
        } else {
            open((ObjectAction.OpenAccounts) request);
        }
        return request;
    }

    /** A bank whose opening fails halfway is never used, so it needs no transaction. */
    private void open(ObjectAction.OpenAccounts bank) throws Unanswered {
        for (String account : bank.keys()) {
            keys.write(account, JsonNodeFactory.instance.numberNode(bank.balance()));
        }
        bank.keys().forEach(account -> written.by(Programs.BANK, account));
    }

    private List<ObjectAction.Elements> lists(List<ObjectAction.ListOp> ops) throws Unanswered {
        ArrayNode parts = JsonNodeFactory.instance.arrayNode();
        for (ObjectAction.ListOp op : ops) {
            String element = op.append();
            if (element == null) {
                parts.addArray().add("r").add(op.key()).addNull();
            } else {
                written.by(Programs.TXN_LIST_APPEND, op.key());
                parts.addArray().add("append").add(op.key()).add(written.sent(op.key(), element));
            }
        }
        JsonNode answer = adapter.txn(parts);
        List<ObjectAction.Elements> lists = new ArrayList<>();
        for (int i = 0; i < ops.size(); i++) {
            if (ops.get(i).isRead()) {
                lists.add(elements(ops.get(i).key(), answer.get(i).get(2)));
            }
        }
        return lists;
    }

    private ObjectAction.Elements elements(String key, JsonNode list) throws Unanswered {
        if (!list.isArray() && !list.isNull()) {
            throw Unanswered.malformed(
                    "answered " + list + " for the list " + key + ", which must be an array or null");
        }
        List<String> elements = new ArrayList<>();
        list.forEach(element -> elements.add(Written.text(element)));
        return new ObjectAction.Elements(elements);
    }

    private long counter(String key) throws Unanswered {
        try {
            JsonNode value = adapter.value(Message.body("read").put("key", key));
            return value.isNull() ? 0 : adapter.integer(value, "the counter " + key);
        } catch (Unanswered e) {
            if (ErrorCode.KEY_DOES_NOT_EXIST.is(e.error())) {
                return 0;
            }
            throw e;
        }
    }

    private List<ObjectAction.Balance> balances(List<String> accounts) throws Unanswered {
        ObjectNode body = Message.body("balances");
        accounts.forEach(body.putArray("accounts")::add);
        List<ObjectAction.Balance> balances = new ArrayList<>();
        for (Map.Entry<String, JsonNode> account : adapter.valueByKey(body).properties()) {
            if (!account.getValue().isNull()) {
                balances.add(new ObjectAction.Balance(
                        account.getKey(), adapter.integer(account.getValue(), "the balance of " + account.getKey())));
            }
        }
        return balances;
    }

    /**
     * Returns every object below a prefix as a key, for a final read. An empty list and a counter of 0 are omitted,
     * because the protocol does not tell them from objects that do not exist.
     */
    List<Kv> everything(String prefix) throws Unanswered {
        List<Kv> found = new ArrayList<>();
        for (String key : written.keys(Programs.COUNTER, prefix)) {
            long sum = counter(key);
            if (sum != 0) {
                found.add(new Kv(key, Long.toString(sum)));
            }
        }
        for (List<String> bank : groups(Programs.BANK, prefix)) {
            balances(bank).forEach(account -> found.add(new Kv(account.account(), Long.toString(account.balance()))));
        }
        for (List<String> group : groups(Programs.TXN_LIST_APPEND, prefix)) {
            Iterator<ObjectAction.Elements> lists = lists(group.stream()
                            .map(key -> new ObjectAction.ListOp(key, null))
                            .toList())
                    .iterator();
            group.forEach(key ->
                    found.add(new Kv(key, StoredValues.ofList(lists.next().elements()))));
        }
        found.removeIf(list -> list.value().isEmpty());
        return found;
    }

    /** Returns the keys that transactions use together. */
    private Collection<List<String>> groups(String speech, String prefix) {
        return written.keys(speech, prefix).stream()
                .collect(Collectors.groupingBy(
                        key -> key.substring(0, key.lastIndexOf('/') + 1), TreeMap::new, Collectors.toList()))
                .values();
    }
}
