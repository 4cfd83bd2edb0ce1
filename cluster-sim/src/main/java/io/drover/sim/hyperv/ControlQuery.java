package io.drover.sim.hyperv;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The parameters of a request to the {@link ControlEndpoint}. Bad ones throw {@link IllegalArgumentException}. */
final class ControlQuery {
    private final Map<String, String> values = new TreeMap<>();

    ControlQuery(URI uri) {
        for (String each : Objects.requireNonNullElse(uri.getRawQuery(), "").split("&", -1)) {
            String[] parts = each.split("=", 2);
            if (parts.length == 2) {
                values.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            }
        }
    }

    Optional<String> find(String name) {
        return Optional.ofNullable(values.get(name));
    }

    String text(String name) {
        return find(name).orElseThrow(() -> new IllegalArgumentException("the parameter '" + name + "' is missing"));
    }

    /** Anything but {@code false} is true. */
    Optional<Boolean> flag(String name) {
        return find(name).map(word -> !word.equals("false"));
    }

    Optional<Long> number(String name) {
        return find(name).map(Long::decode);
    }

    Duration millis() {
        return Duration.ofMillis(Long.parseLong(text("ms")));
    }

    Duration seconds() {
        return Duration.ofSeconds(Long.parseUnsignedLong(text("seconds")));
    }

    /** Returns values that are separated by commas. */
    List<String> list(String name) {
        return find(name)
                .filter(text -> !text.isEmpty())
                .map(text -> List.of(text.split(",", -1)))
                .orElse(List.of());
    }

    /** Finds a constant, ignoring case and taking dashes for underscores. */
    static <E extends Enum<E>> E choice(String what, String word, E[] all) {
        return Arrays.stream(all)
                .filter(each -> each.name().equalsIgnoreCase(word.replace('-', '_')))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "no " + what + " '" + word + "' (expected: " + Arrays.toString(all) + ")"));
    }
}
