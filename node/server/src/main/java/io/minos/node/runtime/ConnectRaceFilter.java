package io.minos.node.runtime;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Keeps one harmless stack trace of Jetty 12.1 out of the log. If a connection is established just as its timeout
 * fires, the selector can see it once more before the timer has closed it, and fails to cast its attachment. The dial
 * fails with the timeout either way, and is repeated.
 */
public final class ConnectRaceFilter extends TurboFilter {
    private static final String SELECTOR = "org.eclipse.jetty.io.ManagedSelector";

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] parameters,
            @Nullable Throwable thrown) {
        // With a parameter in the message, the exception comes as the last parameter.
        Object last = parameters == null || parameters.length == 0 ? thrown : parameters[parameters.length - 1];
        return last instanceof ClassCastException cast
                        && logger.getName().equals(SELECTOR)
                        && String.valueOf(cast.getMessage()).contains(SELECTOR + "$Connect")
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
