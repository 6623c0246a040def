package io.matriarch.admin.restart;

import static io.matriarch.admin.discovery.Reports.leading;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NetworkOperationsTest {
    @Test
    void theCommandNamesTheServer() {
        assertThat(NetworkOperations.commandFor("ssh {host} restart {id} # {port}", leading(3, 0x500000001L)))
                .isEqualTo("ssh zk3 restart 3 # 2181");
    }
}
