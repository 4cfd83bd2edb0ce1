package io.drover.hyperv.wsman;

import io.drover.platform.remote.RemoteText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses {@code INSTANCE} texts, including those from hosts. Skips qualifiers and other kinds of value. */
final class InstanceTextReader {
    private static final int CHARACTERS_MAX = 1 << 20;

    /** Deep enough for an instance within a declaration, and for arrays. */
    private static final WsmanLimits LIMITS = WsmanLimits.USUAL;

    private InstanceTextReader() {}

    static InstanceText read(String text) {
        if (text.length() > CHARACTERS_MAX) {
            throw CimException.protocol(
                    "an INSTANCE text has " + text.length() + " characters (expected: at most " + CHARACTERS_MAX + ")");
        }
        XmlElement root = XmlReader.read("an INSTANCE text", text, LIMITS);
        XmlElement instance = root.localName().equals("INSTANCE")
                ? root
                : root.anywhere("INSTANCE")
                        .orElseThrow(() -> CimException.protocol(
                                "an object's text is " + RemoteText.of(root.localName()) + " (expected: INSTANCE)"));
        Map<String, InstanceText.Property> properties = new LinkedHashMap<>();
        for (XmlElement each : instance.children()) {
            property(each).ifPresent(property -> properties.put(attribute(each, "NAME"), property));
        }
        return new InstanceText(name(instance), properties);
    }

    private static Optional<InstanceText.Property> property(XmlElement element) {
        boolean array = element.localName().equals("PROPERTY.ARRAY");
        if (!array && !element.localName().equals("PROPERTY")) {
            return Optional.empty();
        }
        CimType type = CimType.of(attribute(element, "TYPE"))
                .orElseThrow(() -> CimException.protocol("an INSTANCE text has TYPE "
                        + RemoteText.of(attribute(element, "TYPE")) + " (expected: a type of CIM)"));
        Optional<XmlElement> holder = array ? element.child("", "VALUE.ARRAY") : Optional.of(element);
        List<String> values = holder.stream()
                .flatMap(each -> each.children().stream())
                .filter(each -> each.localName().equals("VALUE"))
                .map(XmlElement::text)
                .toList();
        if (array) {
            return holder.map(each -> new InstanceText.Property(type, true, values));
        }
        if (values.size() > 1) {
            throw CimException.protocol(
                    "an INSTANCE text has " + values.size() + " values in one PROPERTY (expected: at most one)");
        }
        return values.stream().findFirst().map(each -> new InstanceText.Property(type, false, List.of(each)));
    }

    private static String name(XmlElement instance) {
        try {
            return CimNames.checked("class", attribute(instance, "CLASSNAME"));
        } catch (IllegalArgumentException e) {
            throw CimException.of(CimException.Kind.PROTOCOL, "an INSTANCE text: " + e.getMessage())
                    .cause(e)
                    .build();
        }
    }

    private static String attribute(XmlElement element, String name) {
        return element.attribute("", name)
                .orElseThrow(() -> CimException.protocol(
                        "an INSTANCE text has a " + RemoteText.of(element.localName()) + " without " + name));
    }
}
