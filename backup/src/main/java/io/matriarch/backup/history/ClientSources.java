package io.matriarch.backup.history;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.report.SuggestedCommands;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The other servers, which know the clients behind their sessions.
 *
 * @param records their data directories or admin URLs; empty to query the running servers
 * @param servers the connect string; null to take it from the source of the history
 * @param adminUrls the admin ports of {@code servers}; empty to discover them
 * @param commands builds the commands to print
 */
public record ClientSources(
        List<String> records,
        @Nullable String servers,
        ClientAccess access,
        List<URI> adminUrls,
        SuggestedCommands commands) {}
