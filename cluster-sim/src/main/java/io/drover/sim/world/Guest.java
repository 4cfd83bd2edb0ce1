package io.drover.sim.world;

import io.drover.model.vm.GuestState;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A guest on a simulated host. */
final class Guest {
    /** How a guest stands still for its disks. */
    enum Stall {
        NONE,
        /** It runs, and its requests get no answer. */
        WAITING,
        /** Its hypervisor has paused it. */
        PAUSED
    }

    Stall stall = Stall.NONE;
    VmSpec spec;
    GuestState state;

    /** What Hyper-V has cached of its definition; empty on other hypervisors, and until it has run. */
    Optional<VmConfiguration> configuration = Optional.empty();

    @Nullable
    SimMigration sending;

    /** Whether the guest should run as soon as it arrives. */
    boolean isAwaited;

    /** Whether the guest was shut down from inside, or looks so to its host. */
    boolean isShutDown;

    /** Hyper-V logs no crash for a guest that the cluster service turns off, so the guest looks shut down. */
    boolean isStoppedByWindows;

    /** Whether its system hangs, and has stopped its heartbeat. */
    boolean hangs;

    /** Whether it runs without a guest agent or integration services, so that nothing shows whether it works. */
    boolean lacksHeartbeat;

    /** How often its disks had been opened when its memory was saved. */
    int savedAfter;

    /** How many of those opens were by hosts that were no longer allowed to run it. */
    int intrusionsThen;

    /** Whether this host has failed to restore the present saved state. */
    boolean isSavedStateRefused;

    /** Whether the file server has closed its handles on request, while it is in memory. */
    boolean hasLostHandles;

    /** What somebody else is doing with it; empty if nothing. */
    String busyWith = "";

    /** Its shutdown, if that has outlasted the call that asked for it. */
    GuestStops.@Nullable Shutdown shutdown;

    /** The shutdown that was under way when its memory was saved. */
    GuestStops.@Nullable Shutdown savedShutdown;

    /** Who waits for its pause while it is in the state Pausing, in which it still runs; null in other states. */
    @Nullable
    List<SimHypervisor.Done> pausing;

    /** How often it has entered that state. */
    int pauses;

    /** Whether its process has been told to end, and is still there. */
    boolean isStopping;

    /** When it last began to run, and when a pause was first requested after that, in virtual time. */
    long runsSince;

    OptionalLong pauseRequestedAt = OptionalLong.empty();

    /** Incremented on each change, so that pending actions can detect one. */
    int changes;

    Guest(VmSpec spec, GuestState state) {
        this.spec = spec;
        this.state = state;
    }

    /** Returns the guest as another host takes it over. */
    Guest copy() {
        Guest copy = new Guest(spec, state);
        copy.hangs = hangs;
        copy.lacksHeartbeat = lacksHeartbeat;
        copy.configuration = configuration;
        copy.savedAfter = savedAfter;
        copy.savedShutdown = savedShutdown;
        copy.intrusionsThen = intrusionsThen;
        return copy;
    }

    Vitals vitals() {
        if (state != GuestState.RUNNING || lacksHeartbeat) {
            return stall == Stall.PAUSED ? Vitals.STALLED : Vitals.UNKNOWN;
        }
        return hangs || stall == Stall.WAITING ? Vitals.SILENT : Vitals.BEATING;
    }

    boolean hasMemory() {
        return state.isInMemory();
    }

    /** Returns whether the guest has its disks open. */
    boolean holdsDisks() {
        return state == GuestState.RUNNING || state == GuestState.PAUSED;
    }
}
