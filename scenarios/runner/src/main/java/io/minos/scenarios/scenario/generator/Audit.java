package io.minos.scenarios.scenario.generator;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.Optional;

/** The requests that examine one node's state after its recovery. They are sent one at a time, and change nothing. */
public interface Audit {
    /** Returns the request to send now; empty if the audit is complete. */
    Optional<Operation> pending();

    /** Takes the node's decision about the pending request, and goes on to the next. */
    void advance(Outcome<Answer> outcome);
}
