package io.minos.scenarios.cluster;

/** @deprecated Use {@link io.minos.scenarios.installation.Version}. */
@Deprecated
public final class Version {
    public static final String MINOS = io.minos.scenarios.installation.Version.MINOS;

    private Version() {}

    public static String withCommit() {
        return io.minos.scenarios.installation.Version.withCommit();
    }

    public static String ofNode() {
        return io.minos.scenarios.installation.Version.ofNode();
    }
}
