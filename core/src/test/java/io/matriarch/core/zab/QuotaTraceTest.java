package io.matriarch.core.zab;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import org.junit.jupiter.api.Test;

/** A leader traces the writes that exceed a quota, because the server's metrics count them. */
class QuotaTraceTest {
    @Test
    void aRejectedWriteIsTracedWithThePathOfItsQuota() {
        PeerFixture leader = PeerFixture.standalone(new MemoryDisk()).with(ZnodeConfig.DEFAULT.withQuotas(true));
        ScriptedClient client = leader.client().connects(1000);
        client.asks(1, ScriptedClient.create("/app", 0));
        client.asks(2, ScriptedClient.create("/zookeeper/quota/app", 0));
        client.asks(3, create("/zookeeper/quota/app/zookeeper_limits", "countHardLimit=1,count=-1,bytes=-1"));
        client.asks(4, create("/zookeeper/quota/app/zookeeper_stats", "count=0,bytes=0"));
        leader.forget();

        client.asks(5, ScriptedClient.create("/app/a", 0));

        assertThat(client.answers()).containsExactly("5 " + ErrorCode.QUOTA_EXCEEDED);
        assertThat(leader.traced(TraceEvent.QuotaRejected.class)).containsExactly(new TraceEvent.QuotaRejected("/app"));
    }

    private static Request create(String path, String data) {
        return new Request.Create(OpCode.CREATE, path, Bytes.utf8(data), Acl.OPEN, 0, Request.Create.NO_TTL);
    }
}
