package io.matriarch.core.request;

import io.matriarch.core.database.Database;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.service.ClientService;
import io.matriarch.core.request.write.TxnPreparation;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.Txn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * One server with the least possible leader: what is passed on gets a transaction at once and takes effect when {@link
 * #settle} says so, in order.
 */
public final class Server implements Upstream {
    static final int TICK_MILLIS = 2000;
    public static final ClientServiceConfig CONFIG = ClientServiceConfig.of(new ServerId(1), TICK_MILLIS, 4000, 40_000);

    public final List<Effect> effects = new ArrayList<>();
    public final Database database;
    public final ClientService clientService;
    public DataTree tree = new DataTree();
    public TxnPreparation preparation = new TxnPreparation(tree, true);

    /** Sessions that another server owns. */
    public final Set<Long> moved = new HashSet<>();

    /** Whether requests from before a suspension may still be in flight. */
    public boolean mayYetPropose = true;

    /** Responds to a sync like a leader that has nothing to commit. */
    public boolean syncsWithinCall;

    /** Whether the leader runs Matriarch. */
    public boolean revalidatesBehindWrites;

    /** Whether {@link #settle} also takes the turns that sliced work needs. */
    public boolean settlesDeferredWork = true;

    /** Whether {@link #settle} also reports all output as read. */
    public boolean hasFastReaders;

    private final ArrayDeque<Runnable> outcomes = new ArrayDeque<>();
    private long millis = 1_000_000;
    private long zxid = 0x100000000L;
    private long links;

    public Server() {
        this(CONFIG);
    }

    public Server(ClientServiceConfig config) {
        this(config, MemoryBudget.UNLIMITED);
    }

    public Server(ClientServiceConfig config, MemoryBudget budget) {
        database = new Database(tree, budget);
        clientService = new ClientService(config, database, this::emit);
    }

    private void emit(Effect effect) {
        effects.add(effect);
        if (hasFastReaders && effect instanceof Effect.AwaitWritable await) {
            outcomes.addFirst(() -> clientService.linkWritable(now(), await.link()));
        }
    }

    @Override
    public boolean revalidatesBehindWrites() {
        return revalidatesBehindWrites;
    }

    @Override
    public boolean acceptsKeeperWrites() {
        return true;
    }

    @Override
    public boolean mayYetPropose(Upstream before) {
        return mayYetPropose;
    }

    /** A server that serves. */
    public static Server serving() {
        Server server = new Server();
        server.clientService.serve(server.now(), server);
        return server;
    }

    public Now now() {
        return new Now(millis * 1_000_000, millis);
    }

    public void pass(long moreMillis) {
        millis += moreMillis;
        clientService.tick(now());
    }

    LinkId nextLink() {
        return new LinkId(++links);
    }

    public TestClient client() {
        return new TestClient(this, "10.0.0.1");
    }

    /** A client with a new session. */
    public TestClient connected() {
        TestClient client = client();
        client.connect(10_000);
        settle();
        client.connected();
        return client;
    }

    /** Lets everything take effect that was passed on. */
    public void settle() {
        while (!outcomes.isEmpty() || (settlesDeferredWork && clientService.deadlineNanos() <= now().nanos())) {
            if (outcomes.isEmpty()) {
                pass(0);
            } else {
                outcomes.poll().run();
            }
        }
    }

    /** Lets the oldest thing take effect. */
    public void settleOne() {
        outcomes.poll().run();
    }

    public int outcomesToCome() {
        return outcomes.size();
    }

    public void loseOutcome() {
        outcomes.remove();
    }

    public void loseOutcomes() {
        outcomes.clear();
    }

    public void apply(Txn txn) {
        database.apply(now(), txn);
        preparation.applied(txn.header().zxid());
    }

    /** A write that comes from elsewhere. */
    public void commit(WriteRequest request) {
        apply(preparation.prepare(request, nextZxid(), millis));
    }

    public void expire(long sessionId) {
        commit(new WriteRequest(sessionId, 0, OpCode.CLOSE_SESSION, Bytes.EMPTY, List.of()));
    }

    private Zxid nextZxid() {
        return new Zxid(++zxid);
    }

    @Override
    public void submit(WriteRequest request) {
        Txn txn = moved.contains(request.sessionId())
                ? preparation.refuse(request, nextZxid(), millis, ErrorCode.SESSION_MOVED)
                : preparation.prepare(request, nextZxid(), millis);
        // As it would travel.
        Txn travelled = Txn.decode(txn.encode());
        outcomes.add(() -> apply(travelled));
    }

    @Override
    public void sync(long sessionId, int cxid, Bytes body) {
        if (syncsWithinCall) {
            clientService.synced(now());
        } else {
            outcomes.add(() -> clientService.synced(now()));
        }
    }

    @Override
    public void revalidate(long sessionId, int timeoutMillis) {
        boolean isValid = tree.hasSession(sessionId);
        outcomes.add(() -> clientService.revalidated(now(), sessionId, isValid));
    }
}
