package io.drover.model.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A data rate as people write it: {@code 10Gbit}, {@code 2.5 Gbit/s}, {@code 100Mbps}, or a size for each second. */
public final class RateText {

    private static final Pattern BITS = Pattern.compile(
            "\\h*(\\d{1,6}(?:\\.\\d{1,3})?)\\h*([kmg])(?:bits?(?:/s)?|bps)\\h*", Pattern.CASE_INSENSITIVE);

    private RateText() {}

    /**
     * Parses a rate into bytes per second.
     *
     * @throws IllegalArgumentException if the text is neither a rate nor a size
     */
    public static long parse(String text) {
        Matcher bits = BITS.matcher(text);
        if (!bits.matches()) {
            return SizeText.parse(text.replaceFirst("/s$", ""));
        }
        int power = "kmg".indexOf(bits.group(2).toLowerCase(Locale.ROOT)) + 1;
        return new BigDecimal(bits.group(1)).movePointRight(3 * power).longValue() / Byte.SIZE;
    }

    /** Formats bytes per second in Mbit/s or Gbit/s. */
    public static String format(long bytes) {
        BigDecimal megabits = BigDecimal.valueOf(bytes)
                .multiply(BigDecimal.valueOf(Byte.SIZE))
                .movePointLeft(6);
        boolean isLarge = megabits.intValue() >= 1000;
        return (isLarge ? megabits.movePointLeft(3) : megabits)
                        .round(new MathContext(3))
                        .stripTrailingZeros()
                        .toPlainString()
                + (isLarge ? " Gbit/s" : " Mbit/s");
    }
}
