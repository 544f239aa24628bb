package io.minos.checker.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.finding.known.KnownBugs;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Value;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.watch.WatchCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Shapes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The check {@code watch} on requests beyond a prefix. A script is a list of steps, separated by semicolons:
 * {@code v {fields}} requests the watch v, {@code v< {fields}} is a response to it, {@code v.} ends it, and {@code +7}
 * lets seven seconds pass. In responses, {@code A2} and the like stand for the events of {@link #EVENTS}.
 */
class WatchRequestsCheckTest {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();
    private static final String A2 = "{key:'~/a',value:'1',create:2,mod:2,version:1}";
    /** Revision 2 puts a, 3 puts b and c, 4 deletes a, and 5 puts a again, with the value that it had. */
    private static final Map<String, String> EVENTS = Map.of(
            "A2", "{type:'put',kv:" + A2 + "}",
            "B3", "{type:'put',kv:{key:'~/b',value:'2',create:3,mod:3,version:1}}",
            "C3", "{type:'put',kv:{key:'~/c',value:'3',create:3,mod:3,version:1}}",
            "D4", "{type:'delete',kv:{key:'~/a',mod:4}}",
            "P4", "{type:'delete',kv:{key:'~/a',mod:4},prev:" + A2 + "}",
            "A5", "{type:'put',kv:{key:'~/a',value:'1',create:5,mod:5,version:1}}",
            "CREATED", "{created:true}",
            "REFUSED", "created:true,canceled:true,watchId:-1,cancelReason");

    private final List<Event> events = new ArrayList<>();
    private final Map<String, ObjectNode> requests = new HashMap<>();
    private long nanos;
    private boolean binary;

    private static ObjectNode json(String text) {
        try {
            return (ObjectNode) JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    private void add(String process, Event.Type type, String f, JsonNode value, long revision) {
        events.add(new Event(
                events.size(),
                nanos++,
                process,
                "n1",
                type,
                f,
                new Value.Json(value),
                null,
                revision == 0 ? null : new Event.Facts(revision, 2, "a")));
    }

    private void ok(String f, String request, String response, long revision) {
        add("0", Event.Type.INVOKE, f, json(request), 0);
        add("0", Event.Type.OK, f, json(request).setAll(json(response)), revision);
    }

    private void writes() {
        ok(F.WRITE, "{key:'~/a',value:'1'}", "{}", 2);
        ok(F.TXN, "{ops:[['w','~/b','2'],['w','~/c','3']]}", "{}", 3);
        ok(F.DELETE, "{key:'~/a'}", "{deleted:1}", 4);
        ok(F.WRITE, "{key:'~/a',value:'1'}", "{}", 5);
    }

    private void call(String rpc, String request, String response, long revision) {
        ok(
                new ApiCall("~/", rpc, json(request)).f(),
                "{space:'~/',rpc:'" + rpc + "',request:" + request + "}",
                "{response:" + response + "}",
                revision);
    }

    /** The same changes as {@link #writes}, by calls in a key space. */
    private void calls() {
        binary = true;
        call("Put", "{key:'~/a',value:'1'}", "{}", 2);
        call(
                "Txn",
                "{success:[{request_put:{key:'~/b',value:'2'}},{request_put:{key:'~/c',value:'3'}}]}",
                "{succeeded:true,responses:[{response_put:{}},{response_put:{}}]}",
                3);
        call("DeleteRange", "{key:'~/a'}", "{deleted:1}", 4);
        call("Put", "{key:'~/a',value:'1'}", "{}", 5);
    }

    private CheckResult judge(String script) {
        for (String step : script.split(";")) {
            String text = step.strip();
            for (Map.Entry<String, String> word : EVENTS.entrySet()) {
                text = text.replace(word.getKey(), word.getValue());
            }
            step(text.substring(0, 1), text.substring(1));
        }
        return new WatchCheck().check(History.of(events), Budget.unlimited());
    }

    private void step(String watch, String rest) {
        if (watch.equals("+")) {
            nanos += Duration.ofSeconds(Long.parseLong(rest)).toNanos();
        } else if (rest.equals(".")) {
            add(watch, Event.Type.OK, F.WATCH, requests.get(watch), 0);
        } else if (rest.startsWith("<")) {
            add(
                    watch,
                    Event.Type.INFO,
                    F.WATCH_RESPONSE,
                    json("{revision:5,watchId:0}").setAll(json(rest.substring(1))),
                    0);
        } else {
            requests.put(
                    watch,
                    json("{prefix:'~/',startRevision:2,prevKv:false,stream:'s'}")
                            .put("watch", watch)
                            .put("binary", binary)
                            .setAll(json(rest)));
            add(watch, Event.Type.INVOKE, F.WATCH, requests.get(watch), 0);
        }
    }

    @Test
    void a_store_may_cancel_without_a_reason_only_if_the_run_event_says_so() {
        add("runner", Event.Type.INFO, F.RUN, json("{watchCancelsWithoutReason:'true'}"), 0);
        writes();

        assertKinds("v {}; v< CREATED; v< {canceled:true}; v.", "none");
        assertKinds("w {stream:'t'}; w< CREATED; w< {canceled:true}; w< {events:[A2]}", "after-cancel");
    }

    private void assertKinds(String script, String kind) {
        assertThat(judge(script).anomalies())
                .extracting(Anomaly::kind)
                .as(script)
                .isSubsetOf(kind)
                .hasSizeGreaterThanOrEqualTo(kind.equals("none") ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            none      | v {key:'~/a'}; v< CREATED; v< {events:[A2,D4,A5]}
            filter    | v {key:'~/a'}; v< CREATED; v< {events:[A2,B3,D4,A5]}
            ordered   | v {}; v< CREATED; v< {events:[A2,C3,B3]}
            reliable  | v {key:'~/a'}; v< CREATED; v< {events:[A2,A5]}
            none      | v {key:'~/b',rangeEnd:'~/c'}; v< CREATED; v< {events:[B3]}; v< {progress:true}
            filter    | v {key:'~/b',rangeEnd:'~/c'}; v< CREATED; v< {events:[B3,C3]}
            none      | v {key:'~/b',rangeEnd:'\\u0000'}; v< CREATED; v< {events:[B3,C3]}
            reliable  | v {key:'~/b',rangeEnd:'\\u0000'}; v< CREATED; v< {events:[B3]}
            none      | v {noDelete:true}; v< CREATED; v< {events:[A2,B3,C3,A5]}
            filter    | v {noDelete:true}; v< CREATED; v< {events:[A2,B3,C3,D4,A5]}
            none      | v {noPut:true}; v< CREATED; v< {events:[D4]}; +7; v.
            filter    | v {noPut:true}; v< CREATED; v< {events:[D4,A5]}
            resumable | v {noPut:true}; v< CREATED; v< {progress:true}
            none       | v {noPut:true,prevKv:true}; v< CREATED; v< {events:[P4]}
            prev-value | v {noPut:true}; v< CREATED; v< {events:[P4]}
            prev-value | v {noPut:true,prevKv:true}; v< CREATED; v< {events:[D4]}; v.
            none       | v {noPut:true,prevKv:true}; v< CREATED; v.; v< {events:[D4]}; v< {canceled:true}
            none     | v {fragment:true}; v< CREATED; v< {events:[A2,B3],fragment:true}; v< {events:[C3,D4]}
            none     | v {fragment:true}; v< CREATED; v< {events:[A2,B3],fragment:true}
            atomic   | v {fragment:true}; v< CREATED; v< {events:[A2,B3]}; v< {events:[C3,D4]}
            reliable | v {fragment:true}; v< CREATED; v< {events:[A2,B3],fragment:true}; v< {events:[D4]}
            fragment | v {}; v< CREATED; v< {events:[A2,B3],fragment:true}; v< {events:[C3]}
            fragment | v {fragment:true}; v< CREATED; v< {events:[A2],fragment:true,revision:4}; v< {events:[B3,C3]}
            fragment | v {fragment:true}; v< {created:true,fragment:true}
            live | v {key:'~/b'}; v< CREATED; +7; v.; v< {canceled:true}
            none | v {key:'~/b',readPauseMillis:3000}; v< CREATED; +7; v.
            live | v {key:'~/b',readPauseMillis:3000}; v< CREATED; +9; v.
            """)
    void events_are_those_that_the_request_selects(String kind, String script) {
        writes();
        assertKinds(script, kind);

        events.clear();
        calls();
        assertKinds(script, kind);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            none     | v {id:7}; v< {created:true,watchId:7}; v< {events:[A2],watchId:7}
            watch-id | v {id:7}; v< CREATED
            watch-id | v {}; v< {created:true,watchId:-1}
            watch-id | v {}; v< CREATED; v< {events:[A2],watchId:1}
            watch-id | v {}; v< {events:[A2]}
            watch-id | v {}; v< CREATED; w {}; w< CREATED
            none     | v {}; v< CREATED; w {stream:'t'}; w< CREATED
            none     | v {}; v< CREATED; v.; v< {canceled:true}; w {}; w< CREATED
            none          | v {id:7}; v< {created:true,watchId:7}; w {id:7}; w< {REFUSED:'mvcc: duplicate watch ID provided'}
            watch-id      | v {id:7}; v< {created:true,watchId:7}; w {id:7}; w< {created:true,watchId:7}
            wrong-refusal | v {id:7}; v< {created:true,watchId:7}; w {id:8}; w< {REFUSED:'mvcc: duplicate watch ID provided'}
            none          | v {key:'~/b',rangeEnd:'~/b'}; v< {REFUSED:'mvcc: watcher range is empty'}
            watch-id      | v {key:'~/b',rangeEnd:'~/b'}; v< {REFUSED:'mvcc: watcher range is empty',watchId:0}
            wrong-success | v {key:'~/b',rangeEnd:'~/a'}; v< CREATED
            wrong-refusal | v {key:'~/b'}; v< {REFUSED:'mvcc: watcher range is empty'}
            wrong-refusal | v {}; v< {REFUSED:''}
            none          | v {}; v< {REFUSED:'etcdserver: permission denied'}
            none          | v {startRevision:-1}; v< {REFUSED:'mvcc: required revision has been compacted'}
            wrong-refusal | v {startRevision:0}; v< {REFUSED:'mvcc: required revision has been compacted'}
            unrequested  | v {}; v< CREATED; v< {canceled:true}
            none         | v {}; v< CREATED; v< {canceled:true,cancelReason:'too slow'}; v.
            after-cancel | v {}; v< CREATED; v.; v< {canceled:true}; v< {events:[A2]}
            after-cancel | v {}; v< CREATED; v.; v< {canceled:true}; v< {progress:true}
            after-cancel | v {}; v< CREATED; v.; v< {canceled:true}; v< {canceled:true}
            none         | v {}; v< CREATED; v< {canceled:true,compactRevision:4}; v.; v< {canceled:true}
            unrequested | v {startRevision:0,noProgressNotify:true}; v< CREATED; v< {progress:true}
            unrequested | v {startRevision:0}; v< CREATED; v< {progress:true,watchId:-1}
            none        | v {startRevision:0,noProgressNotify:true,askProgress:true}; v< CREATED; v< {progress:true,watchId:-1}
            none        | v {askProgress:true}; v< {progress:true,watchId:-1}; v< CREATED; v< {events:[A2]}
            resumable   | v {askProgress:true}; v< CREATED; v< {progress:true,watchId:-1}
            """)
    void ids_refusals_cancellations_and_progress_follow_the_protocol(String kind, String script) {
        writes();
        if (script.contains("compactRevision")) {
            ok(F.COMPACT, "{revision:4}", "{}", 5);
        }
        assertKinds(script, kind);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            wrong-event | v {}; v< CREATED; v< {events:[{type:'put',kv:{key:'~/a',value:'1',create:2,mod:2,version:1,lease:9}}]}
            phantom     | v {}; v< CREATED; v< {events:[A2,{type:'delete',kv:{key:'~/b',mod:2}}]}
            phantom     | v {startRevision:6}; v< CREATED; v< {events:[{type:'put',kv:{key:'~/d',value:'9',create:6,mod:6,version:1}}]}
            prev-value  | v {noPut:true,prevKv:true}; v< CREATED; \
            v< {events:[{type:'delete',kv:{key:'~/a',mod:4},prev:{key:'~/a',value:'1',create:2,mod:2,version:1,lease:9}}]}
            """)
    void in_a_key_space_an_event_is_the_change_of_the_replay_in_every_field(String kind, String script) {
        calls();
        assertKinds(script, kind);
    }

    @Test
    void a_key_that_one_transaction_puts_and_deletes_has_two_events() {
        calls();
        call(
                "Txn",
                "{success:[{request_put:{key:'~/d',value:'4'}},{request_delete_range:{key:'~/d',range_end:'\\u0000'}}]}",
                "{succeeded:true,responses:[{response_put:{}},{response_delete_range:{deleted:1}}]}",
                6);

        assertKinds(
                "v {startRevision:6}; v< CREATED; v< {revision:6,events:["
                        + "{type:'put',kv:{key:'~/d',value:'4',create:6,mod:6,version:1}},{type:'delete',kv:{key:'~/d',mod:6}}]}",
                "none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {progress:true,watchId:-1} | progress-out-of-step
            {progress:true}            |
            """)
    void a_deletion_of_unknown_revision_is_named_as_overtaken_only_by_requested_progress(
            String progress, String shape) {
        ok(F.WRITE, "{key:'~/a',value:'1'}", "{}", 2);
        add("1", Event.Type.INVOKE, F.DELETE, json("{key:'~/a'}"), 0);
        add("1", Event.Type.INFO, F.DELETE, json("{key:'~/a'}"), 0);
        ok(F.READ, "{key:'~/a'}", "{kv:null}", 5);
        CheckResult result = judge("v {askProgress:true}; v< CREATED; v< {events:[A2]}; v< " + progress);

        assertThat(result.anomalies()).singleElement().satisfies(anomaly -> {
            assertThat(anomaly.summary()).startsWith("The deletion of ~/a after revision 2 and by revision 5");
            assertThat(anomaly.shape()).isEqualTo(shape);
        });
    }

    @Test
    void an_event_that_only_requested_progress_has_passed_is_named_as_overtaken() {
        writes();
        CheckResult result = judge("v {askProgress:true}; v< CREATED; v< {progress:true,watchId:-1}");

        assertThat(result.anomalies()).extracting(Anomaly::shape).containsOnly(Shapes.PROGRESS_OUT_OF_STEP);
    }

    @Test
    void a_gap_beside_an_accepted_watch_from_revision_minus_one_is_named_as_the_known_bug() {
        writes();
        CheckResult result =
                judge("v {}; v< CREATED; w {startRevision:-1}; w< {created:true,watchId:1}; v< {events:[A5]}");

        assertThat(KnownBugs.of("etcd", "3.6.5").namedIn(result).anomalies())
                .isNotEmpty()
                .allSatisfy(anomaly -> assertThat(anomaly.looksLike().name()).isEqualTo("etcd pull request 20693"));
        assertThat(KnownBugs.of("etcd", "3.6.6").namedIn(result).anomalies())
                .allMatch(anomaly -> anomaly.looksLike() == null);
    }
}
