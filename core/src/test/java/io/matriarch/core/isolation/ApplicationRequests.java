package io.matriarch.core.isolation;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.Stat;
import io.matriarch.wire.client.KeeperFlag;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.OpType;
import io.matriarch.wire.client.PartialListing;
import io.matriarch.wire.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Generates requests of every kind for one application. About half of them aim outside its own subtree. */
final class ApplicationRequests {
    private static final int ANY_WATCH = 3;
    private static final Stat ANY_STAT = new Stat(-1, -1, -1, -1, -1, -1, -1, -1, -1, -1, -1);
    private static final List<String> SHARED = List.of(
            "/",
            "",
            "/shop",
            "/zookeeper",
            "/zookeeper/quota",
            "/zookeeper/quota/shop",
            IsolationPolicy.PATH,
            KeeperFlag.FLAGS_PATH);
    private static final List<String> BELOW = List.of("", "/x", "/x", "/y", "/y", "/x/x", "/x/y", "/x0000000001");
    private static final List<String> ODD = List.of("/", "//x", "/x/", "/../a/x", "x", "/" + PartialListing.NAME);

    private final List<String> restored = new ArrayList<>();
    private final Random random;
    private final String ownRoot;
    private final String otherRoot;

    ApplicationRequests(Random random, String ownRoot, String otherRoot) {
        this.random = random;
        this.ownRoot = ownRoot;
        this.otherRoot = otherRoot;
    }

    /** The operations that a client can send. */
    static List<OpType> types() {
        return Stream.of(OpType.values())
                .filter(type -> type != OpType.NOTIFICATION && type != OpType.ERROR && type != OpType.UNKNOWN)
                .toList();
    }

    /** Half of the connections start as those of ClickHouse do. Only they may send a check outside a multi. */
    Request first(long zxid) {
        return random.nextBoolean() ? new Request.GetData(KeeperFlag.FLAGS_PATH, false) : next(zxid);
    }

    /** Prefers creates, so that there is something to find. {@code zxid} is that of an earlier moment. */
    Request next(long zxid) {
        return of(
                any(random.nextInt(3) == 0 ? List.of(OpType.CREATE, OpType.CREATE, OpType.CHECK_WATCHES) : types()),
                zxid);
    }

    private Request of(OpType type, long zxid) {
        boolean flag = random.nextBoolean();
        return switch (type) {
            case CREATE, CREATE2 ->
                new Request.Create(
                        type.code(), path(), data(), acl(), any(List.of(0, 0, 0, 1, 2, 3)), Request.Create.NO_TTL);
            case CREATE_CONTAINER -> new Request.Create(type.code(), path(), data(), acl(), 4, Request.Create.NO_TTL);
            case CREATE_TTL -> new Request.Create(type.code(), path(), data(), acl(), 5, 1000);
            case DELETE -> new Request.Delete(path(), version());
            case DELETE_CONTAINER -> new Request.DeleteContainer(path());
            case EXISTS -> new Request.Exists(path(), flag);
            case GET_DATA -> new Request.GetData(path(), flag);
            case SET_DATA -> new Request.SetData(path(), data(), version());
            case GET_ACL -> new Request.GetAcl(path());
            case SET_ACL -> new Request.SetAcl(path(), acl(), version());
            case GET_CHILDREN, GET_CHILDREN2 -> new Request.GetChildren(path(), flag, type == OpType.GET_CHILDREN2);
            case SYNC -> new Request.Sync(path());
            case PING -> new Request.Ping();
            case CHECK -> new Request.Check(path(), version());
            case MULTI -> new Request.Multi(parts(OpType.MULTI));
            case MULTI_READ -> new Request.MultiRead(parts(OpType.MULTI_READ));
            case RECONFIG -> new Request.Reconfig(null, "2", null, -1);
            case CHECK_WATCHES -> new Request.CheckWatches(watchedPath(), flag ? ANY_WATCH : 1 + random.nextInt(5));
            case REMOVE_WATCHES -> new Request.RemoveWatches(watchedPath(), 1 + random.nextInt(5));
            case ADD_WATCH -> new Request.AddWatch(path(), random.nextInt(2));
            case AUTH -> new Request.Auth(0, "digest", Bytes.utf8("user:password"));
            case SASL -> new Request.Sasl(data());
            case SET_WATCHES -> new Request.SetWatches(zxid, paths(), paths(), paths(), List.of(), List.of(), false);
            case SET_WATCHES2 -> new Request.SetWatches(zxid, paths(), paths(), paths(), paths(), paths(), true);
            case GET_EPHEMERALS -> new Request.GetEphemerals(path());
            case GET_ALL_CHILDREN_NUMBER -> new Request.GetAllChildrenNumber(path());
            case WHO_AM_I -> new Request.WhoAmI();
            case FILTERED_LIST -> new KeeperRequest.FilteredList(path(), flag, filter());
            case CHECK_NOT_EXISTS -> new KeeperRequest.CheckNotExists(path(), version());
            case CREATE_IF_NOT_EXISTS -> new KeeperRequest.CreateIfNotExists(path(), data(), acl(), 0);
            case REMOVE_RECURSIVE -> new KeeperRequest.RemoveRecursive(path(), 1 + random.nextInt(5));
            case CHECK_STAT -> new KeeperRequest.CheckStat(path(), version(), ANY_STAT);
            case TRY_REMOVE -> new KeeperRequest.TryRemove(path(), version());
            case LIST_WITH_DATA ->
                new KeeperRequest.ListWithData(path(), flag, filter(), random.nextBoolean(), random.nextBoolean());
            case LIST_RECURSIVE -> new KeeperRequest.ListRecursive(path(), flag ? 100 : 5);
            case CREATE_SESSION -> new Request.CreateSession(1000);
            case CLOSE_SESSION -> new Request.CloseSession();
            case NOTIFICATION, ERROR, UNKNOWN -> throw new IllegalArgumentException(type + " is not a request");
        };
    }

    private List<Request> parts(OpType multi) {
        List<OpType> allowed = types().stream()
                .filter(type -> multi == OpType.MULTI
                        ? type.has(OpType.Trait.IN_MULTI)
                        : type.has(OpType.Trait.IN_MULTI_READ) || type.has(OpType.Trait.IN_KEEPER_MULTI_READ))
                .toList();
        return Stream.generate(() -> of(any(allowed), 0))
                .limit(1 + random.nextInt(3))
                .toList();
    }

    private String path() {
        String root = random.nextInt(3) == 0 ? otherRoot : ownRoot;
        return switch (random.nextInt(10)) {
            case 0, 1 -> any(SHARED);
            case 2 -> "/zookeeper/quota" + root + any(List.of("", "/zookeeper_limits", "/zookeeper_stats", "/x"));
            case 3 -> root + any(ODD);
            default -> root + any(BELOW);
        };
    }

    private List<String> paths() {
        List<String> paths =
                Stream.generate(this::path).limit(random.nextInt(4)).toList();
        restored.addAll(paths);
        return paths;
    }

    /** Whether a restored watch is still set can reveal the state of its znode. */
    private String watchedPath() {
        return restored.isEmpty() ? path() : restored.remove(restored.size() - 1);
    }

    /** Each ACL keeps its creator's access, so that an application does not lock itself out. */
    private List<Acl> acl() {
        Acl creator = new Acl(Permission.ALL, new Id("auth", ""));
        return any(List.of(
                Acl.OPEN,
                Acl.OPEN,
                List.of(creator),
                List.of(creator, Acl.READ.get(0)),
                List.of(new Acl(Permission.ALL, SharedServer.id("a")), new Acl(Permission.ALL, SharedServer.id("b")))));
    }

    private Bytes data() {
        return Bytes.utf8(Integer.toString(random.nextInt(200)));
    }

    private int version() {
        return random.nextInt(3) == 0 ? random.nextInt(2) : -1;
    }

    private KeeperRequest.Filter filter() {
        return any(List.of(KeeperRequest.Filter.values()));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
