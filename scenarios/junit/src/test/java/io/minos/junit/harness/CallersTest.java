package io.minos.junit.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.Event;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.Value;
import io.minos.junit.port.OpenCall;
import io.minos.scenarios.cluster.ProcessIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What the history tells of calls by somebody else's client. */
class CallersTest {
    private final List<String> history = new ArrayList<>();
    private final Keys keys = new Keys();
    private final Callers callers = new Callers(
            node -> {
                throw new AssertionError("nobody asks " + node);
            },
            new Lines(),
            new ProcessIds(),
            keys);

    private final class Lines implements Recorder {
        @Override
        public Event record(
                String process,
                @Nullable String node,
                Event.Type type,
                String f,
                @Nullable Value value,
                @Nullable String error,
                Event.@Nullable Facts facts) {
            var event = new Event(history.size(), 0, process, node, type, f, value, error, facts);
            history.add(process + " " + type + " " + f + " " + event.value() + (error == null ? "" : " " + error));
            return event;
        }
    }

    @Test
    void a_process_does_one_thing_at_a_time_and_never_returns_after_an_unknown_outcome() {
        OpenCall put = callers.begin("put", List.of("k", "v"));
        callers.begin("get", List.of("k")).answered(Optional.of("v"));
        callers.begin("delete", List.of("k")).answered(true);
        put.failed(new IllegalStateException());
        callers.begin("cas", List.of("k", "v", "w")).answered(false);
        callers.begin("get", List.of("k")).answered(null);

        assertThat(history)
                .containsExactly(
                        "0 INVOKE write {\"key\":\"k\",\"value\":\"v\"}",
                        "1 INVOKE read {\"key\":\"k\"}",
                        "1 OK read {\"key\":\"k\",\"kv\":{\"key\":\"k\",\"value\":\"v\",\"create\":0,\"mod\":0,\"version\":0}}",
                        "1 INVOKE delete {\"key\":\"k\"}",
                        "1 OK delete {\"key\":\"k\",\"deleted\":1}",
                        "0 INFO write {\"key\":\"k\",\"value\":\"v\"} IllegalStateException",
                        "1 INVOKE cas {\"key\":\"k\",\"expect\":\"v\",\"value\":\"w\"}",
                        "1 OK cas {\"key\":\"k\",\"expect\":\"v\",\"value\":\"w\",\"succeeded\":false}",
                        "1 INVOKE read {\"key\":\"k\"}",
                        "1 OK read {\"key\":\"k\",\"kv\":null}");
        assertThat(keys.prefixes()).containsExactly("k");
    }

    @Test
    void what_the_judge_could_not_read_is_refused_with_what_it_takes() {
        assertThatThrownBy(() -> callers.begin("get", List.of("k")).answered(5)).hasMessageContaining("Integer");
        assertThatThrownBy(() -> callers.begin("cas", List.of("k", "v", "w")).answered("yes"))
                .hasMessageContaining("Boolean");
        assertThatThrownBy(() -> callers.begin("put", List.of("k"))).hasMessageContaining("put with key and value");
        assertThatThrownBy(() -> callers.begin("put", List.of("p/k", "v"))).hasMessageContaining("Minos's own");
    }
}
