package io.matriarch.compat.overload;

import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/** The sessions and threads of one workload in a trial. They share one parent znode and one outcome. */
final class ClientGroup {
    private final Trial trial;
    private final String name;
    private final int placement;
    private final AtomicInteger opened = new AtomicInteger();

    /** {@code placement} is that of the {@link Scenario}. */
    ClientGroup(Trial trial, String name, int placement) {
        this.trial = trial;
        this.name = name;
        this.placement = placement;
    }

    Trial trial() {
        return trial;
    }

    /** Returns the group's znode. The group may create children, but no deeper znodes. */
    String path() {
        return Trial.ROOT + "/" + name;
    }

    InetSocketAddress nextServer() {
        return trial.server(placement == Scenario.SPREAD ? opened.getAndIncrement() : placement);
    }

    PipelineClient open() throws IOException {
        return open(Pace.HEALTHY);
    }

    /** Opens a session that needs no pings. The trial closes it. */
    PipelineClient open(Pace pace) throws IOException {
        return trial.open(nextServer(), pace, SmallHeapServers.MAX_SESSION_MILLIS);
    }

    List<PipelineClient> open(int count, Pace pace) throws IOException {
        List<PipelineClient> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            clients.add(open(pace));
        }
        return clients;
    }

    /** Runs a healthy client in this thread, and records its outcome. */
    void run(Workload.Task task) {
        try {
            task.run();
            trial.report(name, Outcome.SERVED);
        } catch (Exception e) {
            trial.report(name, Outcome.of(e));
        }
    }

    /** Starts a healthy client. The load lasts until it has finished. */
    void start(Workload.Task task) {
        trial.startHealthy(() -> run(task));
    }

    /** Starts a client that runs until the load ends, and that the server may disconnect. */
    void startSlow(Workload.Task task) {
        trial.startBackground(() -> run(() -> {
            try {
                task.run();
            } catch (SocketTimeoutException e) {
                throw e;
            } catch (IOException disconnected) {
                trial.count("slow client disconnected");
            }
        }));
    }

    /** Starts a client that pipelines requests, and reads the responses slowly or never. */
    void startSlowReader(PipelineClient client, Pace pace, int count, IntFunction<Request> requests) {
        startSlow(() -> {
            CompletableFuture<Void> sending = client.startSending(count, requests);
            try {
                client.socket().setSoTimeout(1);
                while (trial.isLoadedAfter(Pace.STEP_MILLIS)) {
                    if (pace == Pace.SLOW) {
                        readStep(client.socket());
                    }
                }
                // A write fails if the server has reset the connection, which a client with unread data cannot see
                // otherwise.
                if (sending.isDone()) {
                    client.socket().getOutputStream().write(0);
                }
            } finally {
                client.disconnect();
                sending.join();
            }
        });
    }

    private static void readStep(Socket socket) throws IOException {
        try {
            if (socket.getInputStream().read(new byte[Pace.STEP_BYTES]) < 0) {
                throw new IOException("the server closed the connection");
            }
        } catch (SocketTimeoutException nothingToRead) {
            // The server may make a slow client wait.
        }
    }
}
