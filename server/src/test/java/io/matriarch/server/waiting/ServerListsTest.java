package io.matriarch.server.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.ServerId;
import org.junit.jupiter.api.Test;

class ServerListsTest {
    private static final String VOTERS = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";
    private static final ServerId SELF = new ServerId(101);

    @Test
    void onlyAVoterMustBeListedByTheOthers() {
        Configuration observer = Configuration.parse(VOTERS + "server.101=a:3:4:observer");

        assertThat(ServerLists.difference(SELF, observer, VOTERS)).isNull();
        assertThat(ServerLists.difference(SELF, observer, VOTERS + "server.4=d:1:2"))
                .contains("voters");
        assertThat(ServerLists.difference(SELF, Configuration.parse(VOTERS + "server.101=a:3:4"), VOTERS))
                .contains("does not include server 101");
    }
}
