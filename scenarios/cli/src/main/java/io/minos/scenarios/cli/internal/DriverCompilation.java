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
 * Keeps HotSpot's optimising compiler (C2) for the searches and for users' models on a small machine. On the driver it
 * would spend as much processor time as the driver itself, and take that time from the store. Code that passes over a
 * history once has finished before C2 has. {@code -XX:TieredStopAtLevel=1} would slow the searches too.
 * The launcher cannot pass the same
 * directive as a flag, because the JVM would print a line about it.
 */
public final class DriverCompilation {
    private static final int PROCESSORS_MAX = 4;
    private static final String DIRECTIVE = """
            [{match: ["io/minos/checker/linear/*.*", "io/minos/checker/model/*.*", "io/minos/checker/txn/*.*",
                      "io/minos/checker/internal/isolation/*.*", "io/minos/checker/internal/weak/*.*",
                      "io/minos/checker/internal/custom/*.*", "io/minos/checker/internal/etcd/api/*.*",
                      "java/lang/String.*", "java/util/Arrays.*", "java/util/BitSet.*", "java/util/HashMap.*"],
              c2: {Exclude: false}},
             {match: ["io/minos/*.*", "java/*.*", "jdk/*.*", "sun/nio/*.*", "com/fasterxml/*.*", "com/google/*.*",
                      "io/grpc/*.*", "org/eclipse/jetty/*.*"],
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
