package io.matriarch.server.jmx;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.inspection.MonitoredServer;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the JMX beans of one server and updates them when its role changes.
 *
 * <pre>
 * name0=StandaloneServer_port2181 [,name1=InMemoryDataTree]
 * name0=ReplicatedServer_id1 [,name1=replica.N [,name2=Leader [,name3=InMemoryDataTree]]]
 * </pre>
 *
 * <p>The beans are registered shortly after JMX is first used, or ten seconds after startup at the latest. The list of beans follows a
 * change of role or membership after a quarter of a second.
 */
public final class JmxBeans implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.matriarch.server.internal.monitoring.JmxBeans");
    private static final String DOMAIN = "org.apache.ZooKeeperService:";

    /** Initializing JMX takes 0.1 s of CPU time. It is delayed so that a freshly started server can serve its first clients sooner. */
    private static final long STARTUP_DELAY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A refresh takes a status snapshot on the event loop and starts a thread. The delay keeps that work out of a typical failover. */
    private static final long REFRESH_DELAY_MILLIS = 250;

    private static final long POLL_MILLIS = 20;

    private final MonitoredServer server;
    private final ServerConfig config;
    private final BeanFactory beans;
    private final Executor later;
    private final AtomicBoolean isRefreshScheduled = new AtomicBoolean();
    private final long delayEndNanos = System.nanoTime() + STARTUP_DELAY_NANOS;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Map<String, ObjectName> registered = new LinkedHashMap<>();
    /** The sequence number of the latest refresh. */
    private final AtomicLong latestSequence = new AtomicLong();

    /** The sequence number of the refresh whose beans are registered. */
    private long registeredSequence;

    private boolean isClosed;

    /** Creates the instance. No beans are registered until {@link #refresh} is called. */
    public JmxBeans(MonitoredServer server) {
        this(server, CompletableFuture.delayedExecutor(REFRESH_DELAY_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
    }

    /** {@code later} runs a task after the refresh delay. */
    JmxBeans(MonitoredServer server, Executor later) {
        this.server = server;
        this.config = server.config();
        this.beans = new BeanFactory(server);
        this.later = later;
    }

    /** Updates the beans asynchronously. Call it whenever the role or the membership may have changed. */
    @SuppressWarnings("FutureReturnValueIgnored") // the beans are registered by another thread
    public void refresh() {
        server.query(now -> {
            PeerStatus status = now.statusSnapshot().core();
            int port = now.clientAddress() == null ? -1 : now.clientAddress().port();
            if (status != null) {
                // Registration can load classes, which must not block the event loop.
                long sequence = latestSequence.incrementAndGet();
                Thread thread = new Thread(() -> update(sequence, status, port), "matriarch-" + config.self() + "-jmx");
                thread.setDaemon(true);
                thread.start();
            }
            return null;
        });
    }

    /** Schedules a refresh if {@code event} may change the role or the membership. Changes in quick succession share one refresh. */
    public void traced(TraceEvent event) {
        // A looking server that learns of a newer membership starts a new election.
        boolean isChange = event instanceof TraceEvent.RoleChanged
                || event instanceof TraceEvent.ElectionStarted
                || event instanceof TraceEvent.ReadOnlyChanged
                || event instanceof TraceEvent.ConfigurationAgreed;
        if (isChange && isRefreshScheduled.compareAndSet(false, true)) {
            later.execute(() -> {
                isRefreshScheduled.set(false);
                refresh();
            });
        }
    }

    /** Waits until the startup delay ends, other code in this JVM starts JMX, a newer refresh arrives, or the server closes. */
    private void awaitStartupDelay(long sequence) {
        try {
            while (System.nanoTime() - delayEndNanos < 0
                    && sequence == latestSequence.get()
                    && MBeanServerFactory.findMBeanServer(null).isEmpty()
                    && !closing.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                // Keep waiting.
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void update(long sequence, PeerStatus status, int port) {
        awaitStartupDelay(sequence);
        if (sequence < latestSequence.get()) {
            return;
        }
        if (status.isStandalone()) {
            replace(
                    sequence,
                    Map.of(
                            "name0=StandaloneServer_port" + port,
                            beans.serving(),
                            "name0=StandaloneServer_port" + port + ",name1=InMemoryDataTree",
                            beans.tree()));
            return;
        }
        Map<String, Bean> wanted = new LinkedHashMap<>();
        String top = "ReplicatedServer_id" + config.self();
        wanted.put("name0=" + top, beans.replicated(top));
        Configuration members = status.configuration();
        for (ServerId sid : members.members().keySet()) {
            String name = "replica." + sid;
            if (!sid.equals(config.self())) {
                wanted.put("name0=" + top + ",name1=" + name, beans.member(name, sid.value()));
            }
        }
        // Compat: a server keeps its own bean after it is removed from the ensemble.
        String own = "replica." + config.self();
        wanted.put("name0=" + top + ",name1=" + own, beans.own(own));
        String role = "name0=" + top + ",name1=" + own + ",name2=" + nameOf(status);
        wanted.put(role, roleOf(status));
        if (status.role() != PeerState.LOOKING || status.isReadOnly()) {
            wanted.put(role + ",name3=InMemoryDataTree", beans.tree());
        }
        replace(sequence, wanted);
    }

    private static String nameOf(PeerStatus status) {
        return switch (status.role()) {
            case LEADING -> "Leader";
            case FOLLOWING -> "Follower";
            case OBSERVING -> "Observer";
            case LOOKING -> status.isReadOnly() ? "ReadOnlyServer" : "LeaderElection";
        };
    }

    private Bean roleOf(PeerStatus status) {
        return switch (status.role()) {
            case LEADING -> beans.leader();
            case FOLLOWING, OBSERVING -> beans.learner(status.role() == PeerState.FOLLOWING);
            case LOOKING -> status.isReadOnly() ? beans.serving() : beans.election();
        };
    }

    private synchronized void replace(long sequence, Map<String, Bean> wanted) {
        if (sequence < registeredSequence) {
            return; // a newer refresh finished first
        }
        registeredSequence = sequence;
        Set<String> gone = new TreeSet<>(registered.keySet());
        gone.removeAll(wanted.keySet());
        gone.forEach(this::unregister);
        if (!isClosed) {
            wanted.forEach(this::register);
        }
    }

    private void register(String name, Bean bean) {
        if (registered.containsKey(name)) {
            return;
        }
        try {
            ObjectName object = new ObjectName(DOMAIN + name);
            ManagementFactory.getPlatformMBeanServer().registerMBean(bean, object);
            registered.put(name, object);
        } catch (JMException e) {
            // Two servers in one process have the same id. The first one keeps the name.
            LOG.debug("cannot register JMX bean {}", name, e);
        }
    }

    private void unregister(String name) {
        @Nullable ObjectName object = registered.remove(name);
        try {
            ManagementFactory.getPlatformMBeanServer().unregisterMBean(object);
        } catch (InstanceNotFoundException e) {
            LOG.trace("JMX bean {} was already unregistered", name, e);
        } catch (JMException e) {
            LOG.debug("cannot unregister JMX bean {}", name, e);
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            replace(Long.MAX_VALUE, Map.of());
        }
        closing.countDown();
    }
}
