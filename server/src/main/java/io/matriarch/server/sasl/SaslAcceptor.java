package io.matriarch.server.sasl;

import io.matriarch.server.config.QuorumSasl;
import io.matriarch.server.link.Gate;
import io.matriarch.wire.quorum.AuthPacket;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * Handles SASL on an incoming connection. It detects from the first byte whether the other server authenticates, and if so runs the
 * exchange. If authentication is missing or fails, the configuration decides whether the connection is accepted.
 */
final class SaslAcceptor extends SaslStage {
    /** The maximum number of challenges, as in ZooKeeper. */
    private static final int MAX_ROUNDS = 5;

    private final Supplier<AcceptorExchange> dialogues;
    private final boolean requires;
    private final Consumer<QuorumSasl.Password> admitted;
    private @Nullable AcceptorExchange dialogue;
    private int rounds;

    /**
     * If authentication is optional, the timeout is halved. A server that does not authenticate might never send anything.
     *
     * @param admitted receives the password, if the connection is accepted only because of one
     */
    SaslAcceptor(
            Supplier<AcceptorExchange> dialogues,
            Executor executor,
            boolean requires,
            int timeoutMillis,
            Gate.Passage passage,
            Consumer<QuorumSasl.Password> admitted) {
        super(executor, requires ? timeoutMillis : Math.max(1, timeoutMillis / 2), passage);
        this.dialogues = dialogues;
        this.requires = requires;
        this.admitted = admitted;
    }

    @Override
    void read(ChannelHandlerContext context, ByteBuf in) throws SaslException {
        if (dialogue == null && !AuthPacket.canBeginWith(in.getByte(in.readerIndex()))) {
            goOnOrRefuse(context, "it did not authenticate; set quorum.auth.learnerRequireSasl=true on that server");
            return;
        }
        AcceptorExchange current = dialogue == null ? dialogues.get() : dialogue;
        dialogue = current;
        AuthPacket packet = packetOf(in);
        if (packet == null) {
            return;
        }
        if (packet.status() != AuthPacket.Status.IN_PROGRESS) {
            throw new SaslException("it aborted the exchange");
        }
        byte[] token = tokenOf(packet);
        runMechanism(context, () -> current.answer(token), challenge -> onEvaluated(context, current, challenge));
    }

    private void onEvaluated(ChannelHandlerContext context, AcceptorExchange current, byte @Nullable [] challenge)
            throws SaslException {
        if (current.isComplete()) {
            QuorumSasl.Password used = current.password();
            if (requires && used != null) {
                admitted.accept(used);
            }
            send(context, AuthPacket.Status.SUCCESS, challenge);
            pass(context);
        } else if (++rounds > MAX_ROUNDS) {
            throw new SaslException("the exchange did not complete in " + MAX_ROUNDS + " rounds");
        } else {
            send(context, AuthPacket.Status.IN_PROGRESS, challenge);
        }
    }

    @Override
    void timedOut(ChannelHandlerContext context) {
        if (dialogue == null) {
            goOnOrRefuse(context, "it did not start authentication before the timeout");
        } else {
            failed(context, "the exchange timed out");
        }
    }

    @Override
    void failed(ChannelHandlerContext context, String why) {
        String user = dialogue == null ? "" : dialogue.user();
        if (dialogue != null) {
            send(context, AuthPacket.Status.ERROR, null);
        }
        goOnOrRefuse(context, (user.isEmpty() ? "" : user + ": ") + Digest.explain(why));
    }

    @Override
    void removed() {
        if (dialogue != null) {
            dialogue.end();
        }
    }

    private void goOnOrRefuse(ChannelHandlerContext context, String why) {
        if (requires) {
            refuse(why);
        } else {
            pass(context);
        }
    }
}
