package io.drover.model.text;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Parses time zones, in any case: {@code Europe/Berlin}, {@code W. Europe Standard Time}, {@code UTC+5:30} or {@code EST}.
 * Thread-safe.
 */
public final class ZoneText {
    /** People write EST all year for the time in New York, so an abbreviation follows daylight saving time. */
    private static final Map<String, String> ABBREVIATIONS = Map.ofEntries(
            Map.entry("E[SD]?T", "America/New_York"),
            Map.entry("C[SD]?T", "America/Chicago"),
            Map.entry("M[SD]?T", "America/Denver"),
            Map.entry("P[SD]?T", "America/Los_Angeles"),
            Map.entry("AK[SD]T", "America/Anchorage"),
            Map.entry("HST", "Pacific/Honolulu"),
            Map.entry("BST", "Europe/London"),
            Map.entry("WEST", "WET"),
            Map.entry("CEST|MES?Z", "CET"),
            Map.entry("EEST", "EET"),
            Map.entry("JST", "Asia/Tokyo"),
            Map.entry("AE[SD]T", "Australia/Sydney"),
            Map.entry("NZ[SD]T", "Pacific/Auckland"),
            Map.entry("COORDINATED UNIVERSAL TIME", "UTC"));

    private static final Map<String, String> WINDOWS = WindowsZones.TABLE
            .lines()
            .map(line -> line.split("=", 2))
            .collect(Collectors.toUnmodifiableMap(pair -> key(pair[0]), pair -> pair[1]));

    private ZoneText() {}

    /**
     * Parses a time zone.
     *
     * @throws IllegalArgumentException if the name is unknown
     */
    public static ZoneId parse(String text) {
        return find(text)
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not a time zone"
                        + ofCity(text).map(id -> "; did you mean " + id + "?").orElse("")));
    }

    /** Returns the zone that has exactly this Java ID. */
    public static Optional<ZoneId> ofId(String id) {
        try {
            return Optional.of(ZoneId.of(id));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    static Optional<ZoneId> find(String text) {
        String upper = text.toUpperCase(Locale.ROOT);
        return ofId(text)
                .or(() -> ofId(upper.replace(" ", "").replaceFirst("([+-])(\\d:)", "$10$2")))
                .or(() -> ABBREVIATIONS.entrySet().stream()
                        .filter(entry -> upper.matches(entry.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst()
                        .or(() -> ZoneId.getAvailableZoneIds().stream()
                                .filter(text.replace(' ', '_')::equalsIgnoreCase)
                                .findFirst())
                        .or(() -> Optional.ofNullable(WINDOWS.get(key(text))))
                        .flatMap(ZoneText::ofId));
    }

    private static Optional<String> ofCity(String city) {
        String ending = "/" + city.replace(' ', '_').toLowerCase(Locale.ROOT);
        return ZoneId.getAvailableZoneIds().stream()
                .filter(id -> id.toLowerCase(Locale.ROOT).endsWith(ending))
                .min(Comparator.naturalOrder());
    }

    /** Windows shows "Pacific Standard Time" also as "Pacific Daylight Time" and "Pacific Time". */
    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("\\b(standard|daylight|summer|time)\\b|[ .()]", "");
    }
}
