package io.minos.checker.history;

import java.util.List;

/**
 * An operation that a workload defines itself, and that is made of requests which stores already support. The history
 * has the operation, for the workload's check, and each of its requests, for the general checks.
 *
 * <p>Implement it with a public record that has a {@link Name}, and list the record in the workload's
 * {@code operations()}. Its components are its JSON: each is a {@code String}, a {@code long}, a {@code boolean}, a
 * record of these, or a list of texts or records. Those of the response are marked {@link Answer}, and are null in a
 * request.
 */
public non-sealed interface WorkloadAction extends Action {
    /** Returns its effects, usually {@link Effects#onObjects}. The first key begins with the workload's prefix. */
    @Override
    Effects effects();

    /**
     * Returns the next request to send, such as a {@link Read} or a {@link Cas}, or else this operation with its
     * response. The operation ends early if a request gets no response.
     *
     * @param responses to its requests so far, in order
     */
    Action proceed(List<Action> responses);
}
