package io.drover.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
            sun 02:30-06:00 Europe/Berlin          | 2027-03-27T12:00:00Z | 2027-03-28T01:30:00Z | 2027-03-28T04:00:00Z
            """)
    void theOpenOrNextOpeningIsFound(String window, Instant now, Instant from, Instant until) {
        assertThat(MaintenanceWindow.parse(window).next(now)).contains(new MaintenanceWindow.Span(from, until));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sat 02:00-06:00        | lacks a day, two times or a time zone
            sat 02:00-24:00 UTC    | lacks a day, two times or a time zone
            sam 02:00-06:00 UTC    | 'sam' is no day
            sat 02:00-06:00 Berlin | Berlin' is no time zone
            """, quoteCharacter = '"')
    void aMistakeIsNamed(String window, String why) {
        assertThatThrownBy(() -> ClusterSettings.DEFAULTS.with(Map.of("maintenance.window", window)))
                .hasMessageContainingAll(why, "sat 02:00-06:00 Europe/Berlin");
    }
}
