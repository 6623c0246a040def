package io.matriarch.admin.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.Address;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The address at which server 2 would be queried after server 1 has responded. These tests open no connection. */
class MemberLocatorTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            classic            | 203.0.113.1:1:2      | 203.0.113.2:1:2                | 203.0.113.1:7000 | false | 203.0.113.2:7000
            load balancer      | 203.0.113.1:1:2      | 203.0.113.2:1:2                | 203.0.113.9:2181 | false | 203.0.113.2:2181
            container          | 0.0.0.0:1:2          | 203.0.113.2:1:2                | 203.0.113.1:7000 | false | 203.0.113.2:7000
            tunnel             | 203.0.113.1:1:2      | 203.0.113.2:1:2                | 127.0.0.1:7000   | false |
            one host           | 203.0.113.1:1:2      | 203.0.113.1:3:4                | 203.0.113.1:2181 | false |
            wildcard host      | 203.0.113.1:1:2      | 0.0.0.0:1:2;2181               | 203.0.113.1:2181 | false |
            IPv6 wildcard      | 203.0.113.1:1:2      | 203.0.113.2:1:2;[::]:7000      | 203.0.113.1:2181 | false | 203.0.113.2:7000
            remote loopback    | 127.0.0.1:1:2        | 127.0.0.1:3:4;7000             | 203.0.113.1:2181 | false |
            loopback client    | 203.0.113.1:1:2      | 203.0.113.2:1:2;127.0.0.1:2181 | 127.0.0.1:2181   | false |
            secureClientPort   | 203.0.113.1:1:2;2181 | 203.0.113.2:1:2;2181           | 203.0.113.1:2281 | true  | 203.0.113.2:2281
            port unification   | 203.0.113.1:1:2;2181 | 203.0.113.2:1:2;2182           | 203.0.113.1:2181 | true  | 203.0.113.2:2182
            TLS in server line | 203.0.113.1:1:2;2181 | 203.0.113.2:1:2;2181;2282      | 203.0.113.1:2281 | true  | 203.0.113.2:2282
            """)
    void locates(String name, String first, String second, String queried, boolean isSecure, String expected) {
        Configuration members = Configuration.parse("server.1=" + first + "\nserver.2=" + second);
        MemberLocator.Location location = new MemberLocator(members, List.of(serverOneAt(queried)), isSecure)
                .locate(members.member(new ServerId(2)));

        assertThat(location == null ? null : location.address().toString())
                .as(name)
                .isEqualTo(expected);
    }

    @Test
    void aRemovedServerLeadsToTheMembers() {
        Configuration members = Configuration.parse("server.2=203.0.113.2:1:2\nserver.3=203.0.113.3:1:2");
        MemberLocator locator = new MemberLocator(members, List.of(serverOneAt("203.0.113.1:7000")), false);
        assertThat(locator.locate(members.member(new ServerId(2))))
                .isEqualTo(new MemberLocator.Location(new Address("203.0.113.2", 7000), true));
    }

    private static ServerReport serverOneAt(String address) {
        return new ServerReport(
                Address.parse(address),
                1L,
                null,
                "3.9.5",
                PeerState.FOLLOWING,
                true,
                1,
                Zxid.NONE,
                0,
                null,
                null,
                0,
                0);
    }
}
