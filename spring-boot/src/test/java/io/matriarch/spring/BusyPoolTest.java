package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.Leadership;
import io.matriarch.harness.database.DatabaseKind;
import io.matriarch.harness.database.DatabaseServer;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.jdbc.datasource.AbstractDataSource;

/** Tests {@code step-down-when=database-unreachable} while all connections of the pool are in use. */
@VerifyTier
class BusyPoolTest extends ApplicationFixture {
    /** A pool that the starter does not know. */
    private static final class OtherPool extends AbstractDataSource {
        private final DataSource pool;

        OtherPool(DataSource pool) {
            this.pool = pool;
        }

        @Override
        public Connection getConnection() throws SQLException {
            return pool.getConnection();
        }

        @Override
        public Connection getConnection(String user, String password) throws SQLException {
            return pool.getConnection(user, password);
        }
    }

    /** Counts the attempts that time out, one for each second of the watch. */
    private static final class CountingPool extends HikariDataSource {
        final AtomicInteger timeouts = new AtomicInteger();

        @Override
        public Connection getConnection() throws SQLException {
            try {
                return super.getConnection();
            } catch (SQLException e) {
                timeouts.incrementAndGet();
                throw e;
            }
        }
    }

    private CountingPool exhaustedPool(String url) throws SQLException {
        CountingPool pool = closeLater(new CountingPool());
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(1);
        closeLater(pool.getConnection());
        pool.setConnectionTimeout(250);
        return pool;
    }

    private SpringApplicationBuilder watching(DataSource source, String name) {
        return application()
                .initializers(context -> context.getBeanFactory().registerSingleton("dataSource", source))
                .properties(
                        "matriarch.candidate.path=" + path + name,
                        "matriarch.candidate.fence-transactions=false",
                        "matriarch.candidate.step-down-when=database-unreachable");
    }

    private Leadership lead(SpringApplicationBuilder application) throws InterruptedException {
        return awaitLeadership(run(application).getBean(Candidacy.class));
    }

    private static void assertNoOutage(CountingPool pool, List<Leadership> leaderships) {
        int before = pool.timeouts.get();
        eventually(() -> assertThat(pool.timeouts).hasValueGreaterThan(before + 7));
        assertThat(leaderships).allMatch(Leadership::isCurrent);
    }

    @ParameterizedTest
    @EnumSource
    void busyPool_endsALeadershipOnlyIfTheDatabaseIsUnreachable(DatabaseKind kind) throws Exception {
        assumeTrue(kind.isInstalled(), kind::requirement);
        DatabaseServer database = closeLater(new DatabaseServer(kind));
        ClientProxy link = ClientProxy.raw(database.port());
        String name = database.createDatabase();
        String url = database.url(name, DatabaseServer.USER, link.port());
        CountingPool pool = exhaustedPool(url);
        List<Leadership> leaderships = List.of(
                lead(watching(pool, "-hikari")),
                lead(watching(new OtherPool(exhaustedPool(url)), "-other").properties("spring.datasource.url=" + url)));
        closeLater(link); // before the pools, whose connections hang in it

        assertNoOutage(pool, leaderships);
        useAllConnections(database.url(name));
        assertNoOutage(pool, leaderships);

        link.dropTraffic();
        eventually(() -> assertThat(leaderships).noneMatch(Leadership::isCurrent));
    }

    /** Connects until the server refuses several times in a row, so that no slot of a check in flight stays free. */
    private void useAllConnections(String url) {
        for (int refusals = 0; refusals < 10; ) {
            try {
                closeLater(DriverManager.getConnection(url));
                refusals = 0;
            } catch (SQLException e) {
                refusals++;
            }
        }
    }

    @Test
    void unknownPoolWithoutAUrl_failsStartup() {
        assertThat(startupFailure(watching(new OtherPool(closeLater(new HikariDataSource())), "")))
                .contains("OtherPool", "spring.datasource.url");
    }
}
