package io.drover.node.move;

import io.drover.hypervisor.HostFacts;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.Permit;
import java.util.Optional;

/** Lets moves query and notify the node they run on. Called on the node's loop. */
public interface MoveHost {
    /** Returns the node's current incarnation. */
    long incarnation();

    /** Returns the current cluster settings. */
    ClusterSettings settings();

    /** Returns the last known host:port of another node's agent, or empty if it has no session. */
    Optional<String> address(NodeId node);

    HostFacts facts();

    /** Returns why the node accepts no new guests (paused, draining, unhealthy), or empty if it does. */
    Optional<String> notAccepting();

    boolean isLeaseHeld();

    /** Issues a permit to run a guest, valid while the current lease is held without interruption. */
    Permit permit();

    /** Signals the start of a move. From now on only the move may touch the guest or its record's phase. */
    void began(VmSpec vm);

    /** Signals that the move is about to take back a guest that it may have left paused. */
    void holds(VmId vm);

    /** Signals the end of a move. The record names the guest's owner, or will be updated to. */
    void ended(VmId vm);

    /** Signals that the reported state has changed. */
    void changed();
}
