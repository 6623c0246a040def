package io.matriarch.backup.history;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.http.AdminPorts;
import io.matriarch.admin.http.AdminUrl;
import io.matriarch.admin.http.SessionRecordQuery;
import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.SourceConfig;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.server.history.SessionRecordFiles;
import io.matriarch.server.internal.log.LogText;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.zookeeper.client.ConnectStringParser;
import org.jspecify.annotations.Nullable;

/** Fills {@link SessionClients} from data directories and admin ports. */
final class SessionRecordLoader {
    /** The directories below a dataDir that an operator may give in its place. */
    private static final Pattern SUBDIRECTORY =
            Pattern.compile("version-2|former\\.\\d+|" + SessionRecordFiles.DIRECTORY);

    private final ClientSources sources;
    private final SessionClients clients;
    private final Consumer<String> notes;

    SessionRecordLoader(ClientSources sources, SessionClients clients, Consumer<String> notes) {
        this.sources = sources;
        this.clients = clients;
        this.notes = notes;
    }

    /** Merges the session records. One that cannot be read gives a warning, because the history is useful without it. */
    void readRecords(@Nullable Path source) {
        if (source != null) {
            read(dataDir(source));
        }
        for (String other : sources.records()) {
            if (other.matches("(?i)https?://.*")) {
                AdminPorts.of(List.of(uri(other)), List.of(), sources.access())
                        .urls()
                        .forEach(this::fetch);
                continue;
            }
            Path dataDir = dataDir(Path.of(other));
            if (!Files.isDirectory(dataDir)) {
                throw new InvalidQueryException("Invalid value '" + other
                        + "' for --clients-from: expected a dataDir, a zoo.cfg or a URL such as http://zk2:8080.");
            } else if (!Files.exists(dataDir.resolve(SessionRecordFiles.DIRECTORY))) {
                notes.accept(dataDir + " has no session record.");
            }
            read(dataDir);
        }
    }

    /** Adds the records of the running servers in a connect string. */
    void queryServers(String servers) {
        AdminPorts ports = AdminPorts.of(sources.adminUrls(), addressesIn(servers), sources.access());
        ports.missed()
                .forEach(missed -> notes.accept("cannot read the session record of " + LogText.escape(missed) + "."));
        ports.urls().forEach(this::fetch);
    }

    static List<Address> addressesIn(String servers) {
        try {
            return new ConnectStringParser(servers)
                    .getServerAddresses().stream()
                            .map(address -> new Address(address.getHostString(), address.getPort()))
                            .toList();
        } catch (IllegalArgumentException e) {
            throw new InvalidQueryException("Invalid --servers '" + servers + "': expected host:port[,host:port...].");
        }
    }

    private void fetch(AdminUrl admin) {
        try {
            SessionRecordQuery.read(admin, sources.access(), clients::add);
        } catch (IOException e) {
            notes.accept("cannot read the session record of " + admin + ": "
                    + LogText.escape(String.valueOf(e.getMessage())) + ".");
        }
    }

    private void read(Path dataDir) {
        try {
            clients.read(dataDir);
        } catch (IOException e) {
            notes.accept("cannot read the session record in " + dataDir + ": " + e
                    + ". Run the command as the owner of the files.");
        }
    }

    /** Returns the dataDir that a zoo.cfg configures, or that contains {@code given}. */
    static Path dataDir(Path given) {
        ToolConfig.Directories configured;
        try {
            configured = SourceConfig.directories(given);
        } catch (ArchiveException e) {
            throw new InvalidQueryException(String.valueOf(e.getMessage()));
        }
        Path directory = configured == null ? given.toAbsolutePath().normalize() : configured.dataDir();
        while (SUBDIRECTORY.matcher(String.valueOf(directory.getFileName())).matches()) {
            directory = directory.resolveSibling("");
        }
        return directory;
    }

    private static URI uri(String text) {
        try {
            URI uri = new URI(text);
            if (uri.getRawUserInfo() != null) {
                throw new InvalidQueryException("Do not put credentials into a URL for --clients-from: use --auth.");
            } else if (uri.getHost() == null || uri.getPort() > 0xffff) {
                throw new URISyntaxException(text, "invalid host or port");
            }
            return uri;
        } catch (URISyntaxException e) {
            throw new InvalidQueryException(
                    "Invalid URL '" + text + "' for --clients-from: expected one such as http://zk2:8080.");
        }
    }
}
