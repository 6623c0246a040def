package io.matriarch.server.link;

import io.matriarch.core.port.TraceEvent;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves host names on a thread pool, and keeps the last successful result for each member's host (ELECTION-1.7). A caller receives that
 * result immediately, while a lookup in the background checks it. Only another successful lookup replaces it. A DNS server that fails, is
 * slow or withdraws a record therefore does not affect members whose addresses have not changed.
 *
 * <p>Other hosts are resolved for each request, and nothing is kept. Event loop only, except for {@link #shutDown}.
 */
public final class NameLookup {
    private static final int THREADS = 8;
    /** The limit on queued lookups, and on the callers that wait for one lookup. */
    private static final int WAITING = 256;
    /** Finds a member's new address even if no connection needs it yet, because DNS may be down when one does. */
    private static final Duration REFRESH_PERIOD = Duration.ofSeconds(5);

    private static final Names SYSTEM = new Names() {
        @Override
        public InetAddress addressOf(String host) throws UnknownHostException {
            return InetAddress.getByName(host);
        }

        @Override
        public List<InetAddress> addressesOf(String host) throws UnknownHostException {
            return List.of(InetAddress.getAllByName(host));
        }
    };

    private final EventLoop loop;
    private final Names names;
    private final ThreadPoolExecutor threads;
    /** The members' hosts, as configured. */
    private final Map<String, MemberHost> members = new HashMap<>();
    /** The callers of each host's only lookup in flight, with the last known address that each has received. */
    private final Map<String, Map<Answer, @Nullable InetAddress>> inFlight = new HashMap<>();

    private @Nullable Consumer<TraceEvent> log;
    private boolean keepsReverseNames;

    /** The last known address of a host name, or the last known name of an IP address. */
    private static final class MemberHost {
        final boolean isLiteral;

        @Nullable
        InetAddress address;

        @Nullable
        String reverseName;

        boolean isReverseInFlight;
        boolean isFailing;

        MemberHost(@Nullable InetAddress literal) {
            this.isLiteral = literal != null;
            this.address = literal;
        }
    }

    /** The resolver: the system's, or a test double. May block. */
    @FunctionalInterface
    public interface Names {
        /** Returns the current address of {@code host}. */
        InetAddress addressOf(String host) throws UnknownHostException;

        /** Returns all current addresses of {@code host}, the preferred one first. */
        default List<InetAddress> addressesOf(String host) throws UnknownHostException {
            return List.of(addressOf(host));
        }

        /** Returns the reverse DNS name of {@code address}. */
        default String nameOf(InetAddress address) throws UnknownHostException {
            // Use a copy, because an InetAddress caches its name, even after a failed lookup.
            String name = InetAddress.getByAddress(address.getAddress()).getCanonicalHostName();
            if (literal(name) != null) {
                throw new UnknownHostException(name);
            }
            return name;
        }
    }

    /** Receives the result of a lookup. Called on the event loop. */
    public interface Answer {
        /** The name resolved to {@code address}, or that is its last known address. */
        void found(InetAddress address);

        /** The lookup failed, and no address is known. {@code why} is a message for the log. */
        void failed(String why);

        /** The last known address that {@link #found} received is out of date. The host is now at {@code address}. */
        default void moved(InetAddress address) {}
    }

    /** Uses the system resolver, and runs callbacks on {@code loop}. */
    public NameLookup(EventLoop loop) {
        this(loop, SYSTEM);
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

    /**
     * Sets the members' hosts. Starts resolving the new ones, and forgets all others.
     *
     * @param log receives a notice when a member's address changes or its name stops resolving
     */
    public void setMembers(Collection<String> hosts, Consumer<TraceEvent> log) {
        if (this.log == null) {
            Periodic.run(loop, REFRESH_PERIOD, () -> members.keySet().forEach(this::refresh));
        }
        this.log = log;
        members.keySet().retainAll(hosts);
        for (String host : hosts) {
            MemberHost added = new MemberHost(literal(host));
            if (members.putIfAbsent(host, added) == null) {
                refresh(host);
                refreshReverseName(added);
            }
        }
    }

    /** Also keeps the reverse DNS names of members that are configured by IP address. Call it before {@link #setMembers}. */
    public void keepReverseNames() {
        keepsReverseNames = true;
    }

    /** Resolves {@code host}, which is a name or an IP address without brackets. Answers before it returns if the address is known. */
    public void resolve(String host, Answer answer) {
        InetAddress known = knownAddress(host);
        refresh(host);
        Map<Answer, @Nullable InetAddress> callers = inFlight.get(host);
        boolean isWaiting = callers != null && callers.size() < WAITING;
        if (callers != null && isWaiting) {
            callers.put(answer, known);
        }
        if (known != null) {
            answer.found(known);
        } else if (!isWaiting) {
            answer.failed("too many lookups are waiting");
        }
    }

    /** Returns the address of {@code host} if that needs no lookup, or else null. */
    public @Nullable InetAddress knownAddress(String host) {
        MemberHost member = members.get(host);
        return member == null ? literal(host) : member.address;
    }

    /** Whether the first lookup of a member's host is still in flight. */
    public boolean isResolvingNewMember() {
        return members.values().stream().anyMatch(member -> member.address == null && !member.isFailing);
    }

    /** Returns the last known reverse DNS name of a member's address, or null. Checks it in the background. */
    public @Nullable String knownName(InetAddress address) {
        for (MemberHost member : members.values()) {
            if (member.isLiteral && address.equals(member.address)) {
                refreshReverseName(member);
                return member.reverseName;
            }
        }
        return null;
    }

    /** Starts a lookup of {@code host}, unless it is an IP address or a lookup is in flight. */
    public void refresh(String host) {
        if (literal(host) == null
                && !inFlight.containsKey(host)
                && inBackground(() -> lookUp(host), found -> completed(host, found))) {
            inFlight.put(host, new LinkedHashMap<>());
        }
    }

    /** Cancels the pending lookups. */
    public void shutDown() {
        threads.shutdownNow();
    }

    private void completed(String host, List<InetAddress> found) {
        MemberHost member = members.get(host);
        if (member != null) {
            update(host, member, found);
        }
        Objects.requireNonNull(inFlight.remove(host)).forEach((answer, given) -> {
            if (given == null && found.isEmpty()) {
                answer.failed("host " + host + " is not known");
            } else if (given == null) {
                answer.found(found.get(0));
            } else if (hasMoved(given, found)) {
                answer.moved(found.get(0));
            }
        });
    }

    private void update(String host, MemberHost member, List<InetAddress> found) {
        InetAddress known = member.address;
        if (known != null && hasMoved(known, found)) {
            notice("host " + host + " has moved from " + known.getHostAddress() + " to "
                    + found.get(0).getHostAddress());
        } else if (known != null && found.isEmpty() && !member.isFailing) {
            notice("cannot resolve host " + host + "; using its last known address " + known.getHostAddress());
        }
        member.isFailing = found.isEmpty();
        member.address = found.isEmpty() ? known : found.get(0);
    }

    /** A DNS server may rotate the addresses of a host, which is not a move. */
    private static boolean hasMoved(InetAddress known, List<InetAddress> found) {
        return !found.isEmpty() && !found.contains(known);
    }

    private void notice(String text) {
        Objects.requireNonNull(log).accept(new TraceEvent.Notice(TraceEvent.Topic.ELECTION, text));
    }

    private void refreshReverseName(MemberHost member) {
        InetAddress address = member.address;
        if (keepsReverseNames && member.isLiteral && address != null && !member.isReverseInFlight) {
            member.isReverseInFlight = inBackground(() -> lookUp(address), found -> {
                member.isReverseInFlight = false;
                member.reverseName = found.orElse(member.reverseName);
            });
        }
    }

    private List<InetAddress> lookUp(String host) {
        try {
            return names.addressesOf(host);
        } catch (UnknownHostException | RuntimeException e) {
            // A lookup that never completed would block all later ones for its host.
            return List.of();
        }
    }

    private Optional<String> lookUp(InetAddress address) {
        try {
            return Optional.of(names.nameOf(address));
        } catch (UnknownHostException | RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Runs {@code lookup} on the pool, and then {@code completion} on the event loop. Returns false if the queue is full. */
    <T> boolean inBackground(Supplier<T> lookup, Consumer<T> completion) {
        try {
            threads.execute(() -> {
                T result = lookup.get();
                onEventLoop(() -> completion.accept(result));
            });
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private void onEventLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            // The server has stopped, so the result is not needed.
            return;
        }
    }

    private static @Nullable InetAddress literal(String host) {
        byte[] bytes = NetUtil.createByteArrayFromIpAddressString(host);
        try {
            return bytes == null ? null : InetAddress.getByAddress(host, bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("invalid IP address " + host, e);
        }
    }
}
