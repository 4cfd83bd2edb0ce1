package io.drover.config;

import io.drover.model.NodeId;
import io.drover.model.settings.SettingDefinition;
import io.drover.model.text.DurationText;
import io.drover.model.text.SizeText;
import io.drover.model.text.Words;
import java.net.InetAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A type of configuration value. Each value is parsed from its text according to its key, never by YAML's implicit
 * typing, so a node named {@code no} or {@code 1e3} keeps its name.
 *
 * @param expected describes valid values, for error messages
 * @param standIn a placeholder used after an error, so that reading can continue
 * @param reader parses the text, or throws {@link IllegalArgumentException} with the reason
 * @param warning for a valid text with two meanings, says which counts
 */
public record ValueKind<T>(
        String expected, T standIn, Function<String, T> reader, Function<String, Optional<String>> warning) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final String NAME_EXPECTED = "1 to 63 letters, digits, '.', '_' or '-', the first a letter or digit";

    /** Any text. */
    public static final ValueKind<String> TEXT = new ValueKind<>("text", "", Function.identity());

    /** The name or path of a program. */
    static final ValueKind<String> PROGRAM = new ValueKind<>("a program", "", text -> {
        if (text.isBlank()) {
            throw new IllegalArgumentException("is empty");
        }
        return text;
    });

    /** A name that is safe in a path, a file name and a metric label. */
    public static final ValueKind<String> NAME_TEXT = new ValueKind<>(NAME_EXPECTED, "x", ValueKind::name);

    /** The name of a node. */
    public static final ValueKind<NodeId> NODE =
            new ValueKind<>(NAME_EXPECTED, new NodeId("x"), text -> new NodeId(name(text)));

    /** A host and port; port 0 means any free port. */
    static final ValueKind<HostPort> HOST_PORT =
            new ValueKind<>(HostPortText.EXPECTED, new HostPort("x", 0), HostPortText::parse);

    /** An IPv4 or IPv6 address in numbers. */
    static final ValueKind<String> IP_ADDRESS = new ValueKind<>(
            "an IP address, such as 10.0.1.5",
            "127.0.0.1",
            text -> OwnName.literal(text)
                    .filter(address -> !address.isAnyLocalAddress())
                    .map(InetAddress::getHostAddress)
                    .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not the address of a host")));

    /** true or false. */
    public static final ValueKind<Boolean> TRUTH = new ValueKind<>("true or false", false, Words::truth);

    /** A percentage from 0% to 100%, as 0 to 1. */
    static final ValueKind<Double> SHARE =
            new ValueKind<>("a percentage from 0% to 100%, such as 10%", 0.0, ValueKind::share);

    /** Creates a kind whose values have one meaning. */
    public ValueKind(String expected, T standIn, Function<String, T> reader) {
        this(expected, standIn, reader, text -> Optional.empty());
    }

    /** An integer within inclusive bounds. */
    public static ValueKind<Integer> integer(int least, int most) {
        String expected = "a whole number from " + least + " to " + most;
        return new ValueKind<>(expected, least, text -> {
            int number = parseInteger(text);
            checkRange(number >= least && number <= most, text);
            return number;
        });
    }

    /** A value of a setting. It stays text, as the cluster takes it. */
    public static ValueKind<String> of(SettingDefinition setting) {
        return new ValueKind<>(setting.expected(), "", text -> {
            var _ = setting.parse(text);
            return text;
        });
    }

    /** A TCP port. The placeholder is 0, which is not a valid port. */
    static ValueKind<Integer> port() {
        ValueKind<Integer> number = integer(1, 65535);
        return new ValueKind<>(number.expected(), 0, number.reader());
    }

    /** A duration within inclusive bounds. */
    public static ValueKind<Duration> duration(Duration least, Duration most) {
        String expected =
                DurationText.format(least) + " to " + DurationText.format(most) + "; " + DurationText.EXPECTED;
        return new ValueKind<>(expected, least, text -> {
            Duration duration = DurationText.parse(text);
            checkRange(duration.compareTo(least) >= 0 && duration.compareTo(most) <= 0, text);
            return duration;
        });
    }

    /** A size of at least this many bytes. */
    public static ValueKind<Long> size(long least) {
        String expected = "at least " + SizeText.format(least) + "; " + SizeText.EXPECTED;
        return new ValueKind<>(
                expected,
                least,
                text -> {
                    long size = SizeText.parse(text);
                    checkRange(size >= least, text);
                    return size;
                },
                text -> SizeText.warning(text, SizeText.Gb.DECIMAL));
    }

    /** A path, resolved against the given folder if relative. */
    static ValueKind<Path> path(Path base) {
        return new ValueKind<>("a path", base, text -> {
            try {
                return base.resolve(text).normalize();
            } catch (InvalidPathException e) {
                throw new IllegalArgumentException("'" + text + "' is not a path: " + e.getReason(), e);
            }
        });
    }

    /** One of a few words, in any case. The value is the word as it is given here. */
    public static ValueKind<String> oneOf(String... words) {
        return new ValueKind<>(
                "one of " + String.join(", ", words), words[0], text -> Words.oneOf(text, List.of(words)));
    }

    private static String name(String text) {
        if (!NAME.matcher(text).matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a legal name");
        }
        return text;
    }

    private static int parseInteger(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + text + "' is not a whole number in range", e);
        }
    }

    private static double share(String text) {
        if (!text.matches("\\d{1,3}([.,]\\d{1,6})?\\h?%")) {
            throw new IllegalArgumentException("'" + text + "' is not a percentage");
        }
        double percent = Double.parseDouble(text.replaceAll("\\h?%", "").replace(',', '.'));
        checkRange(percent <= 100, text);
        return percent / 100;
    }

    private static void checkRange(boolean within, String text) {
        if (!within) {
            throw new IllegalArgumentException("'" + text + "' is out of range");
        }
    }
}
