package io.matriarch.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import io.matriarch.server.LogKeys;
import io.matriarch.server.internal.log.LogText;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.slf4j.event.KeyValuePair;

/**
 * Formats each log event as a single line, even if the message contains line breaks. The line has the local time of the event ({@link
 * LogKeys#TOLD_AT}) with milliseconds and UTC offset, the level and the message. A stack trace, if any, follows.
 *
 * <p>A Logback pattern could do the same, but initializing it takes a tenth of the server's startup time.
 */
final class LineEncoder extends EncoderBase<ILoggingEvent> {
    static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSXXX");
    private static final int LEVEL_WIDTH = 5;

    @Override
    public byte[] headerBytes() {
        return new byte[0];
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        StringBuilder line = new StringBuilder();
        Instant time = Instant.ofEpochMilli(millis(event));
        TIME.formatTo(time.atZone(ZoneId.systemDefault()), line);
        String level = event.getLevel().toString();
        line.append(' ').append(level).append(" ".repeat(Math.max(0, LEVEL_WIDTH - level.length())));
        line.append(' ').append(LogText.escape(event.getFormattedMessage())).append(System.lineSeparator());
        if (event.getThrowableProxy() != null) {
            line.append(ThrowableProxyUtil.asString(new EscapedThrowable(event.getThrowableProxy())));
        }
        return line.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the time at which the logged event occurred, which can be earlier than the logging call. */
    static long millis(ILoggingEvent event) {
        List<KeyValuePair> values = event.getKeyValuePairs();
        if (values != null) {
            for (KeyValuePair pair : values) {
                if (pair.key.equals(LogKeys.TOLD_AT) && pair.value instanceof Long toldAt) {
                    return toldAt;
                }
            }
        }
        return event.getTimeStamp();
    }

    @Override
    public byte[] footerBytes() {
        return new byte[0];
    }
}
