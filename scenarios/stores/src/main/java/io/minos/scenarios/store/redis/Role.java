package io.minos.scenarios.store.redis;

import java.util.List;

/**
 * What a server says of its own place.
 *
 * @param connected to its master; a master always is
 * @param offset how much of the stream of changes it has
 */
record Role(boolean master, boolean connected, long offset) {
    /** @param told the answer to {@code ROLE}: {@code master, offset, replicas} or {@code slave, host, port, state, offset} */
    static Role of(Object told) {
        List<?> words = (List<?>) told;
        boolean master = words.get(0).equals("master");
        return master
                ? new Role(true, true, (Long) words.get(1))
                : new Role(false, words.get(3).equals("connected"), (Long) words.get(4));
    }
}
