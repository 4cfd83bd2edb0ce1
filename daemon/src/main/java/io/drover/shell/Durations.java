package io.drover.shell;

import io.drover.model.text.DurationText;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts options by the grammar of {@link DurationText}. */
public final class Durations implements ITypeConverter<Duration> {
    /**
     * Parses a duration.
     *
     * @throws TypeConversionException if it is malformed, zero or longer than ten years
     */
    @Override
    public Duration convert(String text) {
        try {
            Duration duration = DurationText.parse(text);
            if (duration.isZero()) {
                throw refused(text);
            }
            return duration;
        } catch (IllegalArgumentException e) {
            throw refused(text);
        }
    }

    private static TypeConversionException refused(String text) {
        return new TypeConversionException(
                "duration '" + text + "' (expected: more than zero and at most 3660d, such as 90s, 5m, 1h30m)");
    }
}
