package io.minos.checker.check.excuse;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.ExitFacts;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.history.index.RestartFacts;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The backend b1 has a restart policy, and exits. The events of a run are ten seconds apart. */
class RestartPolicyExcuseTest {
    private final List<Event> events = new ArrayList<>();

    @ParameterizedTest(name = "{0}: {1}; {2}; {3}")
    @CsvSource(delimiter = ';', textBlock = """
            VALID;   n1; kill n1, exit 1;                    send: Broken pipe
            VALID;   n1; kill n1, exit 0;                    send: Broken pipe
            VALID;   n1; kill n1, exit 1;                    Error: Server closed the connection
            VALID;   n1; pause n1, exit 1;                   read: i/o timeout
            VALID;   n1; partition b1, exit 1;               No route to host
            UNKNOWN; n1; kill n1, exit 1;                    lost the server
            UNKNOWN; n1; kill n1, exit 1;                    transaction 7 was committed twice
            VALID;   n1; kill n1, exit 1;                    redis.exceptions.ConnectionError: closed by server
            VALID;   n1; kill n1, exit 2;                    panic: dial tcp: connection refused
            INVALID; n1; kill n1, exit 1;                    KeyError: 7
            INVALID; n1; kill n1, exit 2;                    panic: runtime error: invalid memory address
            INVALID; n1; kill n1, exit 139;                  lost the connection
            INVALID; n1; exit 1;                             lost the server
            INVALID; n1; exit 2;                             panic: dial tcp: connection refused
            INVALID; n1; kill n2, exit 1;                    lost the server
            INVALID; n1; kill n1, healed, start, exit 1;     lost the server
            UNKNOWN; n1; kill n1, healed, exit 1;            lost the server
            INVALID; '';  kill n1, exit 1;                   lost the server
            UNKNOWN; '';  partition b1, exit 1;              lost the server
            INVALID; '';  kill n1, exit 2;                   panic: dial tcp: connection refused
            """)
    void a_policy_excuses_only_the_loss_of_a_server(Verdict expected, String server, String happened, String logged) {
        assertThat(check(server, happened, logged).verdict()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            INVALID; KeyError: 'timeout'
            INVALID; AttributeError: 'NoneType' object has no attribute 'connect'
            INVALID; UnboundLocalError: cannot access local variable 'connection'
            INVALID; TypeError: Cannot read properties of undefined (reading 'socket')
            INVALID; java.lang.NullPointerException: Cannot invoke "java.sql.Connection.close()"
            INVALID; Exception in thread "reconnect-1" java.lang.IllegalStateException: negative balance
            INVALID; pool.rb:7: undefined method `reconnect' for nil (NoMethodError)
            INVALID; panic: interface conversion: interface {} is nil, not *db.Connection
            INVALID; thread 'main' panicked at src/connection.rs:7:5: attempt to subtract with overflow
            INVALID; Error: the ledger is out of balance
            UNKNOWN; Exception in thread "main" java.lang.IllegalStateException: unresolved transaction 7 was committed twice
            UNKNOWN; panic: the timeout of transaction 7 is negative
            UNKNOWN; Error: Connection terminated unexpectedly
            VALID;   Error: connect ECONNREFUSED 127.0.0.1:5432
            VALID;   thread 'main' panicked at src/connection.rs:7:5: Connection refused
            VALID;   Exception in thread "main" java.net.ConnectException
            VALID;   pymysql.err.OperationalError: (2003, "Can't connect to MySQL server on 'db'")
            """)
    void a_bug_in_the_code_of_a_connection_is_no_loss_of_a_server(Verdict expected, String logged) {
        assertThat(check("n1", "kill n1, exit 1", logged).verdict()).isEqualTo(expected);
    }

    @Test
    void the_reason_for_an_exit_without_excuse_names_the_policy() {
        assertThat(check("", "kill n1, exit 1", "lost the server").reason()).contains("its restart policy always");
    }

    private CheckResult check(String server, String happened, String logged) {
        note(F.RUN).put(RunHeader.BACKENDS, "b1").putArray("nodes").add("n1").add("n2");
        for (String event : ("start, " + happened).split(", ", -1)) {
            String[] words = event.split(" ", -1);
            switch (words[0]) {
                case "start" -> note(F.NODE_STATE).put("node", "b1").put("state", "started");
                case "exit" ->
                    new RestartFacts("always", server.isEmpty() ? List.of() : List.of(server))
                            .writeTo(ExitFacts.of(false, Integer.parseInt(words[1]))
                                    .writeTo(
                                            note(F.NODE_STATE).put("node", "b1").put(NodeExit.LOGGED, logged)));
                case "healed" -> note(F.FAULT_HEALED).put("id", "f1");
                default ->
                    note(F.FAULT_INJECT)
                            .put("id", "f1")
                            .put("kind", words[0])
                            .putArray("target")
                            .add(words[1]);
            }
        }
        return new NodeLogs(Map.of("b1", logged::lines)).check(History.of(events), Budget.unlimited());
    }

    private ObjectNode note(String f) {
        ObjectNode value = JsonNodeFactory.instance.objectNode();
        long nanos = events.size() * 10_000_000_000L;
        events.add(new Event(events.size(), nanos, Event.RUNNER, null, Event.Type.INFO, f, value, null, null));
        return value;
    }
}
