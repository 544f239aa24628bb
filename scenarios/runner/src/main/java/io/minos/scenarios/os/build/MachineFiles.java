package io.minos.scenarios.os.build;

import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.SystemPrograms;
import io.minos.scenarios.os.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Tells the files of the machine from those of a store, by the places that the file system hierarchy gives them. */
public final class MachineFiles {
    /** These say nothing about a build: the kernel's files, the C library's view of the host, and Java's caches. */
    private static final Pattern IGNORED = Pattern.compile("/(proc|sys|dev(?!/shm/)|(var/)?run(?!/(media|user)/))(/.*)?"
            + "|/etc/(ld\\.so\\..*|hosts|hostname|(host|resolv|nsswitch|gai)\\.conf|passwd|group|shadow|localtime"
            + "|timezone|machine-id|mtab)|/tmp/(hsperfdata_|\\.java_pid).*|.*\\.jsa|.*/target/node\\.archived");

    private static final Pattern SYSTEM = Pattern.compile("/(usr/)?(s?bin|lib(32|64|exec)?|share)(/.*)?"
            + "|/etc/(alternatives|selinux|ssl|pki|crypto-policies|os-release|locale\\..*|java.*|python.*|perl)(/.*)?");
    private static final Path JAVA = real(Path.of(System.getProperty("java.home")));

    /** Identifies this machine. Copies of one image may share it, which only makes a gate stricter. */
    static final String ID =
            Candidate.abbreviated(Sha256.ofText(textOf("/proc/sys/kernel/hostname") + textOf("/etc/machine-id")));

    private MachineFiles() {}

    public static boolean isIgnored(Path path) {
        return IGNORED.matcher(path.toString()).matches();
    }

    /** Returns whether it belongs to the operating system or to Minos's Java, which do not ship with a build. */
    public static boolean isSystem(Path path) {
        Path real = real(path);
        return SYSTEM.matcher(real.toString()).matches() || real.startsWith(JAVA);
    }

    /** Returns whether it is an installed shell, interpreter or utility. A store may call its own program "node". */
    static boolean isTool(Path program, Path home) {
        return SystemPrograms.includes(String.valueOf(program.getFileName()))
                && (isSystem(program) || !real(program).startsWith(home));
    }

    /** Returns whether it is in the library that comes with this Python or Java, wherever that is installed. */
    static boolean isOfRuntime(Path path, Path tool) {
        Path prefix = tool.resolve("../..").normalize();
        return path.startsWith(prefix)
                && (tool.endsWith("bin/java")
                        ? Files.exists(prefix.resolve("lib/modules"))
                        : prefix.relativize(path).toString().matches("lib/(lib)?python3(?!.*/(site|dist)-packages).*"));
    }

    /** Returns the path without symbolic links, or the path itself if nothing is there. */
    static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return path.toAbsolutePath().normalize();
        }
    }

    private static String textOf(String file) {
        try {
            return Files.readString(Path.of(file), StandardCharsets.ISO_8859_1);
        } catch (IOException missing) {
            return "";
        }
    }
}
