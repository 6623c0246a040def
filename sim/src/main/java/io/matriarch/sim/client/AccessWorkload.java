package io.matriarch.sim.client;

import io.matriarch.sim.check.AccessRules;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.List;

/** Generates requests with ACLs and persistent watches, on a small subtree that all clients share. */
final class AccessWorkload {
    /** A user's credentials, and the identity that a server derives from them (CLIENT-11.4). */
    record User(Request.Auth auth, Id id) {
        User(String name, String hash) {
            this(new Request.Auth(0, "digest", Bytes.utf8(name + ":secret")), new Id("digest", name + ":" + hash));
        }
    }

    static final List<User> USERS =
            List.of(new User("alice", "aYXlLOpEooaV1cRAvUL1fp9Qt7E="), new User("bob", "fyVmFCwVbTJYrznoSu1koqYEYF0="));

    private static final Id OWN_IDENTITIES = new Id("auth", "");
    private static final int EPHEMERAL = 1;
    private static final int FIRST_WATCH_TYPE = 3;

    private final RandomSource random;
    private final double share;
    private final boolean isReader;
    private int written;

    AccessWorkload(RandomSource random, boolean isReader) {
        this.random = random;
        this.isReader = isReader;
        this.share = random.pick(List.of(0.0, 0.0, 0.2, 0.5));
    }

    /** Decides whether the client's next request comes from this workload. */
    boolean isNext() {
        return random.hits(share);
    }

    /** Decides whether a connection authenticates as one more user now. */
    boolean authenticates(boolean isNew) {
        return share > 0 && random.hits(isNew ? 0.6 : 0.02);
    }

    User user() {
        return random.pick(USERS);
    }

    Request next() {
        String path = path();
        return switch (isReader
                ? random.weighted(3, 2, 1, 1, 3, 2)
                : random.weighted(2, 2, 1, 1, 3, 2, 6, 3, 4, 3, 1, 1)) {
            case 0 -> new Request.GetData(path, false);
            case 1 -> new Request.GetAcl(path);
            case 2 -> new Request.GetChildren(path, false, false);
            case 3 -> new Request.Exists(path, false);
            case 4 -> new Request.AddWatch(path, random.below(2));
            case 5 -> new Request.RemoveWatches(path, FIRST_WATCH_TYPE + random.below(3));
            case 6 -> create(path, 0);
            case 7 -> new Request.Delete(path, -1);
            case 8 -> new Request.SetData(path, value(), -1);
            case 9 -> new Request.SetAcl(path, acl(), random.weighted(4, 1, 1) - 1);
            case 10 -> create(path + "/e", EPHEMERAL);
            default -> multi(path + "/m");
        };
    }

    /** The later parts depend on the ACL that the first part sets. */
    private Request multi(String path) {
        return new Request.Multi(
                List.of(create(path, 0), new Request.SetData(path, value(), -1), new Request.Delete(path, -1)));
    }

    private Request create(String path, int flags) {
        return new Request.Create(OpCode.CREATE, path, value(), acl(), flags, Request.Create.NO_TTL);
    }

    /** Returns an ACL that leaves some user able to change it, so that no subtree stays locked. */
    private List<Acl> acl() {
        if (random.hits(0.25)) {
            return Acl.OPEN;
        }
        Id owner = random.hits(0.3) ? OWN_IDENTITIES : user().id();
        return List.of(
                new Acl(Permission.ADMIN | permissions() | permissions(), owner), new Acl(permissions(), Id.ANYONE));
    }

    private int permissions() {
        return random.below(Permission.ALL + 1);
    }

    private String path() {
        StringBuilder path = new StringBuilder(AccessRules.ROOT);
        for (int depth = random.weighted(3, 4, 2); depth > 0; depth--) {
            path.append('/').append(random.below(2));
        }
        return path.toString();
    }

    private Bytes value() {
        return Bytes.utf8("a" + ++written);
    }
}
