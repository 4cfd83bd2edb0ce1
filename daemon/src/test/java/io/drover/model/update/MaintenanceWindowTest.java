package io.drover.model.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.model.settings.ClusterSettings;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceWindowTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sat 02:00-06:00 Europe/Berlin          | 2027-01-05T12:00:00Z | 2027-01-09T01:00:00Z | 2027-01-09T05:00:00Z
            Saturday 2:00 - 6:00 UTC               | 2027-01-09T05:59:59Z | 2027-01-09T02:00:00Z | 2027-01-09T06:00:00Z
            sat 02:00-06:00 UTC                    | 2027-01-09T06:00:00Z | 2027-01-16T02:00:00Z | 2027-01-16T06:00:00Z
            last sun 22:00-04:00 UTC               | 2027-02-01T01:00:00Z | 2027-01-31T22:00:00Z | 2027-02-01T04:00:00Z
            2nd tue+4 02:00-06:00 America/Chicago  | 2027-01-17T00:00:00Z | 2027-02-13T08:00:00Z | 2027-02-13T12:00:00Z
            4th tue+11 02:00-06:00 UTC             | 2027-02-01T00:00:00Z | 2027-02-06T02:00:00Z | 2027-02-06T06:00:00Z
            sun 02:00-03:00 Europe/Berlin          | 2027-03-27T12:00:00Z | 2027-03-28T01:00:00Z | 2027-03-28T02:00:00Z
            sat,sun 22:00-24:00 utc                | 2027-01-10T00:00:00Z | 2027-01-10T22:00:00Z | 2027-01-11T00:00:00Z
            sun 02:30-06:00 Europe/Berlin          | 2027-03-27T12:00:00Z | 2027-03-28T01:30:00Z | 2027-03-28T04:00:00Z
            """)
    void theOpenOrNextOpeningIsFound(String window, Instant now, Instant from, Instant until) {
        assertThat(MaintenanceWindow.parse(window).next(now)).contains(new MaintenanceWindow.Span(from, until));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sat 02:00-06:00        | needs a time zone
            sat 02:00 UTC          | needs a day, two times
            sat 02:00-25:00 UTC    | not a time of day
            sat 10-2 UTC           | needs am or pm
            sat night 2-6am UTC    | 'night' is not a day
            monthly sat 2-6am UTC  | which week
            last day 2-6am UTC     | takes one day
            2nd tue+20 2-6am UTC   | at most 19
            sam 02:00-06:00 UTC    | 'sam' is not a day
            sat 02:00-06:00 Berlin | did you mean Europe/Berlin
            """, quoteCharacter = '"')
    void aMistakeIsNamed(String window, String why) {
        assertThatThrownBy(() -> ClusterSettings.DEFAULTS.with(Map.of("maintenance.window", window)))
                .hasMessageContainingAll(why, "sat 02:00-06:00 Europe/Berlin");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Last Sunday 2:00 - 4:30 CET               | Last Sunday 2:00 - 4:30 CET
            sat 02:00-06:00 -05:00                    | sat 02:00-06:00 -05:00
            sat 02:00-06:00 W. Europe Standard Time   | sat 02:00-06:00 Europe/Berlin
            sat 02:00-06:00 europe/berlin             | sat 02:00-06:00 Europe/Berlin
            sat 02:00-06:00 EST                       | sat 02:00-06:00 America/New_York
            saturdays 02:00-06:00 UTC                 | sat 02:00-06:00 UTC
            sat 22:00-24:00 UTC                       | sat 22:00-00:00 UTC
            every Saturday from 10 PM to 2 AM utc     | sat 22:00-02:00 UTC
            second tuesday of the month 10-2am utc    | 2nd tue 22:00-02:00 UTC
            Patch Tuesday + 4 days 2-6am Pacific Time | 2nd tue+4 02:00-06:00 America/Los_Angeles
            saturday after patch tuesday 1-5pm UTC    | 2nd tue+4 13:00-17:00 UTC
            fri-mon 22-04 UTC                         | mon,fri,sat,sun 22:00-04:00 UTC
            every day midnight-4am UTC                | daily 00:00-04:00 UTC
            """)
    void aWindowIsStoredInTheStrictForm(String typed, String stored) {
        MaintenanceWindow window = MaintenanceWindow.parse(typed);

        assertThat(window).hasToString(stored).isEqualTo(MaintenanceWindow.parse(stored));
        assertThat(window.next(Instant.EPOCH))
                .isEqualTo(MaintenanceWindow.parse(stored).next(Instant.EPOCH));
    }
}
