package io.matriarch.wire;

import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The voters that have joined a history, each with the identity of its first data directory (ZAB-21). A replaced disk does not change the
 * record. Two records that name different directories for one voter therefore prove that their histories went separate ways.
 *
 * <p>An admission ends when its server leaves the voters. The record then counts a departure, so that a later admission under the same ID
 * does not conflict with the record of a server that missed both changes.
 *
 * @param directories the first directory of each voter; {@link #UNKNOWN} if that voter reported none. It also holds the departures, under
 *     negative keys, because earlier releases pass such entries on
 * @param voters the voters under the last established leader
 * @param isComplete false if voters may have joined without being recorded. Every voter then counts as admitted
 */
public record Admissions(SortedMap<ServerId, Long> directories, SortedSet<ServerId> voters, boolean isComplete) {
    /** The directory of a ZooKeeper server, of an earlier release, or of a server that has lost its first one. */
    public static final long UNKNOWN = 0;

    /** The record of a history that no other server has joined. */
    public static final Admissions NONE = new Admissions(new TreeMap<>(), new TreeSet<>(), true);

    /** The record of a history that ZooKeeper or an earlier release wrote. */
    public static final Admissions UNRECORDED = NONE.incomplete();

    /** Every notification carries the record. A larger one forgets the departures of former voters, or else stays incomplete. */
    private static final int MAX_SERVERS = 64;

    public Admissions {
        TreeMap<ServerId, Long> bounded = new TreeMap<>(directories);
        // Without its counter, a server that returns can at worst cause a false conflict with a member that missed its
        // removal.
        for (Iterator<ServerId> keys = bounded.keySet().iterator(); bounded.size() > MAX_SERVERS && keys.hasNext(); ) {
            ServerId key = keys.next();
            if (isCounter(key) && !voters.contains(counterOf(key)) && !directories.containsKey(counterOf(key))) {
                keys.remove();
            }
        }
        isComplete &= bounded.size() <= MAX_SERVERS && voters.size() <= MAX_SERVERS;
        while (bounded.size() > MAX_SERVERS) {
            bounded.pollLastEntry();
        }
        directories = Collections.unmodifiableSortedMap(bounded);
        voters = Collections.unmodifiableSortedSet(
                voters.size() <= MAX_SERVERS ? new TreeSet<>(voters) : new TreeSet<>());
    }

    /** Whether {@code voter}, whose {@code directory} is empty, has lost nothing: it never joined, or joined with this directory. */
    public boolean isNew(ServerId voter, long directory) {
        Long first = directories.get(voter);
        return first == null ? isComplete : first != UNKNOWN && first == directory;
    }

    /** Whether the last established leader did not count {@code voter} as a voter. */
    public boolean predates(ServerId voter) {
        return !voters.isEmpty() && !voters.contains(voter);
    }

    /** Whether the records name different first directories for one admission. */
    public boolean conflictsWith(Admissions other) {
        for (Map.Entry<ServerId, Long> entry : directories.entrySet()) {
            if (isCounter(entry.getKey()) || departures(entry.getKey()) != other.departures(entry.getKey())) {
                continue;
            }
            long here = entry.getValue();
            long theirs = other.directories.getOrDefault(entry.getKey(), UNKNOWN);
            if (here != UNKNOWN && theirs != UNKNOWN && here != theirs) {
                return true;
            }
        }
        return false;
    }

    /** Adds {@code voter}, unless it was admitted before. */
    public Admissions admit(ServerId voter, long directory) {
        return including(Collections.singletonMap(voter, directory));
    }

    /** Adds the voters of {@code others} that were not admitted before. */
    public Admissions including(Map<ServerId, Long> others) {
        SortedMap<ServerId, Long> all = new TreeMap<>(others);
        all.putAll(directories);
        return new Admissions(all, voters, isComplete);
    }

    /** Adds what {@code other} knows, except for the admissions that have ended here. Every voter of this record stays admitted. */
    public Admissions including(Admissions other) {
        SortedMap<ServerId, Long> all = new TreeMap<>(directories);
        other.directories.forEach((key, value) -> {
            if (!isCounter(key)) {
                if (other.departures(key) >= departures(key)) {
                    all.putIfAbsent(key, value);
                }
            } else if (value > directories.getOrDefault(key, -1L)) {
                all.put(key, value);
                ServerId server = counterOf(key);
                if (directories.containsKey(server)) {
                    all.put(server, other.directories.getOrDefault(server, UNKNOWN));
                }
            }
        });
        return new Admissions(all, voters, isComplete);
    }

    /**
     * Ends the admissions of the servers that are neither recorded voters nor {@code joining}. Earlier releases never ended one, and pass
     * it back with its counter, so only a first departure is counted.
     */
    public Admissions withoutFormerVoters(Collection<ServerId> joining) {
        SortedMap<ServerId, Long> all = new TreeMap<>(directories);
        for (ServerId key : directories.keySet()) {
            if (!isCounter(key) && predates(key) && !joining.contains(key)) {
                all.remove(key);
                all.putIfAbsent(counterOf(key), UNKNOWN);
            }
        }
        return new Admissions(all, voters, isComplete);
    }

    /** Completes an incomplete record by admitting all {@code current} voters, any of which may have joined. */
    public Admissions completed(Collection<ServerId> current) {
        SortedMap<ServerId, Long> all = new TreeMap<>(directories);
        current.forEach(voter -> all.putIfAbsent(voter, UNKNOWN));
        return isComplete ? this : new Admissions(all, voters, true);
    }

    public Admissions incomplete() {
        return new Admissions(directories, voters, false);
    }

    /** Records the {@code current} voters, and ends the admissions of those that have left. */
    public Admissions withVoters(SortedSet<ServerId> current) {
        SortedMap<ServerId, Long> all = new TreeMap<>(directories);
        for (ServerId voter : voters) {
            if (!current.contains(voter) && all.remove(voter) != null) {
                all.put(counterOf(voter), departures(voter));
            }
        }
        return new Admissions(all, current, isComplete);
    }

    /** The number of ended admissions. The first is stored as {@link #UNKNOWN}, in which an earlier release sees no conflict. */
    private long departures(ServerId server) {
        return directories.getOrDefault(counterOf(server), -1L) + 1;
    }

    /** Maps a server to the key of its departures, and that key back to the server. */
    private static ServerId counterOf(ServerId server) {
        return new ServerId(server.value() ^ Long.MIN_VALUE);
    }

    private static boolean isCounter(ServerId key) {
        return key.value() < 0;
    }

    static Admissions decode(JuteReader in) {
        SortedMap<ServerId, Long> directories = new TreeMap<>();
        for (int left = readCount(in); left > 0; left--) {
            directories.put(new ServerId(in.readLong()), in.readLong());
        }
        SortedSet<ServerId> voters = new TreeSet<>();
        for (int left = readCount(in); left > 0; left--) {
            voters.add(new ServerId(in.readLong()));
        }
        return new Admissions(directories, voters, in.readBoolean());
    }

    private static int readCount(JuteReader in) {
        int count = in.readInt();
        if (count < 0 || count > MAX_SERVERS) {
            throw new MalformedException("admissions of " + count + " servers; the limit is " + MAX_SERVERS);
        }
        return count;
    }

    void encode(JuteWriter out) {
        out.writeInt(directories.size());
        directories.forEach((voter, directory) -> {
            out.writeLong(voter.value());
            out.writeLong(directory);
        });
        out.writeInt(voters.size());
        voters.forEach(voter -> out.writeLong(voter.value()));
        out.writeBoolean(isComplete);
    }

    // The generated methods use invokedynamic, which is slow to link during startup.
    @Override
    public boolean equals(Object other) {
        return other instanceof Admissions that
                && directories.equals(that.directories)
                && voters.equals(that.voters)
                && isComplete == that.isComplete;
    }

    @Override
    public int hashCode() {
        return Objects.hash(directories, voters, isComplete);
    }
}
