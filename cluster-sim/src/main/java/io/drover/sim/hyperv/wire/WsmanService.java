package io.drover.sim.hyperv.wire;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.misbehaviour.Misbehaviours;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.LateCall;
import io.drover.sim.hyperv.repository.Methods;
import io.drover.sim.hyperv.repository.ProviderFault;
import io.drover.sim.hyperv.repository.Repository;
import io.drover.sim.hyperv.repository.Xml;
import io.drover.sim.hyperv.schema.Method;
import io.drover.sim.hyperv.schema.Schema;
import io.drover.sim.hyperv.schema.SchemaClass;
import io.drover.sim.hyperv.wql.Results;
import io.drover.sim.hyperv.wql.Wql;
import io.drover.sim.hyperv.wql.WqlException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.w3c.dom.Element;

/** Handles a host's WS-Management requests. Not thread-safe. */
public final class WsmanService {
    private static final Logger LOG = System.getLogger(WsmanService.class.getName());
    private static final int ENVELOPE_OVERHEAD = 2048;
    /** The Windows default for MaxEnvelopeSizekb in winrm/config. */
    private static final int REQUEST_MAX = 500 << 10;

    /** The version reported to anonymous callers. */
    private static final String NO_VERSION = "0.0.0";

    private static final int ITEMS_MAX = 32_000;

    private final Repository repository;
    private final Methods methods;
    private final Misbehaviours misbehaviours;
    private final MissingSchema missing;
    private final Enumerations enumerations;
    private final CallMeter meter = new CallMeter();
    private final ProviderMeter provider = new ProviderMeter();
    private final String version;
    private final String language;

    /**
     * Creates a host's service.
     *
     * @param version the Windows version, such as {@code 10.0.20348}
     * @param language the message language, such as {@code en-US}
     */
    public WsmanService(
            Repository repository,
            Methods methods,
            Misbehaviours misbehaviours,
            InstantSource clock,
            String version,
            String language) {
        this.repository = provider.metered(repository);
        this.methods = methods;
        this.misbehaviours = misbehaviours;
        this.missing = new MissingSchema(misbehaviours);
        this.enumerations = new Enumerations(clock);
        this.version = version;
        this.language = language;
    }

    /** A response: its HTTP status, its envelope text and the delay before it is sent. */
    public record Answer(int status, String envelope, Duration delay) {}

    String hostName() {
        return repository.hostName();
    }

    /** Returns what counts and delays the requests. This method is thread-safe. */
    public CallMeter meter() {
        return meter;
    }

    /** Returns what counts the time of the cluster's provider. This method is thread-safe. */
    public ProviderMeter provider() {
        return provider;
    }

    /** Discards all enumerations, as a service restart does. */
    public void restart() {
        enumerations.endAll();
    }

    /** Answers an anonymous request, revealing only that a host is here. */
    public Optional<Answer> answerAnonymously(byte[] bytes) {
        boolean isIdentify = bytes.length <= REQUEST_MAX
                && Xml.parse(bytes).map(SoapRequest::isIdentify).orElse(false);
        return isIdentify ? Optional.of(now(SoapResponse.identity(NO_VERSION))) : Optional.empty();
    }

    /** Answers one request. */
    public Answer answer(byte[] bytes) {
        if (bytes.length > REQUEST_MAX) {
            return now(SoapResponse.fault(
                    new WsmanFault(
                            "w:EncodingLimit",
                            true,
                            2150858790L,
                            0,
                            "The request is larger than " + REQUEST_MAX + " bytes."),
                    "",
                    language));
        }
        Optional<Element> envelope = Xml.parse(bytes);
        if (envelope.isEmpty()) {
            return now(SoapResponse.fault(WsmanFault.schema("The request is no XML."), "", language));
        }
        if (SoapRequest.isIdentify(envelope.get())) {
            return now(SoapResponse.identity(version));
        }
        String messageId = messageId(envelope.get());
        try {
            return answer(SoapRequest.read(envelope.get()), messageId);
        } catch (WsmanFault fault) {
            return now(refusal(fault, messageId));
        } catch (ProviderFault fault) {
            return now(refusal(WsmanFault.of(fault), messageId));
        } catch (RuntimeException | StackOverflowError e) {
            LOG.log(Level.ERROR, "an emulated host failed to answer", e);
            WsmanFault fault = new WsmanFault("w:InternalError", false, 2150858819L, 0, "The emulation failed: " + e);
            return now(SoapResponse.fault(fault, messageId, language));
        }
    }

    private Answer answer(SoapRequest request, String messageId) {
        try {
            Duration wait = untilRows(request);
            if (wait.compareTo(request.timeout()) <= 0) {
                Duration busy = provider.busy();
                SoapResponse response = missing.filter(handle(request));
                wait = wait.plus(provider.delaySince(busy));
                if (!misbehaviours.has(Misbehaviour.SLOW_PROVIDER) && wait.compareTo(request.timeout()) <= 0) {
                    checkSize(request, response.envelope());
                    return new Answer(response.status(), response.envelope(), wait);
                }
            }
        } catch (LateCall call) {
            call.outlast(request.timeout());
        }
        SoapResponse late = SoapResponse.fault(WsmanFault.timedOut(), messageId, language);
        return new Answer(late.status(), late.envelope(), request.timeout());
    }

    /** Returns how long a request waits for a slow class. A plain enumeration leaves the wait to its pulls. */
    private Duration untilRows(SoapRequest request) {
        return request.body()
                .map(body -> Xml.is(body, WsmanUris.ENUMERATION, "Pull")
                        ? enumerations.untilReady(context(body))
                        : isOptimized(body) ? queryTime(body) : Duration.ZERO)
                .orElse(Duration.ZERO);
    }

    private static boolean isOptimized(Element body) {
        return Xml.child(body, WsmanUris.WSMAN, "OptimizeEnumeration").isPresent();
    }

    private Duration queryTime(Element body) {
        return Xml.child(body, WsmanUris.WSMAN, "Filter")
                .map(filter -> misbehaviours.classes().timeOf(Xml.text(filter)))
                .orElse(Duration.ZERO);
    }

    private SoapResponse refusal(WsmanFault fault, String messageId) {
        if (fault.wmiError() == 0) {
            return SoapResponse.fault(fault, messageId, language);
        }
        return misbehaviours.has(Misbehaviour.FAULTS_WITH_EXTENDED_STATUS)
                ? SoapResponse.extendedStatus(fault, messageId, language)
                : SoapResponse.wmiError(fault, messageId, language);
    }

    private static Answer now(SoapResponse response) {
        return new Answer(response.status(), response.envelope(), Duration.ZERO);
    }

    private static String messageId(Element envelope) {
        return Xml.child(envelope, WsmanUris.SOAP, "Header")
                .flatMap(header -> Xml.child(header, WsmanUris.ADDRESSING, "MessageID"))
                .map(Xml::text)
                .orElse("");
    }

    private void checkSize(SoapRequest request, String envelope) {
        boolean isTooLarge = misbehaviours.has(Misbehaviour.ENVELOPE_TOO_LARGE)
                || envelope.getBytes(StandardCharsets.UTF_8).length > request.envelopeMax();
        if (isTooLarge) {
            throw new WsmanFault(
                    "w:EncodingLimit",
                    true,
                    2150858790L,
                    0,
                    "The answer is larger than " + request.envelopeMax() + " bytes.");
        }
    }

    private SoapResponse handle(SoapRequest request) {
        if (misbehaviours.has(Misbehaviour.FAULTS_WITHOUT_WORDS)) {
            throw new WsmanFault("", false, 0, 0, "");
        } else if (misbehaviours.has(Misbehaviour.ACCESS_DENIED)
                && request.resourceUri().contains(Schema.VIRTUALIZATION)) {
            throw WsmanFault.accessDenied();
        }
        missing.check(request);
        return switch (request.action()) {
            case WsmanUris.TRANSFER + "/Get" -> get(request);
            case WsmanUris.ENUMERATION + "/Enumerate" -> enumerate(request);
            case WsmanUris.ENUMERATION + "/Pull" -> pull(request);
            case WsmanUris.ENUMERATION + "/Release" -> release(request);
            default -> invoke(request);
        };
    }

    private Schema schema() {
        return repository.schema();
    }

    private SoapResponse get(SoapRequest request) {
        SchemaClass type = Resources.classOf(schema(), request.resourceUri());
        if (type.namespace().equals(Schema.CLUSTER) && misbehaviours.classes().denies(type.name())) {
            throw WsmanFault.accessDenied();
        }
        CimObject object = Resources.object(repository, type, request.selectors());
        CimObject told = misbehaviours.has(Misbehaviour.NAMESAKE_ANSWERS) ? namesake(object) : object;
        return SoapResponse.of(request, WsmanUris.TRANSFER + "/GetResponse", InstanceWriter.object(told), language);
    }

    private CimObject namesake(CimObject object) {
        return repository.objectsOf(object.type()).stream()
                .filter(each -> each.text("ElementName").equals(object.text("ElementName")))
                .filter(each -> !each.ref().equals(object.ref()))
                .findFirst()
                .orElse(object);
    }

    private SoapResponse invoke(SoapRequest request) {
        int end = request.action().lastIndexOf('/');
        if (end < 0 || !request.action().substring(0, end).equals(request.resourceUri())) {
            throw new WsmanFault(
                    "a:ActionNotSupported",
                    true,
                    2150858755L,
                    0,
                    "The action " + request.action() + " is not one of " + request.resourceUri() + ".");
        }
        SchemaClass type = Resources.classOf(schema(), request.resourceUri());
        String name = Resources.lastOf(request.action());
        Method method = type.method(name)
                .orElseThrow(() -> new WsmanFault(
                        "a:ActionNotSupported",
                        true,
                        2150858755L,
                        0x80041055L,
                        type.name() + " has no method " + name + "."));
        boolean isStatic = type.keys().isEmpty() && request.selectors().isEmpty();
        CimObject target = isStatic ? new CimObject(type) : Resources.object(repository, type, request.selectors());
        Element body = request.body().orElseThrow(() -> WsmanFault.schema("There is nothing in the body."));
        Parameters parameters = new Parameters(schema());
        Map<String, Object> outputs = methods.invoke(target, method, parameters.read(type, method, body));
        return SoapResponse.of(
                request, request.action() + "Response", Parameters.write(type, method, outputs), language);
    }

    private SoapResponse enumerate(SoapRequest request) {
        Element body = request.body()
                .filter(each -> Xml.is(each, WsmanUris.ENUMERATION, "Enumerate"))
                .orElseThrow(() -> WsmanFault.schema("There is no Enumerate in the body."));
        boolean wantsReferences = Xml.child(body, WsmanUris.WSMAN, "EnumerationMode")
                .map(Xml::text)
                .map(WsmanService::isReferenceMode)
                .orElse(false);
        Deque<String> items = new ArrayDeque<>(items(found(request, body), wantsReferences));
        StringBuilder xml = new StringBuilder("<n:EnumerateResponse>");
        if (isOptimized(body)) {
            String first = taken(items, elementsMax(body, WsmanUris.WSMAN), request.envelopeMax());
            String context = items.isEmpty() ? "" : enumerations.begin(List.copyOf(items), queryTime(body));
            xml.append("<n:EnumerationContext>").append(context).append("</n:EnumerationContext><w:Items>");
            xml.append(first).append("</w:Items>").append(items.isEmpty() ? "<w:EndOfSequence/>" : "");
        } else {
            String context = enumerations.begin(List.copyOf(items), queryTime(body));
            xml.append("<n:EnumerationContext>").append(context).append("</n:EnumerationContext>");
        }
        xml.append("</n:EnumerateResponse>");
        return SoapResponse.of(request, WsmanUris.ENUMERATION + "/EnumerateResponse", xml.toString(), language);
    }

    private static boolean isReferenceMode(String mode) {
        return switch (mode) {
            case "EnumerateEPR" -> true;
            case "EnumerateObject" -> false;
            default -> throw new WsmanFault("w:UnsupportedFeature", true, 2150858789L, 0, "The mode '" + mode + "'.");
        };
    }

    private Results found(SoapRequest request, Element body) {
        String namespace = Resources.namespaceOf(schema(), request.resourceUri());
        if (misbehaviours.has(Misbehaviour.LISTS_EMPTY) && namespace.equals(Schema.VIRTUALIZATION)) {
            return new Results(List.of(), List.of());
        }
        boolean isAll = Resources.lastOf(request.resourceUri()).equals(Resources.ALL);
        Optional<Element> filter = Xml.child(body, WsmanUris.WSMAN, "Filter");
        if (filter.isEmpty()) {
            if (isAll) {
                throw WsmanFault.filter("There is no filter, and the resource URI names no class.", 0);
            }
            SchemaClass type = Resources.classOf(schema(), request.resourceUri());
            return new Results(repository.familyOf(type), List.of());
        }
        String dialect = filter.get().getAttribute("Dialect");
        if (!dialect.equals(WsmanUris.WQL_DIALECT)) {
            throw new WsmanFault(
                    "w:FilterDialectRequestedUnavailable", true, 2150858757L, 0, "The dialect '" + dialect + "'.");
        }
        if (!isAll) {
            throw WsmanFault.filter("A query needs a resource URI that ends in /* and names no class.", 0);
        }
        missing.checkQuery(Xml.text(filter.get()));
        if (misbehaviours.classes().denies(Xml.text(filter.get()))) {
            throw WsmanFault.accessDenied();
        }
        try {
            return new Wql(repository).run(namespace, Xml.text(filter.get()));
        } catch (WqlException e) {
            throw WsmanFault.filter(e.reason(), e.code());
        }
    }

    private static List<String> items(Results results, boolean wantsReferences) {
        return results.objects().stream()
                .map(each -> wantsReferences
                        ? "<a:EndpointReference>" + InstanceWriter.reference(each.ref()) + "</a:EndpointReference>"
                        : results.projection().isEmpty()
                                ? InstanceWriter.object(each)
                                : InstanceWriter.fragment(each, results.projection()))
                .toList();
    }

    private SoapResponse pull(SoapRequest request) {
        Element body = request.body()
                .filter(each -> Xml.is(each, WsmanUris.ENUMERATION, "Pull"))
                .orElseThrow(() -> WsmanFault.schema("There is no Pull in the body."));
        String context = context(body);
        if (misbehaviours.has(Misbehaviour.ENUMERATION_EXPIRES)) {
            enumerations.end(context);
        }
        Deque<String> items = enumerations.find(context).orElseThrow(WsmanService::unknownContext);
        String taken = taken(items, elementsMax(body, WsmanUris.ENUMERATION), request.envelopeMax());
        boolean isEnd = items.isEmpty();
        if (isEnd) {
            enumerations.end(context);
        }
        String xml = "<n:PullResponse>"
                + (isEnd ? "" : "<n:EnumerationContext>" + context + "</n:EnumerationContext>")
                + "<n:Items>" + taken + "</n:Items>" + (isEnd ? "<n:EndOfSequence/>" : "") + "</n:PullResponse>";
        return SoapResponse.of(request, WsmanUris.ENUMERATION + "/PullResponse", xml, language);
    }

    private SoapResponse release(SoapRequest request) {
        Element body = request.body()
                .filter(each -> Xml.is(each, WsmanUris.ENUMERATION, "Release"))
                .orElseThrow(() -> WsmanFault.schema("There is no Release in the body."));
        enumerations.end(context(body));
        return SoapResponse.of(request, WsmanUris.ENUMERATION + "/ReleaseResponse", "", language);
    }

    private static WsmanFault unknownContext() {
        return new WsmanFault(
                "n:InvalidEnumerationContext", true, 2150858884L, 0, "The enumeration is unknown or was forgotten.");
    }

    private static String context(Element body) {
        return Xml.child(body, WsmanUris.ENUMERATION, "EnumerationContext")
                .map(Xml::text)
                .orElseThrow(() -> WsmanFault.schema("There is no EnumerationContext."));
    }

    /** Returns MaxElements, which defaults to one. */
    private static int elementsMax(Element body, String namespace) {
        try {
            int max = Xml.child(body, namespace, "MaxElements")
                    .map(Xml::text)
                    .map(Integer::valueOf)
                    .orElse(1);
            if (max >= 1) {
                return Math.min(max, ITEMS_MAX);
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw WsmanFault.schema("MaxElements is no number from 1.");
    }

    /** Takes as many items as were requested and fit in the envelope, but at least one. */
    private static String taken(Deque<String> items, int max, int envelopeMax) {
        StringBuilder xml = new StringBuilder();
        int bytes = ENVELOPE_OVERHEAD;
        for (int count = 0; count < max && !items.isEmpty(); count++) {
            bytes += items.element().getBytes(StandardCharsets.UTF_8).length;
            if (count > 0 && bytes > envelopeMax) {
                break;
            }
            xml.append(items.remove());
        }
        return xml.toString();
    }
}
