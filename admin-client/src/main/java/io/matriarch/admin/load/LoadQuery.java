package io.matriarch.admin.load;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.server.internal.load.LoadReport;
import io.matriarch.server.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

/** Measures the load of several servers at the same time, with the four-letter word {@code busy}. */
public final class LoadQuery {
    /** A server responds after it has measured for this long. */
    private static final int MEASUREMENT_MILLIS = 1000;

    private final ObjectReader reader = Json.MAPPER
            .readerFor(LoadReport.class)
            .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
    private final Network network;

    public LoadQuery(Network network) {
        this.network = new Network(
                network.bindAddress(), network.timeoutMillis() + MEASUREMENT_MILLIS, network.access(), network.local());
    }

    /** Measures all servers of an ensemble. Those that did not respond are recorded as failures. */
    public EnsembleLoad measure(EnsembleReport report, int seconds) throws InterruptedException {
        List<ServerReport> servers = report.servers();
        EnsembleLoad load = measure(
                servers.stream()
                        .filter(server -> server.failure() == null)
                        .map(ServerReport::address)
                        .toList(),
                seconds);
        for (ServerReport server : servers) {
            String failure = server.failure();
            if (failure != null) {
                load.fail(server.address().toString(), failure);
            }
        }
        report.unasked()
                .forEach(sid -> load.fail("server " + sid, "no client address of it responded; add one to --servers"));
        return load;
    }

    /** Measures for about {@code seconds}. A server that fails is recorded in the result. */
    public EnsembleLoad measure(List<Address> servers, int seconds) throws InterruptedException {
        EnsembleLoad load = new EnsembleLoad();
        Map<Address, FutureTask<List<LoadReport>>> queries = new LinkedHashMap<>();
        for (Address server : servers) {
            FutureTask<List<LoadReport>> query = new FutureTask<>(() -> reports(server, seconds, load::restrict));
            queries.put(server, query);
            Thread thread = new Thread(query, "load-query");
            thread.setDaemon(true);
            thread.start();
        }

        for (Map.Entry<Address, FutureTask<List<LoadReport>>> query : queries.entrySet()) {
            String server = query.getKey().toString();
            try {
                load.add(server, query.getValue().get());
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof IOException failure)) {
                    throw new IllegalStateException("cannot measure the load of " + server, e);
                }
                load.fail(server, String.valueOf(failure.getMessage()));
            }
        }
        return load;
    }

    private List<LoadReport> reports(Address server, int seconds, Runnable onRestricted) throws IOException {
        List<LoadReport> reports = new ArrayList<>();
        while (reports.size() < seconds) {
            String response = FourLetterWord.send(network, server, "busy");
            try {
                reports.add(reader.readValue(response));
                if (Json.MAPPER.readTree(response).path("restricted").asBoolean(false)) {
                    onRestricted.run();
                }
            } catch (JacksonException e) {
                throw new IOException("the response to 'busy' is not a complete load report", e);
            }
        }
        return reports;
    }
}
