package io.minos.scenarios.cluster.maelstrom;

import io.minos.nemesis.network.Way;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds one message between two nodes back, so that a fault can be injected in its way. Thread-safe. */
public final class MessageTrap {
    private record Held(Way link, Runnable send) {}

    private boolean armed;
    private @Nullable Held held;

    MessageTrap() {}

    /** Arms the trap for the next message, and returns that message's link once it has been caught. */
    public synchronized Optional<Way> catchNext() {
        armed = held == null;
        return Optional.ofNullable(held).map(Held::link);
    }

    /** Disarms the trap. A message that it holds is sent now, through the faults that are in force now. */
    public void release() {
        Held released;
        synchronized (this) {
            released = held;
            held = null;
            armed = false;
        }
        if (released != null) {
            released.send().run();
        }
    }

    /** Returns whether the message is held, in which case {@code send} is run on its release. */
    synchronized boolean holds(Way link, Runnable send) {
        if (!armed) {
            return false;
        }
        armed = false;
        held = new Held(link, send);
        return true;
    }
}
