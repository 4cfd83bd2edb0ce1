package io.drover.engine.coordinator;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;

/** Says which guests of a {@link ClusterModel} fail to start or stop. */
final class GuestFaultScript {
    private final Set<VmId> deaf = new HashSet<>();
    private final Set<VmId> unstartable = new HashSet<>();
    private final Set<VmId> unstoppable = new HashSet<>();
    private final TreeMap<String, Integer> startFailures = new TreeMap<>();

    void deaf(String vm) {
        deaf.add(new VmId(vm));
    }

    void unstartable(String vm, boolean fails) {
        if (fails) {
            unstartable.add(new VmId(vm));
        } else {
            unstartable.remove(new VmId(vm));
        }
    }

    void startFails(String vm, String host, int times) {
        startFailures.put(vm + "@" + host, times);
    }

    void unstoppable(String vm, boolean fails) {
        if (fails) {
            unstoppable.add(new VmId(vm));
        } else {
            unstoppable.remove(new VmId(vm));
        }
    }

    boolean isDeaf(VmId vm) {
        return deaf.contains(vm);
    }

    boolean failsToStart(VmId vm, NodeId host) {
        String key = vm + "@" + host;
        int left = startFailures.getOrDefault(key, 0);
        startFailures.put(key, Math.max(0, left - 1));
        return left > 0 || unstartable.contains(vm);
    }

    boolean isUnstoppable(VmId vm) {
        return unstoppable.contains(vm);
    }
}
