package io.matriarch.core.request;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the permissions of an operator who authenticates over HTTP, using the same schemes as clients (CLIENT-11). */
public final class OperatorAccess {
    private final AccessControl access;
    private final Authentication authentication;

    /** The result of a permission check. */
    public enum Verdict {
        GRANTED,
        /** The scheme is unknown, or the credentials are missing. */
        UNKNOWN,
        REFUSED
    }

    /** Creates a checker that uses the settings for clients. */
    public OperatorAccess(ZnodeConfig znodes, AuthenticationRules rules) {
        this.access = znodes.access();
        this.authentication = new Authentication(rules);
    }

    /**
     * Checks whether {@code acl} grants the operator all of {@code permissions}.
     *
     * @param proof the credentials, such as {@code user:password}; null if the scheme needs none
     * @param address the operator's address, without the port
     */
    public Verdict judge(List<Acl> acl, int permissions, String scheme, @Nullable String proof, String address) {
        Bytes auth = proof == null ? null : Bytes.utf8(proof);
        List<Id> identities = authentication.identities(new Request.Auth(0, scheme, auth), address);
        if (identities == null) {
            return Verdict.UNKNOWN;
        }
        for (int permission = 1; permission <= permissions; permission <<= 1) {
            if ((permissions & permission) != 0 && !access.permits(acl, permission, identities)) {
                return Verdict.REFUSED;
            }
        }
        return Verdict.GRANTED;
    }
}
