package io.drover.platform.messages;

import com.google.protobuf.Timestamp;
import java.time.Duration;
import java.time.Instant;

/** Converts instants and durations to and from protobuf, with nanosecond precision. */
public final class Times {
    /** Longer than any real duration, yet short enough to sum in nanoseconds without overflow. */
    private static final long MOST_SECONDS = Duration.ofDays(3660).toSeconds();

    private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");
    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999999Z");

    private Times() {}

    public static Timestamp toProto(Instant instant) {
        return Timestamp.newBuilder()
                .setSeconds(instant.getEpochSecond())
                .setNanos(instant.getNano())
                .build();
    }

    public static Instant fromProto(Timestamp timestamp) {
        return Instant.ofEpochSecond(timestamp.getSeconds(), timestamp.getNanos());
    }

    /** Whether a timestamp is within the range that protobuf defines: the years 1 to 9999. */
    public static boolean isValid(Timestamp timestamp) {
        return timestamp.getSeconds() >= FIRST.getEpochSecond()
                && timestamp.getSeconds() <= LAST.getEpochSecond()
                && timestamp.getNanos() >= 0
                && timestamp.getNanos() <= LAST.getNano();
    }

    /** Encodes a duration. In protobuf, seconds and nanoseconds have the same sign. */
    public static com.google.protobuf.Duration toProto(Duration duration) {
        long seconds = duration.getSeconds();
        int nanos = duration.getNano();
        if (seconds < 0 && nanos > 0) {
            seconds++;
            nanos -= 1_000_000_000;
        }
        return com.google.protobuf.Duration.newBuilder()
                .setSeconds(seconds)
                .setNanos(nanos)
                .build();
    }

    /** Decodes a duration, clamped to plus or minus ten years. */
    public static Duration fromProto(com.google.protobuf.Duration duration) {
        long seconds = duration.getSeconds();
        if (seconds >= MOST_SECONDS) {
            return Duration.ofSeconds(MOST_SECONDS);
        }
        return seconds <= -MOST_SECONDS
                ? Duration.ofSeconds(-MOST_SECONDS)
                : Duration.ofSeconds(seconds, duration.getNanos());
    }
}
