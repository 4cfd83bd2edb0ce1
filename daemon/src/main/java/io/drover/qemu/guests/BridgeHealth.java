package io.drover.qemu.guests;

import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostFinding;
import io.drover.qemu.files.GuestFolder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/**
 * Checks the bridges that guests use. One that has failed counts as needed until it works again; otherwise the host
 * would turn healthy when its last VM left, and get the VMs back. Thread-safe.
 */
public final class BridgeHealth {
    private final Set<String> failed = new TreeSet<>();

    /** A bridge whose own ports never had a link may be meant to connect guests only. */
    private final Set<String> hadLink = new HashSet<>();

    /** Checks the bridges, given the bridge of each tap that a guest uses. */
    public synchronized List<HostFinding> poll(Map<String, String> taps) {
        Set<String> needed = new TreeSet<>(failed);
        needed.addAll(taps.values());
        Map<String, JsonNode> links = needed.isEmpty() ? Map.of() : Bridges.links();
        List<HostFinding> findings = new ArrayList<>();
        failed.clear();
        for (String bridge : needed) {
            trouble(bridge, links, taps).ifPresent(what -> {
                failed.add(bridge);
                findings.add(new HostFinding(HealthLevel.CRITICAL, "bridge " + bridge + " " + what));
            });
        }
        return findings;
    }

    private Optional<String> trouble(String bridge, Map<String, JsonNode> links, Map<String, String> taps) {
        JsonNode link = links.get(bridge);
        if (link == null || !has(link, "UP")) {
            return Optional.of(link == null ? "is gone" : "is down");
        }
        Predicate<JsonNode> isPort = port -> port.path("master").asString("").equals(bridge);
        boolean lacksGuest = links.entrySet().stream()
                .anyMatch(tap -> bridge.equals(taps.get(tap.getKey())) && !isPort.test(tap.getValue()));
        if (lacksGuest) {
            return Optional.of("has lost the port of a guest");
        }
        List<JsonNode> uplinks = links.values().stream()
                .filter(isPort)
                .filter(port -> !GuestFolder.isTap(port.path("ifname").asString("")))
                .toList();
        if (uplinks.stream().anyMatch(port -> has(port, "LOWER_UP"))) {
            hadLink.add(bridge);
            return Optional.empty();
        }
        return uplinks.stream()
                .filter(port -> hadLink.contains(bridge))
                .findFirst()
                .map(port -> "has lost its network: no link at "
                        + port.path("ifname").asString(""));
    }

    private static boolean has(JsonNode link, String flag) {
        return StreamSupport.stream(link.path("flags").spliterator(), false)
                .anyMatch(each -> each.asString("").equals(flag));
    }
}
