package io.matriarch.server.auth;

import io.matriarch.core.request.AclScheme;
import org.jspecify.annotations.Nullable;

/**
 * A custom authentication scheme for clients. Register the class in zoo.cfg as {@code authProvider.N=}, with any unused number N. The class
 * needs a public no-argument constructor. Clients authenticate with {@code addAuth(scheme, credentials)}, and ACLs refer to its users as
 * {@code scheme:id}.
 */
public interface AuthenticationScheme {
    /** Returns the scheme name that clients and ACLs use, such as {@code token}. It must never change. */
    String name();

    /**
     * Authenticates a client. This method may block, for example to call another service. It runs on dedicated threads and is called
     * concurrently for different clients. The client's later requests wait until it returns.
     *
     * @param proof the credentials that the client sent; empty if it sent none
     * @param address the client's IP address, without the port
     * @return the client's id, or null to reject the client and close its connection
     */
    @Nullable
    String identify(byte[] proof, String address);

    /** Returns the rules for this scheme's ids in ACLs. By default, any non-empty id is valid and must match exactly. */
    default AclScheme acl() {
        return id -> !id.isEmpty();
    }
}
