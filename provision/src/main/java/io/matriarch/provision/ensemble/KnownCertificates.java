package io.matriarch.provision.ensemble;

import io.matriarch.wire.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificates with the latest start for each subject, as comments of the isolation policy record them. They show which subjects a name
 * has, and which certificates a revocation must cover or cannot tell apart. Starts only grow, so any copy of the directory may add one.
 */
final class KnownCertificates {
    private static final Pattern LINE =
            Pattern.compile("# certificate (\\S+) (issued|provided) (\\d{1,18}) (\\S+) x509:(.+)");

    /** The fingerprint of a certificate that may exist. */
    private static final String UNSEEN = "-";

    private static final int FINGERPRINT_CHARS = 16;

    /**
     * @param isIssued whether a directory's own authority has issued it, and not a company's CA
     * @param startSeconds the Unix time at which its validity starts, or 0 if only the subject is known
     */
    private record Entry(String name, Id identity, boolean isIssued, long startSeconds, String fingerprint) {}

    private final List<Entry> entries = new ArrayList<>();

    /** Returns whether {@code line} is the record of a certificate, and adds it if so. */
    boolean read(String line) {
        Matcher fields = LINE.matcher(line);
        if (!fields.matches()) {
            return false;
        }
        add(
                fields.group(1),
                new Id("x509", fields.group(5)),
                fields.group(2).equals("issued"),
                Long.parseLong(fields.group(3)),
                fields.group(4));
        return true;
    }

    Stream<String> lines() {
        return entries.stream()
                .map(each -> "# certificate " + each.name + (each.isIssued ? " issued " : " provided ")
                        + each.startSeconds + " " + each.fingerprint + " x509:" + each.identity.id());
    }

    /** Does nothing if the subject belongs to another name, or has a certificate that starts later. */
    void add(String name, Id identity, boolean isIssued, long startSeconds, String fingerprint) {
        Entry added = new Entry(name, identity, isIssued, startSeconds, shortened(fingerprint));
        boolean isCovered = of(identity)
                .anyMatch(old -> !old.name.equals(name)
                        || old.startSeconds > startSeconds
                        || (old.startSeconds == startSeconds
                                && (fingerprint.equals(UNSEEN) || old.fingerprint.equals(added.fingerprint))));
        if (!isCovered) {
            entries.removeIf(old -> old.identity.equals(identity)
                    && (old.startSeconds < startSeconds || old.fingerprint.equals(UNSEEN)));
            entries.add(added);
        }
    }

    /** Records that a certificate of {@code name} may start at this time. */
    void addUnseen(String name, Id identity, boolean isIssued, long startSeconds) {
        add(name, identity, isIssued, startSeconds, UNSEEN);
    }

    @Nullable
    String nameOf(Id identity) {
        return of(identity).map(Entry::name).findFirst().orElse(null);
    }

    boolean hasName(String name) {
        return entries.stream().anyMatch(each -> each.name.equals(name));
    }

    /** Returns whether the certificates are known to come from a directory's own authority. */
    boolean hasOwnAuthority() {
        return entries.stream().anyMatch(Entry::isIssued);
    }

    /** Returns 0 if no start is known. */
    long latestStartSeconds(Id identity) {
        return of(identity).mapToLong(Entry::startSeconds).max().orElse(0);
    }

    /** Returns whether {@code identity} has a certificate other than {@code fingerprint} that starts at or after this time. */
    boolean hasOtherFrom(Id identity, long startSeconds, String fingerprint) {
        return of(identity)
                .anyMatch(
                        each -> each.startSeconds >= startSeconds && !each.fingerprint.equals(shortened(fingerprint)));
    }

    private Stream<Entry> of(Id identity) {
        return entries.stream().filter(each -> each.identity.equals(identity));
    }

    private static String shortened(String fingerprint) {
        return fingerprint.substring(0, Math.min(fingerprint.length(), FINGERPRINT_CHARS));
    }
}
