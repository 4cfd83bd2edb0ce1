package io.drover.fencing.redfish;

import io.drover.fencing.FencingException;
import io.drover.fencing.redfish.ServiceConnection.Answer;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostFinding;
import io.drover.platform.remote.RemoteText;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Walks from a system to its parts, and collects those that are not well. A roll-up cannot be trusted to show them, and
 * does not name them. A part that cannot be read hides no other. Used once, by one thread.
 */
final class HealthWalk {
    /**
     * A link that leads to parts, or a list that holds them.
     *
     * @param noun what one of them is called
     * @param worst a warning if the host works on without one of them
     */
    private record Kind(String key, String noun, HealthLevel worst) {}

    private static final Kind SYSTEM = new Kind("", "system", HealthLevel.CRITICAL);

    /** What can be critical comes first, in case the time runs out. Older controllers have only Power and Thermal. */
    private static final List<Kind> KINDS = List.of(
            new Kind("Processors", "processor", HealthLevel.CRITICAL),
            new Kind("Memory", "memory module", HealthLevel.CRITICAL),
            new Kind("Storage", "storage", HealthLevel.CRITICAL),
            new Kind("StorageControllers", "storage controller", HealthLevel.CRITICAL),
            new Kind("Controllers", "storage controller", HealthLevel.CRITICAL),
            new Kind("SimpleStorage", "storage", HealthLevel.CRITICAL),
            new Kind("Drives", "drive", HealthLevel.WARNING),
            new Kind("Volumes", "volume", HealthLevel.WARNING),
            new Kind("Devices", "drive", HealthLevel.WARNING),
            new Kind("PowerSubsystem", "power subsystem", HealthLevel.CRITICAL),
            new Kind("PowerSupplies", "power supply", HealthLevel.WARNING),
            new Kind("ThermalSubsystem", "cooling", HealthLevel.CRITICAL),
            new Kind("Fans", "fan", HealthLevel.WARNING),
            new Kind("Power", "power subsystem", HealthLevel.CRITICAL),
            new Kind("Thermal", "cooling", HealthLevel.CRITICAL),
            new Kind("Temperatures", "temperature", HealthLevel.CRITICAL));

    /** The links that lead to one resource and not to a list. */
    private static final Set<String> SINGLE = Set.of("PowerSubsystem", "ThermalSubsystem", "Power", "Thermal");

    private static final int READS_MAX = 512;

    private final Session session;
    private final Set<String> read = new HashSet<>();
    private final Map<String, HostFinding> findings = new LinkedHashMap<>();
    private final List<String> unread = new ArrayList<>();

    /** Whether the service gives a list with its parts in one answer. */
    private boolean expands;

    private boolean isOver;

    /** Whether a read has failed for now. A part that the account may not read does not count, because that would last. */
    private boolean isUnanswered;

    private HealthWalk(Session session, JsonNode root) {
        this.session = session;
        this.expands = root.at("/ProtocolFeaturesSupported/ExpandQuery/NoLinks").asBoolean(false);
    }

    static List<HostFinding> of(Session session, ComputerSystem system, JsonNode root) {
        HealthWalk walk = new HealthWalk(session, root);
        List<JsonNode> wholes = new ArrayList<>(List.of(system.resource()));
        walk.partsOf(system.resource(), SYSTEM, HealthLevel.CRITICAL);
        for (JsonNode link : system.resource().at("/Links/Chassis")) {
            JsonNode chassis = walk.resolved(link, false);
            wholes.add(chassis);
            walk.partsOf(chassis, SYSTEM, HealthLevel.CRITICAL);
        }
        if (walk.findings.isEmpty()) {
            // Without the part, it is not known whether moving the VMs would help.
            wholes.forEach(whole -> walk.note(whole, SYSTEM, HealthLevel.WARNING, "Health", "HealthRollup"));
        }
        List<HostFinding> all = new ArrayList<>(walk.findings.values());
        if (!walk.unread.isEmpty()) {
            String more = walk.unread.size() == 1 ? "" : ", and " + (walk.unread.size() - 1) + " more";
            all.add(new HostFinding(HealthLevel.HEALTHY, "not read: " + walk.unread.get(0) + more, walk.isUnanswered));
        }
        return all;
    }

    private void partsOf(JsonNode whole, Kind own, HealthLevel worst) {
        whole.path("Members").forEach(member -> visit(resolved(member, false), own, worst));
        if (whole.hasNonNull("Members@odata.nextLink")) {
            partsOf(fetch(whole.path("Members@odata.nextLink").asString(""), false), own, worst);
        }
        for (Kind kind : KINDS) {
            JsonNode found = whole.path(kind.key);
            HealthLevel limit = isOneDrive(whole) ? HealthLevel.WARNING : worst.atMost(kind.worst);
            // The supplies are listed in both forms.
            boolean isOutdated = kind.key.equals("Power") && whole.has("PowerSubsystem");
            if (found.isArray()) {
                found.forEach(part -> visit(resolved(part, false), kind, limit));
            } else if (found.isObject() && !isOutdated) {
                visit(resolved(found, !SINGLE.contains(kind.key)), kind, limit);
            }
        }
    }

    /** HPE lists each NVMe drive as a storage with a controller of its own. */
    private static boolean isOneDrive(JsonNode storage) {
        return storage.path("Drives").size() == 1
                && storage.path("Drives").isArray()
                && storage.path("Name").asString("").startsWith("NVMe");
    }

    private void visit(JsonNode part, Kind kind, HealthLevel worst) {
        if (!part.at("/Status/State").asString("").equals("Absent")) {
            // What holds other parts only repeats what they say.
            boolean isWhole = part.has("Members") || KINDS.stream().anyMatch(each -> part.has(each.key));
            int before = findings.size();
            partsOf(part, kind, worst);
            if (findings.size() == before) {
                note(part, kind, isWhole ? HealthLevel.WARNING : worst, "Health");
            }
        }
    }

    /** Returns the resource that a link leads to; a part that is given in full stays as it is. */
    private JsonNode resolved(JsonNode link, boolean isList) {
        String path = link.path("@odata.id").asString("");
        return link.size() > 1 || path.isEmpty() || path.contains("#") ? link : fetch(path, isList);
    }

    private JsonNode fetch(String path, boolean isList) {
        if (isOver || read.size() >= READS_MAX || !read.add(path)) {
            return MissingNode.getInstance();
        }
        try {
            Answer answer = answer(path, isList);
            if (answer.isResource()) {
                return answer.body();
            } else if (answer.status() != HttpURLConnection.HTTP_NOT_FOUND) {
                unread.add(RemoteText.of(path) + " (" + answer.words() + ")");
                isUnanswered |= answer.status() >= HttpURLConnection.HTTP_INTERNAL_ERROR;
            }
        } catch (FencingException e) {
            unread.add(RemoteText.of(String.valueOf(e.getMessage())));
            isUnanswered = true;
            isOver = session.deadline().isOver() || Thread.currentThread().isInterrupted();
        }
        return MissingNode.getInstance();
    }

    private Answer answer(String path, boolean isList) {
        if (expands && isList) {
            Answer expanded = session.ask(path + "?$expand=.");
            if (expanded.isResource()) {
                return expanded;
            }
            Answer plain = session.ask(path);
            expands = !plain.isResource();
            return plain;
        }
        return session.ask(path);
    }

    private void note(JsonNode part, Kind kind, HealthLevel worst, String... keys) {
        String label = label(part, kind);
        for (String key : keys) {
            String health = part.path("Status").path(key).asString("");
            if (health.equals("Critical") || health.equals("Warning")) {
                HealthLevel level = health.equals("Critical") ? worst : HealthLevel.WARNING;
                findings.merge(label, new HostFinding(level, label + " says " + health), HealthWalk::worse);
            }
        }
        if (part.path("FailurePredicted").asBoolean(false)) {
            findings.putIfAbsent(label, new HostFinding(HealthLevel.WARNING, label + " predicts its failure"));
        }
    }

    private static HostFinding worse(HostFinding first, HostFinding second) {
        return second.level().compareTo(first.level()) > 0 ? second : first;
    }

    private static String label(JsonNode part, Kind kind) {
        String given = RemoteText.of(part.path("Name").asString("")).strip();
        String name = given.chars().anyMatch(Character::isLetter) ? given : kind.noun;
        String id = RemoteText.of(part.path("Id").asString(part.path("MemberId").asString(given)));
        return name.contains(id) ? name : name + " " + id;
    }
}
