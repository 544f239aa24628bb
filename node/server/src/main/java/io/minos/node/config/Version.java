package io.minos.node.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** What the node says it is. */
public final class Version {
    /** The etcd whose API it speaks. */
    public static final String ETCD = "3.4.23";
    /** The cluster version that goes with it. */
    public static final String ETCD_CLUSTER = "3.4.0";
    /** Written by the build. */
    public static final String MINOS = minos();

    private Version() {}

    /** What {@code --version} prints; the first line as etcd has it, for scripts that look. */
    static String text() {
        return "etcd Version: " + ETCD + "\nMinos Version: " + MINOS + "\nJava Version: " + Runtime.version() + "\n";
    }

    private static String minos() {
        try (InputStream in = Version.class.getResourceAsStream("version.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
