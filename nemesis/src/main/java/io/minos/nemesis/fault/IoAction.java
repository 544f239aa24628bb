package io.minos.nemesis.fault;

import io.minos.nemesis.disk.IoRule.Effect;
import java.util.Locale;

/** What the fault {@code io-point} does at its system call. */
public enum IoAction {
    KILL(Effect.FREEZE),
    POWER_CUT(Effect.FREEZE),
    /** A power cut, after which the disk has only the first part of that write. */
    TORN_WRITE(Effect.TEAR),
    EIO(Effect.EIO),
    ENOSPC(Effect.ENOSPC),
    /** Only the calling thread waits. */
    DELAY(Effect.NONE),
    /** Nothing is broken; all selected calls are written to a file. */
    RECORD(Effect.NONE);

    private final Effect effect;

    IoAction(Effect effect) {
        this.effect = effect;
    }

    /** Returns its name in scenario files. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Effect effect() {
        return effect;
    }

    public boolean cutsPower() {
        return this == POWER_CUT || this == TORN_WRITE;
    }

    public boolean failsCall() {
        return this == EIO || this == ENOSPC;
    }
}
