package io.drover.hyperv.wsman;

/** Writes XML text and elements. */
final class XmlText {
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

    /**
     * Escapes text for an element or a double-quoted attribute. A carriage return is written as a character reference,
     * or a parser would turn it into a line feed. In an attribute, all whitespace would become spaces.
     */
    static void escape(StringBuilder xml, String value) {
        for (int i = 0; i < value.length(); i++) {
            char each = value.charAt(i);
            switch (each) {
                case '&' -> xml.append("&amp;");
                case '<' -> xml.append("&lt;");
                case '>' -> xml.append("&gt;");
                case '"' -> xml.append("&quot;");
                case '\r' -> xml.append("&#13;");
                default -> xml.append(each);
            }
        }
    }

    /** Writes an element that contains text. */
    static void element(StringBuilder xml, String name, String text) {
        xml.append('<').append(name).append('>');
        escape(xml, text);
        xml.append("</").append(name).append('>');
    }
}
