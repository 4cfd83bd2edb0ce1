package io.drover.sim.lab;

import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.VmStatus;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Keeps shared clusters between test classes. A class that finds none idle gets a new one. Thread-safe. */
final class ClusterPool implements AutoCloseable {
    private final Queue<Entry> idle = new ConcurrentLinkedQueue<>();

    /** A cluster, the scope that stops it, and its configuration when it was new. */
    record Entry(Lab lab, Clusters owner, GetConfigResponse initial) {}

    Entry take() {
        Entry entry = idle.poll();
        return entry == null ? start() : entry;
    }

    private Entry start() {
        Clusters owner = new Clusters(this);
        try {
            Lab lab = owner.lab(LabNode::setProbed, 1024, 1024, 1024);
            lab.awaitVoters();
            lab.setLease(Lab.LONG_LEASE);
            // The agent restarts of several classes would add up to a quarantine.
            lab.setSetting("failover.quarantineAfter", "0");
            return new Entry(lab, owner, config(lab));
        } catch (RuntimeException | Error e) {
            owner.failed(e);
            owner.close();
            throw e;
        }
    }

    /** Resets a cluster for the next class. Stops it and throws if it does not become Healthy. */
    void giveBack(Entry entry) throws IOException {
        try {
            reset(entry.lab(), entry.initial());
            idle.add(entry);
        } catch (IOException | RuntimeException | Error e) {
            entry.owner().failed(e);
            entry.owner().close();
            throw e;
        }
    }

    private static void reset(Lab lab, GetConfigResponse initial) throws IOException {
        GetStatusResponse left = lab.awaitStatus(
                "no operation runs",
                status -> status.getOperationsList().stream().allMatch(OperationRecord::hasFinishedAt));
        GetConfigResponse config = config(lab);
        config.getRulesList()
                .forEach(rule -> lab.succeeds("rules", "remove", rule.getRule().getName()));
        config.getRacksList().forEach(rack -> lab.succeeds("rack", "remove", rack.getName()));
        initial.getSettingsList().stream()
                .filter(setting -> !config.getSettingsList().contains(setting))
                .forEach(setting -> lab.setSetting(setting.getName(), setting.getValue()));
        for (VmStatus vm : left.getVmsList()) {
            lab.removeGuest(vm.getName());
        }
        left.getNodesList().stream()
                .filter(node -> node.getState() == NodeState.NODE_STATE_PAUSED)
                .forEach(node -> lab.succeeds("node", "resume", node.getName(), "--yes"));
        lab.awaitStatus(
                "the shared cluster is Healthy and empty",
                status -> status.getHealth() == ClusterHealth.CLUSTER_HEALTH_HEALTHY
                        && Statuses.isAllUp(status, lab.nodes().size())
                        && status.getVmsCount() == 0
                        && status.getNodesList().stream().allMatch(node -> node.getOtherVmsCount() == 0));
    }

    private static GetConfigResponse config(Lab lab) {
        return lab.ask(stub -> stub.getConfig(GetConfigRequest.getDefaultInstance()));
    }

    /** Stops the idle clusters. The pool remains usable. */
    @Override
    public void close() {
        for (Entry entry = idle.poll(); entry != null; entry = idle.poll()) {
            entry.owner().close();
        }
    }
}
