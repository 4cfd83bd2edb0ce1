package io.drover.hyperv.wsman;

import com.google.common.escape.Escaper;
import com.google.common.escape.Escapers;

/** Writes XML text and elements. */
final class XmlText {
    /** A parser would turn a plain carriage return into a line feed. Apostrophes stay, as in the queries of recordings. */
    private static final Escaper ESCAPER = Escapers.builder()
            .addEscape('&', "&amp;")
            .addEscape('<', "&lt;")
            .addEscape('>', "&gt;")
            .addEscape('"', "&quot;")
            .addEscape('\r', "&#13;")
            .build();

    private XmlText() {}

    /** Returns whether XML 1.0 can represent the text. */
    static boolean isWritable(String text) {
        return text.codePoints().allMatch(XmlText::isWritable);
    }

    private static boolean isWritable(int each) {
        return each == '\t'
                || each == '\n'
                || each == '\r'
                || (each >= 0x20 && each <= 0xD7FF)
                || (each >= 0xE000 && each <= 0xFFFD)
                || each >= 0x10000;
    }

    /** Escapes text for an element or a double-quoted attribute. */
    static void escape(StringBuilder xml, String value) {
        xml.append(ESCAPER.escape(value));
    }

    /** Writes an element that contains text. */
    static void element(StringBuilder xml, String name, String text) {
        xml.append('<').append(name).append('>');
        escape(xml, text);
        xml.append("</").append(name).append('>');
    }
}
