package io.minos.scenarios.launch.console;

/** The exit codes that are no verdict. */
public final class ExitCodes {
    public static final int USAGE = 254;
    public static final int HARNESS_FAILED = 255;

    private ExitCodes() {}
}
