package io.minos.nemesis.network;

import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ShellScripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Who may make {@link Namespaces}: root, and any process that starts in a user and a network namespace of its own. */
public final class NamespacePrivileges {
    /** The bits CAP_NET_ADMIN and CAP_SYS_ADMIN; see capabilities(7). */
    private static final long NEEDED = 1L << 12 | 1L << 21;

    private static final String EFFECTIVE = "CapEff:";
    /** An ordinary user's PATH lacks the directories of nft, tc and dnsmasq. */
    private static final String WITH_SBIN = "export PATH=\"$PATH:/usr/sbin:/sbin\"; ";

    private static final String FIRST_MISSING =
            WITH_SBIN + ShellScripts.read(NamespacePrivileges.class, "first-missing-tool.sh");

    private NamespacePrivileges() {}

    /** Returns whether this process has them. */
    public static boolean areHeld() {
        try {
            return Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .filter(line -> line.startsWith(EFFECTIVE))
                    .mapToLong(line -> Long.parseUnsignedLong(
                            line.substring(EFFECTIVE.length()).strip(), 16))
                    .anyMatch(held -> (held & NEEDED) == NEEDED);
        } catch (IOException notLinux) {
            return false;
        }
    }

    /**
     * Returns the words that run a command with them. The command keeps its pid, its user and so the owner of its
     * files; it reaches no network but its own loopback and the namespaces that it makes.
     */
    public static List<String> granting(List<String> command) {
        List<String> words = new ArrayList<>(List.of(
                "unshare",
                "--user",
                "--map-current-user",
                "--keep-caps",
                "--net",
                "sh",
                "-c",
                WITH_SBIN + "ip link set dev lo up && exec \"$@\"",
                "minos"));
        words.addAll(command);
        return words;
    }

    /** Returns why neither this process nor one that it starts can make namespaces, as {@code needs …}. */
    public static Optional<String> missing() {
        if (!Files.exists(Path.of("/proc/self/ns/net"))) {
            return Optional.of("needs Linux");
        }
        return missingTool("unshare:util-linux", "nsenter:util-linux", "ip:iproute2", "nft:nftables")
                .or(() -> {
                    try {
                        if (!areHeld()) {
                            Exec.of(granting(List.of("true"))).output();
                        }
                        return Optional.empty();
                    } catch (IOException e) {
                        String said =
                                String.valueOf(e.getMessage()).replaceFirst("(?s)^.* failed with status \\d+: ", "");
                        return Optional.of("needs root, since this machine allows no user namespace (" + said + ")");
                    }
                });
    }

    /**
     * Returns which program is not installed on this machine, as {@code needs …}.
     *
     * @param tools each a program and its Debian package, such as {@code tc:iproute2}
     */
    public static Optional<String> missingTool(String... tools) {
        try {
            return Host.HERE.run(FIRST_MISSING, tools).lines().findFirst();
        } catch (IOException e) {
            return Optional.of("needs a shell: " + e.getMessage());
        }
    }
}
