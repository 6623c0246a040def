package io.matriarch.core.zab;

import io.matriarch.core.database.Database;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.ReconfigRules;
import io.matriarch.core.request.ClientServiceConfig;
import io.matriarch.core.request.service.ClientService;
import io.matriarch.core.zab.log.Configurations;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.ResignationDelay;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import java.util.Random;

/** What roles work with, for tests of a part: a server alone, in epoch 5 with nothing logged. */
public final class ZabFixture {
    private ZabFixture() {}

    public static ZabContext zab(EffectSink out, Now now) {
        ServerId self = new ServerId(1);
        Recovered recovered = new MemoryDisk().epochs(5, 5).recovered();
        DurabilityGate gate = new DurabilityGate(out);
        Database database = new Database(recovered.tree());
        ClientService clientService = new ClientService(ClientServiceConfig.of(self, 100, 200, 2000), database, out);
        Configurations configurations =
                new Configurations(Membership.of(self, Configuration.standalone(self)), ReconfigRules.DISABLED, gate);
        return ZabContext.of(
                self,
                Standing.DEFAULT,
                new ResignationDelay(false),
                false,
                configurations,
                Limits.ofTicks(100, 10, 4),
                ObserverConfig.DEFAULT,
                out,
                gate,
                new Epochs(gate, 5, 5),
                new History(gate, database, configurations, recovered, ReplicationConfig.DEFAULT),
                clientService,
                new Random(1),
                now);
    }
}
