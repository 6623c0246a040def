package io.matriarch.bench.scaling;

import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerStatus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A reading of the clock and of a standalone server's counters, or the difference of two readings. */
record Cost(long nanos, long requests, long transactions) {
    private static final Pattern RECEIVED = Pattern.compile("Received: (\\d+)");

    /** Starts a measurement. The clock is read last, so that the time excludes the query. */
    static Cost start(InetSocketAddress server) throws IOException {
        String srvr = FourLetterWord.send(server, "srvr", Duration.ofSeconds(30));
        Matcher received = RECEIVED.matcher(srvr);
        if (!received.find()) {
            throw new IOException("the server is not serving: " + srvr);
        }
        long zxid = ServerStatus.parse(srvr).orElseThrow().zxid();
        // The upper half of a zxid is the epoch, which changes with the first transaction.
        return new Cost(System.nanoTime(), Long.parseLong(received.group(1)), zxid & 0xffffffffL);
    }

    /** Returns the cost since this reading. Matriarch does not count {@code srvr} as a request. */
    Cost untilNow(InetSocketAddress server) throws IOException {
        long elapsedNanos = System.nanoTime() - nanos;
        Cost now = start(server);
        return new Cost(elapsedNanos, now.requests - requests, now.transactions - transactions);
    }
}
