package io.drover.hypervisor;

import io.drover.model.Finding;
import java.util.List;
import java.util.stream.Collectors;

/**
 * How a target would respond to an incoming guest.
 *
 * @param endpoint where the source's hypervisor would connect, as in {@link LiveMigration.Incoming#endpoint}; empty if
 *     unknown
 * @param processors the target hypervisor's description of its processors, for the source's to read; empty if it
 *     reports nothing comparable
 * @param networks the switch names for which an incoming guest finds a switch here
 * @param objections the obstacles on the target
 */
public record Reception(String endpoint, String processors, List<String> networks, List<Finding<String>> objections) {
    public Reception {
        networks = List.copyOf(networks);
        objections = List.copyOf(objections);
    }

    /** Returns all objections on one line. */
    public String reasons() {
        return objections.stream().map(Finding::text).collect(Collectors.joining("; "));
    }
}
