package io.minos.client.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.Action;
import io.minos.checker.history.Effects;
import io.minos.checker.history.Event;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.WorkloadAction;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An operation that is made of requests ends as these allow one to conclude. */
class WorkloadActionTest {
    @Action.Name("all")
    record All(List<Action> requests) implements WorkloadAction {
        @Override
        public Effects effects() {
            return Effects.onObjects(List.of("k"), Effects.Change.CERTAIN);
        }

        @Override
        public Action proceed(List<Action> responses) {
            return responses.size() < requests.size() ? requests.get(responses.size()) : this;
        }
    }

    private static final Action READ = new Action.Read("k");
    private static final Action WRITE = new Action.Write("k", "v");
    private static final Action REFUSED = new Action.Write("refused", "v");
    private static final Action LOST = new Action.Write("lost", "v");

    private final List<String> events = new ArrayList<>();

    private CompletableFuture<Outcome<Answer>> perform(List<Action> requests) {
        Recorder recorder = (process, node, type, f, value, error, facts) -> {
            events.add(process + " " + type + " " + f);
            return new Event(events.size(), 0, process, node, type, f, value, error, facts);
        };
        Store store = request -> CompletableFuture.completedFuture(
                request.asked().firstKey().equals("k")
                        ? Outcome.ok(new Answer(request.asked()))
                        : Outcome.of(new CallError("error", request.asked().equals(REFUSED), "")));
        return new RecordedStore(recorder, store, "n1").perform("0", Operation.request(new All(requests)));
    }

    @Test
    void the_history_has_the_operation_around_its_requests() {
        assertThat(perform(List.of(READ, WRITE)).join()).isInstanceOf(Outcome.Ok.class);
        assertThat(events)
                .containsExactly(
                        "0 INVOKE all",
                        "0-requests INVOKE read",
                        "0-requests OK read",
                        "0-requests INVOKE write",
                        "0-requests OK write",
                        "0 OK all");
    }

    @Test
    void it_has_failed_only_if_nothing_can_have_changed() {
        assertThat(perform(List.of(READ, REFUSED)).join()).isInstanceOf(Outcome.Fail.class);
        assertThat(perform(List.of(WRITE, REFUSED)).join()).isInstanceOf(Outcome.Info.class);
        assertThat(perform(List.of(READ, LOST)).join()).isInstanceOf(Outcome.Info.class);
    }

    @Test
    void one_that_never_ends_is_a_failure_of_the_harness() {
        assertThatThrownBy(() -> perform(Collections.nCopies(1_000, READ)).join())
                .hasMessageContaining("all has not ended after 256 requests");
    }
}
