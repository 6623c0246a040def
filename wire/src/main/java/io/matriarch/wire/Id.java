package io.matriarch.wire;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An identity, encoded as scheme ustring, id ustring.
 *
 * @param scheme for example {@code world}, {@code digest} or {@code ip}; null only in invalid requests
 * @param id the name within the scheme; kazoo sends null where other clients send an empty string (CLIENT-21)
 */
public record Id(@Nullable String scheme, @Nullable String id) {
    /** The identity {@code world:anyone}, which matches every client. */
    public static final Id ANYONE = new Id("world", "anyone");

    /** The minimum encoded size of an id. */
    public static final int MIN_BYTES = 8;

    /** Reads an id. */
    public static Id decode(JuteReader in) {
        String scheme = in.readString();
        return new Id(scheme, in.readString());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Id that && Objects.equals(that.scheme, scheme) && Objects.equals(that.id, id);
    }

    @Override
    public int hashCode() {
        return 31 * Objects.hashCode(scheme) + Objects.hashCode(id);
    }

    /** Writes both fields. */
    public void encode(JuteWriter out) {
        out.writeString(scheme);
        out.writeString(id);
    }
}
