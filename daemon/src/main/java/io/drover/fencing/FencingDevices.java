package io.drover.fencing;

import io.drover.config.FencingConfig;
import io.drover.model.NodeId;
import io.drover.model.node.PowerState;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and switches the other nodes' power through their fencing devices. Methods block: {@link #read} for as long as
 * the node's slowest device may take, and power commands until each level has had its time. They are thread-safe and may be
 * repeated. Device errors are reported in the result's text, never thrown.
 *
 * <p>A node's devices are used in levels. All devices of the first level are switched off together, as dual power
 * supplies require. If one rejects the command, or they do not all report off in time, the next level is tried. An
 * accepted command is never proof; only a read is.
 */
public final class FencingDevices implements AutoCloseable {
    private final NodeId self;
    private final SortedMap<NodeId, NodeDevices> nodes;

    private FencingDevices(NodeId self, SortedMap<NodeId, NodeDevices> nodes) {
        this.self = self;
        this.nodes = nodes;
    }

    /**
     * Creates the configured devices. None is contacted until it is used.
     *
     * @param self the node this process runs on, which is never switched
     * @param redfish creates a Redfish device
     * @param fenceAgent creates a fence agent device
     */
    public static FencingDevices of(
            FencingConfig config,
            NodeId self,
            Function<FencingConfig.Redfish, FencingDevice> redfish,
            Function<FencingConfig.FenceAgent, FencingDevice> fenceAgent) {
        TreeMap<NodeId, NodeDevices> nodes = new TreeMap<>();
        config.nodes().forEach((node, devices) -> {
            List<PlacedDevice> placed = devices.stream()
                    .map(device -> new PlacedDevice(
                            device instanceof FencingConfig.Redfish service
                                    ? redfish.apply(service)
                                    : fenceAgent.apply((FencingConfig.FenceAgent) device),
                            device.level(),
                            device.timeout()))
                    .toList();
            nodes.put(node, new NodeDevices(node, config.offTimeout(), placed));
        });
        return new FencingDevices(self, nodes);
    }

    /** Returns the nodes that have devices and can be switched from here. */
    public SortedSet<NodeId> nodes() {
        TreeSet<NodeId> others = new TreeSet<>(nodes.keySet());
        others.remove(self);
        return Collections.unmodifiableSortedSet(others);
    }

    /** Reads the node's power state. A node without devices is {@link PowerState#UNKNOWN}. */
    public PowerReading read(NodeId node) {
        NodeDevices devices = nodes.get(node);
        return devices == null ? withoutDevices(node) : devices.read();
    }

    /** Returns the first answer of the node's devices that is not {@link PowerState#ON}, if there is one. */
    public PowerReading test(NodeId node) {
        NodeDevices devices = nodes.get(node);
        return devices == null ? withoutDevices(node) : devices.test();
    }

    /**
     * Powers the node off and returns the resulting state. Returns at once if its devices already report off.
     *
     * @throws FencingException if this process runs on that node
     */
    public PowerReading powerOff(NodeId node) {
        NodeDevices devices = other(node, "off");
        return devices == null ? withoutDevices(node) : devices.switchOff();
    }

    /**
     * Powers the node on and returns the state its devices then report, which may not be on yet.
     *
     * @throws FencingException if this process runs on that node
     */
    public PowerReading powerOn(NodeId node) {
        NodeDevices devices = other(node, "on");
        return devices == null ? withoutDevices(node) : devices.switchOn();
    }

    @Override
    public void close() {
        nodes.values().forEach(NodeDevices::close);
    }

    private @Nullable NodeDevices other(NodeId node, String what) {
        if (node.equals(self)) {
            throw new FencingException(node + " would switch itself " + what + " (expected: another node)");
        }
        return nodes.get(node);
    }

    private static PowerReading withoutDevices(NodeId node) {
        return PowerReading.unknown(node + " has no fencing device in the configuration");
    }
}
