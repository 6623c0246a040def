package io.matriarch.bench.minority;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriterSessionTest {
    @ParameterizedTest
    @CsvSource({"100, 7, true", "101, 8, true", "99, 6, false", "200, 7, false"})
    void revision_revealsAMissingOrReplacedWrite(long zxid, int version, boolean isIncluded) {
        assertThat(new WriterSession.Revision(zxid, version).includes(new WriterSession.Revision(100, 7)))
                .isEqualTo(isIncluded);
    }
}
