package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.matriarch.junit.VerifyTier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Tests the default log level of ZooKeeper's client. */
@VerifyTier
class ClientLoggingTest extends ApplicationFixture {
    private static Logger logger(String name) {
        return (Logger) LoggerFactory.getLogger(name);
    }

    @ParameterizedTest
    @CsvSource({
        "ROOT, WARN, ERROR",
        "ROOT, OFF, OFF",
        "org.apache, WARN, WARN",
        "org.apache.zookeeper, INFO, INFO",
        "org.apache.zookeeper.ClientCnxn, WARN, WARN"
    })
    void client_isQuiet_unlessTheApplicationSetsALevel(String name, String level, String expected) {
        logger("org.apache.zookeeper").setLevel(null);
        closeLater((AutoCloseable) () -> logger(name).setLevel(name.equals("ROOT") ? Level.OFF : null));
        run(application()
                .properties("logging.level.root=warn")
                .initializers(context -> logger(name).setLevel(Level.valueOf(level))));
        assertThat(logger("org.apache.zookeeper.ClientCnxn").getEffectiveLevel())
                .hasToString(expected);
    }
}
