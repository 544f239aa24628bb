package io.minos.scenarios.cluster.program;

import static io.minos.client.operation.Operation.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.Kv;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Seen;
import io.minos.checker.history.WatchStream;
import io.minos.client.WatchEnd;
import io.minos.client.operation.Operation;
import io.minos.client.operation.WatchSink;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Adapters in a few lines of shell, which note what they are asked. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AdapterTest {
    private static final String SCRIPT = """
            while read -r line; do
              echo "$line" >&2
              id=${line##*\\"msg_id\\":}; id=${id%%\\}*}
              case $line in
                *'"type":"init"'*) body='"type":"init_ok"' ;;
                CASES
              esac
              echo "{\\"src\\":\\"n1\\",\\"dest\\":\\"c1\\",\\"body\\":{$body,\\"in_reply_to\\":$id}}"
            done
            """;

    @TempDir
    Path directory;

    private final Written written = new Written();
    private Adapter adapter;

    /** @param cases what is done for each type of message: {@code read) body='…' ;;} */
    private void start(String... cases) throws IOException {
        String lines = String.join("\n", cases).replaceAll("(?m)^([a-z]+)\\)", "*'\"type\":\"$1\"'*)");
        adapter = Adapter.start(
                List.of("sh", "-c", SCRIPT.replace("CASES", lines)), log(), "n1", "c1", List.of("n1", "n2"));
    }

    private Path log() {
        return directory.resolve("n1.log");
    }

    @AfterEach
    void close() throws IOException {
        if (adapter != null) {
            adapter.close();
        }
    }

    private Action told(Operation operation, String... speaks) throws Unanswered {
        return new Requests(
                        Conversation.with(adapter, System.nanoTime() + TimeUnit.SECONDS.toNanos(10)),
                        Set.of(speaks),
                        written)
                .told(operation);
    }

    private static Kv kv(String key, String value) {
        return new Kv(key, value, 0, 0, 0, 0);
    }

    @Test
    void a_request_for_which_adapters_have_no_message_fails_for_certain() throws Exception {
        start();

        assertThatThrownBy(() -> told(Operation.request(new Action.Cas("r/1", null, "v1")), "lin-kv"))
                .isInstanceOfSatisfying(
                        Unanswered.class,
                        refused -> assertThat(refused.error().definite()).isTrue());
    }

    @Test
    void a_register_is_asked_in_the_messages_of_lin_kv() throws Exception {
        start(
                "write) body='\"type\":\"write_ok\"' ;;",
                "read) body='\"type\":\"read_ok\",\"value\":\"7\"' ;;",
                "cas) body='\"type\":\"error\",\"code\":22' ;;");

        assertThat(told(request(new Action.Write("r/1", "v7", null)), "lin-kv"))
                .isEqualTo(new Action.Write("r/1", "v7", null));
        assertThat(told(request(new Action.Read("r/1")), "lin-kv"))
                .isEqualTo(new Action.Read("r/1", false, new Seen(kv("r/1", "v7"))));
        assertThat(told(request(new Action.Cas("r/1", "v8", "v9", null, null)), "lin-kv"))
                .isEqualTo(new Action.Cas("r/1", "v8", "v9", false, null));
        assertThat(told(new Operation.FinalRead("r/", false), "lin-kv"))
                .isEqualTo(new Action.Range("r/", false, List.of(kv("r/1", "v7")), 1));
        assertThat(Files.readAllLines(log()))
                .startsWith(
                        "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"init\",\"node_id\":\"n1\",\"node_ids\":[\"n1\",\"n2\"],\"msg_id\":1}}",
                        "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"write\",\"key\":\"r/1\",\"value\":7,\"msg_id\":2}}",
                        "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"read\",\"key\":\"r/1\",\"msg_id\":3}}",
                        "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"cas\",\"key\":\"r/1\",\"from\":8,\"to\":9,\"msg_id\":4}}");
    }

    @Test
    void a_missing_key_is_an_answer() throws Exception {
        start("read) body='\"type\":\"error\",\"code\":20' ;;", "cas) body='\"type\":\"error\",\"code\":20' ;;");

        assertThat(told(request(new Action.Read("r/1")), "lin-kv"))
                .isEqualTo(new Action.Read("r/1", false, Seen.MISSING));
        assertThat(told(request(new Action.Cas("r/1", "v8", "v9", null, null)), "lin-kv"))
                .isEqualTo(new Action.Cas("r/1", "v8", "v9", false, Seen.MISSING));
    }

    @Test
    void an_adapter_that_knows_only_transactions_is_asked_for_everything_with_them() throws Exception {
        start(
                "txn) case $line in",
                "  *'[\"w\"'*) body='\"type\":\"txn_ok\",\"txn\":[[\"r\",\"t/1\",null],[\"w\",\"t/2\",3]]' ;;",
                "  *) body='\"type\":\"txn_ok\",\"txn\":[[\"r\",\"t/2\",3.0]]' ;; esac ;;");

        assertThat(told(
                        request(new Action.Txn(
                                List.of(new Action.Micro.Read("t/1", null), new Action.Micro.Write("t/2", "v3")))),
                        "txn-rw-register"))
                .isEqualTo(new Action.Txn(
                        List.of(new Action.Micro.Read("t/1", Seen.MISSING), new Action.Micro.Write("t/2", "v3"))));
        assertThat(told(request(new Action.Read("t/2")), "txn-rw-register"))
                .isEqualTo(new Action.Read("t/2", false, new Seen(kv("t/2", "v3"))));
        assertThat(told(new Operation.FinalRead("t/", true), "txn-rw-register"))
                .isEqualTo(new Action.Range("t/", true, List.of(kv("t/2", "v3")), 1));
    }

    @Test
    void a_set_is_told_by_its_elements_and_shows_those_that_nobody_added() throws Exception {
        start("add) body='\"type\":\"add_ok\"' ;;", "read) body='\"type\":\"read_ok\",\"value\":[4,5,6]' ;;");

        told(new Operation.Add("s/0/4", "e4"), "lin-kv", "g-set");
        told(new Operation.Add("s/1/5", "e5"), "lin-kv", "g-set");

        assertThat(told(new Operation.Members("s/0/"), "lin-kv", "g-set"))
                .isEqualTo(new Action.Range("s/0/", false, List.of(kv("s/0/4", "e4"), kv("s/0/?", "6")), 2));
    }

    @Test
    void a_line_that_is_no_message_ends_the_run_with_the_last_words() throws Exception {
        start("read) echo 'could not do it' >&2; echo listening ;;");

        assertThatThrownBy(() -> told(request(new Action.Read("r/1")), "lin-kv"))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageStartingWith("the adapter of n1 printed \"listening\", which is not a message")
                .hasMessageEndingWith("its log " + log() + " says last: could not do it");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            id=99; body='"type":"txn_ok"'                | "in_reply_to":99
            body='"type":"write_ok"'                     | answered txn with write_ok
            body='"type":"txn_ok","txn":[["w","t/2",3]]' | answered another one
            body='"type":"txn_ok","txn":[["w","t/1",4]]' | answered another one
            """)
    void the_response_to_another_request_is_recorded_as_malformed(String response, String says) throws Exception {
        start("txn) " + response + " ;;");

        assertThatThrownBy(() -> told(request(new Action.Write("t/1", "v3", null)), "txn-rw-register"))
                .hasMessageStartingWith("malformed-response")
                .hasMessageContaining(says)
                .isInstanceOfSatisfying(
                        Unanswered.class,
                        wrong -> assertThat(wrong.error().definite()).isFalse());
    }

    @Test
    void a_final_read_omits_a_list_that_does_not_exist() throws Exception {
        start("txn) body='\"type\":\"txn_ok\",\"txn\":[[\"r\",\"e/0/1\",[7]],[\"r\",\"e/0/2\",null]]' ;;");
        List.of("e/0/1", "e/0/2").forEach(key -> written.by("txn-list-append", key));

        assertThat(told(new Operation.FinalRead("e/", false), "txn-list-append")
                        .effects()
                        .shown())
                .containsExactly(kv("e/0/1", "7"));
    }

    @ParameterizedTest
    @CsvSource({
        "exit 3, 10000, adapter-ended (ended with exit status 3 when it was asked to write)",
        "sleep 9, 100, timeout (does not answer write within 100 ms)"
    })
    void what_has_no_answer_may_have_happened_and_the_adapter_is_of_no_more_use(
            String instead, long millis, String error) throws Exception {
        start("write) " + instead + " ;;");

        assertThatThrownBy(() -> adapter.ask(Message.body("write"), Duration.ofMillis(millis)))
                .isInstanceOfSatisfying(Unanswered.class, unanswered -> {
                    assertThat(unanswered.error()).hasToString(error);
                    assertThat(unanswered.error().definite()).isFalse();
                });
        assertThat(adapter.isUsable()).isFalse();
    }

    @Test
    void an_exit_in_the_middle_of_a_response_is_an_end_and_no_violation_of_the_protocol() throws Exception {
        start("write) printf '{\"src\":\"n1\",\"de'; exit 3 ;;");

        assertThatThrownBy(() -> adapter.ask(Message.body("write"), Duration.ofSeconds(10)))
                .isInstanceOfSatisfying(
                        Unanswered.class, e -> assertThat(e.error().definite()).isFalse())
                .hasMessageStartingWith("adapter-ended (ended with exit status 3 in the middle of the line");
        assertThat(adapter.isUsable()).isFalse();
    }

    @Test
    void a_last_response_needs_no_end_of_line() throws Exception {
        start("write) printf '{\"src\":\"n1\",\"dest\":\"c1\",\"body\":{\"type\":\"write_ok\",\"in_reply_to\":2}}';"
                + " exit ;;");

        assertThat(adapter.ask(Message.body("write"), Duration.ofSeconds(10))
                        .get("type")
                        .asText())
                .isEqualTo("write_ok");
    }

    @Test
    void the_deadline_also_covers_a_request_that_is_larger_than_the_pipe_and_is_never_read() throws Exception {
        start("read) " + unasked("{\"type\":\"read_ok\",\"in_reply_to\":2}") + "sleep 600 ;;");
        adapter.ask(Message.body("read"), Duration.ofSeconds(10));
        var large = Message.body("write").put("value", "x".repeat(2 << 20));

        assertThatThrownBy(() -> adapter.ask(large, Duration.ofMillis(200)))
                .isInstanceOfSatisfying(
                        Unanswered.class, e -> assertThat(e.error().definite()).isFalse())
                .hasMessageStartingWith("timeout");
        assertThat(adapter.isUsable()).isFalse();
    }

    @Test
    void one_that_does_not_begin_says_why() {
        assertThatThrownBy(() -> Adapter.start(List.of("sh", "-c", "exit 2"), log(), "n1", "c1", List.of("n1")))
                .isInstanceOf(IOException.class)
                .hasMessage("ended with exit status 2 when it was asked to init");
    }

    private static String unasked(String body) {
        return "echo '{\"src\":\"n1\",\"dest\":\"c1\",\"body\":" + body + "}'; ";
    }

    /** Returns the events that the adapter prints after watch_ok, and then the name of the error that ends the stream. */
    private List<String> watched(String printed) throws IOException {
        start("watch) " + unasked("{\"type\":\"watch_ok\",\"in_reply_to\":2}") + printed + "exit ;;");
        List<String> seen = new ArrayList<>();
        WatchEnd end = new AdapterWatch("w0", written, new WatchSink() {
                    @Override
                    public void response(WatchStream.Message response, Event.Facts facts) {
                        response.events()
                                .forEach(event -> seen.add(
                                        event.delete()
                                                ? "no " + event.kv().key()
                                                : event.kv().toString()));
                    }

                    @Override
                    public void end(WatchEnd ignored) {}
                })
                .follow(adapter, "r/", Duration.ofSeconds(20));
        seen.add(((WatchEnd.Broken) end).error().name());
        return seen;
    }

    @Test
    void a_watch_delivers_what_the_adapter_prints_until_it_prints_an_error() throws Exception {
        written.sent("r/1", "v7");

        assertThat(watched(unasked("{\"type\":\"event\",\"key\":\"r/1\",\"value\":7}")
                        + unasked("{\"type\":\"event\",\"key\":\"r/1\",\"value\":null}")
                        + unasked("{\"type\":\"error\",\"code\":13}")))
                .containsExactly("r/1=v7", "no r/1", "crash");
    }

    @Test
    void an_event_without_a_value_is_not_taken_for_a_deletion() throws Exception {
        assertThat(watched(unasked("{\"type\":\"event\",\"key\":\"r/1\"}"))).containsExactly(WatchStream.MALFORMED);
    }

    @Test
    void a_counter_that_is_no_number_is_malformed() throws Exception {
        start("read) body='\"type\":\"read_ok\",\"value\":\"many\"' ;;");

        assertThatThrownBy(() -> told(Operation.request(new ObjectAction.CounterRead("n/0")), "lin-kv", "counter"))
                .isInstanceOf(Unanswered.class)
                .hasMessageContaining("\"many\" as the counter n/0, which must be a whole number");
    }
}
