package io.matriarch.bench.minority;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class MinorityCommandTest {
    @ParameterizedTest
    @CsvSource({"--only, net", "--servers, 4", "--rate, 0", "--size, 2000000", "--tree, 200", "--duration, 10ms"})
    void invalidOption_isRejectedWithItsValue(String option, String value) {
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(new MinorityCommand()).setErr(new PrintWriter(err));
        assertThat(command.execute(option, value)).isEqualTo(2);
        assertThat(err.toString()).contains("'" + value + "' for " + option);
    }

    @ParameterizedTest
    @CsvSource({"disk, 3", "backup, 4", "observer-cpu, 1", "leader-link, 1"})
    void name_selectsCasesByWholeWords(String name, int count) {
        assertThat(MinorityCase.ALL).filteredOn(each -> each.matches(name)).hasSize(count);
    }
}
