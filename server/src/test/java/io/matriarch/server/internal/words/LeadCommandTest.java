package io.matriarch.server.internal.words;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Who may have another server lead, and how it is said. */
class LeadCommandTest {
    private static InetSocketAddress from(String address) throws UnknownHostException {
        return new InetSocketAddress(InetAddress.getByName(address), 1);
    }

    @Test
    void fromElsewhereOnlyWhereTheWhitelistNamesIt() throws UnknownHostException {
        assertThat(LeadCommand.refusal(Set.of("srvr"), from("127.0.0.1"))).isNull();
        assertThat(LeadCommand.refusal(Set.of("srvr"), from("::1"))).isNull();
        assertThat(LeadCommand.refusal(Set.of("srvr", "*"), from("10.0.0.1"))).contains("whitelist");
        assertThat(LeadCommand.refusal(Set.of("lead"), from("10.0.0.1"))).isNull();
    }

    @Test
    void theLineNamesOneServer() {
        assertThat(LeadCommand.server(Bytes.utf8("lead 2\n"))).isEqualTo(new ServerId(2));
        assertThat(LeadCommand.server(Bytes.utf8("lead 12\r\n"))).isEqualTo(new ServerId(12));
        assertThat(LeadCommand.server(Bytes.utf8("lead\n"))).isNull();
        assertThat(LeadCommand.server(Bytes.utf8("lead two\n"))).isNull();
    }

    @Test
    void aLineWithoutAnEndIsNotWaitedForBeyondItsBound() {
        assertThat(LeadCommand.isComplete(Bytes.utf8("lead 2"))).isFalse();
        assertThat(LeadCommand.isComplete(Bytes.utf8("lead 2\n"))).isTrue();
        assertThat(LeadCommand.isComplete(Bytes.utf8("x".repeat(LeadCommand.MAX_BYTES))))
                .isTrue();
    }
}
