package io.matriarch.candidate.internal.znode;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The names of one kind of queued znode, in this library or another (CLIENT-20.4). {@code Layout} and {@code LockLayout} choose from these.
 *
 * <p>This library waits for every earlier sequence number, whatever the name. Curator and kazoo wait only for names that have their own
 * label directly before the number. A default name therefore has two labels: this library's, and then that of the Curator recipe with the
 * same purpose. Release 0.3.0 writes only the first.
 */
public enum ZnodeNaming {
    CANDIDATE(Family.CURATOR_LATCH, "_c_", "-candidate-", "latch-"),
    READ(Family.CURATOR_READ_WRITE, "_c_", "-read-", "__READ__"),
    WRITE(Family.CURATOR_READ_WRITE, "_c_", "-write-", "__WRIT__"),
    MUTEX(Family.CURATOR_MUTEX, "_c_", "-write-", "lock-"),
    MEMBER(Family.NONE, "_c_", "-member-", ""),
    CURATOR_LATCH(Family.CURATOR_LATCH, "_c_", "-latch-", null),
    CURATOR_MUTEX(Family.CURATOR_MUTEX, "_c_", "-lock-", null),
    CURATOR_READ(Family.CURATOR_READ_WRITE, "_c_", "-__READ__", null),
    CURATOR_WRITE(Family.CURATOR_READ_WRITE, "_c_", "-__WRIT__", null),
    CURATOR_LEASE(Family.CURATOR_SEMAPHORE, "_c_", "-lease-", null),
    KAZOO(Family.KAZOO, "", "__lock__", null),
    KAZOO_READ(Family.KAZOO, "", "__rlock__", null),
    MESOS(Family.MESOS, "json.info_", null, null);

    /** The recipe of another library that waits for a name. It ignores the names of all other families. */
    public enum Family {
        NONE,
        CURATOR_LATCH,
        CURATOR_MUTEX,
        CURATOR_READ_WRITE,
        CURATOR_SEMAPHORE,
        KAZOO,
        MESOS
    }

    /** The highest priority that a name can encode. */
    public static final int MAX_PRIORITY = 9999;

    private static final Pattern PRIORITY = Pattern.compile("-p(\\d{1,4})(?=-|__)");

    /** Identifies this library in a name that has neither one of its labels nor a {@link ProcessIdentity}. */
    private static final String SIGNATURE = "-matriarch";

    private static final List<ZnodeNaming> ALL = List.of(values());

    private final Family family;
    private final String start;
    private final @Nullable String label;
    /** Null if the label is another library's. */
    private final @Nullable String secondLabel;

    ZnodeNaming(Family family, String start, @Nullable String label, @Nullable String secondLabel) {
        this.family = family;
        this.start = start;
        this.label = label;
        this.secondLabel = secondLabel;
    }

    /** The naming of the first label in {@code name}. */
    public static Optional<ZnodeNaming> of(String name) {
        for (ZnodeNaming naming : ALL) {
            if (naming.isNameOf(name)) {
                return Optional.of(naming);
            }
        }
        return Optional.empty();
    }

    /**
     * Whether the owner of the contender {@code name} may lead or hold a lock although an earlier znode with this naming forbids it. Never
     * true in both directions for two names that this library writes, so its instances cannot keep yielding to each other.
     */
    public boolean isIgnoredBy(String name) {
        ZnodeNaming other = of(name).orElse(null);
        if (other == null) {
            return true;
        }
        return other.family != family && !(isReader() && other.isReader()) && !other.isFromThisLibrary(name);
    }

    private boolean isFromThisLibrary(String name) {
        return secondLabel != null
                || hasCurrentEnding(name)
                || ProcessIdentity.inName(name).isPresent();
    }

    /** Whether {@code name} ends as this release ends the name of a lock or permit with this naming. */
    public boolean hasCurrentEnding(String name) {
        return label != null && name.contains(ending(false));
    }

    public boolean isReader() {
        return this == READ || this == CURATOR_READ || this == KAZOO_READ;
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
                + ending(process != null);
    }

    private String ending(boolean hasProcess) {
        return secondLabel != null ? label + secondLabel : (hasProcess ? "" : SIGNATURE) + label;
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
