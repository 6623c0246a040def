package io.matriarch.server.json;

import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Holds the mapper of the server and the tools. A caller that needs other features derives a reader or a writer from it.
 *
 * <p>The first use loads hundreds of classes, so it must not happen on an event loop or while the server starts.
 */
public final class Json {
    /** Has the defaults of Jackson 2, which keep the declared order of fields. A server id is a number, and a zxid a hexadecimal string. */
    public static final JsonMapper MAPPER = JsonMapper.builderWithJackson2Defaults()
            .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
            .addModule(new SimpleModule()
                    .addSerializer(ServerId.class, new ServerIdSerializer())
                    .addDeserializer(ServerId.class, new ServerIdDeserializer())
                    .addSerializer(Zxid.class, ToStringSerializer.instance)
                    .addDeserializer(Zxid.class, new ZxidDeserializer()))
            .build();

    private Json() {}

    private static final class ServerIdSerializer extends ValueSerializer<ServerId> {
        @Override
        public void serialize(ServerId sid, JsonGenerator out, SerializationContext context) {
            out.writeNumber(sid.value());
        }
    }

    private static final class ServerIdDeserializer extends ValueDeserializer<ServerId> {
        @Override
        public ServerId deserialize(JsonParser in, DeserializationContext context) {
            return new ServerId(in.getLongValue());
        }
    }

    private static final class ZxidDeserializer extends ValueDeserializer<Zxid> {
        @Override
        public Zxid deserialize(JsonParser in, DeserializationContext context) {
            String text = in.getValueAsString("");
            if (!text.matches("0x\\p{XDigit}{1,16}")) {
                throw context.weirdStringException(text, Zxid.class, "expected a zxid, such as 0x500000003");
            }
            return new Zxid(Long.parseUnsignedLong(text.substring(2), 16));
        }
    }
}
