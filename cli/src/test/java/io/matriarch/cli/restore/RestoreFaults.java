package io.matriarch.cli.restore;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.proxy.ClientProxy.Cut;
import io.matriarch.harness.proxy.StreamInterceptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.apache.zookeeper.ZooDefs.OpCode;

/** Configures proxies that let a test act at a chosen step of a restore, and lose the server's response. */
final class RestoreFaults {
    private static final Set<Integer> WRITES = Set.of(
            OpCode.multi,
            OpCode.create,
            OpCode.createTTL,
            OpCode.createContainer,
            OpCode.setData,
            OpCode.setACL,
            OpCode.delete);

    private RestoreFaults() {}

    @FunctionalInterface
    interface Hook {
        /** Runs before write number {@code index} is forwarded. Returns whether its reply is lost. */
        boolean before(int index) throws Exception;
    }

    static ClientProxy onWrite(int clientPort, Hook hook) {
        AtomicInteger writes = new AtomicInteger();
        return new ClientProxy(clientPort, request -> {
            try {
                boolean isLost = WRITES.contains(request.operation()) && hook.before(writes.getAndIncrement());
                return isLost ? Cut.REPLY : Cut.NONE;
            } catch (Exception e) {
                throw new IllegalStateException("the hook failed", e);
            }
        });
    }

    /** Closes the connection instead of forwarding a response that {@code isLost} accepts. */
    static ClientProxy onAdminResponse(int adminPort, Predicate<String> isLost) {
        return ClientProxy.raw(adminPort, () -> new StreamInterceptor() {
            @Override
            public void copyToClient(InputStream server, OutputStream client) throws IOException {
                byte[] chunk = new byte[1 << 16];
                int count = server.read(chunk);
                while (count >= 0 && !isLost.test(new String(chunk, 0, count, ISO_8859_1))) {
                    client.write(chunk, 0, count);
                    count = server.read(chunk);
                }
            }
        });
    }
}
