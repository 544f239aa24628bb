package io.minos.scenarios.cluster;

import java.util.Optional;

/** @deprecated Use {@link io.minos.scenarios.installation.Launcher}. */
@Deprecated
public final class Launcher {
    public static final String HOME_PROPERTY = io.minos.scenarios.installation.Launcher.HOME_PROPERTY;

    private Launcher() {}

    public static Optional<String> mutant() {
        return io.minos.scenarios.installation.Launcher.mutant();
    }

    public static String command(String verb) {
        return io.minos.scenarios.installation.Launcher.command(verb);
    }
}
