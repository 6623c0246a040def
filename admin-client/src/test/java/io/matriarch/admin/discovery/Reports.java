package io.matriarch.admin.discovery;

import io.matriarch.admin.connection.Address;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.server.client.PeerAnswer;
import io.matriarch.server.metrics.OverloadCount;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.List;

/** Server reports for tests. */
public final class Reports {
    public static final String MATRIARCH_VERSION = "3.9.5-matriarch-0.1.0";
    private static final String THREE =
            "server.1=a:1:2:participant\nserver.2=b:1:2:participant\nserver.3=c:1:2:participant";

    private Reports() {}

    public static EnsembleReport ensemble(ServerReport... servers) {
        return new EnsembleReport(List.of(servers), Configuration.parse(THREE));
    }

    public static EnsembleReport ensemble(String members, ServerReport... servers) {
        return new EnsembleReport(List.of(servers), Configuration.parse(members));
    }

    public static ServerReport leading(long sid, long zxid) {
        return server(sid, PeerState.LEADING, true, zxid);
    }

    public static ServerReport following(long sid, long zxid) {
        return server(sid, PeerState.FOLLOWING, true, zxid);
    }

    public static ServerReport observing(long sid, long zxid) {
        return server(sid, PeerState.OBSERVING, true, zxid);
    }

    public static ServerReport synchronizing(long sid) {
        return server(sid, PeerState.FOLLOWING, false, 0);
    }

    public static ServerReport down(long sid) {
        return ServerReport.unreachable(address(sid), sid, QueryFailure.of(new ConnectException("Connection refused")));
    }

    public static ServerReport unreadable(long sid) {
        return ServerReport.unreachable(
                address(sid), sid, QueryFailure.of(new SocketTimeoutException("Read timed out")));
    }

    /** In epoch 5, with a disk that takes a millisecond. */
    static ServerReport server(long sid, PeerState role, boolean isServing, long zxid) {
        return server(sid, role, isServing, zxid, 0, true);
    }

    /** The same, leading more or less gladly. */
    public static ServerReport server(
            long sid, PeerState role, boolean isServing, long zxid, int priority, boolean stands) {
        PeerAnswer standing = new PeerAnswer(
                new ServerId(sid),
                MATRIARCH_VERSION,
                1000,
                role,
                "broadcast",
                isServing,
                new ServerId(3),
                7,
                5,
                5,
                new Zxid(zxid),
                new Zxid(zxid),
                4,
                9,
                0,
                0,
                100,
                1000,
                8000,
                10_000,
                800,
                priority,
                stands,
                THREE);
        return new ServerReport(
                address(sid),
                sid,
                null,
                MATRIARCH_VERSION,
                role,
                isServing,
                5,
                new Zxid(zxid),
                4,
                new ServerReport.FsyncLatency(1000, 8000),
                standing,
                0,
                100);
    }

    public static ServerReport apache(long sid, PeerState role, String version, long zxid) {
        return new ServerReport(address(sid), sid, null, version, role, true, 5, new Zxid(zxid), 1, null, null, 0, 0);
    }

    public static ServerReport standalone() {
        return new ServerReport(
                address(1), null, null, MATRIARCH_VERSION, null, true, 0, new Zxid(7), 1, null, null, 0, 0);
    }

    public static ServerReport ahead(ServerReport server, long aheadMicros) {
        return new ServerReport(
                server.address(),
                server.sid(),
                null,
                server.version(),
                server.role(),
                server.isServing(),
                server.epoch(),
                server.zxid(),
                server.clients(),
                server.fsync(),
                server.standing(),
                aheadMicros,
                100);
    }

    public static ServerReport inEpoch(ServerReport server, long epoch) {
        return new ServerReport(
                server.address(),
                server.sid(),
                null,
                server.version(),
                server.role(),
                server.isServing(),
                epoch,
                server.zxid(),
                server.clients(),
                server.fsync(),
                server.standing(),
                0,
                100);
    }

    public static ServerReport slow(ServerReport server) {
        return new ServerReport(
                server.address(),
                server.sid(),
                null,
                server.version(),
                server.role(),
                server.isServing(),
                server.epoch(),
                server.zxid(),
                server.clients(),
                new ServerReport.FsyncLatency(60_000, 2_500_000),
                server.standing(),
                0,
                100);
    }

    public static ServerReport overloaded(ServerReport server, List<OverloadCount> overload) {
        return new ServerReport(
                server.address(),
                server.sid(),
                null,
                server.version(),
                server.role(),
                server.isServing(),
                server.epoch(),
                server.zxid(),
                server.clients(),
                server.fsync(),
                server.standing(),
                0,
                100,
                List.of(),
                null,
                null,
                overload,
                List.of(),
                List.of(),
                null,
                OwnView.UNKNOWN);
    }

    private static Address address(long sid) {
        return new Address("zk" + sid, 2181);
    }

    /** Returns {@code server} with these settings, and these fingerprints of its session secrets. */
    public static ServerReport protecting(ServerReport server, boolean isolates, String... secrets) {
        return new ServerReport(
                server.address(),
                server.sid(),
                null,
                server.version(),
                server.role(),
                server.isServing(),
                server.epoch(),
                server.zxid(),
                server.clients(),
                server.fsync(),
                server.standing(),
                0,
                100,
                List.of(),
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                new ServerReport.Protection(isolates, List.of(secrets)),
                OwnView.UNKNOWN);
    }
}
