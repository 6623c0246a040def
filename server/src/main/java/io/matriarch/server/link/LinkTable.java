package io.matriarch.server.link;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.table.LongTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Maps link ids to the connections that the core knows. Core thread only. */
public final class LinkTable {
    private final LongTable<Link> links = new LongTable<>();

    /** Registers {@code link}. */
    public void add(LinkId id, Link link) {
        links.putLong(id.value(), link);
    }

    /** Returns the connection, or null if it has closed. The core may not have processed the close yet. */
    public @Nullable Link get(LinkId id) {
        return links.get(id.value());
    }

    /** Removes the connection and returns whether it was registered, so that its close is reported only once. */
    public boolean remove(LinkId id) {
        return links.remove(id.value()) != null;
    }

    /** Returns a copy of all connections. */
    public List<Link> all() {
        return List.copyOf(links.values());
    }
}
