package io.minos.junit;

/** A call of your own client that returns nothing, such as a {@code put}. It has ended when it returns. */
@FunctionalInterface
public interface VoidCall<E extends Exception> {
    void perform() throws E;
}
