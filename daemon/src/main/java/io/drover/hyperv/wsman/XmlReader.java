package io.drover.hyperv.wsman;

import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.xml.namespace.QName;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import javax.xml.transform.Source;
import javax.xml.transform.stream.StreamSource;

/**
 * Parses untrusted XML. DTDs are rejected, so there are no custom entities or external fetches. Depth and element count
 * are bounded; the caller must bound the size.
 */
final class XmlReader {
    /** Always the JDK's parser, regardless of the class path, because its switches are known to work. */
    private static final XMLInputFactory FACTORY = factory();

    private final String what;
    private final int depthMax;
    private final int elementsMax;
    private final Deque<XmlElement> open = new ArrayDeque<>();
    /** The text read so far for the open element, as long as it has no children. */
    private final StringBuilder text = new StringBuilder();

    private int elements;

    private XmlReader(String what, int depthMax, int elementsMax) {
        this.what = what;
        this.depthMax = depthMax;
        this.elementsMax = elementsMax;
    }

    private static XMLInputFactory factory() {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setXMLResolver((publicId, systemId, base, namespace) -> {
            throw new XMLStreamException("nothing is fetched from elsewhere");
        });
        return factory;
    }

    /**
     * Parses a document.
     *
     * @param what describes the document in error messages
     * @throws CimException of kind {@link CimException.Kind#PROTOCOL} if it is malformed or exceeds a limit
     */
    static XmlElement read(String what, byte[] document, WsmanLimits limits) {
        return read(
                what,
                new StreamSource(new ByteArrayInputStream(document)),
                () -> XmlCharacters.decode(document),
                limits);
    }

    static XmlElement read(String what, String document, WsmanLimits limits) {
        return read(what, new StreamSource(new StringReader(document)), () -> document, limits);
    }

    /** Only a document that the parser refuses is searched for {@linkplain XmlCharacters forbidden characters}. */
    private static XmlElement read(String what, Source source, Supplier<String> text, WsmanLimits limits) {
        return parse(what, source, limits)
                .or(() -> parse(
                        what, new StreamSource(new StringReader(XmlCharacters.replaceForbidden(text.get()))), limits))
                .orElseThrow(() -> CimException.protocol(what + " is not well-formed XML, or ends too early"));
    }

    /** Returns empty for a malformed document. The parser's message is dropped, because it quotes the document. */
    private static Optional<XmlElement> parse(String what, Source source, WsmanLimits limits) {
        try {
            XMLStreamReader reader = newReader(source);
            try {
                return Optional.of(new XmlReader(what, limits.depth(), limits.elements()).read(reader));
            } finally {
                reader.close();
            }
        } catch (XMLStreamException _) {
            return Optional.empty();
        }
    }

    /** The factory is not guaranteed to be thread-safe. */
    private static XMLStreamReader newReader(Source source) throws XMLStreamException {
        synchronized (FACTORY) {
            return FACTORY.createXMLStreamReader(source);
        }
    }

    private XmlElement read(XMLStreamReader reader) throws XMLStreamException {
        XmlElement last = null;
        while (reader.hasNext()) {
            switch (reader.next()) {
                case XMLStreamConstants.START_ELEMENT -> begin(reader);
                case XMLStreamConstants.END_ELEMENT -> last = end();
                case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA, XMLStreamConstants.SPACE -> {
                    if (!open.isEmpty()) {
                        text.append(reader.getTextCharacters(), reader.getTextStart(), reader.getTextLength());
                    }
                }
                case XMLStreamConstants.DTD -> throw refused("has a document type (expected: none)");
                case XMLStreamConstants.ENTITY_REFERENCE -> throw refused("has an entity of its own (expected: none)");
                default -> {
                    // Ignore comments and processing instructions.
                }
            }
        }
        if (last == null) {
            throw refused("is empty");
        }
        return last;
    }

    private void begin(XMLStreamReader reader) {
        if (open.size() == depthMax) {
            throw refused("is nested deeper than " + depthMax);
        }
        if (++elements > elementsMax) {
            throw refused("has more than " + elementsMax + " elements");
        }
        XmlElement element = new XmlElement(reader.getName(), attributes(reader));
        if (!open.isEmpty()) {
            open.peek().add(element);
        }
        open.push(element);
        text.setLength(0);
    }

    /** Avoids a map where possible: most of a listing's 100,000 elements have no attributes. */
    private static Map<QName, String> attributes(XMLStreamReader reader) {
        if (reader.getAttributeCount() == 0) {
            return Map.of();
        }
        Map<QName, String> attributes = new HashMap<>();
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            attributes.put(reader.getAttributeName(i), reader.getAttributeValue(i));
        }
        return Collections.unmodifiableMap(attributes);
    }

    private XmlElement end() {
        XmlElement element = open.pop();
        if (element.children().isEmpty()) {
            element.text(text.toString());
        }
        text.setLength(0);
        return element;
    }

    private CimException refused(String why) {
        return CimException.protocol(what + " " + why);
    }
}
