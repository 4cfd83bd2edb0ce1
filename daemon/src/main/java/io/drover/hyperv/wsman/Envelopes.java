package io.drover.hyperv.wsman;

import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import javax.xml.XMLConstants;

/** Builds request envelopes. */
final class Envelopes {
    /**
     * The host gets slightly less time than the call has, so that its own timeout fault arrives. Unlike silence, that
     * fault shows that the request was read.
     */
    private static final int TIME_PERCENT = 90;

    private static final long TIME_MIN_MS = 500;

    private final String endpoint;
    private final WsmanLimits limits;

    Envelopes(String endpoint, WsmanLimits limits) {
        this.endpoint = endpoint;
        this.limits = limits;
    }

    /**
     * A request.
     *
     * @param what a description for error messages
     * @param messageId the ID the response must refer to; empty if not required
     * @param document the envelope
     */
    record Request(String what, String messageId, String document) {}

    Request get(CimReference target, Deadline deadline) {
        return write(
                "reading " + target.cimClass().name(),
                WsmanNames.TRANSFER + "/Get",
                target.cimClass().uri(),
                Optional.of(target),
                "",
                deadline);
    }

    Request invoke(CimInvocation invocation, Deadline deadline) {
        CimClass cimClass = invocation.target().cimClass();
        StringBuilder body =
                new StringBuilder("<p:").append(invocation.method()).append("_INPUT xmlns:p=\"");
        body.append(cimClass.uri()).append("\">");
        for (Map.Entry<String, List<CimValue>> each : invocation.parameters().entrySet()) {
            each.getValue().forEach(value -> parameter(body, each.getKey(), value));
        }
        body.append("</p:").append(invocation.method()).append("_INPUT>");
        return write(
                invocation.toString(),
                cimClass.uri() + "/" + invocation.method(),
                cimClass.uri(),
                Optional.of(invocation.target()),
                body.toString(),
                deadline);
    }

    /**
     * Starts an enumeration.
     *
     * @param batch the most rows per response; 0 for a plain enumeration, which returns one at a time
     */
    Request enumerate(CimQuery query, boolean references, int batch, Deadline deadline) {
        StringBuilder body = new StringBuilder("<n:Enumerate>");
        if (batch > 0) {
            body.append("<w:OptimizeEnumeration/><w:MaxElements>").append(batch).append("</w:MaxElements>");
        }
        body.append("<w:Filter Dialect=\"").append(WsmanNames.WQL).append("\">");
        XmlText.escape(body, query.wql());
        body.append("</w:Filter>");
        if (references) {
            body.append("<w:EnumerationMode>EnumerateEPR</w:EnumerationMode>");
        }
        body.append("</n:Enumerate>");
        return write(
                "listing from " + query.namespace(),
                WsmanNames.ENUMERATION + "/Enumerate",
                everyClass(query),
                Optional.empty(),
                body.toString(),
                deadline);
    }

    Request pull(CimQuery query, String context, int batch, Deadline deadline) {
        StringBuilder body = new StringBuilder("<n:Pull>");
        XmlText.element(body, "n:EnumerationContext", context);
        if (batch > 0) {
            body.append("<n:MaxElements>").append(batch).append("</n:MaxElements>");
        }
        return write(
                "listing on from " + query.namespace(),
                WsmanNames.ENUMERATION + "/Pull",
                everyClass(query),
                Optional.empty(),
                body.append("</n:Pull>").toString(),
                deadline);
    }

    Request release(CimQuery query, String context, Deadline deadline) {
        StringBuilder body = new StringBuilder("<n:Release>");
        XmlText.element(body, "n:EnumerationContext", context);
        return write(
                "ending a listing",
                WsmanNames.ENUMERATION + "/Release",
                everyClass(query),
                Optional.empty(),
                body.append("</n:Release>").toString(),
                deadline);
    }

    Request identify() {
        String xml = "<s:Envelope xmlns:s=\"" + WsmanNames.SOAP + "\" xmlns:i=\"" + WsmanNames.IDENTITY
                + "\"><s:Header/><s:Body><i:Identify/></s:Body></s:Envelope>";
        return new Request("asking the server to identify itself", "", xml);
    }

    /** With WQL the resource must be all classes of the namespace. A real host rejects a single class. */
    private static String everyClass(CimQuery query) {
        return CimClass.URI_PREFIX + query.namespace().path() + "/*";
    }

    private Request write(
            String what,
            String action,
            String resource,
            Optional<CimReference> target,
            String body,
            Deadline deadline) {
        String messageId = "uuid:" + UUID.randomUUID();
        StringBuilder xml = new StringBuilder(1024 + body.length());
        xml.append("<s:Envelope xmlns:s=\"")
                .append(WsmanNames.SOAP)
                .append("\" xmlns:a=\"")
                .append(WsmanNames.ADDRESSING);
        xml.append("\" xmlns:n=\"")
                .append(WsmanNames.ENUMERATION)
                .append("\" xmlns:w=\"")
                .append(WsmanNames.WSMAN);
        xml.append("\"><s:Header>");
        XmlText.element(xml, "a:To", endpoint);
        required(xml, "w:ResourceURI", resource);
        xml.append("<a:ReplyTo>");
        required(xml, "a:Address", WsmanNames.ANONYMOUS);
        xml.append("</a:ReplyTo>");
        required(xml, "a:Action", action);
        required(xml, "w:MaxEnvelopeSize", Integer.toString(limits.envelopeBytes()));
        XmlText.element(xml, "a:MessageID", messageId);
        xml.append("<w:Locale xml:lang=\"en-US\" s:mustUnderstand=\"false\"/>");
        XmlText.element(xml, "w:OperationTimeout", operationTimeout(deadline));
        target.ifPresent(each -> selectors(xml, each));
        xml.append("</s:Header><s:Body>").append(body).append("</s:Body></s:Envelope>");
        return new Request(what, messageId, xml.toString());
    }

    private static void required(StringBuilder xml, String name, String text) {
        xml.append('<').append(name).append(" s:mustUnderstand=\"true\">");
        XmlText.escape(xml, text);
        xml.append("</").append(name).append('>');
    }

    /** Returns the most time that the host gets for one request. */
    Duration operationTimeout() {
        return limits.operationTimeout();
    }

    private String operationTimeout(Deadline deadline) {
        long ms = Math.min(
                deadline.remainingNs() / 1_000_000 * TIME_PERCENT / 100,
                limits.operationTimeout().toMillis());
        ms = Math.max(ms, TIME_MIN_MS);
        String fraction = Long.toString(1000 + ms % 1000).substring(1);
        return "PT" + ms / 1000 + "." + fraction + "S";
    }

    private static void parameter(StringBuilder xml, String name, CimValue value) {
        String element = "p:" + name;
        switch (value) {
            case CimValue.Text text -> XmlText.element(xml, element, text.text());
            case CimValue.Reference reference -> {
                // Omit the a:EndpointReference wrapper, which a real host rejects as a schema violation.
                xml.append('<').append(element).append('>');
                XmlText.element(xml, "a:Address", WsmanNames.ANONYMOUS);
                xml.append("<a:ReferenceParameters>");
                XmlText.element(
                        xml, "w:ResourceURI", reference.target().cimClass().uri());
                selectors(xml, reference.target());
                xml.append("</a:ReferenceParameters></").append(element).append('>');
            }
            case CimValue.Embedded embedded -> embedded(xml, element, embedded.instance());
            default ->
                throw new IllegalArgumentException(
                        "parameter " + name + " is " + value + " (expected: text, a reference or an object)");
        }
    }

    /** An object has its properties as children, in the namespace of its class. */
    private static void embedded(StringBuilder xml, String element, CimInstance object) {
        xml.append('<')
                .append(element)
                .append(" xmlns:o=\"")
                .append(object.cimClass().uri());
        xml.append("\" xmlns:xsi=\"").append(XMLConstants.W3C_XML_SCHEMA_INSTANCE_NS_URI);
        xml.append("\" xsi:type=\"o:").append(object.cimClass().name()).append("_Type\">");
        for (String property : object.names()) {
            object.texts(property)
                    .forEach(text -> XmlText.element(xml, "o:" + CimNames.checked("property", property), text));
        }
        xml.append("</").append(element).append('>');
    }

    private static void selectors(StringBuilder xml, CimReference target) {
        xml.append("<w:SelectorSet>");
        for (Map.Entry<String, String> each : target.keys().entrySet()) {
            xml.append("<w:Selector Name=\"");
            XmlText.escape(xml, each.getKey());
            xml.append("\">");
            XmlText.escape(xml, each.getValue());
            xml.append("</w:Selector>");
        }
        xml.append("</w:SelectorSet>");
    }
}
