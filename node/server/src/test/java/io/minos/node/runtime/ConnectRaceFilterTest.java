package io.minos.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.Test;

class ConnectRaceFilterTest {
    @Test
    void the_nodes_log_omits_only_the_cast_that_fails_when_a_connection_meets_its_timeout() throws Exception {
        var context = new LoggerContext();
        Logs.configure(context);
        var logged = new ListAppender<ILoggingEvent>();
        logged.start();
        Logger selector = context.getLogger("org.eclipse.jetty.io.ManagedSelector");
        selector.setAdditive(false);
        selector.addAppender(logged);

        selector.warn(
                "Could not process key for channel {}",
                "first",
                new ClassCastException(
                        "class java.util.Map cannot be cast to class org.eclipse.jetty.io.ManagedSelector$Connect"));
        selector.warn("Could not process key for channel {}", "second", new ClassCastException("another"));

        assertThat(logged.list)
                .singleElement()
                .extracting(ILoggingEvent::getFormattedMessage)
                .asString()
                .endsWith("second");
    }
}
