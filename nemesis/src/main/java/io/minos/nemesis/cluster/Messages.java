package io.minos.nemesis.cluster;

import io.minos.nemesis.network.Way;
import java.time.Duration;
import java.util.Collection;

/** A network in memory, which carries whole messages and sees each of them, so that no probe is needed. */
public interface Messages {

    /**
     * What happens to a message that a fault hits.
     *
     * @param rate the fraction of the messages that is hit, from 0 to 1
     * @param copies how often such a message arrives: 0 drops it, and 2 duplicates it
     * @param jitter how much the delay varies, in either direction
     */
    record Effect(double rate, int copies, Duration delay, Duration jitter) {}

    /** An effect in force. Thread-safe. */
    interface Rule {
        /** Returns how many messages it has hit. */
        long hits();

        /** Ends it. May be called again. */
        void lift();
    }

    /** Applies the effect to whatever is sent on these directed links from now on. */
    Rule apply(Effect effect, Collection<Way> ways);
}
