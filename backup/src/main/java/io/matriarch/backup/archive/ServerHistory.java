package io.matriarch.backup.archive;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.http.AdminClient;
import io.matriarch.admin.http.AdminPorts;
import io.matriarch.admin.http.AdminUrl;
import io.matriarch.admin.http.HistoryFilesQuery;
import io.matriarch.admin.report.Progress;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A private, temporary copy of a running server's snapshots and logs. It is the source of a command that has no {@code --from}. */
public final class ServerHistory implements Closeable {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final String OTHER_SOURCE =
            "\nUse an administrator's context, such as ensemble/admin. Or specify a backup,"
                    + " a server's dataDir or its zoo.cfg with --from.";

    private final AdminClient server;
    private final Path directory;

    private record Offer(AdminClient server, HistoryFilesQuery files) {}

    private ServerHistory(AdminClient server) throws IOException {
        this.server = server;
        // The JDK creates it with permissions for its owner only.
        this.directory = Files.createTempDirectory("matriarch-history");
        directory.toFile().deleteOnExit();
    }

    /**
     * Copies the files of the leader, which has every committed transaction, or else of the first server that sends them. Fails if the
     * leader may be a server that could not be read.
     *
     * @param adminUrls the admin ports of {@code servers}; empty to discover them
     */
    public static ServerHistory download(
            List<Address> servers, List<URI> adminUrls, ClientAccess access, Progress progress) throws IOException {
        Offer offer = choose(AdminPorts.of(adminUrls, servers, access), new Network(null, TIMEOUT_MILLIS, access));
        ServerHistory history = new ServerHistory(offer.server());
        try {
            offer.files().download(history.directory, progress);
            return history;
        } catch (IOException e) {
            history.close();
            throw new ArchiveException(
                    "Cannot copy the history of " + offer.server() + " to " + history.directory + ": " + e.getMessage()
                            + ". Run the command again. If the disk is full, set -Djava.io.tmpdir in JVMFLAGS.",
                    e);
        } finally {
            progress.clear();
        }
    }

    private static Offer choose(AdminPorts ports, Network network) throws ArchiveException {
        List<Offer> offers = new ArrayList<>();
        StringBuilder reasons = new StringBuilder();
        ports.missed().forEach(missed -> reasons.append("\n  ").append(missed));
        if (ports.urls().isEmpty() && reasons.isEmpty()) {
            reasons.append(" none announces an admin port. Name it as matriarch.adminUrls in the context.");
        }
        for (AdminUrl url : ports.urls()) {
            AdminClient admin = new AdminClient(url, network);
            try {
                offers.add(new Offer(admin, new HistoryFilesQuery(admin)));
                String state = admin.get("srvr")
                        .fields()
                        .path("server_stats")
                        .path("server_state")
                        .asString("");
                if (state.equals("leader") || state.equals("standalone")) {
                    return offers.getLast();
                }
            } catch (IOException e) {
                reasons.append("\n  ").append(admin).append(": ").append(e.getMessage());
            }
        }
        if (offers.isEmpty()) {
            throw new ArchiveException("Cannot read the history from a server:" + reasons + OTHER_SOURCE);
        } else if (!reasons.isEmpty()) {
            throw new ArchiveException(
                    "Cannot read the history from the leader, and another server may lack the latest changes:" + reasons
                            + "\nRun the command again. To use another server's history, list only that server in --servers.");
        }
        return offers.getFirst();
    }

    /** Opens the copy, which is valid until {@link #close}. */
    public Archive open() throws IOException {
        return Archive.open(directory).ofServer("the history of " + server);
    }

    @Override
    public void close() throws IOException {
        for (File file : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
            Files.delete(file.toPath());
        }
        Files.delete(directory);
    }
}
