package io.drover.node;

import io.drover.engine.agent.NodeEvent;
import io.drover.hypervisor.HostFacts;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmSpec;
import io.drover.node.move.MoveHost;
import io.drover.node.port.Permit;
import java.util.Optional;

/** Answers what migrations ask about this node. Runs on the node's loop. */
final class LocalMoveHost implements MoveHost {
    private final Node node;

    private Optional<NodeRecord> record = Optional.empty();

    LocalMoveHost(Node node) {
        this.node = node;
    }

    void recordIs(Optional<NodeRecord> next) {
        record = next;
    }

    @Override
    public void changed() {
        node.changed();
    }

    @Override
    public long incarnation() {
        return node.incarnation();
    }

    @Override
    public ClusterSettings settings() {
        return node.standing() instanceof Standing.Joined joined
                ? joined.keeper().settings()
                : ClusterSettings.UNSTORED;
    }

    @Override
    public Optional<String> address(NodeId other) {
        return node.neighbours().address(other);
    }

    @Override
    public HostFacts facts() {
        return node.facts().orElseThrow(() -> new IllegalStateException("the hypervisor has not answered yet"));
    }

    @Override
    public Optional<String> notAccepting() {
        if (!(node.standing() instanceof Standing.Joined joined)) {
            return Optional.of("the node has not joined yet");
        }
        return record.filter(own -> own.mode() == NodeMode.PAUSED && !own.isPausedByUpdate())
                        .isPresent()
                ? Optional.of("the node is paused")
                : joined.keeper().notReceiving();
    }

    @Override
    public boolean isLeaseHeld() {
        return node.standing() instanceof Standing.Joined joined
                && joined.keeper().isLeaseHeld();
    }

    @Override
    public Permit permit() {
        return node.standing() instanceof Standing.Joined joined
                ? joined.keeper().permit()
                : () -> false;
    }

    @Override
    public void began(VmSpec vm) {
        node.standing().feed(new NodeEvent.MigrationBegan(vm));
    }

    @Override
    public void holds(VmId vm) {
        node.standing().feed(new NodeEvent.MigrationHolds(vm));
    }

    @Override
    public void ended(VmId vm) {
        node.standing().feed(new NodeEvent.MigrationEnded(vm));
    }
}
