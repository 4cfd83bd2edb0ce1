package io.drover.hyperv.wsman;

import io.drover.platform.remote.RemoteText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Parses objects and references as hosts send them. */
final class InstanceXml {
    /** Hosts append this to a class name to form its XML Schema type name. */
    private static final String TYPE_SUFFIX = "_Type";

    /** The element that wraps the properties when a query selects only some of them. */
    private static final String FRAGMENT = "XmlFragment";

    /** The elements that hold a datetime. Inside a fragment they have no namespace. */
    private static final Set<String> TIMES = Set.of("Datetime", "Interval", "Date", "Time", "CIM_DateTime");

    private InstanceXml() {}

    /**
     * Parses an object.
     *
     * @param namespace the queried namespace, used if the object names none
     */
    static CimInstance instance(XmlElement element, CimNamespace namespace) {
        return new CimInstance(classOf(element, namespace), properties(element, namespace));
    }

    /** Parses a method's out parameters. */
    static CimResult result(String method, XmlElement output, CimNamespace namespace) {
        return new CimResult(method, properties(output, namespace));
    }

    /** Parses a reference, with or without an {@code a:EndpointReference} wrapper. */
    static CimReference reference(XmlElement element) {
        XmlElement inner =
                element.child(WsmanNames.ADDRESSING, "EndpointReference").orElse(element);
        XmlElement parameters = inner.child(WsmanNames.ADDRESSING, "ReferenceParameters")
                .orElseThrow(() -> wrong(element, "no a:ReferenceParameters"));
        String uri = parameters
                .child(WsmanNames.WSMAN, "ResourceURI")
                .map(each -> each.text().strip())
                .orElseThrow(() -> wrong(element, "no w:ResourceURI"));
        Map<String, String> keys = new LinkedHashMap<>();
        for (XmlElement set : parameters.children()) {
            if (set.is(WsmanNames.WSMAN, "SelectorSet")) {
                set.children().forEach(each -> selector(keys, each));
            }
        }
        try {
            return CimReference.of(CimClass.parse(uri), keys);
        } catch (IllegalArgumentException e) {
            throw wrong(element, String.valueOf(e.getMessage()));
        }
    }

    /** A key that is itself a reference, as in associations, is stored as its path. */
    private static void selector(Map<String, String> keys, XmlElement selector) {
        if (!selector.is(WsmanNames.WSMAN, "Selector")) {
            return;
        }
        String name = selector.attribute("", "Name")
                .or(() -> selector.attribute(WsmanNames.WSMAN, "Name"))
                .orElseThrow(() -> wrong(selector, "no Name"));
        keys.put(
                name,
                selector.children().isEmpty()
                        ? selector.text()
                        : reference(selector).relativePath());
    }

    private static Map<String, List<CimValue>> properties(XmlElement element, CimNamespace namespace) {
        Map<String, List<CimValue>> properties =
                new LinkedHashMap<>(2 * element.children().size());
        for (XmlElement each : element.children()) {
            properties
                    .computeIfAbsent(each.localName(), name -> new ArrayList<>(1))
                    .add(value(each, namespace));
        }
        return properties;
    }

    private static CimValue value(XmlElement element, CimNamespace namespace) {
        if (element.attribute(WsmanNames.XSI, "nil")
                .map(String::strip)
                .filter(InstanceXml::isTrue)
                .isPresent()) {
            return new CimValue.Nil();
        }
        if (element.children().isEmpty()) {
            return new CimValue.Text(element.text());
        }
        XmlElement first = element.children().get(0);
        boolean isTime = first.namespace().equals(WsmanNames.CIM)
                || (first.namespace().isEmpty() && TIMES.contains(first.localName()));
        if (isTime && element.children().size() == 1) {
            return new CimValue.Time(first.text().strip());
        }
        boolean isReference = first.namespace().equals(WsmanNames.ADDRESSING);
        Map<String, List<CimValue>> properties = isReference ? Map.of() : properties(element, namespace);
        try {
            return isReference
                    ? new CimValue.Reference(reference(element))
                    : new CimValue.Embedded(new CimInstance(classOf(element, namespace), properties));
        } catch (CimException | IllegalArgumentException e) {
            // An object without a class, or a reference outside WMI, must not make the other properties unreadable.
            return new CimValue.Embedded(new CimInstance(namespace.cimClass(FRAGMENT), properties));
        }
    }

    private static boolean isTrue(String text) {
        return text.equalsIgnoreCase("true") || text.equals("1");
    }

    /**
     * Finds the class from the element's XML namespace or, for a parameter, from its properties' namespace, which names
     * an embedded object's class. The declared type is the third source.
     */
    private static CimClass classOf(XmlElement element, CimNamespace namespace) {
        return uriClass(element.namespace())
                .filter(own -> own.name().equals(element.localName()))
                .or(() -> element.children().stream().findFirst().flatMap(each -> uriClass(each.namespace())))
                .or(() -> typeClass(element, namespace))
                .orElseGet(() -> named(element, namespace));
    }

    private static CimClass named(XmlElement element, CimNamespace namespace) {
        if (!element.localName().equals(FRAGMENT)
                && uriClass(element.namespace()).isEmpty()) {
            throw wrong(element, "no class");
        }
        return namespace.cimClass(element.localName());
    }

    private static Optional<CimClass> typeClass(XmlElement element, CimNamespace namespace) {
        return element.attribute(WsmanNames.XSI, "type")
                .map(type -> type.substring(type.indexOf(':') + 1))
                .filter(type -> type.endsWith(TYPE_SUFFIX))
                .flatMap(type -> uriClass(CimClass.URI_PREFIX + namespace.path() + "/"
                        + type.substring(0, type.length() - TYPE_SUFFIX.length())));
    }

    private static Optional<CimClass> uriClass(String uri) {
        try {
            return uri.startsWith(CimClass.URI_PREFIX) ? Optional.of(CimClass.parse(uri)) : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static CimException wrong(XmlElement element, String what) {
        return CimException.protocol("element " + RemoteText.of(element.localName()) + " has " + what);
    }
}
