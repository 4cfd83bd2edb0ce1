package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.ProviderFault;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The two methods of root/MSCluster that move one role. A move that would save or stop a running guest is not
 * emulated, so that no caller can come to rely on it.
 */
record RoleMigrationMethods(EmulatedHost host) {
    private static final long START_MIGRATION = 0x01600004;
    private static final int SAVE = 1;
    private static final int LIVE = 4;
    private static final int NAME_SYNTAX = 0x00040003;
    private static final int NUMBER_SYNTAX = 0x00010002;

    void addTo(HostMethods methods) {
        methods.add("MSCluster_Resource", "ExecuteResourceControl", this::control);
        methods.add("MSCluster_ResourceGroup", "MoveToNewNodeParams", this::move);
    }

    private Map<String, Object> control(CimObject resource, Map<String, Object> inputs) {
        ClusterFault.checkAccess(host);
        if (!host.has(Misbehaviour.CLUSTER_TAKES_MIGRATION_CODE)
                || !resource.text("Type").equals(ClusterObjects.VM)
                || !Long.valueOf(START_MIGRATION).equals(inputs.get("ControlCode"))) {
            throw ClusterFault.INVALID_FUNCTION.fault();
        }
        ClusterRole role = host.site().cluster().role(resource.text("OwnerGroup"));
        if (role.owner != host
                || role.vm().filter(vm -> vm.state == EnabledState.RUNNING).isEmpty()) {
            throw ClusterFault.INVALID_STATE.fault();
        }
        ByteBuffer name = bytes(inputs, "InputBuffer");
        queue(role, text(name, name.remaining()));
        return Map.of();
    }

    private Map<String, Object> move(CimObject group, Map<String, Object> inputs) {
        ClusterFault.checkAccess(host);
        ClusterRole role = host.site().cluster().role(group.text("Name"));
        Map<String, Integer> actions = actions(bytes(inputs, "Parameters"));
        boolean isPlain =
                !role.isOnline && actions.equals(Map.of(ClusterObjects.VM, SAVE, ClusterObjects.CONFIGURATION, SAVE));
        if (!isPlain && !actions.equals(Map.of(ClusterObjects.VM, LIVE, ClusterObjects.CONFIGURATION, LIVE))) {
            throw invalid("Parameters (expected: a live migration for both resource types).");
        }
        queue(role, HostMethods.text(inputs, "NodeName"));
        if (isPlain) {
            EmulatedRoleMoves.handOver(role);
        }
        return ClusterFault.accepted(host, Misbehaviour.CLUSTER_MOVE_FAILS_FALSELY);
    }

    void queue(ClusterRole role, String node) {
        EmulatedCluster cluster = host.site().cluster();
        EmulatedHost target =
                host.site().find(node).filter(cluster::has).orElseThrow(ClusterFault.NODE_NOT_FOUND::fault);
        if (role.target.isPresent() || role.owner == target) {
            throw ClusterFault.INVALID_STATE.fault();
        } else if (!cluster.node(target).takesRoles()) {
            throw ClusterFault.NODE_NOT_AVAILABLE.fault();
        } else if (!role.policy.allows(target)) {
            throw ClusterFault.NO_POSSIBLE_OWNER.fault();
        }
        role.target = Optional.of(target);
    }

    /** Reads a cluster property list of numbers. */
    static Map<String, Integer> actions(ByteBuffer list) {
        Map<String, Integer> actions = new TreeMap<>();
        try {
            for (int left = list.getInt(); left > 0; left--) {
                expect(list, NAME_SYNTAX);
                String name = text(list, list.getInt());
                if (list.position() % Integer.BYTES != 0) {
                    list.getShort();
                }
                expect(list, NUMBER_SYNTAX);
                expect(list, Integer.BYTES);
                actions.put(name, list.getInt());
                expect(list, 0);
            }
        } catch (BufferUnderflowException e) {
            throw invalid("The property list ends early.");
        }
        return actions;
    }

    private static void expect(ByteBuffer list, int number) {
        if (list.getInt() != number) {
            throw invalid("The property list is malformed.");
        }
    }

    private static String text(ByteBuffer buffer, int length) {
        byte[] bytes = new byte[Math.max(0, Math.min(length, buffer.remaining()))];
        buffer.get(bytes);
        String text = new String(bytes, StandardCharsets.UTF_16LE);
        if (!text.endsWith("\0")) {
            throw invalid("A name has no terminator.");
        }
        return text.substring(0, text.length() - 1);
    }

    static ByteBuffer bytes(Map<String, Object> inputs, String name) {
        ByteBuffer buffer = ByteBuffer.allocate(HostMethods.list(inputs, name).size());
        HostMethods.list(inputs, name).forEach(each -> buffer.put(((Number) each).byteValue()));
        return buffer.flip().order(ByteOrder.LITTLE_ENDIAN);
    }

    private static ProviderFault invalid(String why) {
        return new ProviderFault(ProviderFault.INVALID_PARAMETER, why);
    }
}
