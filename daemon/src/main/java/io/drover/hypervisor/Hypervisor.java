package io.drover.hypervisor;

import io.drover.model.VmId;
import io.drover.model.event.Reason;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.DiskUse;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.vm.SavedState.Saver;
import io.drover.model.vm.ShutdownProgress;
import io.drover.model.vm.VmSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One host's hypervisor. Methods block, may be called from any thread, and throw {@link HypervisorException}. Calls for
 * one VM are made one at a time, except {@link #guests()}, a pause, and a turn-off. The last two may overlap
 * any other call for the VM. Guests outlive the process that started them.
 */
public interface Hypervisor extends AutoCloseable {
    /** Returns the host's capabilities. Called at startup and rarely afterwards. */
    HostFacts facts();

    /** Returns the host's current load. */
    HostLoad load();

    /**
     * Returns every guest on this host that Drover started, adopted or received, sorted by name. This is one cheap
     * call, made about once a second. It never blocks on a single guest for more than a second.
     */
    List<GuestStatus> guests();

    /**
     * Called for each VM whose record this node has read, so that calls by name refer to that VM and not to another
     * with the same name. Makes no external calls.
     */
    default void learn(VmSpec vm) {}

    /** Has the listed guests reported and called by their VMs' names, whatever the host calls them. Makes no calls. */
    default void learn(ProtectedGuests listed) {}

    /**
     * Starts a guest from its disks. Does nothing if it is already running.
     *
     * @throws HypervisorException with {@link HypervisorException.Kind#STORAGE_LOCKED} if another host has a disk open;
     *     a lock is never forced
     */
    void start(VmSpec vm);

    /**
     * Starts a guest. A hypervisor that needs long to prepare it checks once more, just before it runs.
     *
     * @param saver who made the saved state that the VM's files may contain
     * @param checkPermit throws if the guest may no longer run here
     */
    default void start(VmSpec vm, Saver saver, Runnable checkPermit) {
        start(vm);
    }

    /** Applies a control action to a guest and waits for it to complete. */
    void control(VmId vm, GuestControl action);

    /**
     * Pauses a guest, like {@link GuestControl#PAUSE}. A hypervisor that may need several requests checks before each.
     *
     * @param checkPermit throws if the pause is no longer wanted
     */
    default void pause(VmId vm, Runnable checkPermit) {
        checkPermit.run();
        control(vm, GuestControl.PAUSE);
    }

    /**
     * Restores a saved guest and resumes it. The call may be delayed for so long that the VM has run elsewhere, and its
     * memory would then corrupt its disks. The default suits hypervisors on which a saved guest keeps other hosts from
     * starting the VM. All others must run the check once the guest is in memory, where the watchdog process can kill it.
     *
     * @param checkPermit throws if the guest may no longer run here; it then stays saved
     */
    default void restore(VmId vm, Runnable checkPermit) {
        control(vm, GuestControl.RESTORE);
    }

    /** The same for {@link GuestControl#RESUME_IF_CURRENT}. */
    default void resumeIfCurrent(VmId vm, Runnable checkPermit) {
        control(vm, GuestControl.RESUME_IF_CURRENT);
    }

    /**
     * Asks the guest to shut down, and turns it off if it does not in time. Returns once it is off. Does nothing if it
     * is already off.
     *
     * @param grace how long to wait for the guest; zero turns it off immediately
     */
    default void stop(VmId vm, Duration grace) {
        if (grace.isZero() || !shutDown(vm, grace, () -> true).isOff()) {
            turnOff(vm, () -> true);
        }
    }

    /**
     * Asks the guest to shut down, and never turns it off. May be repeated while the guest shuts down.
     *
     * @param wait how long to wait for the guest to be off; may be zero
     * @param isWanted whether to ask and to go on waiting; polled several times a second on the caller's thread
     */
    ShutdownProgress shutDown(VmId vm, Duration wait, BooleanSupplier isWanted);

    /**
     * Turns the guest off, and returns once it is off. Does nothing if it is already off.
     *
     * @param isWanted checked immediately before each request, after any wait; if false, the call returns and the guest
     *     is left as it is
     */
    void turnOff(VmId vm, BooleanSupplier isWanted);

    /**
     * Reads the guest, and requests a turn-off once if it may be executing. That includes a guest that is still
     * starting, pausing or resuming, but not one that is paused, saved, off or absent. Never waits for such a change to
     * end, and need not wait for the turn-off: {@link #guests} shows its effect.
     *
     * @param isWanted checked after the read, immediately before the request
     * @return whether a request was sent
     * @throws HypervisorException if the guest cannot be read, or the request is refused or has no answer; the caller
     *     may try again
     */
    default boolean turnOffIfRunning(VmId vm, BooleanSupplier isWanted) {
        AtomicBoolean isSent = new AtomicBoolean();
        if (guests().stream().anyMatch(guest -> guest.vm().equals(vm) && guest.state() == GuestState.RUNNING)) {
            turnOff(vm, () -> {
                boolean isStillWanted = isWanted.getAsBoolean();
                isSent.compareAndSet(false, isStillWanted);
                return isStillWanted;
            });
        }
        return isSent.get();
    }

    /**
     * Destroys the local incoming, arrived, departed or stopped copy of a guest. Its disks are untouched.
     *
     * @throws HypervisorException with {@link HypervisorException.Kind#REFUSED} if the guest is running
     */
    void forget(VmId vm);

    /**
     * Like {@link #access}, but only to learn whether the file is reached, and without touching another host's locks or SMB
     * lease. For routine checks. {@code READ} and {@code IN_USE} then say nothing about whether the disk is free.
     */
    default DiskAccess reach(DiskSpec disk) {
        return access(disk);
    }

    /**
     * Looks at a disk's file by the path that this host's hypervisor uses. May block for as long as the storage does.
     * Does not harm a disk that is in use, but the attempt to open it can weaken its holder's SMB lease.
     */
    default DiskAccess access(DiskSpec disk) {
        return Files.isReadable(Path.of(disk.path())) ? DiskAccess.READ : DiskAccess.MISSING;
    }

    /**
     * Finds out whether a running or paused guest on any host has a VM's disks open. Several hosts may ask at once. May
     * block for as long as the storage does, and can weaken the holder's SMB lease.
     *
     * @return {@code UNKNOWN} if the disks cannot be examined, or if none is on shared storage; never {@code PENDING}
     */
    default DiskUse diskUse(VmSpec vm) {
        return DiskUse.UNKNOWN;
    }

    /** Returns where this process finds a file of the host; empty if the path means nothing to it. Makes no calls. */
    default Optional<Path> localPath(String path) {
        return Mounts.NONE.localPath(path);
    }

    /** Returns the bytes that are free in a folder of this host, which need not exist yet. Empty if its volume is missing. May block. */
    default OptionalLong freeSpace(String folder) {
        return Stream.iterate(Path.of(folder), Objects::nonNull, Path::getParent)
                .filter(Files::exists)
                .mapToLong(above -> above.toFile().getUsableSpace())
                .findFirst();
    }

    /**
     * Inspects one aspect of the host. Inspecting {@link HostAspect#SETTINGS} also corrects any setting that would make
     * the host start a clustered VM itself, which must never happen. Called every few seconds to minutes, and may take
     * as long as a few host calls.
     *
     * @param clustered the cluster's VMs, as far as this node knows them
     * @return the problems found; empty if there are none or this hypervisor does not check the aspect
     */
    default List<HostFinding> inspect(HostAspect aspect, Set<VmId> clustered) {
        return List.of();
    }

    /** Sets who is told, on any thread, when the adapter changes a VM without having been asked to. */
    default void onChange(Consumer<Reason> listener) {}

    LiveMigration migration();

    /** Returns what Drover has defined a guest with, if the hypervisor keeps that and no definition of its own. */
    default Optional<VmSpec> specification(VmId vm) {
        return Optional.empty();
    }

    /** Returns empty if the hypervisor knows only the guests that Drover has defined. */
    default Optional<HostManagement> management() {
        return Optional.empty();
    }

    /** Closes connections. Guests keep running. */
    @Override
    void close();

    /** Returns empty unless the hypervisor has Hyper-V Replica. */
    default Optional<HostReplicas> replicas() {
        return Optional.empty();
    }

    /** Returns empty unless the hypervisor has Hyper-V Replica. */
    default Optional<HostPlannedFailovers> plannedFailovers() {
        return Optional.empty();
    }
}
