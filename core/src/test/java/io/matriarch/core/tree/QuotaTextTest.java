package io.matriarch.core.tree;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.matriarch.wire.Bytes;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            count=1,bytes=2                    | count=1,bytes=2
            ;,count=1;;,bytes=2,;              | count=1,bytes=2
            count=1,bytes=2=;countHardLimit=3  | count=1,bytes=2=;countHardLimit=3
            count=1,count=,bytes=2,bytes==3    | count=1,bytes=-1
            count=1,count=x;bytes              | count=-1,bytes=-1
            ''                                 | count=-1,bytes=-1
            """)
    void runsOfSeparatorsAndMalformedPartsAreSkipped(String text, String canonical) {
        assertThat(QuotaText.parse(Bytes.utf8(text)).encode().asUtf8()).isEqualTo(canonical);
    }

    /** Every write under a quota parses its usage on every server. A regular expression would double the allocated memory. */
    @Test
    void parsingAllocatesLittle() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Bytes text = Bytes.utf8("count=1000,bytes=100000");
        long leastBytes = Long.MAX_VALUE;
        for (int i = 0; i < 10; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            QuotaText parsed = QuotaText.parse(text);
            leastBytes = Math.min(leastBytes, threads.getCurrentThreadAllocatedBytes() - before);
            assertThat(parsed.get(QuotaText.COUNT)).isEqualTo(1000);
        }
        assertThat(leastBytes).isLessThan(1400);
    }
}
