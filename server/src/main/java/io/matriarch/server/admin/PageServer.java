package io.matriarch.server.admin;

import io.matriarch.server.history.ChangeHistory;
import io.matriarch.server.history.HistoryPage;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HostPort;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** The operations that the console needs beyond the client protocol. May be called from any thread. */
public interface PageServer {
    /**
     * A credential, as a client passes it to addAuthInfo.
     *
     * @param secret for example {@code user:password}
     */
    record Proof(String scheme, String secret) {
        /** No header can name a scheme with this prefix, because a colon ends the scheme there. */
        private static final String VERIFIED = ":";

        private static final String ISSUED = ":issued";

        /** Wraps an identity that the admin port has verified. */
        public static Proof of(Id verified) {
            return new Proof(VERIFIED + verified.scheme(), String.valueOf(verified.id()));
        }

        /** Accompanies the identities of a certificate whose validity starts at this Unix time. */
        public static Proof issuedAt(long seconds) {
            return of(new Id(ISSUED, Long.toString(seconds)));
        }

        /** Returns the time from {@link #issuedAt}, or null if this is another proof. */
        @Nullable
        Long issuedSeconds() {
            return scheme.equals(VERIFIED + ISSUED) ? Long.valueOf(secret) : null;
        }

        /** Returns the identity from {@link #of}, or null if this is a credential to verify. */
        public @Nullable Id verified() {
            return scheme.startsWith(VERIFIED) ? new Id(scheme.substring(VERIFIED.length()), secret) : null;
        }

        /** Masks the secret. */
        @Override
        public String toString() {
            return scheme + ":***";
        }
    }

    /** The result of a request to close a session. */
    enum End {
        BEGUN,
        /** The caller lacks a permission on the root znode, or access is restricted and the caller is not an administrator. */
        REFUSED,
        /** The session does not exist. */
        UNKNOWN
    }

    /** Returns the server's client address. */
    HostPort clientAddress();

    /** The private address and the session password with which a session gets its caller's verified identities. */
    record SessionRoute(HostPort address, Bytes password) {}

    /** Returns how to open a session for {@code caller}, or null if a plaintext connection to {@link #clientAddress} is enough. */
    @Nullable
    SessionRoute route(List<Proof> caller);

    /** Returns the address under which the console lists this server. It differs from those of the other members. */
    HostPort listedAddress();

    /** The request that runs a four-letter word on another member, and sockets that identify this server to it. */
    record MemberRoute(URI uri, SSLSocketFactory sockets) {}

    /** Returns how to run {@code word} on the member at {@code host}, or null if members cannot identify each other. */
    @Nullable
    MemberRoute memberRoute(String host, String word);

    /** Whether {@code caller} may see {@code cons} and {@code dump}, which {@link #answerWord} runs regardless of the whitelist. */
    boolean mayListSessions(List<Proof> caller);

    /** Whether {@link #clientAddress} accepts only TLS. */
    boolean isTlsOnly();

    /** Whether the server has {@code matriarch.isolation}. */
    boolean isolates();

    /** Whether the isolation policy lets {@code caller} see the sessions and addresses of all clients. */
    boolean mayMonitor(List<Proof> caller);

    /** Runs a four-letter word without a connection. The lists of clients are complete, so show them only after {@link #mayMonitor}. */
    CompletableFuture<String> answerWord(String word);

    /** Returns the size in bytes of the largest request that the server accepts ({@code jute.maxbuffer}). */
    int maxRequestBytes();

    /** Returns the zxid of the newest transaction that clients can see. Fails if the server keeps no transaction log. */
    CompletableFuture<Zxid> applied();

    /** Returns the changes to {@code path} and its descendants after {@code from} that {@code caller} is allowed to see. */
    CompletableFuture<ChangeHistory.Page> changes(List<Proof> caller, String path, ChangeHistory.Position from);

    /** Returns the newest changes to {@code path} and its descendants that {@code caller} is allowed to see, up to {@code until} or now. */
    CompletableFuture<HistoryPage> history(List<Proof> caller, String path, @Nullable Zxid until);

    /** Returns the data that a transaction wrote to {@code path}, or null if there is no such write that {@code caller} may see. */
    CompletableFuture<@Nullable Bytes> dataAt(List<Proof> caller, String path, Zxid zxid);

    /**
     * Returns a bounded list of the public paths that a session watches, or null if its client is not connected to this server. With
     * isolation, the list also has private paths, which the console must check with its caller's session.
     */
    CompletableFuture<@Nullable List<String>> watchesOf(long sessionId);

    /** Closes a session, whichever server its client is connected to. */
    CompletableFuture<End> endSession(List<Proof> caller, long sessionId);
}
