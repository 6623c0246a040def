package io.matriarch.candidate.internal.znode;

import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names of one kind of queued znode, in this library or another (CLIENT-20.4). {@code Layout} and {@code LockLayout} choose from these.
 */
public enum ZnodeNaming {
    CANDIDATE(Family.MATRIARCH, "_c_", "-candidate-"),
    READ(Family.MATRIARCH, "_c_", "-read-"),
    WRITE(Family.MATRIARCH, "_c_", "-write-"),
    MEMBER(Family.MATRIARCH, "_c_", "-member-"),
    CURATOR_LATCH(Family.CURATOR_LATCH, "_c_", "-latch-"),
    CURATOR_MUTEX(Family.CURATOR_MUTEX, "_c_", "-lock-"),
    CURATOR_READ(Family.CURATOR_READ_WRITE, "_c_", "-__READ__"),
    CURATOR_WRITE(Family.CURATOR_READ_WRITE, "_c_", "-__WRIT__"),
    CURATOR_LEASE(Family.CURATOR_SEMAPHORE, "_c_", "-lease-"),
    KAZOO(Family.KAZOO, "", "__lock__"),
    KAZOO_READ(Family.KAZOO, "", "__rlock__"),
    MESOS(Family.MESOS, "json.info_", null);

    /** The names that exclude one another. Other libraries ignore names outside their own family, or sort them wrongly. */
    public enum Family {
        MATRIARCH("this library's default layout"),
        CURATOR_LATCH("Curator's LeaderLatch (Layout.CURATOR_LATCH)"),
        CURATOR_MUTEX("Curator's InterProcessMutex or LeaderSelector (LockLayout.CURATOR or Layout.CURATOR_SELECTOR)"),
        CURATOR_READ_WRITE("Curator's InterProcessReadWriteLock (readWriteLock with LockLayout.CURATOR)"),
        CURATOR_SEMAPHORE("Curator's InterProcessSemaphoreV2 (semaphore with LockLayout.CURATOR)"),
        KAZOO("kazoo (LockLayout.KAZOO or Layout.KAZOO)"),
        MESOS("Mesos (Layout.MESOS)");

        private final String description;

        Family(String description) {
            this.description = description;
        }

        /** Names the library, and the layout that matches it. */
        public String description() {
            return description;
        }
    }

    /** The highest priority that a name can encode. */
    public static final int MAX_PRIORITY = 9999;

    private static final Pattern PRIORITY = Pattern.compile("-p(\\d{1,4})(?=-|__)");

    private final Family family;
    private final String start;
    private final @Nullable String label;

    ZnodeNaming(Family family, String start, @Nullable String label) {
        this.family = family;
        this.start = start;
        this.label = label;
    }

    public static Optional<ZnodeNaming> of(String name) {
        return Stream.of(values()).filter(naming -> naming.isNameOf(name)).findFirst();
    }

    public Family family() {
        return family;
    }

    /** Whether names contain a unique id, by which a candidate can find its znode after a lost reply. */
    public boolean isProtected() {
        return label != null;
    }

    /**
     * Whether the servers may delete the parent when it is empty. kazoo creates the parent only once per object and then fails without it.
     * Mesos names would repeat under a new parent.
     */
    public boolean hasContainerParent() {
        return family != Family.KAZOO && family != Family.MESOS;
    }

    /** A name without the sequence number. It is unique, and has the priority and the process, only if {@link #isProtected}. */
    public String prefix(UUID id, int priority, @Nullable ProcessIdentity process) {
        if (label == null) {
            return start;
        }
        String unique = family == Family.KAZOO ? id.toString().replace("-", "") : id.toString();
        return start
                + unique
                + (priority == 0 ? "" : String.format(Locale.ROOT, "-p%d", priority))
                + (process == null ? "" : process.tag())
                + label;
    }

    /** The priority encoded in {@code name}, or 0. */
    public static int priorityOf(String name) {
        Matcher matcher = PRIORITY.matcher(name);
        return matcher.find() ? Integer.parseInt(matcher.group(1)) : 0;
    }

    public boolean isNameOf(String name) {
        return name.startsWith(start) && (label == null || name.contains(label));
    }
}
