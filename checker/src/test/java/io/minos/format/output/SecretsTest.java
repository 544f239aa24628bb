package io.minos.format.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All tests share the secrets of their JVM, so each has values of its own. */
class SecretsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            serve --password=h1dden --port=1             | serve --password=*** --port=1
            serve --admin-password 'h1dden words' -v     | serve --admin-password '***' -v
            --api-key=h1dden; --access_key h1dden        | --api-key=***; --access_key ***
            AWS_SECRET_ACCESS_KEY=h1/dd+en= run          | AWS_SECRET_ACCESS_KEY=*** run
            redis://app:h1d@den@db/0, x://:h1dden@b      | redis://app:***@db/0, x://:***@b
            x://u:h1dden@a,x://u:h2dden@b                | x://u:***@a,x://u:***@b
            app:h1dden@tcp(db:3306)/x                    | app:***@tcp(db:3306)/x
            jdbc:x://db/?password=h1&dden&ssl=on         | jdbc:x://db/?password=***&ssl=on
            Host=db;Pwd=h1dden;Port=1                    | Host=db;Pwd=***;Port=1
            curl -H 'Authorization: Bearer h1dden' x     | curl -H 'Authorization: Bearer ***' x
            curl -H "X-Vault-Token: h1dden" -u me:h1dden | curl -H "X-Vault-Token: ***" -u me:***
            sshpass -p h1dden ssh a; mysql -ph1dden      | sshpass -p *** ssh a; mysql -p***
            redis-cli -h a -a h1dden ping                | redis-cli -h a -a *** ping
            {"password":"h1dden","secret": "h1dden"}     | {"password":"***","secret": "***"}
            {"text": "--token=\\"h1dden\\"", "a": 1}     | {"text": "--token=\\"***\\"", "a": 1}
            requirepass h1dden                           | requirepass ***
            CREATE ROLE a PASSWORD 'h1dden'              | CREATE ROLE a PASSWORD '***'
            """)
    void a_secret_is_masked_where_the_text_says_what_it_is(String text, String masked) {
        assertThat(Secrets.masked(text)).isEqualTo(masked);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "not enough evidence for a pass: no reads",
                "invalid token: expired",
                "token=17 of r/key=1",
                "--password-file=/run/p --token-ttl=30 --key client.pem",
                "--initial-cluster-token=etcd --auth-token=simple",
                "--password=$PASSWORD --token={token} --secret=$(cat s)",
                "redis:7@sha256:0123abcd",
                "http://n1:2379/a@b",
                "{\"text\": \"--password=\", \"next\": \"x\"}",
                "docker run -u 1000:1000",
                "--pull-secret my-registry",
                "password authentication failed for user",
                "{\"token\" : 17}",
                "{\"password\" : [], \"secret\" : -1}",
                "root has no password: write one"
            })
    void what_only_sounds_like_a_secret_stays(String text) {
        assertThat(Secrets.masked(text)).isEqualTo(text);
    }

    @Test
    void a_secret_that_was_learned_is_masked_by_its_name_in_every_spelling() {
        Secrets.learn(List.of("serve", "--first-password", "a\"b <ü>&_1x"));

        assertThat(Stream.of(
                                "a\"b <ü>&_1x",
                                "a\\\"b <\\u00fc>&_1x",
                                "a&quot;b &lt;ü&gt;&amp;_1x",
                                "a\"b \\<ü\\>&\\_1x",
                                "a%22b%20%3C%C3%BC%3E%26_1x")
                        .map(spelling -> Secrets.masked("got " + spelling + ".")))
                .containsOnly("got MINOS_SECRET_FIRST_PASSWORD.");
    }

    @Test
    void a_short_secret_is_masked_wherever_it_stands_by_itself() {
        Secrets.learn("short-token", "Zq02x");

        assertThat(Secrets.masked("serve --k Zq02x, aZq02x")).isEqualTo("serve --k MINOS_SECRET_SHORT_TOKEN, aZq02x");
    }

    @Test
    void a_plain_word_stays_in_the_texts_of_minos_unless_they_call_it_a_secret() {
        Secrets.learn("word-token", "walrus");

        assertThat(Secrets.masked("target: walrus, word-token: walrus"))
                .isEqualTo("target: walrus, word-token: MINOS_SECRET_WORD_TOKEN");
        assertThat(Secrets.maskedMessage("walruses deny walrus")).isEqualTo("walruses deny MINOS_SECRET_WORD_TOKEN");
    }

    @Test
    void different_secrets_get_different_names_and_come_back_by_them() {
        String command = "a --twin-secret=0ne-value b --twin-secret=0ther-value";
        Secrets.learn(command);
        String masked = Secrets.masked(command);

        assertThat(masked)
                .isEqualTo("a --twin-secret=MINOS_SECRET_TWIN_SECRET b --twin-secret=MINOS_SECRET_TWIN_SECRET_2");
        assertThat(Secrets.masked(masked)).isEqualTo(masked);
        assertThat(Secrets.restored(masked, IllegalStateException::new)).isEqualTo(command);
        assertThatThrownBy(() -> Secrets.restored("--x=MINOS_SECRET_NEVER_SEEN", IllegalStateException::new))
                .hasMessageEndingWith("the variable MINOS_SECRET_NEVER_SEEN");
    }

    @Test
    void a_history_keeps_the_data_that_its_checks_need() throws IOException {
        Secrets.learn("--history-token=9q-history");
        Path file = directory.resolve("history.jsonl");
        ObjectNode run = JsonNodeFactory.instance.objectNode().put("start", "x --history-token=9q-history");
        try (var writer = HistoryWriter.create(file, run)) {
            var write = new Action.Read("password=its own key");
            writer.record("0", null, Event.Type.INVOKE, F.READ, write, null, null);
            writer.recordError("0", null, Event.Type.FAIL, F.READ, write, "denied", "x".repeat(295) + "9q-history");
        }

        assertThat(file)
                .content()
                .contains("password=its own key", "x --history-token=MINOS_SECRET_HISTORY_TOKEN")
                .doesNotContain("9q-");
    }

    @Test
    void the_output_of_a_process_is_overwritten_as_it_grows_also_where_a_line_comes_in_parts() throws IOException {
        Secrets.add("log", "7-of-the-log");
        Path log = Files.writeString(directory.resolve("n1.log"), "password=abc1\ngot 7-of-");
        Artifacts.outputTo(log);
        Files.writeString(log, "the-log again\n", StandardOpenOption.APPEND);

        await().untilAsserted(() -> assertThat(log).hasContent("password=****\ngot ************ again\n"));
        Artifacts.release(directory);
    }
}
