package io.matriarch.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Host name matching, with the results of ZooKeeper 3.9.5's ZKHostnameVerifier. */
class HostnameMatchingTest {
    private static final int DNS = 2;
    private static final int ADDRESS = 7;
    private static final int EMAIL = 1;

    @ParameterizedTest
    @CsvSource({
        "zk1.zk.test,    ZK1.zk.test,     true",
        "*.zk.test,      zk1.zk.test,     true",
        "*.zk.test,      a.zk1.zk.test,   false",
        "*.zk.test,      zk.test,         false",
        "zk*.zk.test,    zk1.zk.test,     true",
        "zk*.zk.test,    zk.zk.test,      true",
        "zk*.zk.test,    kafka1.zk.test,  false",
        "zk*.zk.test,    zk1.a.zk.test,   false",
        "*-a.zk.test,    zk1-a.zk.test,   true",
        "zk.*.test,      zk.east.test,    true",
        "*.zk-headless,  zk-0.zk-headless, true",
        "*,              zk1,             true",
        "*,              zk1.test,        false",
        "*.*.test,       a.b.test,        false",
        "zk*zk,          zk,              false",
        "10.0.0.*,       10.0.0.1,        false",
        "10.0.0.1,       10.0.0.1,        false",
    })
    void dnsName(String name, String host, boolean matches) {
        assertThat(names("CN=" + host, List.of(DNS, name)).include(host)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1,          10.0.0.1,  true",
        "10.0.0.1,          10.0.0.2,  false",
        "10.0.0.1,          zk1,       false",
        "0:0:0:0:0:0:0:1,   ::1,       true",
    })
    void ipAddress(String address, String host, boolean matches) {
        assertThat(names("CN=zk1", List.of(ADDRESS, address)).include(host)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CN=zk1,O=Example      | zk1      | true",
                "OU=Ops+CN=zk1+C=US    | zk1      | true",
                "CN=zk*                | zk1      | true",
                "CN=10.0.0.1           | 10.0.0.1 | true",
                "CN=10.0.0.*           | 10.0.0.1 | true",
                "CN=zk1,CN=Computers   | zk1      | true",
                "O=zk1                 | zk1      | false",
            })
    void commonName_countsWithoutDnsNamesAndAddresses(String subject, String host, boolean matches) {
        assertThat(names(subject, List.of(EMAIL, "ops@zk.test")).include(host)).isEqualTo(matches);
    }

    private static CertificateNames names(String subject, List<?> alternative) {
        return CertificateNames.of(new X500Principal(subject), List.of(alternative));
    }
}
