package io.matriarch.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import io.matriarch.server.LogKeys;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Formats each log event as a JSON object on one line. Logback's own encoder would ignore {@link LogKeys#TOLD_AT}. */
final class JsonLineEncoder extends EncoderBase<ILoggingEvent> {
    /** The first line is logged while the server starts, so it must not initialize the mapper. */
    private static final JsonFactory FACTORY = new JsonFactory();

    @Override
    public byte[] headerBytes() {
        return new byte[0];
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        Instant time = Instant.ofEpochMilli(LineEncoder.millis(event));
        StringWriter text = new StringWriter();
        try (JsonGenerator line = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            line.writeStartObject();
            field(line, "time", LineEncoder.TIME.format(time.atZone(ZoneOffset.UTC)));
            field(line, "level", event.getLevel().toString());
            field(line, "logger", event.getLoggerName());
            field(line, LogKeys.SERVER_ID, event.getMDCPropertyMap().get(LogKeys.SERVER_ID));
            field(line, "message", event.getFormattedMessage());
            if (event.getThrowableProxy() != null) {
                field(line, "exception", ThrowableProxyUtil.asString(event.getThrowableProxy()));
            }
            line.writeEndObject();
        }
        return (text + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static void field(JsonGenerator line, String name, @Nullable String value) {
        if (value != null) {
            line.writeStringProperty(name, value);
        }
    }

    @Override
    public byte[] footerBytes() {
        return new byte[0];
    }
}
