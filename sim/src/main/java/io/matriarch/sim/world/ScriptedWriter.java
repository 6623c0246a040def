package io.matriarch.sim.world;

import io.matriarch.sim.net.Stream;
import io.matriarch.sim.net.StreamEnd;
import io.matriarch.sim.net.VirtualNetwork;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A client of a scenario: one session at one server, creating one znode after the other. */
final class ScriptedWriter implements VirtualNetwork.Dialler, StreamEnd {
    /** Scripted clients use network nodes above those of servers and of other clients. */
    static final int FIRST_NODE = 2_000;

    private static final int TIMEOUT_MILLIS = 60_000;

    private final int client;
    private final int writes;
    private final int flags;
    private @Nullable Stream stream;
    private boolean isEstablished;
    private boolean isOver;
    private int sent;
    private int acknowledged;

    ScriptedWriter(int client, int writes) {
        this(client, writes, 0);
    }

    /** Creates znodes with the given create flags. */
    ScriptedWriter(int client, int writes, int flags) {
        this.client = client;
        this.writes = writes;
        this.flags = flags;
    }

    int acknowledged() {
        return acknowledged;
    }

    /** The znodes whose creation was acknowledged. */
    List<String> paths() {
        return IntStream.rangeClosed(1, acknowledged).mapToObj(this::pathOf).toList();
    }

    private String pathOf(int number) {
        return "/c" + client + "-" + number;
    }

    /** All acknowledged, or the connection is gone. */
    boolean isOver() {
        return isOver || acknowledged == writes;
    }

    @Override
    public StreamEnd connected(Stream up) {
        stream = up;
        Bytes password = Bytes.wrap(new byte[ConnectResponse.PASSWORD_BYTES]);
        up.send(0, new ConnectRequest(0, 0, TIMEOUT_MILLIS, 0, password, true, false).encode());
        return this;
    }

    @Override
    public void failed(String reason) {
        isOver = true;
    }

    @Override
    public void closed(String reason) {
        isOver = true;
    }

    @Override
    public void received(Object message) {
        if (!isEstablished) {
            isEstablished = true;
        } else if (Reply.decode(OpCode.CREATE, (Bytes) message).err() == 0) {
            acknowledged++;
        }
        if (sent < writes) {
            sent++;
            Request create = new Request.Create(
                    OpCode.CREATE, pathOf(sent), Bytes.EMPTY, Acl.OPEN, flags, Request.Create.NO_TTL);
            Objects.requireNonNull(stream).send(0, new ClientRequest(sent, create.opcode(), create.encode()).encode());
        }
    }
}
