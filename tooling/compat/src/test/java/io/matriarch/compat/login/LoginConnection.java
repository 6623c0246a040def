package io.matriarch.compat.login;

import io.matriarch.harness.client.RawSession;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** One client with a session, whose every reply is seen, in short form: the error code, and what is worth knowing of the body. */
final class LoginConnection implements AutoCloseable {
    private final RawSession session;

    LoginConnection(InetSocketAddress server) throws IOException {
        session = RawSession.open(server, 10_000);
    }

    /** Sends the requests in one packet, and returns their replies. A reply that never arrives is "closed". */
    String ask(Request... requests) throws IOException {
        return session.attemptAll(List.of(requests)).stream()
                .map(LoginConnection::text)
                .collect(Collectors.joining(", then "));
    }

    /** Adds an identity by an auth packet. */
    String auth(String scheme, @Nullable String proof) throws IOException {
        return ask(new Request.Auth(0, scheme, proof == null ? null : Bytes.utf8(proof)));
    }

    /** Sends one token of SASL, whatever comes of it. */
    String token(@Nullable String token) throws IOException {
        return ask(new Request.Sasl(token == null ? null : Bytes.utf8(token)));
    }

    /** Goes through a whole login; every reply by its code. */
    String login(SaslClient client) throws IOException {
        List<String> replies = new ArrayList<>();
        byte[] token = client.hasInitialResponse() ? client.evaluateChallenge(new byte[0]) : new byte[0];
        while (token != null) {
            Reply reply = session.attempt(new Request.Sasl(Bytes.wrap(token)));
            replies.add(text(reply));
            Bytes answer = reply.body() instanceof Response.SaslToken sasl ? sasl.token() : null;
            if (answer == null) {
                break;
            }
            try {
                token = client.isComplete() ? null : client.evaluateChallenge(answer.toByteArray());
            } catch (SaslException e) {
                replies.add("the client gives up");
                break;
            }
            token = client.isComplete() && client.getMechanismName().equals("DIGEST-MD5") ? null : token;
        }
        return replies + (client.isComplete() ? ", complete" : "");
    }

    private static String text(Reply reply) {
        if (reply.xid() == 0 && reply.err() == ErrorCode.CONNECTION_LOSS) {
            return "closed";
        }
        String zxid = reply.zxid() == 0 ? "" : " with a zxid";
        String body = "";
        if (reply.body() instanceof Response.SaslToken sasl) {
            Bytes token = sasl.token();
            // Compat: which options a challenge has does not change from run to run; what they say does.
            body = token == null ? " no token" : " token " + options(token);
        } else if (reply.body() instanceof Response.WhoAmI who) {
            // Compat: Apache tells them in no order.
            body = " " + who.ids().stream().map(Id::toString).sorted().toList();
        } else if (reply.body() instanceof Response.AclList list) {
            body = " " + list.acl();
        }
        return reply.err() + body + (reply.err() == 0 && reply.body() == null ? "" : zxid);
    }

    private static String options(Bytes token) {
        String text = new String(token.toByteArray(), StandardCharsets.ISO_8859_1);
        return text.matches("[ -~]+") ? text.replaceAll("=(\"[^\"]*\"|[^,]*)", "") : "in binary";
    }

    @Override
    public void close() throws IOException {
        session.close();
    }
}
