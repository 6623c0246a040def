package io.matriarch.compat.advisories;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.compat.Servers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows that each check detects its fault, and accepts ZooKeeper's fix. Runs only under the Maven profile {@code matrix}. */
@Timeout(180)
class AdvisoryMatrix {
    private static final String FIXED_RELEASE = "3.9.7";

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final TestedProduct FIXED = TestedProduct.zooKeeper(SERVERS, "fixed", library(FIXED_RELEASE));

    /** Only the reference release has the libraries of the admin port. It has both fixes for that port. */
    private static final TestedProduct FIXED_WITH_ADMIN_PORT =
            TestedProduct.zooKeeper(SERVERS, "fixed", Path.of("target", "apache-admin"));

    private static Path library(String release) {
        return Path.of("target", "apache", release);
    }

    @ParameterizedTest(name = "{0} fails on {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            CVE_2026_115448 | 3.9.5 | StackOverflowError
            CVE_2026_100302 | 3.9.5 | OutOfMemoryError
            CVE_2026_100300 | 3.9.5 | NumberFormatException
            CVE_2026_100252 | 3.9.5 | who asked to act as bob
            CVE_2026_100235 | 3.9.5 | writes that follow a setACL
            CVE_2026_84501  | 3.9.5 | an ensemble name with line breaks
            CVE_2026_84439  | 3.9.5 | the audit fields
            CVE_2026_79993  | 3.9.5 | after a client's deleteContainer
            CVE_2026_59969  | 3.9.5 | formed a quorum
            CVE_2026_59739  | 3.9.5 | /restored-secret
            CVE_2026_24281  | 3.8.4 | formed a quorum
            CVE_2024_23944  | 3.7.2 | /watched/secret
            CVE_2023_44981  | 3.6.4 | formed a quorum
            """)
    void checkFailsOnAnAffectedRelease(Advisory advisory, String release, String reason) {
        assertFails(advisory, TestedProduct.zooKeeper(SERVERS, advisory + "-" + release, library(release)), reason);
    }

    /** The matrix has no affected release for these advisories. */
    @ParameterizedTest(name = "{0} fails with {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            CVE_2025_58457 | skipACL=yes                                    | without the permission
            CVE_2024_51504 | IPAuthenticationProvider.usexforwardedfor=true | a forwarded address
            CVE_2019_0201  | skipACL=yes                                    | as a reader sees it
            CVE_2018_8012  | quorum.auth.serverRequireSasl=false quorum.auth.learnerRequireSasl=false | formed a quorum
            CVE_2017_5637  | 4lw.commands.whitelist=*                       | the response to wchp
            """)
    void checkFailsWithoutTheProtection(Advisory advisory, String settings, String reason) {
        assertFails(
                advisory,
                TestedProduct.matriarch(SERVERS, advisory + "-off", List.of(settings.split(" ", -1))),
                reason);
    }

    @ParameterizedTest(name = "{0} holds on a fixed release")
    @EnumSource
    void checkPassesOnAFixedRelease(Advisory advisory) throws Exception {
        boolean needsAdminPort = advisory == Advisory.CVE_2025_58457 || advisory == Advisory.CVE_2024_51504;
        advisory.check(needsAdminPort ? FIXED_WITH_ADMIN_PORT : FIXED);
    }

    private static void assertFails(Advisory advisory, TestedProduct product, String reason) {
        try (product) {
            assertThatThrownBy(() -> advisory.check(product))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining(reason);
        }
    }
}
