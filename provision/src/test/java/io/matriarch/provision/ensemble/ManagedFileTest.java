package io.matriarch.provision.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ManagedFileTest {
    @Test
    void aChangeReplacesEverySpellingOfItsKey_andNoPartOfAnotherValue() throws IOException {
        String text = "# kept\ntick\\u0054ime=1\n4lw.commands.whitelist=srvr, \\\n  tickTime \ntickTime : 2\n";

        String changed = ManagedFile.SETTINGS.with(text, "tickTime", null);

        assertThat(changed).startsWith("# kept\n");
        assertThat(ManagedFile.SETTINGS.values(changed)).isEqualTo(Map.of("4lw.commands.whitelist", "srvr, tickTime"));
    }

    @Test
    void aFinalBackslashDoesNotJoinTheNewSetting() throws IOException {
        assertThat(ManagedFile.SETTINGS.values(ManagedFile.SETTINGS.with("initLimit=10\\\n", "tickTime", "1")))
                .isEqualTo(Map.of("initLimit", "10", "tickTime", "1"));
    }

    @Test
    void anInvalidEscapeNamesItsLine() {
        assertThatIOException()
                .isThrownBy(() -> ManagedFile.SETTINGS.values("tickTime=1\ndataDir=C:\\users\n"))
                .withMessageContaining("zoo.cfg:2");
    }
}
