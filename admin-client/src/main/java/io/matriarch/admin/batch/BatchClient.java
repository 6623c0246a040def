package io.matriarch.admin.batch;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.candidate.internal.client.ServerRotation;
import io.matriarch.wire.client.OpCode;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.StaticHostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.PathUtils;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.ExistsResponse;
import org.apache.zookeeper.proto.GetDataResponse;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.jspecify.annotations.Nullable;

/**
 * A ZooKeeper client that also uses ClickHouse Keeper's batch operations. Thread-safe.
 *
 * <p>A method named {@code try…} either has the outcome that standard requests would have, or changes nothing and returns empty. The caller
 * then sends the standard requests, which also report any error. Support is checked for each call, because a session can move to another
 * server.
 */
@SuppressWarnings("try") // the inherited close() throws InterruptedException
public final class BatchClient extends ZooKeeper {
    /** The longest that the caller waits for a name server. Later lookups run on the client's own thread. */
    private static final int FIRST_LOOKUP_MILLIS = 1000;

    /** The most znodes that a server visits for one listRecursive. */
    private static final int MAX_DESCENDANTS = 100_000;

    private static final int RECONNECT_PROBES = 3;
    private static final String FEATURE_FLAGS = "/keeper/feature_flags";

    /** The errors after which nothing has changed and standard requests can still succeed, or name the znode at fault. */
    private static final Set<Code> DECLINED = EnumSet.of(
            Code.NONODE,
            Code.NOAUTH,
            Code.NOTEMPTY,
            Code.BADARGUMENTS,
            Code.NOTREADONLY,
            Code.UNIMPLEMENTED,
            Code.MARSHALLINGERROR);

    private final String chroot;

    /** A child's stat, and its data if that was requested. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Child(Stat stat, byte @Nullable [] data) {}

    private BatchClient(
            String servers,
            int timeoutMillis,
            Watcher watcher,
            boolean isReadOnly,
            HostProvider hosts,
            ZKClientConfig config)
            throws IOException {
        super(servers, timeoutMillis, watcher, isReadOnly, hosts, BufferLimit.forSession(config));
        chroot = Objects.requireNonNullElse(new ConnectStringParser(servers).getChrootPath(), "");
    }

    /** Starts to connect to one server, and sends {@code password} with the request for a new session. Allows read-only mode. */
    public BatchClient(String server, int timeoutMillis, Watcher watcher, byte[] password, ZKClientConfig config)
            throws IOException {
        super(
                server,
                timeoutMillis,
                watcher,
                0,
                password,
                true,
                new StaticHostProvider(new ConnectStringParser(server).getServerAddresses()),
                config);
        chroot = "";
    }

    /** Starts to connect, and tries all addresses of each name in turn. {@link BufferLimit#forSession} limits the responses. */
    public static BatchClient open(
            String servers, int timeoutMillis, Watcher watcher, boolean isReadOnly, ZKClientConfig config)
            throws IOException {
        return open(servers, timeoutMillis, timeoutMillis, watcher, isReadOnly, config);
    }

    /** Starts to connect, and gives up on one of several servers after {@code attemptMillis} at the latest. */
    public static BatchClient open(
            String servers,
            int timeoutMillis,
            int attemptMillis,
            Watcher watcher,
            boolean isReadOnly,
            ZKClientConfig config)
            throws IOException {
        Thread caller = Thread.currentThread();
        HostProvider hosts = new ServerRotation(
                new ConnectStringParser(servers).getServerAddresses(),
                host -> caller.equals(Thread.currentThread())
                        ? Network.resolve(new Address(host, 1), TimeLimit.after(FIRST_LOOKUP_MILLIS))
                                .toArray(InetAddress[]::new)
                        : InetAddress.getAllByName(host),
                timeoutMillis / attemptMillis);
        return new BatchClient(servers, timeoutMillis, watcher, isReadOnly, hosts, config);
    }

    /** Starts to connect to this very server, even if its name stands for several. */
    public static BatchClient open(Address server, int timeoutMillis, ZKClientConfig config) throws IOException {
        InetAddress selected = server.selected();
        String name = server.named().toString();
        if (selected == null) {
            return open(name, timeoutMillis, event -> {}, false, config);
        }
        HostProvider hosts = new ServerRotation(List.of(server.resolve()), host -> new InetAddress[] {selected});
        return new BatchClient(name, timeoutMillis, event -> {}, false, hosts, config);
    }

    /** Changes the membership like ZooKeeperAdmin, which cannot be the superclass because it has no constructor with a password. */
    public byte[] reconfigure(
            @Nullable String joining, @Nullable String leaving, @Nullable String members, long fromVersion, Stat stat)
            throws KeeperException, InterruptedException {
        GetDataResponse response = new GetDataResponse();
        Code code = submit(OpCode.RECONFIG, new ReconfigRequest(joining, leaving, members, fromVersion), response);
        if (code != Code.OK) {
            throw KeeperException.create(code, "");
        }
        stat.copyFrom(response.getStat());
        return response.getData();
    }

    /** Returns {@code path} and its descendants, level by level, if one response holds all of them. */
    public Optional<List<String>> tryListSubtree(String path) throws KeeperException, InterruptedException {
        PathUtils.validatePath(path);
        if (!offersBatches(path)) {
            return Optional.empty();
        }
        // listRecursive silently stops at its limit and omits unreadable znodes, but the count includes them. Counting
        // twice keeps a
        // concurrent create or delete from hiding the difference.
        int count = countDescendants(path);
        BatchRecords.Descendants found = new BatchRecords.Descendants();
        if (count < 0
                || count > MAX_DESCENDANTS
                || !send(OpCode.LIST_RECURSIVE, path, BatchRecords.recursive(onServer(path), count + 1), found)
                || found.paths.size() != count
                || countDescendants(path) != count) {
            return Optional.empty();
        }
        List<String> subtree = new ArrayList<>(List.of(path));
        found.paths.forEach(descendant -> subtree.add(descendant.substring(chroot.length())));
        return Optional.of(subtree);
    }

    /**
     * Deletes a subtree in one transaction and returns the number of znodes that it had just before. A request whose reply is lost is not
     * repeated, because another client may have created the subtree again.
     *
     * @param version the expected version of {@code path}, or -1 for any
     */
    public OptionalInt tryDeleteSubtree(String path, int version) throws KeeperException, InterruptedException {
        // removeRecursive alone would accept a missing znode, and would delete znodes that the caller cannot read.
        int znodes = tryListSubtree(path).map(List::size).orElse(0);
        if (znodes == 0) {
            return OptionalInt.empty();
        }
        boolean isDeleted;
        if (version == -1) {
            isDeleted = send(OpCode.REMOVE_RECURSIVE, path, BatchRecords.recursive(onServer(path), znodes), null);
        } else {
            BatchRecords.FirstError error = new BatchRecords.FirstError();
            isDeleted = send(OpCode.MULTI, path, BatchRecords.checkedRemoval(onServer(path), version, znodes), error)
                    && succeeded(Code.get(error.code), path);
        }
        return isDeleted ? OptionalInt.of(znodes) : OptionalInt.empty();
    }

    /** Returns all children by name with their stats, if the caller may read all of them. */
    public Optional<Map<String, Child>> tryListChildren(String path, boolean withData)
            throws KeeperException, InterruptedException {
        PathUtils.validatePath(path);
        BatchRecords.Children found = new BatchRecords.Children();
        return offersBatches(path)
                        && send(OpCode.LIST_WITH_DATA, path, BatchRecords.listWithData(onServer(path), withData), found)
                ? Optional.of(found.byName)
                : Optional.empty();
    }

    /** Returns -1 if the znode is missing or unreadable. */
    private int countDescendants(String path) throws KeeperException, InterruptedException {
        try {
            return getAllChildrenNumber(path);
        } catch (KeeperException e) {
            succeeded(e.code(), path);
            return -1;
        }
    }

    /** The virtual path is outside the chroot, and a real znode of that name has a czxid (KEEPER-5). */
    private boolean offersBatches(String path) throws KeeperException, InterruptedException {
        ExistsResponse flags = new ExistsResponse();
        return succeeded(probe(flags), path) && flags.getStat().getCzxid() == 0;
    }

    private Code probe(ExistsResponse flags) throws InterruptedException {
        return submit(OpCode.EXISTS, new ExistsRequest(FEATURE_FLAGS, false), flags);
    }

    private boolean send(int opcode, String path, Record request, @Nullable Record response)
            throws KeeperException, InterruptedException {
        Code code = submit(opcode, request, response);
        // The session has moved since the check. A server closes the connection after an unknown operation, and that
        // loss must not fail
        // the caller's standard requests.
        for (int i = 0; code == Code.UNIMPLEMENTED && i < RECONNECT_PROBES; i++) {
            if (probe(new ExistsResponse()) != Code.CONNECTIONLOSS) {
                break;
            }
        }
        return succeeded(code, path);
    }

    private Code submit(int opcode, Record request, @Nullable Record response) throws InterruptedException {
        return Code.get(cnxn.submitRequest(new RequestHeader(0, opcode), request, response, null)
                .getErr());
    }

    private static boolean succeeded(Code code, String path) throws KeeperException {
        if (code != Code.OK && !DECLINED.contains(code)) {
            throw KeeperException.create(code, path);
        }
        return code == Code.OK;
    }

    /** Returns the prefix that the client adds to each path; empty for none. */
    String chroot() {
        return chroot;
    }

    private String onServer(String path) {
        return path.equals("/") && !chroot.isEmpty() ? chroot : chroot + path;
    }
}
