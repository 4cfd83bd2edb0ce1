package io.drover.node;

import io.drover.engine.agent.NodeEvent;
import io.drover.hypervisor.HostFacts;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmSpec;
import io.drover.node.guests.GuestKeeper;
import io.drover.node.move.MoveHost;
import io.drover.node.port.Permit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers what migrations ask about this node. Runs on the node's loop. */
final class LocalMoveHost implements MoveHost {
    private final Node node;
    private @Nullable GuestKeeper keeper;
    private Optional<NodeRecord> record = Optional.empty();

    LocalMoveHost(Node node) {
        this.node = node;
    }

    /** Sets the keeper that manages the guests now that the node has joined. */
    void keeperIs(GuestKeeper next) {
        keeper = next;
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
        return keeper == null ? ClusterSettings.UNSTORED : keeper.settings();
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
        if (keeper == null) {
            return Optional.of("the node has not joined yet");
        }
        return record.filter(own -> own.mode() == NodeMode.PAUSED && !own.isPausedByUpdate())
                        .isPresent()
                ? Optional.of("the node is paused")
                : keeper.notReceiving();
    }

    @Override
    public boolean isLeaseHeld() {
        return keeper != null && keeper.isLeaseHeld();
    }

    @Override
    public Permit permit() {
        return keeper == null ? () -> false : keeper.permit();
    }

    @Override
    public void began(VmSpec vm) {
        feed(new NodeEvent.MigrationBegan(vm));
    }

    @Override
    public void holds(VmId vm) {
        feed(new NodeEvent.MigrationHolds(vm));
    }

    @Override
    public void ended(VmId vm) {
        feed(new NodeEvent.MigrationEnded(vm));
    }

    private void feed(NodeEvent event) {
        if (keeper != null) {
            keeper.feed(event);
        }
    }
}
