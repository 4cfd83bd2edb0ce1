package io.drover.model.windows;

import static io.drover.model.Finding.Effect.BLOCKS;
import static io.drover.model.Finding.Effect.DEFEATS;
import static io.drover.model.Finding.Effect.NONE;
import static io.drover.model.Finding.Effect.UNCHECKED;
import static io.drover.model.Finding.Effect.WARNS;

import io.drover.model.Finding;
import io.drover.model.Finding.Effect;
import io.drover.model.text.Printable;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The rules of a Windows failover cluster: what each observation means for a node's drain, for its reboot, and for the
 * failover of its roles. Nothing here holds up an evacuation, a host's shutdown or a resume.
 */
public enum ConcernKind {
    /** A virtual disk is inaccessible, or the pool is read-only. */
    STORAGE_INACCESSIBLE(BLOCKS, BLOCKS, DEFEATS),
    /** The storage lacks a copy of some data, and no node's absence explains that. */
    REDUNDANCY_LOST(BLOCKS, BLOCKS, UNCHECKED),
    /** The same, while a node is paused or out, or in the repair after a pause. */
    REDUNDANCY_REDUCED(BLOCKS, BLOCKS, UNCHECKED),
    /** The same, and no repair has advanced for an hour. */
    REPAIR_STALLED(BLOCKS, BLOCKS, UNCHECKED),
    POOL_DISK_LOST(WARNS, BLOCKS, NONE),
    /** Disks are in storage maintenance mode, although all nodes are up. */
    DISKS_LEFT_IN_MAINTENANCE(BLOCKS, BLOCKS, NONE),
    POOL_WARNING(NONE, NONE, NONE),
    /** The pool has little space left, and thin virtual disks need more as they grow. */
    POOL_FULL(NONE, NONE, NONE),
    /** The pool has less space left than the repair of one disk needs. */
    POOL_WITHOUT_RESERVE(NONE, NONE, NONE),
    /** The witness is not online, and only two nodes vote. */
    NEEDED_WITNESS_FAILED(WARNS, BLOCKS, DEFEATS),
    WITNESS_FAILED(WARNS, NONE, NONE),
    /** Two nodes have no witness. An orderly shutdown hands the vote over, but a crash does not. */
    NO_WITNESS(WARNS, NONE, DEFEATS),
    /** One of two voting nodes serves the witness, and takes both votes along when it goes down. */
    NEEDED_WITNESS_ON_NODE(WARNS, BLOCKS, DEFEATS),
    /** A VM serves the witness of two nodes. A drain moves that VM, but the failure of its node stops it. */
    NEEDED_WITNESS_ON_VM(WARNS, NONE, DEFEATS),
    /** A node or a VM of the cluster serves the witness, and more nodes vote. */
    WITNESS_INSIDE(WARNS, NONE, NONE),
    QUORUM_FORCED(WARNS, BLOCKS, NONE),
    VOLUME_WITHOUT_ACCESS(WARNS, BLOCKS, NONE),
    VOLUME_FULL(NONE, NONE, NONE),
    /** A network that the cluster uses, or an interface in it, is not up, which leaves a node with fewer than two. */
    NETWORK_FAULT(WARNS, BLOCKS, NONE),
    /** The same, but each node still has two. */
    SPARE_NETWORK_LOST(WARNS, NONE, NONE),
    /** A network has never been up as far as is known, like that of the BMCs. */
    NETWORK_NEVER_UP(NONE, NONE, NONE),
    UNUSED_NETWORK_DOWN(WARNS, NONE, NONE),
    /** A group that is no VM has failed. */
    GROUP_FAILED(WARNS, NONE, NONE),
    /** Requiring all nodes is stricter than Windows' dynamic quorum, and needs no calculation of it. */
    NODE_OUT(WARNS, BLOCKS, NONE),
    /** It may be Cluster-Aware Updating that is about to reboot that node. */
    NODE_PAUSED(WARNS, BLOCKS, NONE),
    /** The storage, the pool, or the witness of two nodes is unknown. */
    NEEDED_SIGNAL_UNKNOWN(UNCHECKED, UNCHECKED, UNCHECKED),
    /** Another signal is unknown, or one is ignored. */
    SIGNAL_UNKNOWN(WARNS, NONE, NONE),
    /** No other node that is up suits a role. */
    ROLE_PINNED(DEFEATS, NONE, DEFEATS),
    ROLE_WITHOUT_MEMORY(DEFEATS, NONE, DEFEATS),
    /** A role is paused for its storage, or the nodes that suit it cannot reach that storage. */
    ROLE_HELD_UP(DEFEATS, NONE, DEFEATS),
    /** A backup or another job has to end before a role can leave. A drain waits for that. */
    ROLE_BUSY(DEFEATS, NONE, NONE),
    /** Something is unread that a yes for a role needs. */
    ROLE_UNKNOWN(UNCHECKED, NONE, UNCHECKED);

    private final Effect onDrain;
    private final Effect onReboot;
    private final Effect onFailover;

    ConcernKind(Effect onDrain, Effect onReboot, Effect onFailover) {
        this.onDrain = onDrain;
        this.onReboot = onReboot;
        this.onFailover = onFailover;
    }

    /**
     * Creates a finding of this kind, which is called a concern. It has the worst of the kind's effects, until a {@link
     * Ruling} judges it for one action. Its peer, if it gets one, is the node that causes it, and that it does not hold up.
     *
     * @param part names the concern for as long as it lasts; one of {@link PartLabels}
     * @param text worded to follow "because"
     * @param isLasting whether it has been seen for long enough to be a problem of the status
     */
    public Finding<ConcernKind> found(String part, String text, boolean isLasting) {
        Effect worst = Collections.max(List.of(onDrain, onReboot, onFailover));
        return new Finding<>(this, worst, Printable.line(text), "", part, Optional.empty(), isLasting);
    }

    public Effect onDrain() {
        return onDrain;
    }

    public Effect onReboot() {
        return onReboot;
    }

    public Effect onFailover() {
        return onFailover;
    }

    /** Returns whether a repair has yet to end. */
    public boolean lacksRedundancy() {
        return this == REDUNDANCY_LOST || this == REDUNDANCY_REDUCED || this == REPAIR_STALLED;
    }
}
