package io.minos.checker.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Action.Administration.Alarms;
import io.minos.checker.history.Action.Administration.Defragment;
import io.minos.checker.history.Action.Administration.Disarm;
import io.minos.checker.history.Action.Administration.Leases;
import io.minos.checker.history.Action.Administration.MemberAdd;
import io.minos.checker.history.Action.Administration.MemberList;
import io.minos.checker.history.Action.Administration.MemberPromote;
import io.minos.checker.history.Action.Administration.MemberRemove;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What is typed in memory says the same once it has been a line of a file. */
class ValueJsonTest {
    private static final Action.Txn GUARDED = new Action.Txn(List.of(new Action.Micro.Read("k"), new Action.Micro.Write("k", "1")),
            List.of(new Action.Guard("k", null, 0)), "add 1 to k", null);
    private static final ObjectAction.Row ROW = new ObjectAction.Row("g/a", 2);
    private static final List<ObjectAction.RowOp> ROW_OPS =
            List.of(new ObjectAction.RowOp(ROW, null), new ObjectAction.RowOp(null, new ObjectAction.Between(0, 5)));
    private static final List<ObjectAction.ListOp> LIST_OPS = List.of(new ObjectAction.ListOp("k", "2"), new ObjectAction.ListOp("k", null));
    private static final Kv KV = new Kv("k", "v", 3, 5, 2, 0);
    private static final Kv LEASED = new Kv("k", "v", 3, 5, 2, 77);
    private static final String KV_JSON = "{'key':'k','value':'v','create':3,'mod':5,'version':2}";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final ApiCall PUT = new ApiCall("~/", "Put", JSON.objectNode().put("key", "~/\0").put("value", "v").put("prev_kv", true));

    private static final CustomAction TAKE = new CustomAction("stock", "take", "stock/1", false, JSON.numberNode(2), null);

    static List<Arguments> operations() {
        Action.Alarm alarm = new Action.Alarm(Action.Alarm.NOSPACE, "a1");
        return List.of(
                both(F.READ, new Action.Read("k", false, null), "read k", new Action.Read("k", false, new Seen(KV)), "read k → k=v (mod 5)", "{'key':'k','kv':" + KV_JSON + "}"),
                both(F.READ, new Action.Read("k", true, null), "read k (serializable)", new Action.Read("k", true, Seen.MISSING), "read k (serializable) → missing", "{'key':'k','serializable':true,'kv':null}"),
                both(F.WRITE, new Action.Write("k", "v", null), "write k=v", new Action.Write("k", "v", Seen.MISSING), "write k=v", "{'key':'k','value':'v','prev':null}"),
                both(F.ADD, new Action.Write("k", "v", null), "write k=v", new Action.Write("k", "v", null), "write k=v", "{'key':'k','value':'v'}"),
                both(F.DELETE, new Action.Delete("k", null, null), "delete k", new Action.Delete("k", 1L, new Seen(LEASED)), "delete k → 1 deleted",
                        "{'key':'k','deleted':1,'prev':{'key':'k','value':'v','create':3,'mod':5,'version':2,'lease':77}}"),
                both(F.CAS, new Action.Cas("k", null, "v", null, null), "cas k missing→v", new Action.Cas("k", null, "v", true, null), "cas k missing→v → succeeded", "{'key':'k','expect':null,'value':'v','succeeded':true}"),
                both(F.CAS, new Action.Cas("k", "u", "v", null, null), "cas k u→v", new Action.Cas("k", "u", "v", false, Seen.MISSING), "cas k u→v → refused, was missing",
                        "{'key':'k','expect':'u','value':'v','succeeded':false,'kv':null}"),
                both(F.TXN, txn(null, null), "txn [read k, read l, write k=w, delete l]", txn(new Seen(new Kv("k", "v", 0, 5, 0, 0)), Seen.MISSING), "txn [read k → k=v (mod 5), read l → missing, write k=w, delete l]",
                        "{'ops':[['r','k','v',5],['r','l',null],['w','k','w'],['d','l',null]]}"),
                both(F.RANGE, new Action.Range("s/", true), "range s/* (serializable)", new Action.Range("s/", true, List.of(KV), 1), "range s/* (serializable) → 1 key", "{'prefix':'s/','serializable':true,'kvs':[" + KV_JSON + "],'count':1}"),
                both(F.MEMBERS, new Action.Range("s/", false), "range s/*", new Action.Range("s/", false, List.of(), 0), "range s/* → 0 keys", "{'prefix':'s/','kvs':[],'count':0}"),
                both(F.FINAL_READ, new Action.Range("s/", false), "range s/*", new Action.Range("s/", false, List.of(KV), 1), "range s/* → 1 key", "{'prefix':'s/','serializable':false,'kvs':[" + KV_JSON + "],'count':1}"),
                both(F.FINAL_READ, new Action.Range("s/", true), "range s/* (serializable)", new Action.Range("s/", true, List.of(), 0), "range s/* (serializable) → 0 keys", "{'prefix':'s/','serializable':true,'kvs':[],'count':0}"),
                both(F.READ_AT, new Action.ReadAt("k", 4, false, null), "read k at revision 4", new Action.ReadAt("k", 4, false, new Seen(KV)), "read k at revision 4 → k=v (mod 5)", "{'key':'k','revision':4,'kv':" + KV_JSON + "}"),
                both(F.READ_AT, new Action.ReadAt("k", 4, true, null), "read k at revision 4 (serializable)", new Action.ReadAt("k", 4, true, Seen.MISSING), "read k at revision 4 (serializable) → missing",
                        "{'key':'k','revision':4,'serializable':true,'kv':null}"),
                both(ApiCall.PUT, PUT, "put ~/\\x00=v (prev_kv)", PUT.answered(JSON.objectNode()), "put ~/\\x00=v (prev_kv) → ok",
                        "{'space':'~/','rpc':'Put','request':{'key':'~/\\u0000','value':'v','prev_kv':true},'response':{}}"),
                both(F.COMPACT, new Action.Compact(9), "compact 9", new Action.Compact(9), "compact 9", "{'revision':9}"),
                both(F.WATCH, new Action.Watch("w1", "s/", 4, true), "watch s/* from revision 4", new Action.Watch("w1", "s/", 4, true), "watch s/* from revision 4", "{'watch':'w1','prefix':'s/','startRevision':4,'prevKv':true}"),
                both(F.WATCH, new Action.Watch("w1", "s/", 0, false), "watch s/* from now", new Action.Watch("w1", "s/", 0, false), "watch s/* from now", "{'watch':'w1','prefix':'s/','startRevision':0,'prevKv':false}"),
                both(F.LEASE_GRANT, new LeaseAction.Grant(7, 2, 0), "grant lease 7 for 2 s", new LeaseAction.Grant(7, 2, 3), "grant lease 7 for 2 s → 3 s", "{'lease':7,'ttl':2,'granted':3}"),
                both(F.LEASE_KEEP_ALIVE, new LeaseAction.KeepAlive(7, null), "keep lease 7 alive", new LeaseAction.KeepAlive(7, 0L), "keep lease 7 alive → it is gone", "{'lease':7,'ttl':0}"),
                both(F.LEASE_KEEP_ALIVE, new LeaseAction.KeepAlive(7, null), "keep lease 7 alive", new LeaseAction.KeepAlive(7, 3L), "keep lease 7 alive → 3 s", "{'lease':7,'ttl':3}"),
                both(F.LEASE_REVOKE, new LeaseAction.Revoke(7), "revoke lease 7", new LeaseAction.Revoke(7), "revoke lease 7", "{'lease':7}"),
                both(F.LEASE_PUT, new LeaseAction.Put(7, "k", "v"), "put k=v on lease 7", new LeaseAction.Put(7, "k", "v"), "put k=v on lease 7", "{'lease':7,'key':'k','value':'v'}"),
                both(F.LOCK_TRY, new LockAction.Try("m/", "m/7", 7), "try lock m/ as m/7", new LockAction.Try("m/", "m/7", 7, true, 5, Seen.MISSING), "try lock m/ as m/7 → in the queue",
                        "{'lock':'m/','key':'m/7','lease':7,'entered':true,'create':5,'owner':null}"),
                both(F.LOCK_TRY, new LockAction.Try("m/", "k", 7), "try lock m/ as k", new LockAction.Try("m/", "k", 7, false, 3, new Seen(KV)), "try lock m/ as k → owner, fence 3",
                        "{'lock':'m/','key':'k','lease':7,'entered':false,'create':3,'owner':" + KV_JSON + "}"),
                both(F.GUARDED_TXN, GUARDED, "add 1 to k: txn [read k, write k=1] if k is missing",
                        GUARDED.response(false, List.of(new Action.Micro.Read("k", new Seen(new Kv("k", "4"))))), "add 1 to k → conflict: txn [read k → k=4] if k is missing",
                        "{'ops':[['r','k','4',0]],'if':[{'key':'k','value':null,'mod':0}],'purpose':'add 1 to k','succeeded':false}"),
                both(F.LIST_TXN, new ObjectAction.ListTxn(LIST_OPS), "txn [append 2 to k, read k]",
                        new ObjectAction.ListTxn(LIST_OPS, List.of(new ObjectAction.Elements(List.of("1", "2")))), "txn [append 2 to k, read k → [1 2]]",
                        "{'ops':[{'key':'k','append':'2'},{'key':'k','append':null}],'lists':[{'elements':['1','2']}]}"),
                both(F.PREDICATE_TXN, new ObjectAction.PredicateTxn("g/", ROW_OPS), "txn on g/ [insert a=2, select 0..5]",
                        new ObjectAction.PredicateTxn("g/", ROW_OPS, List.of(new ObjectAction.Rows(List.of(ROW)))),
                        "txn on g/ [insert a=2, select 0..5 → {a=2}]",
                        "{'group':'g/','ops':[{'insert':{'key':'g/a','number':2}},{'select':{'min':0,'max':5}}],"
                                + "'results':[{'rows':[{'key':'g/a','number':2}]}]}"),
                both(F.COUNTER_ADD, new ObjectAction.CounterAdd("k", 2), "add 2 to k",
                        new ObjectAction.CounterAdd("k", 2), "add 2 to k",
                        "{'key':'k','delta':2}"),
                both(F.COUNTER_READ, new ObjectAction.CounterRead("k"), "read counter k",
                        new ObjectAction.CounterRead("k", 0L), "read counter k → 0",
                        "{'key':'k','value':0}"),
                both(F.OPEN_ACCOUNTS, new ObjectAction.OpenAccounts(List.of("a", "b"), 5), "open a, b with 5 each",
                        new ObjectAction.OpenAccounts(List.of("a", "b"), 5), "open a, b with 5 each",
                        "{'accounts':['a','b'],'balance':5}"),
                both(F.TRANSFER, new ObjectAction.Transfer("a", "b", 7), "transfer 7 from a to b",
                        new ObjectAction.Transfer("a", "b", 7, false), "transfer 7 from a to b → insufficient funds",
                        "{'from':'a','to':'b','amount':7,'succeeded':false}"),
                both(F.BALANCES, new ObjectAction.Balances(List.of("a")), "read balances of a",
                        new ObjectAction.Balances(List.of("a"), List.of(new ObjectAction.Balance("a", 5))), "read balances → [a=5]",
                        "{'accounts':['a'],'balances':[{'account':'a','balance':5}]}"),
                both(F.LOCK_RELEASE, new LockAction.Release("m/7", null), "release m/7", new LockAction.Release("m/7", 1L), "release m/7 → 1 deleted", "{'key':'m/7','deleted':1}"),
                both(F.GUARDED_READ, new LockAction.GuardedRead("k", "m/7", null), "read k as m/7", new LockAction.GuardedRead("k", "m/7", Seen.MISSING), "read k as m/7 → missing", "{'key':'k','holder':'m/7','kv':null}"),
                both(F.GUARDED_WRITE, new LockAction.GuardedWrite("k", "v", "m/7", 5, true, null, null), "write k=v as m/7, fenced by 5",
                        new LockAction.GuardedWrite("k", "v", "m/7", 5, true, true, Seen.MISSING), "write k=v as m/7, fenced by 5",
                        "{'key':'k','value':'v','holder':'m/7','create':5,'fenced':true,'succeeded':true,'prev':null}"),
                both(F.GUARDED_WRITE, new LockAction.GuardedWrite("k", "v", "m/7", 5, false, null, null), "write k=v as m/7, unfenced",
                        new LockAction.GuardedWrite("k", "v", "m/7", 5, false, false, null), "write k=v as m/7, unfenced → refused",
                        "{'key':'k','value':'v','holder':'m/7','create':5,'fenced':false,'succeeded':false}"),
                both(F.MEMBER_LIST, new MemberList(null), "list the members", new MemberList(List.of(new Action.Member("b2", true), new Action.Member("a1", false))), "list the members → a1, b2 (learner)",
                        "{'members':[{'id':'b2','learner':true},{'id':'a1'}]}"),
                both(F.MEMBER_ADD, new MemberAdd(true, null), "add a learner", new MemberAdd(true, "c3"), "add a learner → c3", "{'learner':true,'id':'c3'}"),
                both(F.MEMBER_ADD, new MemberAdd(false, null), "add a voter", new MemberAdd(false, "c3"), "add a voter → c3", "{'learner':false,'id':'c3'}"),
                both(F.MEMBER_REMOVE, new MemberRemove("c3"), "remove member c3", new MemberRemove("c3"), "remove member c3", "{'id':'c3'}"),
                both(F.MEMBER_PROMOTE, new MemberPromote("c3"), "promote learner c3", new MemberPromote("c3"), "promote learner c3", "{'id':'c3'}"),
                both(F.ALARMS, new Alarms(null), "list the alarms", new Alarms(List.of(alarm)), "list the alarms → NOSPACE of a1", "{'alarms':[{'kind':'NOSPACE','member':'a1'}]}"),
                both(F.ALARMS, new Alarms(null), "list the alarms", new Alarms(List.of()), "list the alarms → none", "{'alarms':[]}"),
                both(F.DISARM, new Disarm(alarm), "disarm NOSPACE of a1", new Disarm(alarm), "disarm NOSPACE of a1", "{'kind':'NOSPACE','member':'a1'}"),
                both(F.DISARM, new Disarm(alarm), "disarm NOSPACE of a1", new Disarm(alarm.kind(), alarm.member(), List.of()), "disarm NOSPACE of a1 → it was not raised",
                        "{'kind':'NOSPACE','member':'a1','disarmed':[]}"),
                both(F.LEASE_TIME_TO_LIVE, new LeaseAction.TimeToLive(7, true), "time to live of lease 7",
                        new LeaseAction.TimeToLive(7, true, 0, 2, List.of("k")),
                        "time to live of lease 7 → 0 of 2 s, keys [k]",
                        "{'lease':7,'withKeys':true,'ttl':0,'granted':2,'keys':['k']}"),
                both(MaintenanceAction.HASH_KV, new MaintenanceAction.HashKv(5), "hash the keys at revision 5",
                        new MaintenanceAction.HashKv(5, 0L, 3),
                        "hash the keys at revision 5 → 0, compacted at 3",
                        "{'revision':5,'hash':0,'compactRevision':3,'hashRevision':0}"),
                both(MaintenanceAction.STATUS, new MaintenanceAction.Status(), "status",
                        new MaintenanceAction.Status("3.6.0", "a", 2, 9, 8, 20, 10, false, List.of()),
                        "status → version 3.6.0, leader a, term 2, committed 9, applied 8, 10 of 20 bytes in use, errors []",
                        "{'version':'3.6.0','leader':'a','raftTerm':2,'raftIndex':9,'raftAppliedIndex':8,'dbSize':20,'dbSizeInUse':10,'learner':false,'errors':[]}"),
                both(MaintenanceAction.MEMBER_UPDATE, new MaintenanceAction.MemberUpdate("a", "u"), "update member a to u",
                        new MaintenanceAction.MemberUpdate("a", "u", List.of(new Action.Member("a", true)), List.of(new MemberAttributes("a", "", "u", ""))),
                        "update member a to u → [a (learner)]",
                        "{'id':'a','peerUrls':'u','members':[{'id':'a','learner':true}],'attributes':[{'id':'a','name':'','peerUrls':'u','clientUrls':''}]}"),
                both(ElectionAction.LOCK, new ElectionAction.Lock("e", 7, null), "lock e with lease 7",
                        new ElectionAction.Lock("e", 7, "e/7"),
                        "lock e with lease 7 → e/7",
                        "{'name':'e','lease':7,'key':'e/7'}"),
                both(ElectionAction.UNLOCK, new ElectionAction.Unlock("e", "e/7"), "unlock e/7",
                        new ElectionAction.Unlock("e", "e/7"), "unlock e/7", "{'name':'e','key':'e/7'}"),
                both(ElectionAction.CAMPAIGN, new ElectionAction.Campaign("e", 7, "v", null, 0), "campaign in e with lease 7 and value v",
                        new ElectionAction.Campaign("e", 7, "v", "e/7", 3),
                        "campaign in e with lease 7 and value v → e/7, created at 3",
                        "{'name':'e','lease':7,'value':'v','key':'e/7','rev':3}"),
                both(ElectionAction.PROCLAIM, new ElectionAction.Proclaim("e", "e/7", 3, 7, "w"), "proclaim w as e/7, created at 3",
                        new ElectionAction.Proclaim("e", "e/7", 3, 7, "w"), "proclaim w as e/7, created at 3", "{'name':'e','key':'e/7','rev':3,'lease':7,'value':'w'}"),
                both(ElectionAction.RESIGN, new ElectionAction.Resign("e", "e/7", 3, 7), "resign as e/7, created at 3",
                        new ElectionAction.Resign("e", "e/7", 3, 7), "resign as e/7, created at 3", "{'name':'e','key':'e/7','rev':3,'lease':7}"),
                both(ElectionAction.LEADER, new ElectionAction.Leader("e", null), "read the leader of e",
                        new ElectionAction.Leader("e", new Seen(KV)),
                        "read the leader of e → " + KV,
                        "{'name':'e','kv':{'key':'k','value':'v','create':3,'mod':5,'version':2}}"),
                both(ElectionAction.OBSERVE, new ElectionAction.Observe("e", null), "observe e",
                        new ElectionAction.Observe("e", List.of(new ElectionAction.Observed(6, new Seen(KV)))),
                        "observe e → [" + KV + " at revision 6]",
                        "{'name':'e','responses':[{'revision':6,'kv':{'key':'k','value':'v','create':3,'mod':5,'version':2}}]}"),
                both(AuthCall.GET, new AuthCall("UserList", JSON.objectNode(), null, null), "UserList",
                        new AuthCall("UserList", JSON.objectNode(), null, JSON.objectNode()), "UserList → ok",
                        "{'rpc':'UserList','request':{},'response':{}}"),
                both(F.DEFRAGMENT, new Defragment(), "defragment", new Defragment(), "defragment", "{}"),
                both(F.LEASES, new Leases(null), "list the leases", new Leases(List.of("7", "8")), "list the leases → 2 leases", "{'leases':['7','8']}"),
                both("stock:take", TAKE, "take stock/1 2", TAKE.answered(true), "take stock/1 2 → true",
                        "{'key':'stock/1','readOnly':false,'request':2,'result':true}"),
                both("unheard-of", new Action.Other(JSON.objectNode()), "asked", new Action.Other(JSON.objectNode().put("more", 1)), "answered", "{'more':1}"),
                both("unheard-of", new Action.Other(JSON.textNode("in words")), "in words", new Action.Other(JSON.textNode("and more")), "and more", "'and more'"));
    }

    private static Action txn(@Nullable Seen first, @Nullable Seen second) {
        return new Action.Txn(List.of(new Action.Micro.Read("k", first), new Action.Micro.Read("l", second), new Action.Micro.Write("k", "w"), new Action.Micro.Delete("l")));
    }

    /** @param json with single quotes */
    private static Arguments both(String f, Action asked, String asks, Action told, String tells, String json) {
        return Arguments.of(f, asked, asks, told, tells, json.replace('\'', '"'));
    }

    @ParameterizedTest
    @MethodSource("operations")
    void an_operation_is_written_field_by_field_and_read_back(String f, Action asked, String asks, Action told, String tells, String json) {
        List<Event> typed = List.of(event(0, Event.Type.INVOKE, f, asked), event(1, Event.Type.OK, f, told));

        assertThat(typed.get(1).value()).hasToString(json);
        assertThat(History.of(typed).operations().get(0).action()).isEqualTo(told);
        assertThat(History.of(asRead(typed)).operations()).isEqualTo(History.of(typed).operations());
        assertThat(History.of(asRead(typed.subList(0, 1))).operations().get(0).action()).isEqualTo(asked);
    }

    @ParameterizedTest
    @MethodSource("operations")
    void an_operation_is_said_in_words(String f, Action asked, String asks, Action told, String tells, String json) {
        assertThat(History.of(List.of(event(0, Event.Type.INVOKE, f, asked))).operations().get(0).says()).isEqualTo(asks);
        assertThat(History.of(List.of(event(0, Event.Type.INVOKE, f, asked), event(1, Event.Type.OK, f, told))).operations().get(0).says()).isEqualTo(tells);
    }

    @ParameterizedTest
    @MethodSource("operations")
    void an_operation_states_its_effects(String f, Action asked, String asks, Action told, String tells, String json) {
        assertThat(asked.effects().subject() != Effects.Subject.UNKNOWN).as(f + " states its effects")
                .isEqualTo(!(asked instanceof Action.Other));
        assertThat(asked.effects().shown()).as("what a request shows").isEmpty();
        assertThat(told.effects().subject()).isEqualTo(asked.effects().subject());
        assertThat(asked.effects().change() == Effects.Change.READ_ONLY).isEqualTo(asked.readOnly());
        if (told.effects().mayChange()) {
            assertThat(asked.effects().mayChange()).as("a request that did change a key may change one").isTrue();
        }
    }

    @Test
    void no_action_is_missing_above() {
        assertThat(operations().stream().<Class<?>>map(row -> row.get()[1].getClass())).containsAll(EveryActionTest.actions().toList());
    }

    static List<Arguments> messages() {
        Kv gone = new Kv("k", "", 0, 6, 0, 0);
        List<WatchStream.WatchEvent> events = List.of(new WatchStream.WatchEvent(false, KV, null), new WatchStream.WatchEvent(true, gone, KV));
        return List.of(
                Arguments.of(new WatchStream.Message("w1", 4, true, false, 0, "", false, List.of()), "{\"revision\":4,\"created\":true,\"events\":[],\"watch\":\"w1\"}"),
                Arguments.of(new WatchStream.Message("w1", 4, false, true, 9, "why", false, List.of()), "{\"revision\":4,\"canceled\":true,\"compactRevision\":9,\"cancelReason\":\"why\",\"events\":[],\"watch\":\"w1\"}"),
                Arguments.of(new WatchStream.Message("w1", 4, false, false, 0, "", true, List.of()), "{\"revision\":4,\"progress\":true,\"events\":[],\"watch\":\"w1\"}"),
                Arguments.of(new WatchStream.Message("w1", 6, false, false, 0, "", false, events), "{\"revision\":6,\"events\":[{\"type\":\"put\",\"kv\":{\"key\":\"k\",\"value\":\"v\",\"create\":3,\"mod\":5,\"version\":2}},"
                        + "{\"type\":\"delete\",\"kv\":{\"key\":\"k\",\"value\":\"\",\"create\":0,\"mod\":6,\"version\":0},\"prev\":{\"key\":\"k\",\"value\":\"v\",\"create\":3,\"mod\":5,\"version\":2}}],\"watch\":\"w1\"}"));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void a_watchs_response_is_written_field_by_field_and_read_back(WatchStream.Message message, String json) {
        List<Event> typed = List.of(event(0, Event.Type.INVOKE, F.WATCH, new Action.Watch("w1", "", 0, true)), event(1, Event.Type.INFO, F.WATCH_RESPONSE, message));

        assertThat(typed.get(1).value()).hasToString(json);
        assertThat(History.of(typed).watches().get(0).responses().get(0).events()).isEqualTo(message.events());
        assertThat(History.of(asRead(typed)).watches()).isEqualTo(History.of(typed).watches());
    }

    private static Event event(long index, Event.Type type, String f, Value said) {
        return new Event(index, index, "0", "n1", type, f, said, null, null);
    }

    private static List<Event> asRead(List<Event> events) {
        return events.stream().map(event -> {
            try {
                return HistoryFormat.MAPPER.readValue(HistoryFormat.MAPPER.writeValueAsString(event), Event.class);
            } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
                throw new AssertionError(e);
            }
        }).toList();
    }
}
