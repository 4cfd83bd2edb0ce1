package io.drover.model.text;

import java.text.Normalizer;

/** The order in which people look for names: without regard to case and accents, and web2 before web10. */
public final class NameOrder {
    private NameOrder() {}

    /** Names that differ only in case, accents or leading zeros compare by their characters. */
    public static int compare(String one, String other) {
        int i = 0;
        int j = 0;
        while (i < one.length() && j < other.length()) {
            int order;
            if (isDigit(one, i) && isDigit(other, j)) {
                i = afterZeros(one, i);
                j = afterZeros(other, j);
                order = Integer.compare(digitsAt(one, i), digitsAt(other, j));
                while (order == 0 && isDigit(one, i)) {
                    order = Character.compare(one.charAt(i++), other.charAt(j++));
                }
            } else {
                order = Character.compare(plain(one.charAt(i++)), plain(other.charAt(j++)));
            }
            if (order != 0) {
                return order;
            }
        }
        int rest = Integer.compare(one.length() - i, other.length() - j);
        return rest == 0 ? one.compareTo(other) : rest;
    }

    private static boolean isDigit(String text, int at) {
        return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }

    private static int afterZeros(String text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) == '0') {
            at++;
        }
        return at;
    }

    private static int digitsAt(String text, int from) {
        int at = from;
        while (isDigit(text, at)) {
            at++;
        }
        return at - from;
    }

    private static char plain(char letter) {
        return Character.toLowerCase(
                letter < 128
                        ? letter
                        : Normalizer.normalize(String.valueOf(letter), Normalizer.Form.NFD)
                                .charAt(0));
    }
}
