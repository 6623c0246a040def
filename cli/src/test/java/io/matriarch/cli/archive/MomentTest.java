package io.matriarch.cli.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.Moment;
import io.matriarch.backup.archive.WrittenHistory;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class MomentTest {
    private final MomentParser parser =
            new MomentParser(Clock.fixed(Instant.parse("2026-03-01T12:00:00Z"), ZoneId.of("Europe/Berlin")));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-03-01T11:50:00Z
            2026-03-01T12:50:00.000+01:00
            2026-03-01 12:50
            2026-03-01 12:50:00,000
            2026-03-01 06:50:00 -0500
            2026-03-01 11:50:00 UTC
            10m ago
            10 minutes ago
            600s ago
            9m60s ago
            0 hours 10 mins ago
            12:50
            today 12:50:00
            12:50 pm
            11:50 UTC
            Sun Mar  1 12:50:00 CET 2026
            Sun Mar  1 11:50:00 AM UTC 2026
            Sun 01 Mar 2026 06:50:00 AM EST
            Sun  1 Mar 11:50:00 GMT 2026
            Sun, 01 Mar 2026 14:50:00 +0300
            2026-03-01T12:50+01:00[Europe/Berlin]
            @1772365800
            """)
    void acceptsTheUsualFormsOfATime(String text) {
        assertThat(((Moment.AtTime) parser.convert(text)).time().toInstant()).isEqualTo("2026-03-01T11:50:00Z");
    }

    @ParameterizedTest
    @CsvSource({
        "13:05, 2026-02-28T12:05:00Z",
        "today 13:05, 2026-03-01T12:05:00Z",
        "yesterday, 2026-02-27T23:00:00Z",
        "yesterday 9:30, 2026-02-28T08:30:00Z",
        "2026-02-20, 2026-02-19T23:00:00Z",
        "1h30m ago, 2026-03-01T10:30:00Z"
    })
    void completesWhatIsLeftOut(String text, String expected) {
        assertThat(((Moment.AtTime) parser.convert(text)).time().toInstant()).isEqualTo(expected);
    }

    /** The history has the zxids 0x100000001 and, in an epoch in which zxids look like milliseconds, 0x19c00000001. */
    @ParameterizedTest
    @CsvSource({
        "4294967297, zxid=0x100000001",
        "1772365800, 2026-03-01T12:50",
        "1772365800000, 2026-03-01T12:50",
        "100000001, Write 0x100000001",
        "1769526525953, 0x19c00000001 for the decimal zxid",
        "77, neither"
    })
    void aBareNumberIsAcceptedIfItHasOneMeaning(String text, String fact, @TempDir Path directory) throws Exception {
        WrittenHistory history = new WrittenHistory(directory);
        history.snapshot();
        history.create("/a", "");
        history.epoch(0x19c).create("/b", "");
        history.roll();
        String outcome;
        try {
            outcome = Archive.open(directory).interpret(parser.convert(text)).toString();
        } catch (ArchiveException e) {
            outcome = e.getMessage();
        }
        assertThat(outcome).contains(fact);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10m",
                "10ms ago",
                "Sun Mar  1 12:50:00 CST 2026",
                "25:00",
                "13:05 pm",
                "1h30 ago",
                "utc",
                "0xffffffffffffffff",
                "01/03/2026",
                "2026-02-30 10:00",
                "2026-10-25 02:30",
                "2026-03-29 02:30",
                "+999999999-01-01T00:00Z"
            })
    void rejectsWhatIsInvalidOrAmbiguous(String text) {
        assertThatThrownBy(() -> parser.convert(text))
                .isInstanceOf(TypeConversionException.class)
                .hasMessageContaining("'" + text + "'");
    }
}
