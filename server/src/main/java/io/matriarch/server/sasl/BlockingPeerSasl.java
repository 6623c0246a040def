package io.matriarch.server.sasl;

import io.matriarch.server.config.QuorumSasl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.quorum.AuthPacket;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Clock;
import java.util.function.Function;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** The outgoing side of {@code PeerSasl} on a blocking socket, for tools that connect to a quorum port. */
public final class BlockingPeerSasl {
    /** DIGEST-MD5 and Kerberos finish within three responses. */
    private static final int MAX_RESPONSES = 8;

    private static final int CHUNK_BYTES = 4096;

    /** Creates the exchange for a server's host. */
    private final Function<String, SaslExchange> exchanges;

    /** Uses the learner's credentials in {@code config}. A Kerberos login happens on first use. */
    public BlockingPeerSasl(QuorumSasl config) {
        if (config.initiator() instanceof QuorumSasl.Ticket ticket) {
            // A failed renewal needs no warning here: the ticket is still valid, and a tool runs only briefly.
            KerberosLogin login = new KerberosLogin(
                    ticket.section(), new KerberosModules(config.reloadable()), warning -> {}, Clock.systemUTC());
            exchanges = host -> Kerberos.initiator(ticket, login, host);
        } else {
            exchanges = host -> Digest.initiator((QuorumSasl.Password) config.initiator());
        }
    }

    /**
     * Authenticates on a connection that has carried no data yet.
     *
     * @param host the host in the server's line of the configuration
     * @throws SaslException if either side rejects the other
     * @throws io.matriarch.wire.MalformedException if the server does not respond with SASL packets
     */
    public void authenticate(Socket socket, String host) throws IOException {
        SaslExchange exchange = exchanges.apply(host);
        try {
            byte[] token = exchange.begin();
            for (int i = 0; i < MAX_RESPONSES; i++) {
                send(socket, token);
                AuthPacket response = read(socket.getInputStream());
                if (response.status() == AuthPacket.Status.ERROR) {
                    throw new SaslException("it rejected " + exchange.user() + "; check its log and both JAAS files");
                }
                token = exchange.answer(SaslStage.tokenOf(response));
                if (response.status() == AuthPacket.Status.SUCCESS) {
                    if (!exchange.isComplete()) {
                        throw new SaslException("it reported success without completing mutual authentication");
                    }
                    return;
                }
            }
            throw new SaslException("it did not complete the authentication after " + MAX_RESPONSES + " responses");
        } finally {
            exchange.end();
        }
    }

    private static void send(Socket socket, byte @Nullable [] token) throws IOException {
        AuthPacket packet = new AuthPacket(AuthPacket.Status.IN_PROGRESS, token == null ? null : Bytes.wrap(token));
        socket.getOutputStream().write(packet.encode().toByteArray());
        socket.getOutputStream().flush();
    }

    /** Cannot read past the packet, because the server sends nothing more until the learner does. */
    private static AuthPacket read(InputStream in) throws IOException {
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        byte[] chunk = new byte[CHUNK_BYTES];
        while (true) {
            int count = in.read(chunk);
            if (count < 0) {
                throw new EOFException(SaslStage.HUNG_UP);
            }
            received.write(chunk, 0, count);
            AuthPacket packet = AuthPacket.tryDecode(new JuteReader(Bytes.wrap(received.toByteArray())));
            if (packet != null) {
                return packet;
            }
        }
    }
}
