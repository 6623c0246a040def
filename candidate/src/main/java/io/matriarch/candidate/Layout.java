package io.matriarch.candidate;

import java.util.Locale;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The naming scheme of candidates' znodes. It lets Matriarch share an election with other libraries (CLIENT-20.4). All candidates under one
 * path must use the same layout. In every layout, the sequence number decides the order.
 */
public enum Layout {
    /** {@code _c_<uuid>-candidate-NNNNNNNNNN}: the default. */
    MATRIARCH("_c_", "-candidate-"),

    /** {@code _c_<uuid>-latch-NNNNNNNNNN}: Curator's LeaderLatch, which Marathon and Chronos use. */
    CURATOR_LATCH("_c_", "-latch-"),

    /** {@code _c_<uuid>-lock-NNNNNNNNNN}: Curator's LeaderSelector and InterProcessMutex. */
    CURATOR_SELECTOR("_c_", "-lock-"),

    /** {@code <32 hex digits>__lock__NNNNNNNNNN}: kazoo's Election and Lock. */
    KAZOO("", "__lock__"),

    /**
     * {@code json.info_NNNNNNNNNN}: Mesos masters. The content must be in their JSON format. The name has no variable part, so priorities
     * are not supported.
     */
    MESOS("json.info_", null),

    /** The read lock of a {@link ReadWriteLock}. */
    READ("_c_", "-read-"),

    /** An exclusive lock. */
    WRITE("_c_", "-write-"),

    /** A member of a group. */
    MEMBER("_c_", "-member-");

    /** The highest priority that a name can encode. */
    static final int MAX_PRIORITY = 9999;

    private static final Pattern PRIORITY = Pattern.compile("-p(\\d{1,4})(?=-|__)");

    private final String start;
    private final @Nullable String label;

    Layout(String start, @Nullable String label) {
        this.start = start;
        this.label = label;
    }

    /** Whether names contain a unique id, by which a candidate can find its znode after a lost reply. */
    boolean isProtected() {
        return label != null;
    }

    /** A candidate's name without the sequence number. It is unique only if {@link #isProtected}. */
    String prefix(UUID id, int priority) {
        if (label == null) {
            return start;
        }
        String unique = this == KAZOO ? id.toString().replace("-", "") : id.toString();
        return start + unique + (priority == 0 ? "" : String.format(Locale.ROOT, "-p%d", priority)) + label;
    }

    /** The priority encoded in {@code name}, or 0. */
    static int priorityOf(String name) {
        Matcher matcher = PRIORITY.matcher(name);
        return matcher.find() ? Integer.parseInt(matcher.group(1)) : 0;
    }

    /** Returns whether {@code name} belongs to this layout. */
    public boolean isNameOf(String name) {
        return label == null ? name.startsWith(start) : name.startsWith(start) && name.contains(label);
    }
}
