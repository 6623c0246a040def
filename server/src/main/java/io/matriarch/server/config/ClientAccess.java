package io.matriarch.server.config;

import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.server.auth.AuthenticationScheme;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The client authentication settings.
 *
 * @param rules the part of the settings that the core needs
 * @param sasl the SASL settings; null if SASL is disabled for clients
 * @param ownSchemes the custom schemes, in addition to the built-in ones
 */
public record ClientAccess(
        AuthenticationRules rules, @Nullable ClientSasl sasl, List<AuthenticationScheme> ownSchemes) {
    /** Copies the list. */
    public ClientAccess {
        ownSchemes = List.copyOf(ownSchemes);
    }
}
