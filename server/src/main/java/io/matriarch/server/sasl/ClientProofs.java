package io.matriarch.server.sasl;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.server.auth.AuthenticationScheme;
import io.matriarch.server.config.ClientAccess;
import io.matriarch.server.link.EventQueue;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Verifies client credentials for SASL and custom schemes on dedicated threads (CLIENT-11.6). Each client has at most one verification in
 * flight, which bounds the task queue. Call its methods only on the core thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the future that addListener returns
public final class ClientProofs {
    private static final int THREADS = 4;
    private static final String FIPS_REFUSAL = "fips-mode=true forbids SASL passwords (DIGEST-MD5)";

    private final boolean refusesSasl;
    private final EventQueue events;
    private final EventLoop loop;
    private final Consumer<String> warnings;
    private final @Nullable ClientLogins logins;
    private final Map<String, AuthenticationScheme> ownSchemes = new HashMap<>();
    private final Map<LinkId, ClientSaslSession> exchanges = new HashMap<>();
    private final Map<LinkId, Runnable> tasks = new HashMap<>();
    private final ThreadPoolExecutor threads;

    /**
     * Creates a verifier for the configured schemes.
     *
     * @param refusesSasl whether each SASL login fails, as {@code fips-mode} requires of passwords
     * @param warnings receives a message for each failed authentication
     */
    public ClientProofs(
            ClientAccess access, boolean refusesSasl, EventQueue events, EventLoop loop, Consumer<String> warnings) {
        this.refusesSasl = refusesSasl;
        this.events = events;
        this.loop = loop;
        this.warnings = warnings;
        this.logins = access.sasl() == null ? null : new ClientLogins(access.sasl());
        access.ownSchemes().forEach(scheme -> ownSchemes.put(scheme.name(), scheme));
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                5,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory("matriarch-proofs", true));
        pool.allowCoreThreadTimeOut(true);
        this.threads = pool;
    }

    /** Verifies credentials asynchronously and reports the result to the core, unless the client disconnects first. */
    public void judge(Effect.JudgeProof request, String address) {
        LinkId link = request.link();
        String scheme = request.scheme();
        byte[] said = request.proof() == null ? new byte[0] : request.proof().toByteArray();
        AuthenticationScheme own = ownSchemes.get(scheme);
        if (own != null) {
            run(link, address, () -> identified(own, said, address));
        } else if (scheme.equals(AuthenticationRules.SASL) && logins != null) {
            ClientSaslSession exchange = exchanges.get(link);
            if (exchange == null) {
                exchange = new ClientSaslSession(logins);
                exchanges.put(link, exchange);
            }
            run(link, address, refusesSasl ? () -> Verdict.refused(FIPS_REFUSAL) : exchange.step(said));
        } else {
            throw new IllegalStateException("the core requested authentication for an unconfigured scheme: " + scheme);
        }
    }

    /** Returns the user of a client whose password a reload of the JAAS file has removed, or else null. */
    public @Nullable String withdrawnUser(LinkId link) {
        ClientSaslSession exchange = exchanges.get(link);
        return exchange == null ? null : exchange.withdrawnUser();
    }

    /** Releases the state of a client that has disconnected. */
    public void ended(LinkId link) {
        Runnable task = tasks.remove(link);
        if (task != null) {
            threads.remove(task);
        }
        ClientSaslSession exchange = exchanges.remove(link);
        if (exchange != null) {
            exchange.end();
        }
    }

    private static Verdict identified(AuthenticationScheme scheme, byte[] proof, String address) {
        String id = scheme.identify(proof, address);
        return id == null
                ? Verdict.refused("the scheme " + scheme.name() + " rejected the credentials")
                : new Verdict(null, null, List.of(new Id(scheme.name(), id)));
    }

    private void run(LinkId link, String address, CredentialCheck judgement) {
        Runnable task = () -> {
            Verdict verdict = verdictOf(judgement);
            try {
                loop.execute(() -> reportResult(link, address, verdict));
            } catch (RejectedExecutionException e) {
                // The server has stopped and closed its connections.
                return;
            }
        };
        tasks.put(link, task);
        threads.execute(task);
    }

    /** An exception from a mechanism or a custom scheme, or a class that the scheme lacks, rejects only this client. */
    private static Verdict verdictOf(CredentialCheck judgement) {
        try {
            return judgement.make();
        } catch (RuntimeException | LinkageError e) {
            return Verdict.refused("the credentials could not be processed: " + e);
        }
    }

    private void reportResult(LinkId link, String address, Verdict verdict) {
        tasks.remove(link);
        if (verdict.refusal() != null) {
            warnings.accept("a client at " + address + " did not prove who it is: " + verdict.refusal()
                    + (exchanges.containsKey(link)
                            ? " [Client failed to SASL authenticate]"
                            : " [Authentication failed]"));
        } else if (exchanges.containsKey(link) && !verdict.gained().isEmpty()) {
            String text = "a client at " + address + " logged in as "
                    + verdict.gained().get(0).id() + " [Successfully authenticated client]";
            events.traceLimited(ClientProofs.class, text, new TraceEvent.Notice(TraceEvent.Topic.SESSION, text));
        }
        Bytes answer = verdict.answer() == null ? null : Bytes.wrap(verdict.answer());
        events.add(new Event.ProofJudged(link, verdict.refusal() == null, answer, verdict.gained()));
    }

    /** A verification task, which may block. */
    @FunctionalInterface
    interface CredentialCheck {
        Verdict make();
    }

    /**
     * The result of one verification step.
     *
     * @param refusal the reason for rejecting the credentials; null if they are accepted so far
     * @param answer the token to send to the client
     * @param gained the client's new identities; empty until authentication completes
     */
    @SuppressWarnings("ArrayRecordComponent") // passed on once, never compared
    record Verdict(@Nullable String refusal, byte @Nullable [] answer, List<Id> gained) {
        static Verdict refused(String why) {
            return new Verdict(why, null, List.of());
        }
    }
}
