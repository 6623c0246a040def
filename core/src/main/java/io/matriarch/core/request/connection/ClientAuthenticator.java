package io.matriarch.core.request.connection;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.core.request.acl.Authentication;
import io.matriarch.core.request.connection.RefusalLog.Cause;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates clients. An authentication request is processed as soon as it is read, and its reply overtakes queued requests
 * (CLIENT-11.5, CLIENT-11.6). While the host verifies credentials, later requests on the connection wait.
 */
public final class ClientAuthenticator {
    private static final String CERTIFICATE = "x509";

    /**
     * The limit of SASL requests per connection when SASL is not enabled. Deviation: kazoo repeats the request in a tight loop until it is
     * disconnected. ZooKeeper disconnects it when the session expires, but in Matriarch every request keeps the session alive.
     */
    private static final int MAX_UNSUPPORTED_SASL_REQUESTS = 100;

    private final AuthenticationRules rules;
    private final ClientConnections connections;
    private final Revocations revocations;
    private final Authentication authentication;
    private final EffectSink out;
    private final ClientOutput output;

    public ClientAuthenticator(
            AuthenticationRules rules,
            ClientConnections connections,
            Revocations revocations,
            EffectSink out,
            ClientOutput output) {
        this.rules = rules;
        this.connections = connections;
        this.revocations = revocations;
        this.authentication = new Authentication(rules);
        this.out = out;
        this.output = output;
    }

    /** Handles a new connection, which is closed if its certificate is revoked. */
    public void connected(Now now, ClientConnection link) {
        revocations.check(now, link);
    }

    /**
     * Handles an authentication request, or rejects another request if required authentication is missing. Returns false if the request
     * should be processed normally.
     */
    public boolean take(Now now, QueuedRequest request, Bytes body) {
        if (request.opcode() == OpCode.AUTH || request.opcode() == OpCode.SASL) {
            try {
                authenticate(now, request, Request.decode(request.opcode(), body));
            } catch (MalformedException malformed) {
                connections.close(request.link(), "malformed authentication: " + malformed.getMessage());
            }
            return true;
        }
        if (rules.required().isEmpty()
                || hasRequired(request.link().identities().list())) {
            return false;
        }
        refuse(now, request, ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH, "authentication is required");
        return true;
    }

    private boolean hasRequired(List<Id> identities) {
        for (Id id : identities) {
            if (rules.required().contains(id.scheme())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOf(String scheme, ClientConnection link) {
        return link.identities().list().stream().anyMatch(id -> scheme.equals(id.scheme()));
    }

    private void authenticate(Now now, QueuedRequest request, Request proof) {
        if (proof instanceof Request.Sasl sasl) {
            if (sasl.token() == null) {
                // Compat: ZooKeeper also fails on a null token.
                connections.close(request.link(), "null SASL token");
            } else if (rules.verifiedByHost().contains(AuthenticationRules.SASL)) {
                requestVerification(request, AuthenticationRules.SASL, sasl.token());
            } else if (request.link().traffic().countUnsupportedSasl() > MAX_UNSUPPORTED_SASL_REQUESTS) {
                connections.close(request.link(), "too many SASL requests, and SASL is not enabled on this server");
            } else {
                accept(now, request, null, List.of());
            }
            return;
        }
        Request.Auth auth = (Request.Auth) proof;
        String scheme = auth.scheme();
        // Compat: SASL uses its own opcode, not auth.
        if (scheme != null
                && !scheme.equals(AuthenticationRules.SASL)
                && rules.verifiedByHost().contains(scheme)) {
            requestVerification(request, scheme, auth.auth());
            return;
        }
        if (CERTIFICATE.equals(scheme) && isOf(CERTIFICATE, request.link())) {
            // Compat: the TLS handshake has verified the certificate, and the client may still send an auth request.
            accept(now, request, null, List.of());
            return;
        }
        if (request.link().linearizableReads().enableIfRequested(auth)) {
            accept(now, request, null, List.of());
            return;
        }
        TraceEvent.EnsembleAuth ensemble = authentication.checkEnsemble(auth);
        if (ensemble != null) {
            out.trace(new TraceEvent.EnsembleNameChecked(ensemble));
        }
        if (ensemble == TraceEvent.EnsembleAuth.MISMATCHED) {
            // Compat: close without a reply, so that the client tries its next server. AuthFailed would be fatal.
            connections.refuse(now, request.link(), Cause.OTHER_ENSEMBLE, "the client requested a different ensemble");
            return;
        }
        List<Id> gained = authentication.identities(auth, request.link().address());
        if (gained == null) {
            refuse(now, request, ErrorCode.AUTH_FAILED, "authentication failed for " + describe(scheme));
        } else {
            accept(now, request, null, gained);
        }
    }

    private void requestVerification(QueuedRequest request, String scheme, @Nullable Bytes proof) {
        request.link().requests().beginVerification(request);
        out.emit(new Effect.JudgeProof(request.link().id(), scheme, proof));
    }

    /** Handles the result of the host's verification for {@code link}. */
    public void judged(Now now, ClientConnection link, Event.ProofJudged judged) {
        QueuedRequest request = link.requests().endVerification();
        if (request == null) {
            return;
        }
        if (judged.isAccepted()) {
            accept(now, request, judged.answer(), judged.gained());
        } else {
            refuseProof(now, request);
        }
    }

    private void refuseProof(Now now, QueuedRequest request) {
        boolean isSasl = request.opcode() == OpCode.SASL;
        boolean isRequired = rules.required().contains(AuthenticationRules.SASL);
        if (isSasl && rules.allowsFailedSasl() && !isRequired) {
            accept(now, request, null, List.of());
            return;
        }
        int err = isSasl && isRequired ? ErrorCode.SESSION_CLOSED_REQUIRE_SASL_AUTH : ErrorCode.AUTH_FAILED;
        output.answer(now, request, new Reply(request.xid(), 0, err, isSasl ? new Response.SaslToken(null) : null));
        connections.close(request.link(), "authentication failed"); // the host has logged the cause
    }

    private void accept(Now now, QueuedRequest request, @Nullable Bytes answer, List<Id> gained) {
        if (revocations.covers(gained)) {
            Response token = request.opcode() == OpCode.SASL ? new Response.SaslToken(null) : null;
            output.answer(now, request, new Reply(request.xid(), 0, ErrorCode.AUTH_FAILED, token));
            revocations.refuse(now, request.link(), gained);
            return;
        } else if (!connections.addIdentities(now, request.link(), gained)) {
            return;
        }
        Response body = request.opcode() == OpCode.SASL ? new Response.SaslToken(answer) : null;
        output.answer(now, request, new Reply(request.xid(), 0, ErrorCode.OK, body));
    }

    private void refuse(Now now, QueuedRequest request, int err, String why) {
        output.answer(now, request, new Reply(request.xid(), 0, err, null));
        connections.refuse(now, request.link(), Cause.AUTHENTICATION, why);
    }

    /** A client that confuses the arguments sends its password as the scheme. */
    private static String describe(@Nullable String scheme) {
        return scheme != null && scheme.matches("[\\w.-]{1,32}") ? "the scheme " + scheme : "an invalid scheme";
    }
}
