package io.drover.shell;

import io.drover.model.text.SizeText;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts options to bytes by the grammar of {@link SizeText}, where GB is {@link SizeText.Gb#BINARY}. */
public final class Sizes implements ITypeConverter<Long> {
    private static final long MOST = 1L << 50;

    /**
     * Parses a size.
     *
     * @throws TypeConversionException if it is malformed, zero or more than a petabyte
     */
    @Override
    public Long convert(String text) {
        try {
            long bytes = SizeText.parse(text, SizeText.Gb.BINARY);
            if (bytes < 1 || bytes > MOST) {
                throw refused(text);
            }
            return bytes;
        } catch (IllegalArgumentException e) {
            throw refused(text);
        }
    }

    private static TypeConversionException refused(String text) {
        return new TypeConversionException("size '" + text + "' (expected: such as 64MiB, 4GiB, at most 1024TiB)");
    }
}
