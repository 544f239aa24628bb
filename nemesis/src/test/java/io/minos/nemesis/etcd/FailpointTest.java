package io.minos.nemesis.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Evidence.Weight;
import io.minos.nemesis.testkit.OperatedCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Failpoints behind a server that answers as gofail's does ({@code runtime/http.go}). */
final class FailpointTest {
    private final OperatedCluster cluster = new OperatedCluster();
    private final List<Evidence> seen = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();
    private HttpServer server;
    private String listed = "raftBeforeSave=\n";
    private int passed;
    private int countStatus = 200;
    /** What the node logs as it ends at the first request; empty: it goes on. */
    private String lastWords = "";

    @TempDir
    Path directory;

    @BeforeEach
    void open() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        cluster.log = Optional.of(
                Files.writeString(directory.resolve("n1.log"), "panic: failpoint panic: of an earlier fault\n"));
        cluster.failpoints =
                URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    @AfterEach
    void close() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        asked.add((exchange.getRequestMethod() + " " + path + " "
                        + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8))
                .strip());
        if (!lastWords.isEmpty()) {
            Files.writeString(cluster.log.orElseThrow(), lastWords, StandardOpenOption.APPEND);
            cluster.pids.remove("n1");
        }
        if (path.equals("/")) {
            reply(exchange, 200, listed);
        } else if (!path.startsWith("/raftBeforeSave")) {
            reply(exchange, 400, "fail to set failpoint: failpoint: failpoint does not exist");
        } else if (path.endsWith("/count")) {
            reply(exchange, countStatus, Integer.toString(passed));
        } else {
            reply(exchange, 204, "");
        }
    }

    private static void reply(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private Failpoint failpoint(String name) {
        return new Failpoint(cluster.capabilities(), List.of("n1"), name, "sleep(\"300ms\")", new SplittableRandom(1));
    }

    @Test
    void one_that_the_node_comes_by_is_proved_by_its_count_and_disabled_to_heal() throws IOException {
        passed = 17;
        Failpoint fault = failpoint("raftBeforeSave");
        fault.inject(seen::add);
        fault.heal(seen::add);
        assertThat(asked)
                .containsExactly(
                        "PUT /raftBeforeSave sleep(\"300ms\")", "GET /raftBeforeSave/count", "DELETE /raftBeforeSave");
        assertThat(seen).containsExactly(Evidence.proof("failpoint", "n1 came by raftBeforeSave, count 17"));
    }

    @Test
    void one_that_nobody_comes_by_has_no_effect() throws IOException {
        Failpoint fault = failpoint("raftBeforeSave");
        Thread.currentThread().interrupt(); // nobody has to wait
        fault.inject(seen::add);
        assertThat(Thread.interrupted()).isTrue();
        fault.heal(seen::add);
        assertThat(seen).containsExactly(Evidence.against("failpoint", "n1 never came by raftBeforeSave"));
    }

    @Test
    void a_node_that_ends_of_it_is_started_again() throws IOException {
        lastWords = "panic: failpoint panic: {}\n";
        Failpoint fault = failpoint("raftBeforeSave");
        fault.inject(seen::add);
        fault.heal(seen::add);
        assertThat(cluster.pids).containsKey("n1");
        assertThat(seen).extracting(Evidence::weight).containsExactly(Weight.FOR, Weight.NOTE);
    }

    private void injectAndHeal(Failpoint fault) throws IOException {
        Thread.currentThread().interrupt(); // nobody has to wait
        fault.inject(seen::add);
        Thread.interrupted();
        fault.heal(seen::add);
    }

    @ParameterizedTest
    @ValueSource(ints = {404, 500})
    void an_error_in_place_of_the_count_proves_nothing(int status) throws IOException {
        passed = 17;
        countStatus = status;
        injectAndHeal(failpoint("raftBeforeSave"));

        assertThat(Evidence.prove(seen)).isFalse();
        assertThat(seen)
                .singleElement()
                .extracting(Evidence::detail)
                .asString()
                .startsWith("n1 answers without a count");
    }

    @Test
    void a_node_that_ends_of_something_else_proves_nothing() throws IOException {
        lastWords = "fatal error: out of memory\n";
        injectAndHeal(failpoint("raftBeforeSave"));

        assertThat(seen)
                .contains(Evidence.against("failpoint", "n1 has ended, and its log has no panic of raftBeforeSave"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "off; false",
                "print; false",
                "sleep(\"soon\"); false",
                "sleep(\"0s\"); false",
                "sleep(50); true",
                "2*off->sleep(\"1.5s\"); true"
            })
    void a_term_must_do_something_to_the_store(String term, boolean effective) throws IOException {
        passed = 17;
        injectAndHeal(
                new Failpoint(cluster.capabilities(), List.of("n1"), "raftBeforeSave", term, new SplittableRandom(1)));

        assertThat(Evidence.prove(seen)).isEqualTo(effective);
    }

    @Test
    void a_star_draws_one_of_those_that_the_node_lists() throws IOException {
        passed = 17;
        failpoint("*").inject(seen::add);
        assertThat(seen).containsExactly(Evidence.proof("failpoint", "n1 came by raftBeforeSave, count 17"));

        listed = "\n";
        assertThatThrownBy(() -> failpoint("*").inject(seen::add)).hasMessageContaining("n1 lists no failpoints");
    }

    @Test
    void one_that_the_store_does_not_have_is_named() {
        assertThatThrownBy(() -> failpoint("raftBeforeLunch").inject(seen::add))
                .hasMessageContaining(
                        "n1: failpoint raftBeforeLunch does not take sleep(\"300ms\"): fail to set failpoint");
        assertThat(Evidence.prove(seen)).isFalse();
    }
}
