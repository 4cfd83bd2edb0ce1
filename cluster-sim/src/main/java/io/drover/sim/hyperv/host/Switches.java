package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.Ref;
import io.drover.sim.hyperv.schema.Schema;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Virtual switch IDs. Switches with the same name have a different ID on each host. */
final class Switches {
    private Switches() {}

    static String id(String host, String name) {
        String seed = host.toUpperCase(Locale.ROOT) + "/" + name;
        return UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8))
                .toString()
                .toUpperCase(Locale.ROOT);
    }

    /** Returns the ID of a switch's uplink adapter. */
    static String uplink(String host, String name) {
        return "{" + id(host, name + "/uplink") + "}";
    }

    /** Returns the name of a switch's uplink adapter. */
    static String adapter(String name) {
        return "Ethernet Adapter of " + name;
    }

    static Ref ref(String host, String name) {
        return new Ref(
                Schema.VIRTUALIZATION,
                "Msvm_VirtualEthernetSwitch",
                new TreeMap<>(Map.of("CreationClassName", "Msvm_VirtualEthernetSwitch", "Name", id(host, name))));
    }
}
