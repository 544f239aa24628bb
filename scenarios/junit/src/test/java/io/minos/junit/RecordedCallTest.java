package io.minos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.junit.port.OpenCall;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordedCallTest {
    private final List<Object> told = new ArrayList<>();
    private final RecordedCall recorded = new RecordedCall(new OpenCall() {
        @Override
        public void answered(@Nullable Object result) {
            told.add("answered " + result);
        }

        @Override
        public void failed(Throwable why) {
            told.add(why.getClass());
        }
    });

    @Test
    void a_call_ends_when_its_answer_is_there_and_not_when_it_returns() {
        var answer = new CompletableFuture<String>();
        CompletableFuture<String> caller = recorded.of(() -> answer);
        assertThat(told).isEmpty();
        caller.thenAccept(text -> told.add("caller knows"));

        answer.complete("v");

        assertThat(told).containsExactly("answered v", "caller knows");
    }

    @Test
    void what_the_call_throws_reaches_the_test() {
        assertThatThrownBy(() -> recorded.of(() -> {
                    throw new IOException("away");
                }))
                .isInstanceOf(IOException.class)
                .hasMessage("away");
        assertThat(told).containsExactly(IOException.class);
    }

    @Test
    void a_future_that_nobody_can_follow_is_refused() {
        assertThatThrownBy(() -> recorded.of(() -> new FutureTask<>(() -> "v")))
                .hasMessageContaining("before it ended");
        assertThat(told).containsExactly(IllegalArgumentException.class);
    }
}
