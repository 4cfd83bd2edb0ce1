package io.drover.hypervisor;

import io.drover.model.Finding;
import io.drover.model.VmId;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Live migration, source side and target side. Same rules as {@link Hypervisor}. */
public interface LiveMigration {
    /** Returns how the guest is resumed on the target. */
    HandOver handOver();

    /**
     * Target: prepares to receive a guest. The guest will not run before {@link Incoming#resume}, unless the hand-over
     * is {@link HandOver#ATOMIC}.
     */
    Incoming receive(VmSpec vm);

    /**
     * Target: prepares to receive a guest along with its files.
     *
     * @param plan where the files go; an empty plan behaves like {@link #receive(VmSpec)}
     * @throws HypervisorException with {@link HypervisorException.Kind#REFUSED} if this hypervisor does not move files,
     *     or has no capacity for this storage move now
     */
    default Incoming receive(VmSpec vm, StoragePlan plan) {
        if (plan.isEmpty()) {
            return receive(vm);
        }
        throw filesStay(vm.id());
    }

    /**
     * Starts moving the files of a guest that keeps running here, and returns immediately. Continues a move that an
     * earlier process started.
     *
     * @param timeout the move is cancelled after this time
     * @throws HypervisorException with {@link HypervisorException.Kind#REFUSED} if this hypervisor does not move files
     */
    default Outgoing moveStorage(VmId vm, StoragePlan plan, Duration timeout, StorageListener listener) {
        throw filesStay(vm);
    }

    /** Returns what the adapter knows about its host's paths; empty if this hypervisor does not move files. */
    default Optional<HostFiles> files() {
        return Optional.empty();
    }

    private static HypervisorException filesStay(VmId vm) {
        return new HypervisorException(
                HypervisorException.Kind.REFUSED,
                "the files of VM '" + vm + "' are not moved: this hypervisor does not move files",
                "move it without --with-storage and --disk");
    }

    /**
     * Source: starts sending a guest, which keeps running. Returns immediately.
     *
     * @param endpoint the target's {@link Incoming#endpoint}
     * @param listener notified of progress and, exactly once, of the outcome, on an adapter thread
     */
    Outgoing send(VmId vm, String endpoint, SendOptions options, SendListener listener);

    /**
     * Target: reports how it would respond to an incoming guest. Reserves, creates and changes nothing.
     *
     * @param plan where the guest's files would go
     * @throws HypervisorException if the hypervisor is unreachable
     */
    Reception examine(VmSpec vm, StoragePlan plan);

    /**
     * Source: returns every obstacle to a move that the hypervisors report, though they may stop at the first. Moves
     * and changes nothing, and leaves no work running.
     *
     * @param target the target's response, with an endpoint; empty for a storage-only move
     * @param plan where the guest's files would go
     * @param counterpart queries the target's hypervisor when this one cannot
     * @param within the time limit
     * @throws HypervisorException if the hypervisor is unreachable or does not answer in time
     */
    List<Finding<String>> check(
            VmSpec vm, Optional<Reception> target, StoragePlan plan, Counterpart counterpart, Duration within);

    /**
     * Target: returns this hypervisor's objections to a guest that the source's has described. Read-only.
     *
     * @param guest see {@link Counterpart#compare}
     * @throws HypervisorException with {@link HypervisorException.Kind#REFUSED} if this hypervisor cannot parse the
     *     description
     */
    default List<Finding<String>> compare(byte[] guest) {
        throw new HypervisorException(
                HypervisorException.Kind.REFUSED,
                "this hypervisor has no compatibility check",
                "run the same kind of hypervisor on both nodes");
    }

    /**
     * Whether a live host that has a VM registered prevents other hosts from starting it, even while the VM is off. If
     * so, {@link #handOver} moves the registration to the host that will start the VM.
     */
    default boolean hasRegistrations() {
        return false;
    }

    /**
     * Source: whether this host has a registration it could hand over: the VM is off or saved, and the registration is
     * not stale as far as this host can tell. No other node needs to be asked first.
     */
    default boolean isHeld(VmSpec vm) {
        return false;
    }

    /**
     * Target: prepares for the registration of a VM that is off. To avoid interfering with the transfer,
     * {@link Hypervisor#start} briefly fails with {@link HypervisorException.Kind#STORAGE_LOCKED} unless the
     * registration has arrived. Anything already staged here for the VM is adapted to this host.
     *
     * @throws HypervisorException if the VM must not arrive now or is incompatible
     */
    default void expect(VmSpec vm) {}

    /**
     * Source: hands the registration of an off or saved VM to the target host. Its files stay in place, and its saved
     * memory goes with it. Returns once the registration has left. Does nothing if it is not here, or if the target
     * already has the VM, which makes the local one stale. May be repeated, and waits for a hand-over in progress.
     *
     * @param target makes the target {@link #expect} the VM and returns its response; called again once something is
     *     staged there
     * @param within the time limit
     * @throws HypervisorException if the registration is still here
     */
    default void handOver(VmSpec vm, Supplier<Reception> target, Duration within) {}

    /**
     * Target: adapts to this host whatever the source's hypervisor has staged here for a guest being
     * {@linkplain #receive received}, before the guest moves in. Does nothing if nothing is staged.
     *
     * @throws HypervisorException if the guest is not being received or cannot be adapted
     */
    default void fit(VmSpec vm) {}

    /** Source: aborts any transfer of the guest that an earlier process started. */
    void abandonSending(VmId vm);

    /** How the guest is resumed on the target. */
    enum HandOver {
        /** The hypervisors resume it automatically at the end of the copy. */
        ATOMIC,
        /** The target calls {@link Incoming#resume} once the source has given up its right to run it. */
        EXPLICIT
    }

    /** A guest that is being received. */
    interface Incoming {
        /** Returns the endpoint that the source's hypervisor connects to. */
        String endpoint();

        /**
         * Resumes the guest as soon as all its state has arrived, and returns once it is running.
         *
         * @throws HypervisorException if it does not run
         */
        void resume();

        /**
         * Destroys the received copy, so the guest will not run here.
         *
         * @throws HypervisorException with {@link HypervisorException.Kind#REFUSED} if the guest is running or, with an
         *     {@code ATOMIC} hand-over, has run and is now paused
         */
        void discard();
    }

    /** A guest that is being sent. */
    interface Outgoing {
        /** Requests cancellation. The listener still gets the outcome, which may be that the guest departed. */
        void cancel();
    }
}
