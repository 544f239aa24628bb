package io.minos.junit.harness;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.core.joran.spi.JoranException;
import io.minos.scenarios.cli.common.RunLog;
import io.minos.scenarios.launch.console.Console;
import io.minos.scenarios.os.terminal.PlainText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** What Minos logs goes into one file for all tests, and only warnings go to their console. */
final class HarnessLog {
    private HarnessLog() {}

    static void in(Path directory) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        var configurator = new JoranConfigurator();
        configurator.setContext(context);
        try {
            Files.createDirectories(directory);
            configurator.doConfigure(HarnessLog.class.getResource("/minos-logback.xml"));
            RunLog.in(directory);
        } catch (IOException | JoranException e) {
            context.reset(); // then nothing is logged
        }
    }

    /** Says what was not tested, since a test that passes shows nothing of its verdict. */
    static void warn(String sentence) {
        PlainText.on(Console.on(System.err)).println("minos: " + PlainText.line(sentence));
    }
}
