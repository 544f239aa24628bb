package io.minos.nemesis.fault.definition;

import io.minos.nemesis.disk.crash.CrashState;
import io.minos.nemesis.fault.Parameter;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The parameters by which a fault chooses a crash state. */
public final class CrashParameters {
    /** The event that says which {@code state} a power cut has left. */
    public static final String DRAWN = "crash-state";

    private static final String RANDOM = "random";
    private static final String EXT4 = "ext4";

    public static final Parameter<String> STATE = Parameters.oneOf(
                    "state",
                    RANDOM,
                    Stream.concat(Stream.of(CrashState.values()).map(CrashState::text), Stream.of(RANDOM, EXT4))
                            .toArray(String[]::new))
            .means("This [crash state](crash-states.md) says which unsynced changes survive a power cut.");
    public static final Parameter<Boolean> POSIX = Parameters.flag("posix", "false")
            .means("With `true`, only what POSIX guarantees counts as durable at a power cut.");

    private CrashParameters() {}

    /** Returns the state that the parameters fix. */
    public static Optional<CrashState> state(Map<String, String> given) {
        return Stream.of(CrashState.values())
                .filter(state -> state.text().equals(STATE.in(given)))
                .findFirst();
    }

    /** Returns whether the parameters ask for a real file system on a device that loses power. */
    public static boolean needDevices(Map<String, String> given) {
        return EXT4.equals(given.get(STATE.name()));
    }

    public static boolean needRecorder(Map<String, String> given) {
        return state(given).isPresent() || POSIX.in(given);
    }
}
