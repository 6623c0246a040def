package io.matriarch.admin.load;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.server.internal.load.LoadReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Measures the load of several servers at the same time, with the four-letter word {@code busy}. */
public final class LoadQuery {
    /** A server responds after it has measured for this long. */
    private static final int MEASUREMENT_MILLIS = 1000;

    private final JsonMapper mapper = JsonMapper.builderWithJackson2Defaults()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();
    private final Network network;

    public LoadQuery(Network network) {
        this.network = new Network(
                network.bindAddress(), network.timeoutMillis() + MEASUREMENT_MILLIS, network.access(), network.local());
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
                reports.add(mapper.readValue(response, LoadReport.class));
                if (mapper.readTree(response).path("restricted").asBoolean(false)) {
                    onRestricted.run();
                }
            } catch (JacksonException e) {
                throw new IOException("the response to 'busy' is not a complete load report", e);
            }
        }
        return reports;
    }
}
