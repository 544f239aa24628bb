package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextLogEncoderTest {
    @Test
    void lines_and_traces_equal_those_of_logbacks_pattern() {
        var context = new LoggerContext();
        var layout = new PatternLayout();
        layout.setContext(context);
        layout.setPattern("%d{yyyy-MM-dd'T'HH:mm:ss.SSS} %-5level %msg%n%ex{short}");
        layout.start();
        var logger = context.getLogger("io.minos.node");
        var failure = new IllegalStateException("outer", new IOException("inner"));
        for (var event : List.of(
                new LoggingEvent("", logger, Level.INFO, "a {}", null, new Object[] {1}),
                new LoggingEvent("", logger, Level.ERROR, "b", failure, null))) {
            assertThat(new TextLogEncoder().encode(event)).asString().isEqualTo(layout.doLayout(event));
        }
    }
}
