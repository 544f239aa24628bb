package io.minos.checker.measure.assertion;

import java.util.Locale;
import java.util.stream.Stream;

/** The roles of Antithesis's test composer, which the prefix of a command's file name states. */
public enum CommandRole {
    FIRST,
    PARALLEL_DRIVER,
    SERIAL_DRIVER,
    SINGLETON_DRIVER,
    ANYTIME,
    EVENTUALLY,
    FINALLY;

    public String prefix() {
        return name().toLowerCase(Locale.ROOT) + "_";
    }

    public boolean includes(String command) {
        return command.startsWith(prefix());
    }

    /** Returns whether the command belongs to the load, so that faults can hit it. */
    public static boolean isOfLoad(String command) {
        return isDriver(command) || ANYTIME.includes(command);
    }

    public static boolean isDriver(String command) {
        return Stream.of(PARALLEL_DRIVER, SERIAL_DRIVER, SINGLETON_DRIVER).anyMatch(role -> role.includes(command));
    }
}
