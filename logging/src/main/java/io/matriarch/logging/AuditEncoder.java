package io.matriarch.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.EncoderBase;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/** Compat: formats audit log lines with the pattern of ZooKeeper's logback.xml, {@code %d{ISO8601} %p %c{2}: %m%n}. */
final class AuditEncoder extends EncoderBase<ILoggingEvent> {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss,SSS");
    private static final String LOGGER = "o.a.z.a.Slf4jAuditLogger";

    @Override
    public byte[] headerBytes() {
        return new byte[0];
    }

    /** Encodes one event. The message is not escaped: its fields are separated by tabs and contain no line breaks. */
    @Override
    public byte[] encode(ILoggingEvent event) {
        String time =
                TIME.format(Instant.ofEpochMilli(LineEncoder.millis(event)).atZone(ZoneId.systemDefault()));
        String line = time + ' ' + event.getLevel() + ' ' + LOGGER + ": " + event.getFormattedMessage();
        return (line + System.lineSeparator()).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] footerBytes() {
        return new byte[0];
    }
}
