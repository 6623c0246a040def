package io.matriarch.server.json;

import io.matriarch.server.internal.Internal;
import tools.jackson.databind.json.JsonMapper;

/** Holds the mapper of the server and the tools. A caller that needs other features derives a reader or a writer from it. */
@Internal
public final class Json {
    /** Has the defaults of Jackson 2, which keep the declared order of fields. */
    public static final JsonMapper MAPPER =
            JsonMapper.builderWithJackson2Defaults().build();

    private Json() {}
}
