package io.drover.hyperv.moves;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.model.VmId;
import io.drover.model.operation.MoveProgress;
import io.drover.platform.polling.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * A live migration to another host, seen from the source. Where the VM is afterwards decides the outcome, whatever the
 * job reports. The methods that decide return the call that tells the listener, and {@link HostMove} makes that call.
 */
final class HypervSending extends HostMove {
    private static final int PERCENT = 100;

    /** Job types that do not move a VM, though they may belong to one that is moving. */
    private static final Set<Integer> OTHER_JOB_TYPES =
            Set.of(HypervMigration.PREPARATION, HypervMigration.MOVE_OF_FILES);

    private final Endpoint target;
    private final SendOptions options;
    private final SendListener listener;

    HypervSending(
            Source source, VmId vm, SystemFacts before, Endpoint target, SendOptions options, SendListener listener) {
        super(source, vm, before, options.timeout());
        this.target = target;
        this.options = options;
        this.listener = listener;
    }

    /**
     * Returns whether a job moves the VM to this target. A job that omits its type or its destination counts as ours.
     */
    @Override
    boolean isOurs(CimInstance job) {
        return !OTHER_JOB_TYPES.contains(job.uint16("JobType").orElse(HypervMigration.MOVE_OF_VM))
                && job.text("DestinationHost").map(this::isTarget).orElse(true);
    }

    /** Returns whether a name is the target's. Hosts may report a name with or without its domain. */
    private boolean isTarget(String name) {
        return withoutDomain(name).equalsIgnoreCase(withoutDomain(target.host()));
    }

    private static String withoutDomain(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    @Override
    boolean leavesHost() {
        return true;
    }

    @Override
    boolean hasLeft() {
        return source.host().find(vm, before.guid()).isEmpty();
    }

    @Override
    MoveRequest request() {
        return MoveRequest.of(
                source.calls(), source.registration(), vm, before.guid(), Optional.of(target), options.storage());
    }

    /** Has the target adjust the planned VM that Hyper-V has staged there. */
    @Override
    void fit() {
        options.fitting().run();
    }

    /** Passes the move's progress to the listener. */
    @Override
    void tell(MoveProgress progress) {
        listener.progress(progress);
    }

    /** Reports the departure after a successful job, or an unclear outcome if the VM is still here. */
    @Override
    Runnable succeeded() {
        Optional<SystemFacts> here = source.host().find(vm, before.guid());
        if (here.isEmpty()) {
            Duration time = took();
            return () -> {
                listener.progress(progress(PERCENT));
                // Hyper-V does not report when it pauses the guest, but the guest has certainly left by now. Only the
                // target can confirm arrival: hosts have been seen to report success without either.
                listener.paused();
                listener.departed(time, before.memory());
            };
        }
        return unclear("the host reports a successful move, but the VM is still here and "
                + here.get().state());
    }

    /** Reports a move that did not succeed: the VM has stayed if it is certainly here, and otherwise that is unclear. */
    @Override
    Runnable judge(Kind kind, String reason, String remedy) {
        Optional<String> doubt = doubtThatVmStayed();
        if (doubt.isPresent()) {
            return unclear(reason + "; " + doubt.get());
        }
        if (isCancelled()) {
            return () -> listener.stayed(true, "cancelled");
        }
        if (kind == Kind.NO_SLOT) {
            return () -> listener.foundNoSlot(reason, remedy);
        }
        String text = tooSlow().orElse(remedy.isEmpty() ? reason : reason + "; " + remedy);
        return () -> listener.stayed(false, text);
    }

    /** Returns why the guest may not have stayed, or nothing if it is in this host's memory and no longer moves. */
    private Optional<String> doubtThatVmStayed() {
        Optional<SystemFacts> found = awaitSettledVm();
        if (found.isEmpty()) {
            return Optional.of("it is not here any more");
        }
        SystemFacts here = found.get();
        if (!here.hasMemory()) {
            return Optional.of("it is here and " + here.state());
        }
        if (here.isPassing()) {
            return Optional.of("it is here, and its state is changing");
        }
        if (here.isMigrating() || HypervMigration.isMovingFiles(here)) {
            return Optional.of("its host is still sending it");
        }
        return Optional.empty();
    }

    /**
     * Returns the VM on this host once its state has stopped changing, or the wait is over. A guest that is stopping
     * can fail a move yet still count as running.
     */
    private Optional<SystemFacts> awaitSettledVm() {
        Deadline end = source.calls().timer().in(HostCalls.STOP_TIMEOUT);
        Optional<SystemFacts> here = source.host().find(vm, before.guid());
        while (here.filter(SystemFacts::isPassing).isPresent() && !end.isOver()) {
            source.calls().pause("waiting for the state of VM '" + vm + "'");
            here = source.host().find(vm, before.guid());
        }
        return here;
    }

    @Override
    Runnable unclear(String reason) {
        return () -> listener.unclear(reason);
    }
}
