package io.minos.scenarios.scenario;

import java.util.Locale;

/** An option of {@code minos run}. A replay command has them in this order. */
public enum RunOption {
    TARGET,
    UPGRADE_TO,
    NODES,
    HOSTS,
    TIME_LIMIT,
    WORKLOAD,
    RATE,
    CONCURRENCY,
    GATEWAY,
    TLS,
    SEGMENT,
    CHECK_TIME,
    TOXIPROXY,
    AVOID_KNOWN_BUGS,
    FAIL_FAST,
    KEEP,
    DRY_RUN;

    /** Returns its name on the command line. */
    public String flag() {
        return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether a command needs it to repeat a run. */
    public boolean isReplayed() {
        return this != KEEP && this != DRY_RUN;
    }
}
