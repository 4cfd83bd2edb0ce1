package io.drover.fencing.redfish;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.drover.model.HealthLevel;
import io.drover.model.HostFinding;
import io.drover.platform.remote.RemoteText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Walks from a system to its parts, and collects those that are not well. A roll-up cannot be trusted to show them, and
 * does not name them. Used once, by one thread.
 */
final class HealthWalk {
    /** The links that lead to parts, and the lists that hold them. Older controllers have only Power and Thermal. */
    private static final List<String> PARTS = List.of(
            "Members",
            "Processors",
            "Memory",
            "Storage",
            "SimpleStorage",
            "Drives",
            "Devices",
            "PowerSubsystem",
            "PowerSupplies",
            "ThermalSubsystem",
            "Fans",
            "Power",
            "Thermal",
            "Temperatures");

    /** One of these can fail while the host works on, because there are several. */
    private static final Set<String> REDUNDANT = Set.of("PowerSupplies", "Fans", "Drives", "Devices");

    private static final int READS_MAX = 256;

    private final Session session;
    private final Set<String> read = new HashSet<>();
    private final Map<String, HostFinding> findings = new LinkedHashMap<>();

    private HealthWalk(Session session) {
        this.session = session;
    }

    static List<HostFinding> of(Session session, ComputerSystem system) {
        HealthWalk walk = new HealthWalk(session);
        List<JsonNode> wholes = new ArrayList<>(List.of(system.resource()));
        system.resource().at("/Links/Chassis").forEach(link -> wholes.add(walk.resolved(link)));
        wholes.forEach(whole -> walk.partsOf(whole, HealthLevel.CRITICAL));
        if (walk.findings.isEmpty()) {
            // Without the part, it is not known whether moving the VMs would help.
            wholes.forEach(whole -> walk.note(whole, HealthLevel.WARNING, "Health", "HealthRollup"));
        }
        return List.copyOf(walk.findings.values());
    }

    private void partsOf(JsonNode whole, HealthLevel worst) {
        for (String kind : PARTS) {
            JsonNode found = whole.path(kind);
            HealthLevel limit = REDUNDANT.contains(kind) ? HealthLevel.WARNING : worst;
            // The supplies are listed in both forms.
            boolean isOutdated = kind.equals("Power") && whole.has("PowerSubsystem");
            if (found.isArray()) {
                found.forEach(part -> visit(resolved(part), limit));
            } else if (found.isObject() && !isOutdated) {
                visit(resolved(found), limit);
            }
        }
    }

    private void visit(JsonNode part, HealthLevel worst) {
        if (!part.at("/Status/State").asText().equals("Absent")) {
            // What holds other parts only repeats what they say.
            boolean isWhole = PARTS.stream().anyMatch(part::has);
            int before = findings.size();
            partsOf(part, worst);
            if (findings.size() == before) {
                note(part, isWhole ? HealthLevel.WARNING : worst, "Health");
            }
        }
    }

    /** Returns the resource that a link leads to; a part that is given in full stays as it is. */
    private JsonNode resolved(JsonNode link) {
        String path = link.path("@odata.id").asText();
        if (link.size() > 1 || path.isEmpty() || path.contains("#")) {
            return link;
        }
        return read.size() < READS_MAX && read.add(path) ? session.find(path) : MissingNode.getInstance();
    }

    private void note(JsonNode part, HealthLevel worst, String... keys) {
        String name = RemoteText.of(part.path("Name").asText("a part"));
        String id = RemoteText.of(part.path("Id").asText(""));
        String label = id.isEmpty() || name.contains(id) ? name : name + " " + id;
        for (String key : keys) {
            String health = part.path("Status").path(key).asText();
            if (health.equals("Critical") || health.equals("Warning")) {
                HealthLevel level = health.equals("Critical") ? worst : HealthLevel.WARNING;
                findings.putIfAbsent(label, new HostFinding(level, label + " says " + health));
            }
        }
        if (part.path("FailurePredicted").asBoolean()) {
            findings.putIfAbsent(label, new HostFinding(HealthLevel.WARNING, label + " predicts its failure"));
        }
    }
}
