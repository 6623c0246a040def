package io.matriarch.compat.advisories;

import io.matriarch.compat.Servers;
import io.matriarch.junit.VerifyTier;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Matriarch has the protective property of each advisory. */
@Timeout(120)
@VerifyTier
class AdvisoryTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final TestedProduct MATRIARCH = TestedProduct.matriarch(SERVERS, "matriarch", List.of());

    @ParameterizedTest(name = "{0}")
    @EnumSource
    void propertyHolds(Advisory advisory) throws Exception {
        advisory.check(MATRIARCH);
    }
}
