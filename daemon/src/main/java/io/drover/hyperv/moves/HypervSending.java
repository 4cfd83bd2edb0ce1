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

/** A migration to another host. The VM's final location determines the outcome. */
final class HypervSending extends HostMove {
    private static final int PERCENT = 100;

    /** Job types that do not move a VM, though they may belong to one that is moving. */
    private static final Set<Integer> OTHERS = Set.of(HypervMigration.PREPARATION, HypervMigration.MOVE_OF_FILES);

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

    @Override
    boolean isOurs(CimInstance job) {
        return !OTHERS.contains(job.uint16("JobType").orElse(HypervMigration.MOVE_OF_VM))
                && job.text("DestinationHost").map(this::isTarget).orElse(true);
    }

    /** Hosts may report a name with or without its domain. */
    private boolean isTarget(String name) {
        return label(name).equalsIgnoreCase(label(target.host()));
    }

    private static String label(String name) {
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

    @Override
    void fit() {
        options.fitting().run();
    }

    @Override
    void tell(MoveProgress progress) {
        listener.progress(progress);
    }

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

    @Override
    Runnable judge(Kind kind, String reason, String remedy) {
        Optional<SystemFacts> here = settled();
        if (here.isEmpty()) {
            return unclear(reason + "; it is not here any more");
        }
        if (!here.get().hasMemory()) {
            return unclear(reason + "; it is here and " + here.get().state());
        }
        if (here.get().isPassing()) {
            return unclear(reason + "; it is here, and its state is changing");
        }
        if (here.get().isMigrating() || HypervMigration.isMovingFiles(here.get())) {
            return unclear(reason + "; its host is still sending it");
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

    /** Waits for the state to settle: a guest that is stopping can fail a move yet still count as running. */
    private Optional<SystemFacts> settled() {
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
