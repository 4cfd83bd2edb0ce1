package io.drover.model.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A size as people write it, in any case: {@code 512MiB}, {@code 1.5 GiB}, {@code 1,5G}, {@code 4gb}. {@code GiB},
 * {@code Gi} and {@code G} are powers of 1024. {@code GB} has had two meanings since the first release; see {@link Gb}.
 */
public final class SizeText {
    /** What a size looks like, for messages. */
    public static final String EXPECTED = "a number and a unit (B, KiB, MiB, GiB, TiB), such as 64GiB";

    /** A comma before three digits may separate thousands, so it is not taken for a decimal mark. */
    private static final Pattern SIZE = Pattern.compile(
            "\\h*(?<number>\\d{1,18}(?:\\.\\d{1,9}|,\\d{1,2})?)\\h*(?:(?<prefix>[kmgtp])(?<rest>i?b?)|(?<bytes>b|bytes?))?\\h*",
            Pattern.CASE_INSENSITIVE);

    private static final String PREFIXES = "KMGTP";
    private static final String[] BINARY = {"B", "KiB", "MiB", "GiB", "TiB", "PiB"};

    /** What kB, MB, GB, TB and PB mean in a place. */
    public enum Gb {
        /** Powers of 1000: in an agent's configuration, in cluster settings and in scenarios. */
        DECIMAL,
        /** Powers of 1024, as in Hyper-V: in options and for the memory of a VM. There, a bare number means bytes. */
        BINARY
    }

    private SizeText() {}

    /** Parses a size where GB is {@link Gb#DECIMAL}. */
    public static long parse(String text) {
        return parse(text, Gb.DECIMAL);
    }

    /**
     * Parses a size into bytes, rounding down.
     *
     * @throws IllegalArgumentException if the text is not a size or exceeds 2^63 - 1 bytes
     */
    public static long parse(String text, Gb gb) {
        Matcher size = SIZE.matcher(text);
        if (!size.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a size");
        }
        BigDecimal number = new BigDecimal(size.group("number").replace(',', '.'));
        boolean isBare = size.group("prefix") == null && size.group("bytes") == null;
        if (isBare && number.signum() != 0 && (gb == Gb.DECIMAL || number.scale() > 0)) {
            throw new IllegalArgumentException("'" + text + "' has no unit");
        }
        int base = gb == Gb.DECIMAL && hasTwoMeanings(size) ? 1000 : 1024;
        BigDecimal bytes = number.multiply(BigDecimal.valueOf(base).pow(power(size)));
        if (bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException("'" + text + "' is too large");
        }
        return bytes.setScale(0, RoundingMode.DOWN).longValueExact();
    }

    /** Says which meaning counts if the text is a size with two; otherwise empty. */
    public static Optional<String> warning(String text, Gb gb) {
        Matcher size = SIZE.matcher(text);
        if (!size.matches() || !hasTwoMeanings(size)) {
            return Optional.empty();
        }
        String binary = size.group("number") + BINARY[power(size)];
        return Optional.of(
                gb == Gb.BINARY
                        ? "'" + text + "' counts as " + binary + " here, as in Hyper-V"
                        : "'" + text + "' counts as " + parse(text) + " bytes here, which is " + format(parse(text))
                                + "; for powers of 1024 write " + binary);
    }

    private static boolean hasTwoMeanings(Matcher size) {
        return "b".equalsIgnoreCase(size.group("rest"));
    }

    private static int power(Matcher size) {
        String prefix = size.group("prefix");
        return prefix == null ? 0 : PREFIXES.indexOf(prefix.toUpperCase(Locale.ROOT)) + 1;
    }

    /** Formats a size in the largest binary unit that gives at least 1, with one decimal if needed. */
    public static String format(long bytes) {
        int unit = 0;
        double number = bytes;
        while (number >= 1024 && unit < BINARY.length - 1) {
            number /= 1024;
            unit++;
        }
        String figure = number == Math.rint(number)
                ? String.valueOf((long) number)
                : String.format(Locale.ROOT, "%.1f", number);
        return figure + BINARY[unit];
    }

    /** Returns text that {@link #parse} reads as exactly this size; in a larger unit where that is exact. */
    public static String exact(long bytes) {
        String rounded = format(bytes);
        return parse(rounded) == bytes ? rounded : bytes + " B";
    }
}
