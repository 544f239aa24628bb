package io.minos.scenarios.run.load;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.Recorder;
import io.minos.checker.measure.plan.ArrivalAccount;
import io.minos.client.CallError;
import io.minos.client.operation.Operation;
import java.time.Duration;
import java.util.function.Consumer;

/** Records where an open-loop load departs from its schedule, and says so on the console the first time. */
public final class OpenLoopNotes {
    private final Recorder recorder;
    private final String process;
    private final int limit;
    private final Consumer<String> console;
    private boolean saidLimit;
    private boolean saidLate;

    /** @param process under which the history has the attempts that were not sent */
    public OpenLoopNotes(Recorder recorder, String process, int limit, Consumer<String> console) {
        this.recorder = recorder;
        this.process = process;
        this.limit = limit;
        this.console = console;
    }

    public void reject(String node, Operation operation, Attempt attempt, CallError error) {
        recorder.recordAttempt(
                process, node, operation.f(), operation.asked(), attempt.arrivedNanos(), attempt.number());
        recorder.recordError(
                process, node, Event.Type.FAIL, operation.f(), operation.asked(), error.name(), error.detail());
        if (!saidLimit) {
            saidLimit = true;
            console.accept("The load has reached its limit of " + Quantity.of(limit, "open request")
                    + " (concurrency). Requests that find no free client fail without being sent.");
        }
    }

    /** @param lateMillis how far Minos has been behind at most */
    public void stall(long nanos, long lateMillis) {
        String reason = "Minos was behind its schedule of arrivals for "
                + Duration.ofNanos(nanos).toMillis() + " ms.";
        recorder.record(
                Event.RUNNER,
                null,
                Event.Type.INFO,
                F.STALL,
                JsonNodeFactory.instance.objectNode().put("nanos", nanos).put("reason", reason),
                null,
                null);
        if (!saidLate && lateMillis >= ArrivalAccount.LATE_MILLIS_MIN) {
            saidLate = true;
            console.accept("Minos has fallen behind its schedule of arrivals, by " + lateMillis
                    + " ms. If that goes on, lower the rate or give Minos more processor time.");
        }
    }
}
