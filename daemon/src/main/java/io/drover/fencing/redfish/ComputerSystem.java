package io.drover.fencing.redfish;

import io.drover.config.FencingConfig.Identity;
import io.drover.fencing.PowerReading;
import io.drover.model.node.PowerState;
import io.drover.platform.remote.RemoteText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** A Redfish ComputerSystem resource: one node as its controller sees it. */
record ComputerSystem(String path, JsonNode resource) {
    private static final String RESET = "#ComputerSystem.Reset";
    private static final String ALLOWED = "ResetType@Redfish.AllowableValues";

    /** Describes how this system's identity differs from the enrolled one; empty if it matches. */
    Optional<String> mismatch(Identity enrolled) {
        List<String> differences = new ArrayList<>();
        enrolled.uuid()
                .filter(uuid -> !uuid.toString().equalsIgnoreCase(text("UUID")))
                .ifPresent(uuid -> differences.add("its UUID is '" + text("UUID") + "' (expected: " + uuid + ")"));
        enrolled.serial()
                // Dell has the service tag in SKU. Other makers have the model there, which many systems share.
                .filter(serial -> !serial.equals(text("SerialNumber"))
                        && !(text("Manufacturer").startsWith("Dell") && serial.equals(text("SKU"))))
                .ifPresent(serial -> differences.add(
                        "its SerialNumber is '" + text("SerialNumber") + "' (expected: " + serial + ")"));
        return differences.isEmpty() ? Optional.empty() : Optional.of(path + ": " + String.join(", ", differences));
    }

    /** Says what the system can be enrolled with. */
    String identity() {
        return "SerialNumber '" + text("SerialNumber") + "', UUID '" + text("UUID") + "'";
    }

    /** Returns the power state the controller reports, or unknown if the system is absent. */
    PowerReading power() {
        if (resource.at("/Status/State").asString("").equals("Absent")) {
            return new PowerReading(
                    PowerState.UNKNOWN, path + " says Status.State 'Absent' (expected: a system that is there)");
        }
        String state = text("PowerState");
        PowerState power = switch (state) {
            case "Off" -> PowerState.OFF;
            // A paused system keeps its memory, and a transition in progress may still be refused.
            case "On", "PoweringOn", "PoweringOff", "Paused" -> PowerState.ON;
            default -> PowerState.UNKNOWN;
        };
        String expected = power == PowerState.UNKNOWN ? " (expected: On or Off)" : "";
        return new PowerReading(power, path + " says PowerState '" + state + "'" + expected);
    }

    /** Returns the reset action's target, or empty if the controller offers none. */
    Optional<String> resetTarget() {
        String target = reset().path("target").asString("");
        return target.isEmpty() ? Optional.empty() : Optional.of(target);
    }

    /** Returns the link to the action's description, unless the description is inline. */
    Optional<String> resetInfo() {
        String info = reset().path("@Redfish.ActionInfo").asString("");
        return reset().has(ALLOWED) || info.isEmpty() ? Optional.empty() : Optional.of(info);
    }

    /** Returns the reset types the controller lists, if any. */
    Set<String> resetTypes() {
        return texts(reset().path(ALLOWED));
    }

    /** Returns the reset types listed in the action's description. */
    static Set<String> resetTypes(JsonNode actionInfo) {
        for (JsonNode parameter : actionInfo.path("Parameters")) {
            if (parameter.path("Name").asString("").equals("ResetType")) {
                return texts(parameter.path("AllowableValues"));
            }
        }
        return Set.of();
    }

    private JsonNode reset() {
        return resource.path("Actions").path(RESET);
    }

    private String text(String key) {
        return RemoteText.of(resource.path(key).asString(""));
    }

    private static Set<String> texts(JsonNode list) {
        Set<String> texts = new HashSet<>();
        list.forEach(each -> texts.add(each.asString("")));
        return texts;
    }
}
