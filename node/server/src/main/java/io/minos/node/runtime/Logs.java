package io.minos.node.runtime;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.joran.spi.ConsoleTarget;
import io.minos.node.config.LogOptions;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Configures the log of the node's own process. {@code logback.xml} serves only programs that embed a node. */
final class Logs {
    /** Of what such messages would say, the process ends. */
    private static final Set<String> NOTHING_LESS_THAN_ERRORS = Set.of("dpanic", "panic", "fatal");

    /** Where we log what etcd logs in which package; it has more of them, most of which would say nothing here. */
    private static final Map<String, List<String>> PARTS = Map.of(
            "etcdserver", List.of("io.minos.node"),
            "etcdserver/api/v3rpc", List.of("io.minos.node.front"),
            "rafthttp", List.of("io.minos.node.transport"),
            "wal", List.of("io.minos.node.wal", "io.minos.node.runtime.WalThread"));

    private Logs() {}

    /** Configures Logback without XML, unless the user names a file. Call it before the first logger is created. */
    static void install() {
        if (System.getProperty("logback.configurationFile") != null) {
            return;
        }
        System.setProperty("slf4j.provider", BareLogbackProvider.class.getName());
        System.setProperty("slf4j.internal.verbosity", "WARN"); // SLF4J would announce the provider on stderr.
        configure((LoggerContext) LoggerFactory.getILoggerFactory());
    }

    /** Sets what applies until the flags are read, and the levels of libraries. */
    static void configure(LoggerContext context) {
        context.addTurboFilter(new ConnectRaceFilter());
        context.getLogger("net.openhft").setLevel(Level.WARN);
        context.getLogger("net.openhft.affinity").setLevel(Level.ERROR); // It misses a library that nothing needs.
        context.getLogger("org.eclipse.jetty").setLevel(Level.WARN);
        var stderr = new OutputStreamAppender<ILoggingEvent>();
        stderr.setContext(context);
        stderr.setEncoder(encoder(false, context));
        stderr.setOutputStream(ConsoleTarget.SystemErr.getStream());
        stderr.start();
        var root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        root.setLevel(Level.INFO);
        root.addAppender(stderr);
    }

    static void level(Level level) {
        root().setLevel(level);
    }

    /** @throws StartException if an output cannot be had; nothing is changed then */
    static void apply(LogOptions options) throws StartException {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        List<Appender<ILoggingEvent>> appenders = new ArrayList<>();
        for (String output : options.outputs()) {
            Appender<ILoggingEvent> appender = appender(output, options, encoder(options.json(), context));
            appender.setContext(context);
            appender.setName(output);
            appender.start();
            appenders.add(appender);
        }
        root().detachAndStopAllAppenders();
        appenders.forEach(root()::addAppender);
        levels(options);
    }

    static void levels(LogOptions options) {
        level(level(options.level()));
        if (!options.packageLevels().isEmpty()) {
            packageLevels(options);
        }
    }

    private static Level level(String word) {
        return NOTHING_LESS_THAN_ERRORS.contains(word) ? Level.ERROR : Level.toLevel(word, Level.INFO);
    }

    /** Each part has a level of its own then: our loggers would pass theirs on to what is below them, etcd's do not. */
    private static void packageLevels(LogOptions options) {
        String others = options.packageLevels().getOrDefault("*", options.level());
        PARTS.forEach((part, loggers) -> {
            Level level = level(options.packageLevels().getOrDefault(part, others));
            loggers.forEach(
                    logger -> ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger(logger)).setLevel(level));
        });
    }

    private static Encoder<ILoggingEvent> encoder(boolean json, LoggerContext context) {
        Encoder<ILoggingEvent> encoder = json ? new JsonLines() : new TextLogEncoder();
        encoder.setContext(context);
        encoder.start();
        return encoder;
    }

    private static Appender<ILoggingEvent> appender(String output, LogOptions options, Encoder<ILoggingEvent> encoder)
            throws StartException {
        if (output.equals(LogOptions.JOURNAL)) {
            try {
                return Journal.open(Journal.SOCKET, encoder);
            } catch (IOException none) {
                throw new StartException("can't find journal (" + none.getMessage() + " at " + Journal.SOCKET + ")");
            }
        }
        if (options.rotation().isPresent() && !output.equals(LogOptions.STDERR) && !output.equals(LogOptions.STDOUT)) {
            try {
                stream(output).close(); // Logback would not report a file that it cannot open.
            } catch (IOException failed) {
                throw new StartException("close " + output + ": " + failed.getMessage());
            }
            return LogRotationPolicy.appender(
                    Path.of(output), options.rotation().get(), encoder);
        }
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setEncoder(encoder);
        appender.setOutputStream(stream(output));
        return appender;
    }

    private static OutputStream stream(String output) throws StartException {
        if (output.equals(LogOptions.STDERR)) {
            return ConsoleTarget.SystemErr.getStream();
        }
        if (output.equals(LogOptions.STDOUT)) {
            return ConsoleTarget.SystemOut.getStream();
        }
        try {
            return new FileOutputStream(output, true); // to the end, also of one that is cut off meanwhile
        } catch (FileNotFoundException why) {
            String words = String.valueOf(why.getMessage())
                    .replace(output + " (", "")
                    .replace(")", "")
                    .toLowerCase(Locale.ROOT);
            throw new StartException("open sink \"" + output + "\": open " + output + ": " + words);
        }
    }

    private static ch.qos.logback.classic.Logger root() {
        return (ch.qos.logback.classic.Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    }
}
