package io.minos.checker.history.txn;

import java.util.Optional;

/** What a person calls the numbers of keys, values and processes. */
public interface Names {
    default String key(int key) {
        return Integer.toString(key);
    }

    default String value(int value) {
        return Integer.toString(value);
    }

    default String process(int process) {
        return Integer.toString(process);
    }

    /** Returns a read of a register as it follows the name of its transaction. */
    default String read(int key, int value) {
        return "read " + key(key) + " as " + (value == Txns.NIL ? "missing" : value(value));
    }

    /** Returns a write of a register as it follows the name of its transaction. */
    default String write(int key, int value) {
        return value == Txns.NIL ? "deleted " + key(key) : "wrote " + key(key) + "=" + value(value);
    }

    /** Returns what a transaction did, if its reads and writes only stand for that. */
    default Optional<String> transaction(long id) {
        return Optional.empty();
    }

    Names NUMBERS = new Names() {};
}
