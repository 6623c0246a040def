package io.matriarch.core.request;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The ACL schemes that a server supports in addition to {@code world} and {@code auth}. Existing data may contain entries of other schemes.
 * Those entries are preserved and match no client.
 */
public final class AclSchemes {
    /** {@code digest} and {@code ip}. */
    public static final AclSchemes DEFAULT =
            new AclSchemes(Map.of()).with("digest", BuiltInScheme.DIGEST).with("ip", BuiltInScheme.IP);

    /** Used only for lookups, so no output depends on hash order. */
    private final Map<String, AclScheme> byName;

    private AclSchemes(Map<String, AclScheme> byName) {
        this.byName = byName;
    }

    /** Returns a copy that includes {@code scheme}, replacing any scheme of the same name. */
    public AclSchemes with(String name, AclScheme scheme) {
        Map<String, AclScheme> more = new HashMap<>(byName);
        more.put(name, scheme);
        return new AclSchemes(more);
    }

    /** Returns a copy without the named scheme. */
    public AclSchemes without(String name) {
        Map<String, AclScheme> fewer = new HashMap<>(byName);
        fewer.remove(name);
        return new AclSchemes(fewer);
    }

    /** Whether the named scheme is supported. */
    public boolean has(String name) {
        return byName.containsKey(name);
    }

    public @Nullable AclScheme find(@Nullable String name) {
        return byName.get(name);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AclSchemes schemes && byName.equals(schemes.byName);
    }

    @Override
    public int hashCode() {
        return byName.hashCode();
    }
}
