package io.drover.hyperv.wsman;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.namespace.QName;

/** A parsed element, without comments or the whitespace between elements. */
final class XmlElement {
    private final QName name;
    private final Map<QName, String> attributes;
    private List<XmlElement> children = List.of();
    private String text = "";

    /** Creates an empty element, which takes ownership of the attribute map. */
    XmlElement(QName name, Map<QName, String> attributes) {
        this.name = name;
        this.attributes = attributes;
    }

    void add(XmlElement child) {
        if (children.isEmpty()) {
            children = new ArrayList<>(8);
        }
        children.add(child);
    }

    void text(String all) {
        text = all;
    }

    String namespace() {
        return name.getNamespaceURI();
    }

    String localName() {
        return name.getLocalPart();
    }

    boolean is(String namespace, String localName) {
        return localName().equals(localName) && namespace().equals(namespace);
    }

    List<XmlElement> children() {
        return children;
    }

    /** Returns the text of a leaf element, or an empty string if the element has children. */
    String text() {
        return text;
    }

    Optional<XmlElement> child(String namespace, String localName) {
        for (XmlElement each : children) {
            if (each.is(namespace, localName)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    Optional<String> attribute(String namespace, String localName) {
        return attributes.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(attributes.get(new QName(namespace, localName)));
    }

    /** Returns the first descendant with this name, in any namespace. */
    Optional<XmlElement> anywhere(String localName) {
        for (XmlElement each : children) {
            Optional<XmlElement> found =
                    each.localName().equals(localName) ? Optional.of(each) : each.anywhere(localName);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        return name.getLocalPart();
    }
}
