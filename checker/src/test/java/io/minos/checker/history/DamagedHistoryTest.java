package io.minos.checker.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged file is refused with its line, and never read as something that the store did. */
class DamagedHistoryTest {
    private static final String RUN =
            "{'index':0,'time':0,'process':'runner','type':'info','f':'run','value':{'historyVersion':1}}\n";
    private static final String INVOKE =
            "{'index':1,'time':5,'process':'3','type':'invoke','f':'read','value':{'key':'a'}}\n";
    private static final String OK = "{'index':2,'time':9,'process':'3','type':'ok','f':'read','value':"
            + "{'key':'a','kv':{'key':'a','value':'é','create':2,'mod':4,'version':3}},'facts':{'revision':4}}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'revision':4}}  | 'revision':4},}      | it is not valid JSON at column
            'revision':4}}  | 'revision':4}}{}     | more follows the event
            'f':'read',     | ``                   | 'f' is missing
            'f':'read'      | 'f':7                | 'f' must be the name of an operation, not 7
            'index':2,      | ``                   | 'index' is missing
            'time':9,       | ``                   | 'time' is missing
            'time':9        | 'time':9.5           | 'time' must be a 64-bit integer, not 9.5
            'process':'3',  | ``                   | 'process' is missing
            'type':'ok'     | 'type':'okay'        | 'type' must be invoke, ok, fail or info, not 'okay'
            'type':'ok'     | 'type':1             | 'type' must be invoke, ok, fail or info, not 1
            'mod':4         | 'mod':'four'         | 'mod' must be a 64-bit integer, not 'four'
            'mod':4         | 'mod':1e999999999    | 'mod' must be a 64-bit integer
            'version':3     | 'version':[3]        | 'version' must be a 64-bit integer, not a list
            'value':'é'     | 'value':{}           | 'value' must be a string, not an object
            'value':'é',    | ``                   | 'kv' has no 'value'
            'kv':           | 'kw':                | 'kv' is missing
            'revision':4    | 'revision':true      | 'revision' must be a 64-bit integer, not true
            'index':2       | 'index':4            | has index 4 after index 1, so the file is damaged: events are missing
            'index':2       | 'index':1            | an event is repeated or out of order
            'time':9        | 'time':1             | time went back
            'process':'3'   | 'process':'4'        | process 4 completes an operation that it never invoked
            """)
    void a_complete_last_line_with_a_mistake_is_refused(String right, String wrong, String why) {
        for (String end : new String[] {"", "\n"}) {
            refused(RUN + INVOKE + "\n" + OK.replace(right, wrong) + end, 4, why);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cas              | {'key':'a','expect':null,'value':'b'} | {'key':'a','expect':null,'value':'b'} | 'succeeded' is missing
            cas              | {'key':'a','expect':null,'value':'b'} | {'succeeded':'no'}  | 'succeeded' must be true or false
            range            | {'prefix':'a'}                        | {'count':0}         | 'kvs' is missing
            range            | {'prefix':'a'}                        | {'kvs':[]}          | 'count' is missing
            final-read       | {'prefix':'a'}                        | {'kvs':7,'count':0} | 'kvs' must be a list, not 7
            txn              | {'ops':[['r','a',null]]}              | null                | 'ops' is missing
            txn              | {'ops':[['r','a',null]]}              | {'ops':[['r','a']]} | each of 'ops' must be
            lease-keep-alive | {'lease':5}                           | {'lease':5}         | 'ttl' is missing
            member-list      | {}                                    | {}                  | 'members' is missing
            """)
    void an_ok_without_its_answer_is_refused(String f, String request, String response, String why) {
        refused(RUN + event(1, "invoke", f, request) + event(2, "ok", f, response), 3, why);
    }

    @Test
    void a_bad_invocation_is_blamed_at_its_own_line() {
        refused(
                RUN + event(1, "invoke", "compact", "{}") + event(2, "ok", "compact", "{'revision':2}"),
                2,
                "'revision' is missing");
    }

    @Test
    void watch_responses_and_the_events_of_the_nemesis_have_types_too() {
        String watch = RUN + event(1, "invoke", "watch", "{'watch':'w','prefix':'','startRevision':0,'prevKv':false}");
        refused(
                watch + event(2, "info", "watch-response", "{'revision':2,'events':[{'type':'putt'}]}"),
                3,
                "'type' must be put or delete");
        refused(watch + event(2, "info", "watch-response", "{'revision':2}"), 3, "'events' is missing");
        refused(
                RUN
                        + event(1, "info", "fault-healed", "{'id':'f1','effective':'yes'}")
                                .replace("'0'", "'nemesis'"),
                2,
                "'effective' must be true or false");
    }

    @Test
    void only_a_last_line_that_ends_early_is_dropped_and_the_run_says_so() throws IOException {
        byte[] whole = bytes(RUN + INVOKE + OK);
        for (int length = bytes(RUN + INVOKE).length + 1; length < whole.length; length++) {
            History history = HistoryReader.read(Path.of("h"), new ByteArrayInputStream(whole, 0, length));

            assertThat(history.events()).hasSize(2);
            assertThat(history.run().path(HistoryReader.CUT_OFF_LINE).asInt()).isEqualTo(3);
        }
        assertThat(read(RUN + INVOKE + OK).run().has(HistoryReader.CUT_OFF_LINE))
                .isFalse();
        assertThat(read(RUN + INVOKE + "{'index':2,'ti\0\0\0").events()).hasSize(2);
        refused(RUN + INVOKE + "{'index':2,'ti\n", 3, "it is not valid JSON");
        refused(RUN + INVOKE + "{'index':2,,'ti", 3, "it is not valid JSON");
    }

    @Test
    void what_can_be_converted_without_loss_is_read() throws IOException {
        String lenient = (RUN + INVOKE + OK)
                .replace("'3'", "3")
                .replace("'mod':4", "'mod':'4'")
                .replace(":9,", ":9.0,")
                .replace("'historyVersion':1", "'historyVersion':'1'");

        assertThat(read("A title\n" + lenient + "\n").operations())
                .isEqualTo(read(RUN + INVOKE + OK).operations());
    }

    @Test
    void a_completion_that_omits_an_argument_gets_it_from_the_invocation() throws IOException {
        History history = read(RUN + INVOKE.replace("'a'", "'a','serializable':true") + OK + "\n"
                + event(3, "invoke", "cas", "{'key':'a','expect':'b','value':'c'}")
                        .replace(":3,'process", ":9,'process")
                + event(4, "ok", "cas", "{'key':'a','value':'c','succeeded':true}")
                        .replace(":4,'process", ":9,'process"));

        assertThat(history.operations().get(0).action().serializable()).isTrue();
        assertThat(history.operations().get(1).action()).isEqualTo(new Action.Cas("a", "b", "c", true, null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r", "\r\n"})
    void carriage_returns_end_lines(String end) throws IOException {
        assertThat(read((RUN + INVOKE + OK + "\n").replace("\n", end)).events()).hasSize(3);
        refused((RUN + INVOKE + "oops\n").replace("\n", end), 3, "it is not valid JSON");
    }

    @Test
    void a_converted_history_keeps_the_indices_of_its_source() throws IOException {
        String converted = RUN.replace(":1}", ":1,'recordedAs':'edn'}");

        assertThat(read(converted + INVOKE + OK.replace("'index':2", "'index':8"))
                        .events())
                .hasSize(3);
    }

    @Test
    void what_would_fill_the_heap_is_refused_first() {
        refused(RUN + event(1, "invoke", "sum", "[" + "1,".repeat(2_000_000) + "1]"), 2, "2,000,000 JSON tokens");
        refused(RUN + "\n".repeat(20_000), 10_002, "without an event");
        var stream = new ByteArrayInputStream(bytes(RUN + INVOKE + OK));
        assertThatThrownBy(() -> HistoryReader.history(Path.of("h"), stream, 2_500))
                .hasMessageContaining("too large for a heap")
                .hasMessageContaining("MINOS_JAVA_OPTS=-Xmx");
    }

    private static String event(int index, String type, String f, String value) {
        return "{'index':%d,'time':%d,'process':'0','type':'%s','f':'%s','value':%s}\n"
                .formatted(index, index, type, f, value);
    }

    private static byte[] bytes(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static History read(String text) throws IOException {
        return HistoryReader.history(Path.of("h"), new ByteArrayInputStream(bytes(text)), Long.MAX_VALUE);
    }

    private static void refused(String text, int line, String why) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(HarnessFailure.class)
                .message()
                .matches("h line " + line + "\\b.*")
                .contains(why.replace('\'', '"'));
    }
}
