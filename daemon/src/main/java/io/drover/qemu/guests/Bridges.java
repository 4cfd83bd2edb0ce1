package io.drover.qemu.guests;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.Finding;
import io.drover.model.vm.MachineSpec;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.files.GuestFolder;
import io.drover.qemu.host.HostProgram;
import io.drover.qemu.host.OwnProcess;
import io.drover.qemu.qmp.Json;
import io.drover.qemu.qmp.QemuFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * The host's Linux bridges, and the taps that connect guests to them. The agent makes the taps, so that QEMU needs no
 * privilege. Thread-safe.
 */
final class Bridges {
    private static final Logger LOG = LoggerFactory.getLogger(Bridges.class);
    private static final Path INTERFACES = Path.of("/proc/net/dev");
    private static final String TAP_REMEDY = "give the agent CAP_NET_ADMIN and /dev/net/tun, as its systemd unit does";

    private Set<String> interfacesThen = Set.of();
    private List<String> namesThen = List.of();

    /** @param isSlow whether spanning tree blocks each new port for a while */
    private record Bridge(int mtu, boolean isSlow) {}

    /** Returns the bridges' names; none if they cannot be listed. Cheap unless the host's interfaces have changed. */
    synchronized List<String> names() {
        Set<String> interfaces = interfaces();
        if (!interfaces.equals(interfacesThen)) {
            try {
                namesThen = List.copyOf(list().keySet());
            } catch (HypervisorException e) {
                LOG.warn("{}; {}", e.getMessage(), e.remedy());
            }
            interfacesThen = interfaces;
        }
        return namesThen;
    }

    /** Unlike /sys, this file shows the agent's own network namespace. */
    private static Set<String> interfaces() {
        try {
            return Files.readAllLines(INTERFACES, StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.contains(":"))
                    .map(line -> line.substring(0, line.indexOf(':')).strip())
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            return Set.of();
        }
    }

    private static Map<String, Bridge> list() {
        Map<String, Bridge> found = new TreeMap<>();
        ask("-details", "link", "show", "type", "bridge")
                .forEach((name, link) -> found.put(
                        name,
                        new Bridge(
                                link.path("mtu").asInt(0),
                                link.at("/linkinfo/info_data/stp_state").asInt(0) != 0)));
        return found;
    }

    /** Returns all of the host's interfaces by name, as {@code ip} describes them. */
    static Map<String, JsonNode> links() {
        return ask("link", "show");
    }

    private static Map<String, JsonNode> ask(String... question) {
        String said = HostProgram.run(
                "list the bridges",
                "install iproute2",
                Stream.concat(Stream.of("ip", "-json"), Stream.of(question)).toArray(String[]::new));
        Map<String, JsonNode> found = new TreeMap<>();
        try {
            for (JsonNode link : Json.read(said.getBytes(StandardCharsets.UTF_8))) {
                if (link.has("ifname")) {
                    found.put(link.path("ifname").asString(""), link);
                }
            }
        } catch (IOException e) {
            throw new HypervisorException(
                    HypervisorException.Kind.FAILED, "cannot list the bridges: ip says " + said, "install iproute2", e);
        }
        return found;
    }

    /**
     * Returns what keeps a guest from using these bridges.
     *
     * @param isRunning whether the guest has clients that would wait for its port
     */
    List<Finding<String>> objections(List<String> networks, boolean isRunning) {
        Map<String, Bridge> bridges = networks.isEmpty() ? Map.of() : list();
        List<Finding<String>> objections = new ArrayList<>();
        for (String name : new TreeSet<>(networks)) {
            Bridge bridge = bridges.get(name);
            if (bridge == null) {
                objections.add(missing(name));
            } else if (isRunning && bridge.isSlow) {
                objections.add(Finding.defeating(
                        "NETWORK_BLOCKED",
                        "bridge " + name + " runs spanning tree, which would cut the guest off for up to 30 s",
                        "turn it off there: ip link set " + name + " type bridge stp_state 0"));
            }
        }
        return objections;
    }

    private static Finding<String> missing(String name) {
        return Finding.defeating(
                "NETWORK_MISSING",
                "the host has no bridge " + name,
                "create a Linux bridge of that name there, or choose another host");
    }

    /** Makes a tap for each of a guest's network cards. Its QEMU must not be running. */
    void plugIn(VmSpec vm, GuestFolder folder) {
        unplug(folder);
        List<String> addresses = vm.machine().map(MachineSpec::macAddresses).orElse(List.of());
        Map<String, Bridge> bridges = addresses.isEmpty() ? Map.of() : list();
        for (int card = 0; card < addresses.size(); card++) {
            String name = vm.networks().get(card);
            String what = "connect VM '" + vm.id() + "' to bridge " + name;
            Bridge bridge = bridges.get(name);
            if (bridge == null) {
                throw QemuFailure.refused(
                        what, missing(name).text(), missing(name).remedy());
            }
            String tap = folder.tap(card);
            HostProgram.run(
                    what, TAP_REMEDY, "ip", "tuntap", "add", "dev", tap, "mode", "tap", "user", OwnProcess.user());
            // A bridge takes the lowest address and MTU of its ports, and neither may change when guests come and go.
            String address = (addresses.get(card).startsWith("fe") ? "fa" : "fe")
                    + addresses.get(card).substring(2);
            String mtu = Integer.toString(bridge.mtu);
            HostProgram.run(
                    what,
                    TAP_REMEDY,
                    "ip",
                    "link",
                    "set",
                    "dev",
                    tap,
                    "address",
                    address,
                    "mtu",
                    mtu,
                    "master",
                    name,
                    "up");
        }
    }

    /** Removes a guest's taps, once its QEMU has ended. A failure is logged, since a tap without a guest is inert. */
    static void unplug(GuestFolder folder) {
        Set<String> interfaces = interfaces();
        for (int card = 0; card < MachineSpec.CARDS_MAX; card++) {
            String tap = folder.tap(card);
            try {
                if (interfaces.contains(tap)) {
                    HostProgram.run("remove tap " + tap, TAP_REMEDY, "ip", "link", "delete", "dev", tap);
                }
            } catch (HypervisorException e) {
                LOG.warn("{}", e.getMessage());
            }
        }
    }
}
