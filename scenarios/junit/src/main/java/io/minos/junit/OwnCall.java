package io.minos.junit;

/**
 * A call of your own client that returns a result. It extends {@link VoidCall} so that the compiler prefers it for a
 * method reference that fits both.
 */
@FunctionalInterface
public interface OwnCall<T, E extends Exception> extends VoidCall<E> {
    T call() throws E;

    @Override
    default void perform() throws E {
        call();
    }
}
