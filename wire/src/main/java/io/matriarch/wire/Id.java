package io.matriarch.wire;

import java.util.List;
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

    private static final List<String> SHARED_SCHEMES = List.of("world", "digest", "ip", "sasl", "x509");

    /** Reads an id. */
    public static Id decode(JuteReader in) {
        String scheme = in.readString();
        int shared = scheme == null ? -1 : SHARED_SCHEMES.indexOf(scheme);
        return new Id(shared < 0 ? scheme : SHARED_SCHEMES.get(shared), in.readString());
    }

    /** Whether all decoded ids with this scheme refer to the same string. */
    public boolean hasSharedScheme() {
        return scheme != null && SHARED_SCHEMES.contains(scheme);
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
