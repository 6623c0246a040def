package io.matriarch.candidate.internal.blocking;

import io.matriarch.candidate.internal.session.Session;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The UUIDs in the names of a session's receipts. They count up from one random UUID, because {@link UUID#randomUUID}
 * would run a secure random generator for each write. They are unique, but predictable. Thread-safe.
 */
final class UniqueIds {
    private final UUID first = UUID.randomUUID();
    private final AtomicLong count = new AtomicLong();

    /** The instance that belongs to {@code session}. */
    static UniqueIds of(Session session) {
        return session.shared(UniqueIds.class, UniqueIds::new);
    }

    UUID next() {
        return new UUID(first.getMostSignificantBits(), first.getLeastSignificantBits() + count.getAndIncrement());
    }
}
