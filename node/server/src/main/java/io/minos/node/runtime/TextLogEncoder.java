package io.minos.node.runtime;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.EncoderBase;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Encodes an event as plain text. Logback's pattern layout would load all of its converters at every start. */
final class TextLogEncoder extends EncoderBase<ILoggingEvent> {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSS", Locale.ROOT)
            .withZone(ZoneId.systemDefault());
    private static final int LEVEL_COLUMNS = 6;

    @Override
    public byte[] encode(ILoggingEvent event) {
        String level = event.getLevel().toString();
        String text = TIME.format(event.getInstant()) + " " + level + " ".repeat(LEVEL_COLUMNS - level.length())
                + event.getFormattedMessage() + "\n" + (event.getThrowableProxy() == null ? "" : trace(event));
        return text.getBytes(Charset.defaultCharset());
    }

    private static String trace(ILoggingEvent event) {
        var converter = new ThrowableProxyConverter();
        converter.setOptionList(List.of("short"));
        converter.start();
        return converter.convert(event);
    }

    @Override
    public byte[] headerBytes() {
        return new byte[0];
    }

    @Override
    public byte[] footerBytes() {
        return new byte[0];
    }
}
