package io.minos.nemesis.process;

import io.minos.format.output.Artifacts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A command line that is run if this process ends before it is revoked, also by SIGKILL: a shell in a session of its own waits at the end of a pipe from here. */
public final class LastWill {
    private static final String WAIT = ShellScripts.read(LastWill.class, "last-will.sh");
    private static final String IN_ITS_SESSION = "command -v setsid >/dev/null && exec setsid \"$@\"; exec \"$@\"";

    private final Process executor;

    /**
     * To be made before the deed that the line undoes.
     *
     * @param output gets what the line prints
     * @param within how long the line may take, and the deed
     */
    public LastWill(String line, Path output, Duration within) throws IOException {
        Files.createDirectories(output.toAbsolutePath().getParent());
        executor = new ProcessBuilder(DefaultSignals.around(
                        "sh",
                        "-c",
                        IN_ITS_SESSION,
                        "sh",
                        "sh",
                        "-c",
                        WAIT,
                        "minos",
                        line,
                        Long.toString(within.toSeconds() + 1)))
                .redirectErrorStream(true)
                .redirectOutput(Artifacts.outputTo(output))
                .start();
    }

    /** The deed is over. */
    public void settle() {
        tell("settled", false);
    }

    /** The line will not be run. */
    public void revoke() {
        tell("revoked", true);
    }

    private void tell(String word, boolean last) {
        try {
            executor.getOutputStream().write((word + "\n").getBytes(StandardCharsets.US_ASCII));
            executor.getOutputStream().flush();
            if (last) {
                executor.getOutputStream().close();
            }
        } catch (IOException e) {
            // somebody has killed it, and it runs nothing
        }
    }
}
