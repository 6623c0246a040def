package io.matriarch.candidate.internal.client;

import org.apache.zookeeper.Version;
import org.apache.zookeeper.ZooKeeper;

/** The parts of ZooKeeper's client that the oldest supported release, 3.5.10, lacks. The application chooses the release. */
public enum ClientFeature {
    RECURSIVE_WATCHES("3.6", "org.apache.zookeeper.AddWatchMode"),
    GET_EPHEMERALS("3.6", "org.apache.zookeeper.AsyncCallback$EphemeralsCallback"),
    DNS_SRV("3.10", "org.apache.zookeeper.client.HostProviderFactory"),
    /** Paths and watchers pass through a class for the chroot, which breaks {@code removeAllWatches} in 3.10.0. */
    CHROOT_WRAPPERS("3.10", "org.apache.zookeeper.client.Chroot"),
    /** SASL does not look up the name of an IP address by default. */
    SASL_WITHOUT_LOOKUP("3.10", "org.apache.zookeeper.client.ZooKeeperOptions");

    private final String since;
    private final String className;

    ClientFeature(String since, String className) {
        this.since = since;
        this.className = className;
    }

    public boolean isAvailable() {
        try {
            load();
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** Loads the class that came with the feature. */
    Class<?> load() throws ClassNotFoundException {
        return Class.forName(className, false, ZooKeeper.class.getClassLoader());
    }

    /** The message for a request that needs this feature although it is not available. */
    public String missingFor(String request) {
        return request + " requires ZooKeeper's client " + since + " or later, but the class path has "
                + Version.getVersion() + ". Upgrade the dependency org.apache.zookeeper:zookeeper.";
    }
}
