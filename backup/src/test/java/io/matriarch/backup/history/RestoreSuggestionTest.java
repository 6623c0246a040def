package io.matriarch.backup.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RestoreSuggestionTest {
    @Test
    void takesTheConnectStringFromTheStoredConfiguration() {
        assertThat(
                        RestoreSuggestion.serversIn(
                                "server.1=zk1:2888:3888:participant;0.0.0.0:2181\nserver.2=zk2:2888:3888:participant;[::1]:2182\nversion=0"))
                .isEqualTo("zk1:2181,[::1]:2182");
        assertThat(RestoreSuggestion.serversIn("server.1=zk1:2888:3888:participant\nversion=0"))
                .isNull();
        assertThat(RestoreSuggestion.serversIn("nonsense")).isNull();
    }
}
