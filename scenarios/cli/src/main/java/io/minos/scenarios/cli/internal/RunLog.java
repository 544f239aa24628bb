package io.minos.scenarios.cli.internal;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;
import io.minos.scenarios.internal.run.Destination;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** The log that a run writes into its own directory. */
public final class RunLog {
    private static final String PROPERTY = "minos.log";

    private RunLog() {}

    /** From now on; what was logged before stays where it is. */
    public static void in(Path directory) {
        boolean first = System.getProperty(PROPERTY) == null;
        System.setProperty(PROPERTY, directory.resolve(Destination.LOG).toString());
        if (first) {
            return; // read when the first line is logged
        }
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        try {
            new ContextInitializer(context).autoConfig();
        } catch (JoranException e) {
            throw new IllegalStateException("the log cannot be written into " + directory, e);
        }
    }
}
