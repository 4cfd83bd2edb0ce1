package io.drover.model.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {
    /** A Tuesday. */
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2027-01-05T10:57-06:00[America/Chicago]");

    private static String local(Instant time) {
        return TimeText.format(time.atZone(NOW.getZone()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            02:00                                | Wed 2027-01-06 02:00 CST
            2am                                  | Wed 2027-01-06 02:00 CST
            2:30 P.M.                            | Tue 2027-01-05 14:30 CST
            12am                                 | Wed 2027-01-06 00:00 CST
            noon                                 | Tue 2027-01-05 12:00 CST
            sat 24:00                            | Sun 2027-01-10 00:00 CST
            tue 02:00                            | Tue 2027-01-12 02:00 CST
            next Saturday at 2am                 | Sat 2027-01-09 02:00 CST
            2am tomorrow                         | Wed 2027-01-06 02:00 CST
            02:00 utc                            | Tue 2027-01-05 20:00 CST
            02:00 UTC+5:30                       | Tue 2027-01-05 14:30 CST
            sat 9:00 W. Europe Standard Time     | Sat 2027-01-09 02:00 CST
            2027-07-03 3am EST                   | Sat 2027-07-03 02:00 CDT
            2027-01-09 2:00                      | Sat 2027-01-09 02:00 CST
            2027-01-09T08:00:00.0000000Z         | Sat 2027-01-09 02:00 CST
            2027-01-09T03:00-05:00               | Sat 2027-01-09 02:00 CST
            Saturday, January 9, 2027 2:00:00 AM | Sat 2027-01-09 02:00 CST
            9.1.2027 02:00                       | Sat 2027-01-09 02:00 CST
            1/16/2027 2:00 AM                    | Sat 2027-01-16 02:00 CST
            9th Jan                              | Sat 2027-01-09 00:00 CST
            in 1,5 hours                         | Tue 2027-01-05 12:27 CST
            48:00:00                             | Thu 2027-01-07 10:57 CST
            2027-11-07 01:30                     | Sun 2027-11-07 01:30 CDT
            2027-11-07 01:30 CST                 | Sun 2027-11-07 01:30 CST
            """)
    void aFutureTimeIsConfirmedInAFormThatCanBeTypedAgain(String text, String confirmed) {
        Instant time = TimeText.future(text, NOW, NOW.toInstant());

        assertThat(local(time)).isEqualTo(confirmed);
        assertThat(TimeText.future(confirmed, NOW, NOW.toInstant())).isEqualTo(time);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2027-01        | 2027-01
            2026/3         | 2026-03
            12/2026        | 2026-12
            03.2026        | 2026-03
            January        | 2027-01
            feb            | 2026-02
            Sept. 2026     | 2026-09
            December, 2026 | 2026-12
            2026 Nov       | 2026-11
            This Month     | 2027-01
            last month     | 2026-12
            """)
    void aMonthIsReadAsPeopleWriteItAndBeginsAtLocalMidnight(String text, YearMonth month) {
        assertThat(TimeText.month(text, NOW)).isEqualTo(month);
        assertThat(local(TimeText.past(text, NOW))).contains(month + "-01 00:00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-13", "2027", "1/27", "ju", "2027-01-05", "last week"})
    void otherTextIsNoMonth(String text) {
        assertThatThrownBy(() -> TimeText.month(text, NOW)).hasMessageContaining("is not a month");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            today 02:00      | has passed
            Dec 30 2am       | has passed
            2h ago           | has passed
            2027-03-14 02:30 | skip from 02:00 to 03:00
            1/9/2027         | could be the month
            fri 2027-01-09   | another day of the week
            2027-02-30       | is not a time
            sat 02:00-06:00  | looks like a range
            Jan 9 2:00-6:00  | looks like a range
            sat midnight     | 24:00 for its end
            13pm             | not a time of day
            24:01            | not a time of day
            02:00 IST        | is not a time
            utc              | is not a time
            0                | is not a time
            """)
    void aDoubtfulTimeIsRefused(String text, String why) {
        assertThatThrownBy(() -> TimeText.future(text, NOW, NOW.toInstant()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @ValueSource(strings = {"04:00", "2h", "tomorrow 4am", "wed 4am"})
    void anEndFollowsItsStart(String text) {
        Instant start = TimeText.future("2am", NOW, NOW.toInstant());

        assertThat(local(TimeText.future(text, NOW, start))).isEqualTo("Wed 2027-01-06 04:00 CST");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2am              | Tue 2027-01-05 02:00 CST
            yesterday 10pm   | Mon 2027-01-04 22:00 CST
            saturday         | Sat 2027-01-02 00:00 CST
            Mar 1            | Sun 2026-03-01 00:00 CST
            2 days ago       | Sun 2027-01-03 10:57 CST
            2026-03-08 02:30 | Sun 2026-03-08 03:30 CDT
            """)
    void aSearchLooksBack(String text, String expected) {
        assertThat(local(TimeText.past(text, NOW))).isEqualTo(expected);
    }

    @Test
    void everyWindowsZoneHasTheOffsetOfItsIanaZone() {
        assertThat(WindowsZones.TABLE.lines().map(line -> line.split("=", 2)))
                .hasSizeGreaterThan(130)
                .allSatisfy(pair -> assertThat(TimeText.past("2027-07-01 12:00 " + pair[0], NOW))
                        .as(pair[0])
                        .isEqualTo(LocalDateTime.parse("2027-07-01T12:00")
                                .atZone(ZoneId.of(pair[1]))
                                .toInstant()));
    }

    @Test
    void messagesAreShownInLocalTime() {
        assertThat(TimeText.localize("from 2027-01-01T08:00:00Z, not 2027-13-01T08:00:00Z", NOW.getZone()))
                .isEqualTo("from Fri 2027-01-01 02:00 CST, not 2027-13-01T08:00:00Z");
    }
}
