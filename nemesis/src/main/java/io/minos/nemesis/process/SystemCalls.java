package io.minos.nemesis.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Makes system calls that Java lacks through one Perl process, which never blocks and ends with this JVM. That takes
 * microseconds where a shell or a table in {@code /proc} takes milliseconds. Callers fall back on those. Thread-safe.
 */
final class SystemCalls {
    private static @Nullable Process helper;
    private static boolean failed;

    private SystemCalls() {}

    /** Returns 0 for a TCP socket that no process holds, and -1 if the kernel does not say. */
    static long inode(InetSocketAddress local, InetSocketAddress remote) {
        return call("inode " + local.getPort() + " " + remote.getPort() + " " + hex(local) + " " + hex(remote));
    }

    private static String hex(InetSocketAddress end) {
        return HexFormat.of().formatHex(end.getAddress().getAddress());
    }

    /** Returns the answer to a line of {@code system-calls.pl}, or -1. */
    static synchronized long call(String line) {
        if (failed) return -1;
        try {
            if (helper == null) {
                helper = new ProcessBuilder("perl", "-e", ShellScripts.read(SystemCalls.class, "system-calls.pl"))
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
            }
            helper.outputWriter().append(line).append('\n').flush();
            return Long.parseLong(helper.inputReader().readLine());
        } catch (IOException | NumberFormatException e) {
            failed = true;
            return -1;
        }
    }
}
