package io.minos.scenarios.scenario.workload;

import io.minos.checker.history.Action;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.nemesis.threads.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends each request to one node until it succeeds. After an error it continues as a new process. For one thread. */
public final class RetryingClient implements AutoCloseable {
    private static final long REST_MILLIS = 100;

    private final Supplier<RecordedStore> connect;
    private final Supplier<String> processes;
    private final Duration patience;
    private @Nullable RecordedStore store;
    private String process = "";

    /** Connects at the first request, and repeats each request for at most {@code patience}. */
    public RetryingClient(Supplier<RecordedStore> connect, Supplier<String> processes, Duration patience) {
        this.connect = connect;
        this.processes = processes;
        this.patience = patience;
    }

    /** Returns the response, or nothing if the node has not answered in time. */
    Optional<Action> send(Action request) throws InterruptedException {
        Deadline deadline = Deadline.after(patience);
        do {
            if (store == null) {
                store = connect.get();
                process = processes.get();
            }
            Optional<Answer> answer =
                    store.perform(process, Operation.request(request)).join().success();
            if (answer.isPresent()) return answer.map(Answer::told);
            close();
            Thread.sleep(REST_MILLIS);
        } while (!deadline.hasPassed());
        return Optional.empty();
    }

    @Override
    public void close() {
        if (store != null) store.disconnect();
        store = null;
    }
}
