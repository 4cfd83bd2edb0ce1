package io.drover.node.port;

import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HostLoad;
import io.drover.model.VmId;
import io.drover.model.report.DiskAccess;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.SavedState.Saver;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * A node's interface to its hypervisor. The rules of {@code hypervisor.Hypervisor} apply. A stage completes when its
 * call does, or fails with {@link io.drover.hypervisor.HypervisorException} or {@link Permit.GoneException}.
 */
public interface Guests {
    /** Lists every guest on this host. */
    CompletionStage<List<GuestStatus>> poll();

    /** Describes the host. */
    CompletionStage<HostFacts> facts();

    /** Returns the host's load. */
    CompletionStage<HostLoad> load();

    /** Looks at a disk's file. The stage waits for as long as the storage does. */
    CompletionStage<DiskAccess> access(DiskSpec disk);

    /** See {@link io.drover.hypervisor.Hypervisor#reach}. */
    default CompletionStage<DiskAccess> reach(DiskSpec disk) {
        return access(disk);
    }

    /** Returns the disks whose files are missing for this host. A doubt is no reason not to try a move. */
    default CompletionStage<List<DiskSpec>> unreachable(List<DiskSpec> disks) {
        CompletionStage<Stream<DiskSpec>> missing = CompletableFuture.completedStage(Stream.empty());
        for (DiskSpec disk : disks) {
            missing = missing.thenCombine(
                    reach(disk),
                    (others, found) -> found == DiskAccess.MISSING ? Stream.concat(others, Stream.of(disk)) : others);
        }
        return missing.thenApply(Stream::toList);
    }

    /** Returns whether something accepts connections at an address. Answers within a second or two. */
    CompletionStage<Boolean> accepts(String host, int port);

    /** Returns the bytes that are free in a folder of the host, which need not exist yet. Empty if its volume is missing. */
    CompletionStage<OptionalLong> freeSpace(String folder);

    /** Called for each VM whose record is read, so that calls by name alone resolve to that VM. */
    void learn(VmSpec vm);

    /** Has the listed guests reported and called by their VMs' names, whatever the host calls them. */
    void learn(ProtectedGuests listed);

    /**
     * Starts a guest from its disks. If they are locked, this also asks for them where the watchdog process of their holder can read
     * it, so only the VM's owner may call this.
     *
     * @param saver who made the saved state that the VM's files may contain
     */
    CompletionStage<Void> start(VmSpec vm, Saver saver, Permit permit);

    /** Changes a guest's run state. A pause never queues behind other calls. */
    CompletionStage<Void> control(VmId vm, GuestControl action, Permit permit);

    /**
     * Asks a guest to shut down, and never turns it off. May be repeated.
     *
     * @param wait how long to wait for the guest to be off
     * @param permit once it is invalid, the guest is neither asked nor waited for
     */
    CompletionStage<ShutdownProgress> shutDown(VmId vm, Duration wait, Permit permit);

    /** Turns a guest off if the permit is still valid, without queuing behind other calls. */
    CompletionStage<Void> turnOff(VmId vm, Permit permit);

    /** Returns the calls that turn guests off for the lease. */
    ForcedStops forcedStops();

    /** Destroys the local remains of a guest that is not running here. */
    CompletionStage<Void> forget(VmId vm);

    /** Returns empty if the hypervisor knows only the guests that Drover has defined. */
    default Optional<Management> management() {
        return Optional.empty();
    }

    /** Returns empty unless the hypervisor has Hyper-V Replica. */
    default Optional<ReplicaCalls> replicas() {
        return Optional.empty();
    }

    /** Returns the calls for planned failovers, if the hypervisor has them. */
    default Optional<PlannedFailoverCalls> plannedFailovers() {
        return Optional.empty();
    }
}
