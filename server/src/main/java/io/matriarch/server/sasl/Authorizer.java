package io.matriarch.server.sasl;

import org.jspecify.annotations.Nullable;

/** Decides whether to accept an authenticated identity, and under which name. */
@FunctionalInterface
interface Authorizer {
    /**
     * Accepts or rejects an authenticated identity.
     *
     * @param proved the authentication id, which the mechanism has verified
     * @param wanted the authorization id that the other side requests; usually the same
     * @param claim receives a description of the identity for log messages
     * @return the authorized id, or null to reject the identity
     */
    @Nullable
    String authorize(String proved, String wanted, AcceptorExchange.Claim claim);
}
