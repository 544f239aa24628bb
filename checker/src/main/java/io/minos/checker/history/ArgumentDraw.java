package io.minos.checker.history;

/**
 * Stands for the arguments of a request until the client's adapter has drawn them.
 *
 * @param f the name of the operation
 * @param number is unique among the requests of the workload
 */
public record ArgumentDraw(String f, int seed, long number) {
    /** The name of the request that only asks for the arguments. It is not recorded. */
    public static final String REQUEST = "draw";
    /** The error of an operation that was never sent, because it got no arguments. */
    public static final String FAILED = "not-drawn";
}
