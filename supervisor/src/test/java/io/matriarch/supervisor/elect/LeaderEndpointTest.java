package io.matriarch.supervisor.elect;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.http.LocalUsers;
import io.matriarch.junit.VerifyTier;
import io.matriarch.supervisor.LeasePromise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every caller gets the status. Only an allowed one gets what {@code elect} has read with its credentials. */
@Timeout(30)
@VerifyTier
class LeaderEndpointTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reportsTheKnownLeaderOnlyToAllowedCallers(boolean isAllowed) throws Exception {
        try (LeaderEndpoint endpoint = new LeaderEndpoint(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                "/e",
                Optional::empty,
                new LeasePromise(),
                () -> new LeaderEndpoint.KnownLeader(true, null),
                isAllowed ? LocalUsers.EVERYONE : LocalUsers.only(Set.of()))) {
            URI url = URI.create("http://127.0.0.1:" + endpoint.port() + "/leader");
            HttpResponse<String> response = HttpClient.newHttpClient()
                    .send(HttpRequest.newBuilder(url).build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).isEqualTo(503);
            assertThat(response.body()).contains("\"leaderKnown\":" + isAllowed);
        }
    }
}
