package io.drover.hyperv.wsman;

import java.nio.charset.StandardCharsets;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Replaces the characters that XML 1.0 forbids, and references to them, by U+FFFD. Hyper-V accepts any character in a name
 * or a note, and a parser would refuse the whole listing for one of them.
 */
final class XmlCharacters {
    private static final String SUBSTITUTE = "\uFFFD";

    /** A pattern matches a pair of surrogates as one character, so only a lone surrogate is in the range. */
    private static final Pattern SUSPECT = Pattern.compile(
            "[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\x{D800}-\\x{DFFF}\\x{FFFE}\\x{FFFF}]|&#(\\d{1,7});|&#x(\\p{XDigit}{1,6});");

    private XmlCharacters() {}

    /** Returns the document with substitutes. */
    static String replaceForbidden(String document) {
        return SUSPECT.matcher(document).replaceAll(found -> isAllowedReference(found) ? found.group() : SUBSTITUTE);
    }

    /** Decodes a document, which is in UTF-8 unless a byte order mark says that it is in UTF-16. */
    static String decode(byte[] document) {
        boolean isUtf16 = document.length > 1
                && ((document[0] == (byte) 0xFF && document[1] == (byte) 0xFE)
                        || (document[0] == (byte) 0xFE && document[1] == (byte) 0xFF));
        String text = new String(document, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    private static boolean isAllowedReference(MatchResult found) {
        if (found.group(1) != null) {
            return isAllowed(Integer.parseInt(found.group(1)));
        }
        return found.group(2) != null && isAllowed(Integer.parseInt(found.group(2), 16));
    }

    private static boolean isAllowed(int character) {
        return Character.isValidCodePoint(character) && XmlText.isWritable(Character.toString(character));
    }
}
