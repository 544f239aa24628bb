package io.minos.scenarios.cli.internal;

import io.minos.nemesis.internal.threads.Daemons;
import io.minos.scenarios.internal.console.LauncherProcess;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps HotSpot's optimising compiler (C2) away from the driver's code on a small machine. There it would take as much
 * processor time as the driver itself, for the whole of a usual run, and take it from the store.
 * The checks still get it, which {@code -XX:TieredStopAtLevel=1} would prevent. The launcher cannot pass the same
 * directive as a flag, because the JVM would print a line about it.
 */
public final class DriverCompilation {
    private static final int PROCESSORS_MAX = 4;
    private static final String DIRECTIVE = """
            [{match: ["io/grpc/*.*", "com/google/*.*", "org/eclipse/jetty/*.*", "sun/nio/ch/*.*",
                      "java/util/concurrent/*.*", "io/minos/client/*.*", "io/minos/etcd/*.*", "io/minos/nemesis/*.*",
                      "io/minos/scenarios/runner/*.*", "io/minos/scenarios/load/*.*",
                      "io/minos/scenarios/generator/*.*"],
              c2: {Exclude: true}}]
            """;
    private static final Logger log = LoggerFactory.getLogger(DriverCompilation.class);
    private static final AtomicBoolean DONE = new AtomicBoolean();

    private DriverCompilation() {}

    /** Returns at once. It does nothing in a JVM that the launcher has not started, such as that of a test. */
    public static void limit() {
        boolean hasC2 = !System.getProperty("java.vm.info", "").contains("emulated-client");
        if (hasC2 && System.getProperty(LauncherProcess.PROPERTY) != null
                && Runtime.getRuntime().availableProcessors() <= PROCESSORS_MAX && !DONE.getAndSet(true)) {
            Daemons.start("compiler-directive", DriverCompilation::addDirective);
        }
    }

    private static void addDirective() {
        try {
            var commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
            MBeanServer server = ManagementFactory.getPlatformMBeanServer();
            Path file = Files.createTempFile("minos-directive", ".json");
            try {
                Files.writeString(file, DIRECTIVE);
                Object said = server.invoke(commands, "compilerDirectivesAdd",
                        new Object[] {new String[] {file.toString()}}, new String[] {String[].class.getName()});
                log.debug("{}", said);
            } finally {
                Files.delete(file);
            }
        } catch (IOException | JMException | RuntimeException e) {
            log.debug("this JVM takes no compiler directive, so the driver may be slower: {}", e.toString());
        }
    }
}
