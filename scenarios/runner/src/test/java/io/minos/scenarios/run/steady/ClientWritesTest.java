package io.minos.scenarios.run.steady;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientWritesTest {
    /** Each step is a process, an action, and how it ends: {@code ok}, {@code open} or with an error. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', textBlock = """
            the store serves only reads;    1 w ok, 1 w no-space, 1 r ok; 2;  true
            a later write succeeds;         1 w no-space, 2 w ok;         2;  false
            a full store still deletes;     1 w no-space, 2 delete ok;    2;  true
            a compare-and-set is refused;   1 w no-space, 2 cas ok;       2;  true
            the load writes no more;        1 w no-space;                 11; false
            the request causes the error;   1 w serialization-failure;    2;  false
            only a read fails;              1 w ok, 1 r timeout;          2;  false
            a write hangs;                  1 w ok, 2 w open;             2;  true
            a write is under way;           1 w open;                     0;  false
            only a read hangs;              1 r open;                     2;  false
            """)
    void writes_fail_from_an_error_or_a_hang_until_a_success(String name, String steps, int seconds, boolean fail) {
        var writes = new ClientWrites();
        long nanos = 0;
        for (String step : steps.split(", ")) {
            String[] words = step.split(" ");
            Action action = switch (words[1]) {
                case "w" -> new Action.Write("x", "1");
                case "delete" -> new Action.Delete("x");
                case "cas" -> new Action.Cas("x", "1", "2");
                default -> new Action.Read("x");
            };
            writes.observe(new Event(0, ++nanos, words[0], "n1", Event.Type.INVOKE, action.f(), action, null, null));
            if (words[2].equals("open")) continue;
            if (action instanceof Action.Cas) action = new Action.Cas("x", "1", "2", false, null);
            boolean isOk = words[2].equals("ok");
            writes.observe(new Event(
                    0,
                    ++nanos,
                    words[0],
                    "n1",
                    isOk ? Event.Type.OK : Event.Type.FAIL,
                    action.f(),
                    action,
                    isOk ? null : words[2],
                    null));
        }

        assertThat(writes.areFailing(nanos + Duration.ofSeconds(seconds).toNanos()))
                .isEqualTo(fail);
    }
}
