package io.minos.nemesis.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Reads the shell scripts that Minos runs. They are resources, so that ShellCheck and editors see them as shell. */
public final class ShellScripts {
    private ShellScripts() {}

    /**
     * Returns the script without its lines of comment, because it is passed on command lines.
     *
     * @param name of a resource in the owner's package
     */
    public static String read(Class<?> owner, String name) {
        try (InputStream script = Objects.requireNonNull(owner.getResourceAsStream(name), name)) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8).replaceAll("(?m)^ *#.*\n", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
