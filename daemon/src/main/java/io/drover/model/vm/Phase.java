package io.drover.model.vm;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import java.util.Optional;
import java.util.Set;

/**
 * Which node may run a VM now, and who may write its record. The transitions are:
 *
 * <ul>
 *   <li>{@link Stopped} to {@code Assigned}: by the coordinator. To {@code Placed}: by the coordinator or the last owner, if the guest is found running.
 *   <li>{@link Assigned} to {@code Placed}: by the owner, before it touches its hypervisor (the claim). To another {@code Assigned}: by the coordinator.
 *   <li>{@link Placed} to {@code Migrating}: by the coordinator. To {@code Stopped}: by the owner, once the guest is off.
 *   <li>{@link Migrating} to {@code Placed}: by the side whose hypervisor has the guest. The source gives the VM up if neither has it.
 *   <li>Away from a node that is proved gone: by the coordinator.
 *   <li>To the host of an {@link OtherCopy} that becomes the VM: by the coordinator.
 * </ul>
 *
 * <p>Within a phase, the coordinator writes what operators ask for. The owner writes what it observes: failures, a shutdown from inside, and the VM's definition. Each write is a compare-and-set.
 */
public sealed interface Phase {
    /** Says where the VM is, as a sentence for people. */
    default String text() {
        if (this instanceof Migrating migrating) {
            return "it moves from " + migrating.source() + " to " + migrating.target();
        } else if (this instanceof Assigned assigned) {
            return "it is to start on " + assigned.owner();
        }
        return this instanceof Placed placed ? "it is on " + placed.owner() : "it has no host";
    }

    /** Returns the nodes that may run the VM or are due to. */
    Set<NodeId> nodes();

    /** The node that an operator would call the VM's node: the owner, or the source. */
    Optional<NodeId> node();

    /** No node may run the VM yet; the owner may claim it. */
    record Assigned(NodeId owner) implements Phase {
        @Override
        public Set<NodeId> nodes() {
            return Set.of(owner);
        }

        @Override
        public Optional<NodeId> node() {
            return Optional.of(owner);
        }
    }

    /**
     * Only the owner may run the VM.
     *
     * @param incarnation the owner's incarnation at the claim
     */
    record Placed(NodeId owner, long incarnation) implements Phase {
        @Override
        public Set<NodeId> nodes() {
            return Set.of(owner);
        }

        @Override
        public Optional<NodeId> node() {
            return Optional.of(owner);
        }
    }

    /**
     * The source or target, whichever has the VM, may run it. No other node may until both are proven gone.
     *
     * @param sourceIncarnation the source's incarnation when the move started
     * @param operation the operation it belongs to
     * @param attempt the operation's attempt number, from 1
     * @param storage where the VM's files move
     */
    record Migrating(
            NodeId source,
            long sourceIncarnation,
            NodeId target,
            OperationId operation,
            int attempt,
            StoragePlan storage)
            implements Phase {
        /** Creates a migration that leaves the files in place. */
        public Migrating(NodeId source, long sourceIncarnation, NodeId target, OperationId operation, int attempt) {
            this(source, sourceIncarnation, target, operation, attempt, StoragePlan.NONE);
        }

        /** Returns where the files go, with a stamp that no other attempt has. */
        public StoragePlan stampedStorage() {
            return storage.isEmpty()
                    ? storage
                    : new StoragePlan(storage.folder(), storage.disks(), operation + "." + attempt);
        }

        @Override
        public Set<NodeId> nodes() {
            return Set.of(source, target);
        }

        @Override
        public Optional<NodeId> node() {
            return Optional.of(source);
        }
    }

    /**
     * No node runs the VM.
     *
     * @param lastOwner the node that had it last
     */
    record Stopped(Optional<NodeId> lastOwner) implements Phase {
        @Override
        public Set<NodeId> nodes() {
            return Set.of();
        }

        @Override
        public Optional<NodeId> node() {
            return lastOwner;
        }
    }
}
