package io.matriarch.compat.candidates;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.proxy.ClientProxy.Cut;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every recipe on our server and on Apache's, once for each request of its protocol: there the connection is cut, before the server has
 * seen the request or once it has carried it out.
 */
@Timeout(300)
class CutStepsMatrix {
    /** Some recipes ask again and again; none begins anything new after so many requests. */
    private static final int MOST_STEPS = 24;

    /** Each mostly waits for its client to connect again. */
    private static final int AT_ONCE = 12;

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final Map<Flavor, EnsembleProcess> ENSEMBLES = new EnumMap<>(Flavor.class);
    private static final ExecutorService THREADS = Executors.newFixedThreadPool(AT_ONCE);

    @BeforeAll
    static void start() {
        for (Flavor flavor : Flavor.values()) {
            ENSEMBLES.put(flavor, SERVERS.start(flavor.name(), List.of(flavor)));
        }
    }

    @AfterAll
    static void stop() {
        THREADS.shutdownNow();
    }

    static Stream<Arguments> recipes() {
        return Stream.of(Recipe.values())
                .flatMap(recipe -> Stream.of(Flavor.values()).map(flavor -> Arguments.of(recipe, flavor)));
    }

    @ParameterizedTest
    @MethodSource("recipes")
    void recipeHolds_whereverItsConnectionIsCut(Recipe recipe, Flavor flavor) {
        int port = ENSEMBLES.get(flavor).server(1).clientAddress().getPort();
        List<CompletableFuture<Boolean>> uses = new ArrayList<>();
        for (int step = 1; step <= MOST_STEPS; step++) {
            for (Cut cut : List.of(Cut.REQUEST, Cut.REPLY)) {
                int at = step;
                uses.add(CompletableFuture.supplyAsync(() -> isCut(recipe, port, cut, at), THREADS));
            }
        }
        long cuts = uses.stream().filter(CompletableFuture::join).count();
        assertThat(cuts).as("connections that were cut").isGreaterThanOrEqualTo(8);
    }

    /** Says whether the recipe took so many steps. */
    private static boolean isCut(Recipe recipe, int port, Cut cut, int step) {
        String path = "/steps/" + recipe + "-" + cut + "-" + step;
        CutAtStep interceptor = new CutAtStep(cut, step);
        try (ClientProxy proxy = new ClientProxy(port, interceptor);
                ElectionSession mine =
                        ElectionSession.builder(proxy.connectString()).start();
                ElectionSession other =
                        ElectionSession.builder("127.0.0.1:" + port).start()) {
            recipe.use(mine, other, path);
            return interceptor.hasCut();
        } catch (Exception | AssertionError e) {
            throw new AssertionError(recipe + ", cut " + cut + " request " + step + ": " + e.getMessage(), e);
        }
    }
}
