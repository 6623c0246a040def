package io.matriarch.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.springframework.core.env.Environment;

/**
 * Warns once if the application's path is below {@code /services} and Spring Cloud Zookeeper or Curator registers instances there. It reads
 * a sample of the znodes with a short session of its own, so that a denied or oversized read cannot disturb the elections.
 */
final class RegistrationScan {
    private static final Log LOG = LogFactory.getLog(RegistrationScan.class);

    private static final int MAX_SERVICES = 100;
    private static final int MAX_CHILDREN = 2;

    /** A field that Curator writes into the JSON of every instance. */
    private static final String MARKER = "\"registrationTimeUTC\"";

    private final CandidateProperties properties;
    private final Environment environment;
    private final Elections elections;
    private final String path;
    private final CountDownLatch closed = new CountDownLatch(1);
    private boolean isStarted;

    RegistrationScan(CandidateProperties properties, Environment environment, Elections elections) {
        this.elections = elections;
        this.properties = properties;
        this.environment = environment;
        this.path = ZnodePaths.of(properties.path(), environment).application();
    }

    /** Scans in the background as soon as the servers are reachable. Only the first call has an effect. */
    synchronized void start() {
        if (!isStarted && path.startsWith(ZnodePaths.DEFAULT_PARENT + "/")) {
            isStarted = true;
            RunningCalls.daemon("matriarch-registration-scan", this::run).start();
        }
    }

    void close() {
        closed.countDown();
    }

    private void run() {
        try {
            while (!elections.isConnected()) {
                if (closed.await(RunningCalls.POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
                    return;
                }
            }
            ZooKeeper client = SecurityProperties.of(environment).newClient(properties);
            try {
                findRegistration(client).ifPresent(this::warn);
            } finally {
                client.close();
            }
        } catch (IOException | KeeperException | InterruptedException | RuntimeException e) {
            LOG.debug("Cannot check " + ZnodePaths.DEFAULT_PARENT + " for service registrations", e);
        }
    }

    private Optional<String> findRegistration(ZooKeeper client) throws KeeperException, InterruptedException {
        List<String> services = client.getChildren(ZnodePaths.DEFAULT_PARENT, false).stream()
                .map(name -> ZnodePaths.DEFAULT_PARENT + "/" + name)
                .sorted(Comparator.comparing(service -> !service.equals(path)))
                .limit(MAX_SERVICES)
                .toList();
        for (String service : services) {
            try {
                List<String> children = client.getChildren(service, false).stream()
                        .filter(child -> !child.startsWith("_c_")) // a candidate
                        .limit(MAX_CHILDREN)
                        .toList();
                for (String child : children) {
                    byte[] content = client.getData(service + "/" + child, false, null);
                    if (content != null && new String(content, UTF_8).contains(MARKER)) {
                        return Optional.of(service + "/" + child);
                    }
                }
            } catch (KeeperException.NoNodeException | KeeperException.NoAuthException e) {
                LOG.debug("Not checking " + service, e);
            }
        }
        return Optional.empty();
    }

    private void warn(String registration) {
        LOG.warn("The election at " + path + " shares " + ZnodePaths.DEFAULT_PARENT
                + " with service discovery: an instance is registered at " + registration
                + ". Discovery clients treat the election as a service, and fail when they look it up. "
                + DiscoveryCollision.fix(ZnodePaths.applicationName(environment)));
    }
}
