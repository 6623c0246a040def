package io.matriarch.jmh;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures encoding and decoding of a 1 KiB write. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class CodecBenchmark {
    private static final String PATH = "/services/billing/members/instance-0000000042";

    private final Bytes data = Bytes.wrap(new byte[1024]);
    private final Bytes frame =
            new ClientRequest(1, OpCode.SET_DATA, new Request.SetData(PATH, data, -1).encode()).encode();
    private final Txn txn =
            new Txn(new TxnHeader(1, 1, new Zxid(1), 1, OpCode.SET_DATA), new SetDataTxn(PATH, data, 1), null);
    private final Bytes txnBytes = txn.encode();

    /** Decodes a client request, as a server does. */
    @Benchmark
    public Request decodeRequest() {
        ClientRequest request = ClientRequest.decode(frame);
        return Request.decode(request.opcode(), request.body());
    }

    /** Encodes a transaction, as the leader does for its log and its followers. */
    @Benchmark
    public Bytes encodeTxn() {
        return txn.encode();
    }

    /** Decodes a transaction, as a follower does. */
    @Benchmark
    public Txn decodeTxn() {
        return Txn.decode(txnBytes);
    }
}
