package io.drover.sim.hyperv.wire;

import io.drover.sim.hyperv.repository.Xml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.xml.datatype.DatatypeFactory;
import org.w3c.dom.Element;

/**
 * A received request with validated headers.
 *
 * @param resourceUri empty if the request names none
 * @param selectors the object's keys
 * @param envelopeMax the largest response the caller accepts, in bytes
 * @param timeout how long the caller waits
 * @param body the first element of the body, if any
 */
record SoapRequest(
        String action,
        String messageId,
        String resourceUri,
        SortedMap<String, String> selectors,
        int envelopeMax,
        Duration timeout,
        Optional<Element> body) {
    /** WinRM's default for MaxEnvelopeSizekb, in bytes. */
    private static final int ENVELOPE_DEFAULT = 500 << 10;

    private static final int ENVELOPE_MIN = 8192;

    /** WinRM's default for MaxTimeoutms. */
    private static final Duration TIMEOUT_MAX = Duration.ofSeconds(60);

    private static final Set<String> UNDERSTOOD = Set.of(
            "{" + WsmanUris.ADDRESSING + "}To",
            "{" + WsmanUris.ADDRESSING + "}Action",
            "{" + WsmanUris.ADDRESSING + "}MessageID",
            "{" + WsmanUris.ADDRESSING + "}ReplyTo",
            "{" + WsmanUris.ADDRESSING + "}FaultTo",
            "{" + WsmanUris.ADDRESSING + "}From",
            "{" + WsmanUris.ADDRESSING + "}RelatesTo",
            "{" + WsmanUris.WSMAN + "}ResourceURI",
            "{" + WsmanUris.WSMAN + "}MaxEnvelopeSize",
            "{" + WsmanUris.WSMAN + "}OperationTimeout",
            "{" + WsmanUris.WSMAN + "}SelectorSet",
            "{" + WsmanUris.WSMAN + "}OptionSet",
            "{" + WsmanUris.WSMAN + "}Locale",
            "{" + WsmanUris.WSMAN_MICROSOFT + "}DataLocale",
            "{" + WsmanUris.WSMAN_MICROSOFT + "}SessionId",
            "{" + WsmanUris.WSMAN_MICROSOFT + "}OperationID",
            "{" + WsmanUris.WSMAN_MICROSOFT + "}SequenceId");

    /** Returns whether an envelope is an Identify, the only request that needs no headers. */
    static boolean isIdentify(Element envelope) {
        return Xml.child(envelope, WsmanUris.SOAP, "Body")
                .flatMap(body -> Xml.child(body, WsmanUris.IDENTITY, "Identify"))
                .isPresent();
    }

    static SoapRequest read(Element envelope) {
        if (!Xml.is(envelope, WsmanUris.SOAP, "Envelope")) {
            throw WsmanFault.schema("The root is no envelope of SOAP 1.2.");
        }
        Element header = Xml.child(envelope, WsmanUris.SOAP, "Header")
                .orElseThrow(() -> WsmanFault.header("There is no header."));
        Element body =
                Xml.child(envelope, WsmanUris.SOAP, "Body").orElseThrow(() -> WsmanFault.schema("There is no body."));
        Xml.children(header).forEach(SoapRequest::checkUnderstood);
        required(header, WsmanUris.ADDRESSING, "To");
        String action = required(header, WsmanUris.ADDRESSING, "Action");
        String messageId = required(header, WsmanUris.ADDRESSING, "MessageID");
        checkReplyTo(header);
        List<Element> content = Xml.children(body);
        return new SoapRequest(
                action,
                messageId,
                optional(header, WsmanUris.WSMAN, "ResourceURI").orElse(""),
                selectors(Xml.child(header, WsmanUris.WSMAN, "SelectorSet")),
                envelopeMax(header),
                timeout(header),
                content.stream().findFirst());
    }

    private static void checkUnderstood(Element each) {
        String flag = each.getAttributeNS(WsmanUris.SOAP, "mustUnderstand");
        String name = "{" + each.getNamespaceURI() + "}" + each.getLocalName();
        if ((flag.equals("true") || flag.equals("1")) && !UNDERSTOOD.contains(name)) {
            throw new WsmanFault(
                    "s:MustUnderstand", true, 2150858771L, 0, "The header " + name + " is not understood.");
        }
    }

    private static void checkReplyTo(Element header) {
        String address = Xml.child(header, WsmanUris.ADDRESSING, "ReplyTo")
                .flatMap(each -> Xml.child(each, WsmanUris.ADDRESSING, "Address"))
                .map(Xml::text)
                .orElseThrow(() -> WsmanFault.header("ReplyTo is missing."));
        if (!address.equals(WsmanUris.ANONYMOUS)) {
            throw WsmanFault.header("ReplyTo is '" + address + "' (expected: " + WsmanUris.ANONYMOUS + ").");
        }
    }

    private static String required(Element header, String namespace, String name) {
        return optional(header, namespace, name)
                .filter(each -> !each.isEmpty())
                .orElseThrow(() -> WsmanFault.header(name + " is missing."));
    }

    private static Optional<String> optional(Element header, String namespace, String name) {
        return Xml.child(header, namespace, name).map(Xml::text);
    }

    /** Parses the selector set of a request or a reference. */
    static SortedMap<String, String> selectors(Optional<Element> set) {
        SortedMap<String, String> selectors = new TreeMap<>();
        for (Element each : set.map(Xml::children).orElse(List.of())) {
            String name = each.getAttribute("Name");
            if (!Xml.is(each, WsmanUris.WSMAN, "Selector") || name.isEmpty()) {
                throw WsmanFault.schema("A selector has no name.");
            }
            if (!name.equals("__cimnamespace") && selectors.put(name, Xml.text(each)) != null) {
                throw WsmanFault.selectors("The selector '" + name + "' appears twice.");
            }
        }
        return selectors;
    }

    private static int envelopeMax(Element header) {
        try {
            long size = optional(header, WsmanUris.WSMAN, "MaxEnvelopeSize")
                    .filter(each -> !each.equals("0"))
                    .map(Long::valueOf)
                    .orElse((long) ENVELOPE_DEFAULT);
            if (size < ENVELOPE_MIN) {
                throw new WsmanFault(
                        "w:EncodingLimit", true, 2150858790L, 0, "MaxEnvelopeSize is less than " + ENVELOPE_MIN + ".");
            }
            return (int) Math.min(size, ENVELOPE_DEFAULT);
        } catch (NumberFormatException e) {
            throw WsmanFault.header("MaxEnvelopeSize is no number.");
        }
    }

    /** Parses an XML Schema duration. Years and months are allowed, though no client uses them here. */
    private static Duration duration(String text) {
        javax.xml.datatype.Duration read = DatatypeFactory.newDefaultInstance().newDuration(text);
        long days = 365L * read.getYears() + 30L * read.getMonths() + read.getDays();
        return Duration.ofDays(days)
                .plusHours(read.getHours())
                .plusMinutes(read.getMinutes())
                .plusSeconds(read.getSeconds())
                .multipliedBy(read.getSign());
    }

    private static Duration timeout(Element header) {
        try {
            Duration asked = optional(header, WsmanUris.WSMAN, "OperationTimeout")
                    .map(SoapRequest::duration)
                    .orElse(TIMEOUT_MAX);
            return asked.compareTo(TIMEOUT_MAX) > 0 ? TIMEOUT_MAX : asked;
        } catch (IllegalArgumentException e) {
            throw WsmanFault.header("OperationTimeout is no duration.");
        }
    }
}
