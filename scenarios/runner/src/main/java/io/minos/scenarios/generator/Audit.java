package io.minos.scenarios.generator;

import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.Optional;

/** The requests that examine one node's state after its recovery. They are sent one at a time, and change nothing. */
public interface Audit {
    /** Returns the request to send now; empty if the audit is complete. */
    Optional<Operation> pending();

    /**
     * Takes the outcome of the pending request.
     *
     * @return whether the node decided the request; otherwise it stays pending, and should be sent again after a rest
     */
    boolean accept(Outcome<Answer> outcome);
}
