package io.matriarch.server.link;

import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Resolves host names on a thread pool, without a cache of its own, so that a slow DNS server delays neither the core thread nor other
 * lookups. IP addresses are returned immediately.
 */
public final class NameLookup {
    private static final int THREADS = 8;
    private static final int WAITING = 256;

    private final EventLoop loop;
    private final Names names;
    private final ThreadPoolExecutor threads;

    /** The resolver: the system's, or a test double. May block. */
    @FunctionalInterface
    public interface Names {
        /** Returns the current address of {@code host}. */
        InetAddress addressOf(String host) throws UnknownHostException;
    }

    /** Receives the result of a lookup. Called on the event loop. */
    public interface Answer {
        /** The name resolved to {@code address}. */
        void found(InetAddress address);

        /** The lookup failed. {@code why} is a message for the log. */
        void failed(String why);
    }

    /** Uses the system resolver, and runs callbacks on {@code loop}. */
    public NameLookup(EventLoop loop) {
        this(loop, InetAddress::getByName);
    }

    /** Uses {@code names}, and runs callbacks on {@code loop}. */
    public NameLookup(EventLoop loop, Names names) {
        this.loop = loop;
        this.names = names;
        this.threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                5,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING),
                new DefaultThreadFactory("matriarch-names", true));
        threads.allowCoreThreadTimeOut(true);
    }

    /** Resolves {@code host}, which is a name or an IP address without brackets. Call on the event loop. */
    public void resolve(String host, Answer answer) {
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
        if (literal != null) {
            answer.found(addressOf(host, literal));
            return;
        }
        try {
            threads.execute(() -> lookUp(host, answer));
        } catch (RejectedExecutionException e) {
            answer.failed("too many lookups are waiting");
        }
    }

    /** Cancels the pending lookups. */
    public void shutDown() {
        threads.shutdownNow();
    }

    private void lookUp(String host, Answer answer) {
        Runnable outcome;
        try {
            InetAddress address = names.addressOf(host);
            outcome = () -> answer.found(address);
        } catch (UnknownHostException e) {
            outcome = () -> answer.failed("host " + host + " is not known");
        }
        try {
            loop.execute(outcome);
        } catch (RejectedExecutionException e) {
            // The server has stopped, so the result is not needed.
            return;
        }
    }

    private static InetAddress addressOf(String host, byte[] literal) {
        try {
            return InetAddress.getByAddress(host, literal);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("literal of " + literal.length + " bytes", e);
        }
    }
}
