package io.matriarch.provision.check;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.context.Context;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The way in which the user has chosen to reach running servers. Suggested commands repeat it. */
public interface ConnectionSettings {
    /** Returns the servers that the user named outside a context; null if there are none. */
    @Nullable
    String ownConnectString();

    /** Returns the TLS and authentication options as arguments for another command. They contain no secret. */
    List<String> clientArguments();

    /** Returns the context that applies; null if there is none. */
    @Nullable
    Context context();

    /**
     * Returns the TLS settings and the credentials.
     *
     * @throws IllegalArgumentException if they cannot be loaded
     */
    ClientAccess access();
}
