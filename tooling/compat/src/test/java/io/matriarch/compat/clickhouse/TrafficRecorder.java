package io.matriarch.compat.clickhouse;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.Request;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** Counts the requests that pass through proxies, by opcode. A part of a multi is counted as {@code 14/502}. */
final class TrafficRecorder implements ClientProxy.Interceptor {
    private static final int HEADER_BYTES = 8;

    final Map<String, Integer> counts = new ConcurrentSkipListMap<>();

    /** The requests that cannot be decoded, or that have another length when they are encoded again. */
    final Set<String> mismatches = ConcurrentHashMap.newKeySet();

    @Override
    public boolean admits(long sessionId) {
        count(sessionId == 0 ? "new session" : "resumed session");
        return true;
    }

    @Override
    public ClientProxy.Cut on(ClientProxy.Request sent) {
        Bytes body = Bytes.wrap(sent.text().substring(HEADER_BYTES).getBytes(StandardCharsets.ISO_8859_1));
        int opcode = sent.operation();
        try {
            Request request = KeeperRequest.decode(opcode, body);
            if (request.encode().length() != body.length()) {
                mismatches.add(opcode + ": " + sent.text());
            }
            count(describe(request));
            if (request instanceof Request.Multi multi) {
                multi.ops().forEach(part -> count(opcode + "/" + describe(part)));
            } else if (request instanceof Request.MultiRead multi) {
                multi.ops().forEach(part -> count(opcode + "/" + describe(part)));
            }
        } catch (RuntimeException e) {
            mismatches.add(opcode + ": " + e);
        }
        return ClientProxy.Cut.NONE;
    }

    private static String describe(Request request) {
        return request instanceof Request.GetData get && get.path().startsWith("/keeper/")
                ? request.opcode() + " " + get.path()
                : Integer.toString(request.opcode());
    }

    private void count(String key) {
        counts.merge(key, 1, Integer::sum);
    }
}
