package io.drover.sim.hyperv.wire;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.Ref;
import io.drover.sim.hyperv.repository.Xml;
import io.drover.sim.hyperv.schema.Property;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Writes objects as Windows does: properties in alphabetical order, NULL as {@code xsi:nil}, NULL arrays omitted, and
 * arrays as repeated elements. Based on recordings of a real host.
 */
final class InstanceWriter {
    private InstanceWriter() {}

    /** Writes a whole object as its own element. */
    static String object(CimObject object) {
        String name = object.type().name();
        return "<p:" + name + " xmlns:xsi=\"" + WsmanUris.XSI + "\" xmlns:p=\""
                + object.type().uri() + "\" xmlns:cim=\"" + WsmanUris.CIM + "\" xsi:type=\"p:" + name + "_Type\">"
                + properties(object, "p:") + "</p:" + name + ">";
    }

    /** Writes selected properties as a fragment, with no namespace on its contents. */
    static String fragment(CimObject object, List<String> projection) {
        StringBuilder xml = new StringBuilder("<w:XmlFragment xmlns:xsi=\"" + WsmanUris.XSI + "\">");
        for (Property each : object.type().properties()) {
            if (projection.contains(each.name())) {
                property(xml, each, object.value(each.name()).orElse(null), "", "");
            }
        }
        return xml.append("</w:XmlFragment>").toString();
    }

    /** Writes an object inside another element, whose children use the namespace of the object's class. */
    static String embedded(String element, CimObject object) {
        return "<p:" + element + " xmlns:e=\"" + object.type().uri() + "\" xsi:type=\"e:"
                + object.type().name() + "_Type\">" + properties(object, "e:") + "</p:" + element + ">";
    }

    private static String properties(CimObject object, String prefix) {
        StringBuilder xml = new StringBuilder();
        for (Property each : object.type().properties()) {
            property(xml, each, object.value(each.name()).orElse(null), prefix, "cim:");
        }
        return xml.toString();
    }

    private static void property(
            StringBuilder xml, Property property, @Nullable Object value, String prefix, String cimPrefix) {
        String name = prefix + property.name();
        if (value == null) {
            if (!property.isArray()) {
                xml.append('<').append(name).append(" xsi:nil=\"true\"/>");
            }
        } else if (value instanceof List<?> list) {
            list.forEach(each -> value(xml, name, each, cimPrefix));
        } else {
            value(xml, name, value, cimPrefix);
        }
    }

    static void value(StringBuilder xml, String name, Object value, String cimPrefix) {
        if (value instanceof CimObject object) {
            // A prefix of its own, because the element itself is in the namespace of the object around it.
            String own = "n" + name.substring(0, Math.max(0, name.indexOf(':')));
            xml.append("<" + name + " xmlns:" + own + "=\"" + object.type().uri() + "\" xsi:type=\"" + own + ":"
                    + object.type().name() + "_Type\">" + properties(object, own + ":") + "</" + name + ">");
            return;
        }
        xml.append('<').append(name).append('>');
        switch (value) {
            case Ref ref -> xml.append(reference(ref));
            case Instant moment -> {
                xml.append('<').append(cimPrefix).append("Datetime>").append(moment.truncatedTo(ChronoUnit.MICROS));
                xml.append("</").append(cimPrefix).append("Datetime>");
            }
            case Duration interval -> {
                xml.append('<').append(cimPrefix).append("Interval>").append(interval(interval));
                xml.append("</").append(cimPrefix).append("Interval>");
            }
            default -> xml.append(Xml.escape(value.toString()));
        }
        xml.append("</").append(name).append('>');
    }

    /** Formats an interval with all fields, as Windows does. */
    private static String interval(Duration interval) {
        return "P" + interval.toDays() + "DT" + interval.toHoursPart() + "H" + interval.toMinutesPart() + "M"
                + interval.toSecondsPart() + "." + String.format(Locale.ROOT, "%06d", interval.toNanosPart() / 1000)
                + "S";
    }

    /** Writes a reference's contents without an enclosing element. */
    static String reference(Ref ref) {
        StringBuilder xml =
                new StringBuilder("<a:Address>" + WsmanUris.ANONYMOUS + "</a:Address><a:ReferenceParameters>");
        xml.append("<w:ResourceURI>")
                .append(SchemaClass.URI_ROOT)
                .append(ref.namespace())
                .append('/')
                .append(ref.className())
                .append("</w:ResourceURI><w:SelectorSet>");
        ref.keys()
                .forEach((key, keyValue) -> xml.append("<w:Selector Name=\"")
                        .append(key)
                        .append("\">")
                        .append(Xml.escape(keyValue))
                        .append("</w:Selector>"));
        return xml.append("</w:SelectorSet></a:ReferenceParameters>").toString();
    }
}
