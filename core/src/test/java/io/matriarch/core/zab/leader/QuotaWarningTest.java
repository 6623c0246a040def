package io.matriarch.core.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The warning that a leader traces for a write above a soft quota. */
class QuotaWarningTest {
    @Test
    void theWarningNamesTheQuotaAndItsUnit() {
        PeerFixture leader = PeerFixture.standalone(new MemoryDisk());
        leader.client()
                .connects(1000)
                .asks(1, create("/app", ""))
                .asks(2, create("/zookeeper/quota/app", ""))
                .asks(3, create("/zookeeper/quota/app/zookeeper_limits", "count=1,bytes=-1"))
                .asks(4, create("/zookeeper/quota/app/zookeeper_stats", "count=0,bytes=0"))
                .asks(5, create("/app/a", ""));
        assertThat(leader.traced(TraceEvent.QuotaExceeded.class))
                .containsExactly(new TraceEvent.QuotaExceeded("/app", "znodes", false, 2, 1));
    }

    @Test
    void aDeletedQuotaIsForgotten() {
        PeerFixture leader = PeerFixture.standalone(new MemoryDisk());
        var client = leader.client().connects(1000);
        int xid = 0;
        for (String path : List.of("/a", "/b", "/a")) {
            String quota = "/zookeeper/quota" + path;
            for (Request request : List.of(
                    create(path, ""),
                    create(quota, ""),
                    create(quota + "/zookeeper_limits", "count=1,bytes=-1"),
                    create(quota + "/zookeeper_stats", "count=0,bytes=0"),
                    create(path + "/x", ""))) {
                client.asks(++xid, request);
            }
            for (String gone :
                    List.of(quota + "/zookeeper_limits", quota + "/zookeeper_stats", quota, path + "/x", path)) {
                client.asks(++xid, new Request.Delete(gone, -1));
            }
        }
        assertThat(leader.traced(TraceEvent.QuotaExceeded.class))
                .extracting(TraceEvent.QuotaExceeded::path)
                .containsExactly("/a", "/b", "/a");
    }

    private static Request create(String path, String data) {
        return new Request.Create(OpCode.CREATE, path, Bytes.utf8(data), Acl.OPEN, 0, Request.Create.NO_TTL);
    }
}
