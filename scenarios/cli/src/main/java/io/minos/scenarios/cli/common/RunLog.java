package io.minos.scenarios.cli.common;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.minos.format.output.Artifacts;
import io.minos.scenarios.launch.Destination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log that a run writes into its own directory. Runs may overlap, so each thread knows the log of its run. */
public final class RunLog extends AppenderBase<ILoggingEvent> {
    private static final String NAME = "run";
    private static final ThreadLocal<Path> FILE = new InheritableThreadLocal<>();

    private final PatternLayout layout = new PatternLayout();
    /** Takes the lines of threads that belong to no run. */
    private volatile Path latest;

    private RunLog(LoggerContext logback, Path file) {
        latest = file;
        setName(NAME);
        setContext(logback);
        layout.setContext(logback);
        layout.setPattern("%d{HH:mm:ss.SSS} %-5level %thread %logger{20} %msg%n");
    }

    /** Makes this thread, and those that it starts from now on, log into the directory. */
    public static synchronized void in(Path directory) {
        Path file = directory.resolve(Destination.LOG);
        FILE.set(file);
        write(file, "");
        var logback = (LoggerContext) LoggerFactory.getILoggerFactory();
        var root = logback.getLogger(Logger.ROOT_LOGGER_NAME);
        if (root.getAppender(NAME) instanceof RunLog attached) {
            attached.latest = file;
        } else {
            var appender = new RunLog(logback, file);
            appender.start();
            root.addAppender(appender);
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (!layout.isStarted()) {
            layout.start();
        }
        write(Objects.requireNonNullElse(FILE.get(), latest), layout.doLayout(event));
    }

    private static void write(Path file, String text) {
        try {
            if (text.isEmpty() || Files.exists(file)) Artifacts.append(file, text);
        } catch (IOException e) {
            // The run's directory was deleted, or the disk is full, which the run reports itself.
        }
    }
}
