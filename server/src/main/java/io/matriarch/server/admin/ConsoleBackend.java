package io.matriarch.server.admin;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.tree.DataTree;
import io.matriarch.server.client.ConsoleTickets;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.history.ChangeHistory;
import io.matriarch.server.history.HistoryPage;
import io.matriarch.server.history.SessionClient;
import io.matriarch.server.history.SessionRecordFiles;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.tls.MemberCertificates;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageOptions;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Implements the console's queries with the server's live state and its transaction log. */
final class ConsoleBackend implements PageServer {
    private static final int MAX_WATCHES = 1000;
    private static final int HISTORY_TIMEOUT_SECONDS = 20;

    private final AskedServer server;
    private final HostPort clients;
    private final ConsoleTickets tickets;
    private final int privatePort;
    private final @Nullable MemberCertificates members;
    private final ChangeHistory history;

    /**
     * Creates the adapter.
     *
     * @param clients the server's client address as seen from this machine
     * @param privatePort the loopback port that accepts {@code tickets}; unused without TLS for clients
     */
    ConsoleBackend(
            AskedServer server,
            HostPort clients,
            ConsoleTickets tickets,
            int privatePort,
            @Nullable MemberCertificates members) {
        this.members = members;
        this.tickets = tickets;
        this.privatePort = privatePort;
        ServerConfig config = server.config();
        this.server = server;
        this.clients = clients;
        this.history = new ChangeHistory(
                new RealFileSystem(),
                StorageOptions.in(config.dataDir().toString())
                        .withLogDir(config.dataLogDir().toString()));
    }

    @Override
    public HostPort clientAddress() {
        return clients;
    }

    @Override
    public HostPort listedAddress() {
        return server.config()
                .clientTls()
                .map(ClientTlsSettings::address)
                .filter(address -> isTlsOnly() && !address.isWildcard())
                .map(address -> new HostPort(address.host(), clients.port()))
                .orElse(clients);
    }

    @Override
    public @Nullable MemberRoute memberRoute(String host, String word) {
        HostPort admin = new HostPort(host, server.config().admin().port());
        return members == null
                ? null
                : new MemberRoute(
                        URI.create("https://" + admin + MemberWords.PATH + "?name=" + word), members.sockets());
    }

    @Override
    public boolean mayListSessions(List<Proof> caller) {
        CallerAccess role = asSession(caller).role();
        Set<String> words = server.config().fourLetterWords();
        return role.isOperator(role.identities())
                || (!role.isIsolated() && (words.contains("*") || words.contains("cons")));
    }

    @Override
    public boolean isTlsOnly() {
        return server.config().clientAddress().isEmpty();
    }

    @Override
    public @Nullable SessionRoute route(List<Proof> caller) {
        List<Id> identities = new ArrayList<>(verified(caller));
        if (identities.isEmpty() && !isTlsOnly()) {
            return null;
        }
        identities.add(new Id("ip", ownAddress()));
        return new SessionRoute(
                new HostPort(ConsolePage.LOOPBACK, privatePort), tickets.issue(identities, issuedSeconds(caller)));
    }

    private static List<Id> verified(List<Proof> proofs) {
        return proofs.stream()
                .filter(proof -> proof.issuedSeconds() == null)
                .map(Proof::verified)
                .filter(Objects::nonNull)
                .toList();
    }

    private static long issuedSeconds(List<Proof> proofs) {
        return proofs.stream()
                .map(Proof::issuedSeconds)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(IsolationPolicy.NOT_ISSUED);
    }

    @Override
    public boolean isolates() {
        return CallerAccess.isolates(server.config());
    }

    @Override
    public boolean mayMonitor(List<Proof> caller) {
        return !isolates() || asSession(caller).role().mayMonitor();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the caller waits for the inner future
    public CompletableFuture<String> answerWord(String word) {
        return Command.ask(server, now -> now.answerWord(word)).thenCompose(response -> response);
    }

    @Override
    public int maxRequestBytes() {
        return server.config().juteMaxBuffer();
    }

    @Override
    public CompletableFuture<Zxid> applied() {
        return Command.ask(server, now -> {
            PeerStatus status = now.status();
            if (status == null) {
                throw new IllegalStateException("this server is starting");
            } else if (status.role() == PeerState.OBSERVING
                    && !now.config().observers().core().isLogging()) {
                throw new IllegalStateException("this observer keeps no transaction log");
            }
            return status.lastApplied();
        });
    }

    @Override
    public CompletableFuture<ChangeHistory.Page> changes(List<Proof> caller, String path, ChangeHistory.Position from) {
        return applied()
                .thenApplyAsync(
                        upTo -> {
                            try {
                                return history.readFor(
                                        path, from, upTo, asSession(caller).role()::mayRead);
                            } catch (IOException e) {
                                throw new UncheckedIOException("the transaction log cannot be read", e);
                            }
                        },
                        BlockingWork.READER);
    }

    @Override
    public CompletableFuture<HistoryPage> history(List<Proof> caller, String path, @Nullable Zxid until) {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(HISTORY_TIMEOUT_SECONDS);
        AdminCaller reader = asSession(caller);
        return applied()
                .thenCompose(upTo -> Command.ask(
                                server,
                                now -> SessionRecordCommand.whyNot(
                                                reader, now.inspection().tree())
                                        == null)
                        .thenApplyAsync(
                                showsClients -> {
                                    try {
                                        HistoryPage page = history.readBackward(
                                                path,
                                                until == null || until.isAfter(upTo) ? upTo : until,
                                                reader.role()::mayRead,
                                                deadlineNanos);
                                        return showsClients ? page.withClients(clientsOf(page)) : page;
                                    } catch (IOException e) {
                                        throw new UncheckedIOException(
                                                "the transaction log cannot be read, or not in time", e);
                                    }
                                },
                                BlockingWork.SEARCHER))
                .orTimeout(HISTORY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public CompletableFuture<@Nullable Bytes> dataAt(List<Proof> caller, String path, Zxid zxid) {
        AdminCaller reader = asSession(caller);
        return applied()
                .<@Nullable Bytes>thenApplyAsync(
                        upTo -> {
                            try {
                                return zxid.isAfter(upTo) || zxid.equals(Zxid.ZERO)
                                        ? null
                                        : history.dataAt(
                                                path, zxid, acl -> reader.role().mayRead(path, acl));
                            } catch (IOException e) {
                                throw new UncheckedIOException("the transaction log cannot be read", e);
                            }
                        },
                        BlockingWork.SEARCHER)
                .orTimeout(HISTORY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    private Map<Long, List<SessionClient>> clientsOf(HistoryPage page) {
        Map<Long, List<SessionClient>> clients = new HashMap<>();
        page.changes().forEach(change -> clients.putIfAbsent(change.header().clientId(), new ArrayList<>()));
        try {
            new SessionRecordFiles(server.config().dataDir()).read(entry -> {
                List<SessionClient> entries = clients.get(entry.sessionId());
                if (entries != null) {
                    entries.add(entry);
                }
            });
        } catch (IOException e) {
            // The history is useful without its clients, and the recorder logs problems with these files.
        }
        return clients;
    }

    /** Returns the IP address that the console's sessions connect from. */
    private String ownAddress() {
        try {
            return InetAddress.getByName(clients.host()).getHostAddress();
        } catch (UnknownHostException e) {
            throw new UncheckedIOException(clients.host() + " no longer resolves to an address", e);
        }
    }

    /** Returns the caller with the identities of its console session, which connects from this machine. */
    private AdminCaller asSession(List<Proof> proofs) {
        AdminCaller caller = new AdminCaller(server.config(), server::isolationPolicy, ownAddress(), true)
                .issuedAt(issuedSeconds(proofs))
                .withAddress()
                .with(verified(proofs));
        proofs.forEach(proof -> caller.authenticate(proof.scheme(), proof.secret()));
        return caller;
    }

    @Override
    public CompletableFuture<@Nullable List<String>> watchesOf(long sessionId) {
        AdminCaller anonymous = asSession(List.of());
        return Command.ask(server, now -> {
            List<String> paths = now.inspection().clients().watchesOf(sessionId, MAX_WATCHES);
            return paths == null || isolates()
                    ? paths
                    : paths.stream()
                            .filter(anonymous.visiblePaths(now.inspection().tree(), "wchc"))
                            .toList();
        });
    }

    @Override
    public CompletableFuture<End> endSession(List<Proof> caller, long sessionId) {
        AdminCaller operator = asSession(caller);
        return Command.ask(server, now -> {
                    DataTree tree = now.inspection().tree();
                    if (!operator.controlsRoot(tree) || operator.whyNotCloseSession(tree) != null) {
                        return End.REFUSED;
                    }
                    return SessionCloseCommand.begin(now, sessionId) ? End.BEGUN : End.UNKNOWN;
                })
                .whenComplete((end, failure) ->
                        SessionCloseCommand.audit(server, operator.role(), sessionId, end == End.BEGUN));
    }
}
