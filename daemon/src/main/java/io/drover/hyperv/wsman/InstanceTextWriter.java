package io.drover.hyperv.wsman;

import java.util.Map;
import java.util.regex.Pattern;

/** Writes {@code INSTANCE} texts. */
final class InstanceTextWriter {
    private static final Pattern MARKUP = Pattern.compile("[&<>\"\r]");

    private InstanceTextWriter() {}

    static String write(InstanceText instance) {
        StringBuilder xml = new StringBuilder("<INSTANCE CLASSNAME=\"")
                .append(instance.className())
                .append("\">");
        for (Map.Entry<String, InstanceText.Property> each :
                instance.properties().entrySet()) {
            write(xml, each.getKey(), each.getValue());
        }
        return xml.append("</INSTANCE>").toString();
    }

    private static void write(StringBuilder xml, String name, InstanceText.Property property) {
        String element = property.array() ? "PROPERTY.ARRAY" : "PROPERTY";
        xml.append('<').append(element).append(" NAME=\"").append(name);
        xml.append("\" TYPE=\"").append(property.type().wireName()).append("\">");
        if (property.array()) {
            xml.append("<VALUE.ARRAY>");
        }
        for (String value : property.values()) {
            xml.append("<VALUE>").append(escaped(value)).append("</VALUE>");
        }
        if (property.array()) {
            xml.append("</VALUE.ARRAY>");
        }
        xml.append("</").append(element).append('>');
    }

    /** Uses character references, because a real host refused the named entity for an ampersand here. */
    private static String escaped(String value) {
        return MARKUP.matcher(value).replaceAll(found -> "&#" + found.group().codePointAt(0) + ";");
    }

    /** Rejects text that XML cannot represent. */
    static void check(String className, String name, String value) {
        if (!XmlText.isWritable(value)) {
            throw new IllegalArgumentException(
                    className + "." + name + " has a character that XML cannot hold (expected: none)");
        }
    }
}
