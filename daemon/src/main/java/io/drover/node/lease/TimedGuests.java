package io.drover.node.lease;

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
import io.drover.node.guard.Stopwatch;
import io.drover.node.port.Guests;
import io.drover.node.port.Loop;
import io.drover.node.port.Management;
import io.drover.node.port.Permit;
import io.drover.node.port.ReplicaCalls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Wraps a host's guests to time every pause and turn-off and report the times to the node's lease. */
public final class TimedGuests implements Guests {
    private final Guests guests;
    private final Loop loop;
    private final LeaseKeeper lease;
    private final Stopwatch pausing;
    private final Stopwatch turningOff;

    /**
     * Creates a wrapper that measures on the node's loop, which makes every call.
     *
     * @param guests the delegate
     */
    public TimedGuests(Guests guests, Loop loop, LeaseKeeper lease) {
        this.guests = guests;
        this.loop = loop;
        this.lease = lease;
        this.pausing = new Stopwatch(taken -> lease.onReleaseEstimate(estimate -> estimate.pausingTook(taken)));
        this.turningOff = new Stopwatch(taken -> lease.onReleaseEstimate(estimate -> estimate.turningOffTook(taken)));
    }

    private CompletionStage<Void> timed(Stopwatch watch, VmId vm, CompletionStage<Void> call) {
        watch.begin(vm, loop.nanos());
        loop.when(call, (done, failure) -> {
            if (failure == null) {
                watch.done(vm::equals, loop.nanos());
            } else {
                // An unanswered call says nothing about how long successful ones take.
                watch.reset();
            }
        });
        return call;
    }

    @Override
    public CompletionStage<List<GuestStatus>> poll() {
        long askedAt = loop.nanos();
        return guests.poll().thenApply(all -> {
            long executing =
                    all.stream().filter(guest -> guest.state().isExecuting()).count();
            Duration time = Duration.ofNanos(loop.nanos() - askedAt);
            lease.onReleaseEstimate(estimate -> estimate.guestsAre((int) executing, time));
            return all;
        });
    }

    @Override
    public CompletionStage<Void> control(VmId vm, GuestControl action, Permit permit) {
        CompletionStage<Void> call = guests.control(vm, action, permit);
        return action == GuestControl.PAUSE ? timed(pausing, vm, call) : call;
    }

    @Override
    public CompletionStage<ShutdownProgress> shutDown(VmId vm, Duration wait, Permit permit) {
        return guests.shutDown(vm, wait, permit);
    }

    @Override
    public CompletionStage<Void> turnOff(VmId vm, Permit permit) {
        return timed(turningOff, vm, guests.turnOff(vm, permit));
    }

    @Override
    public CompletionStage<HostFacts> facts() {
        return guests.facts();
    }

    @Override
    public CompletionStage<HostLoad> load() {
        return guests.load();
    }

    @Override
    public CompletionStage<DiskAccess> access(DiskSpec disk) {
        return guests.access(disk);
    }

    @Override
    public CompletionStage<DiskAccess> reach(DiskSpec disk) {
        return guests.reach(disk);
    }

    @Override
    public CompletionStage<Boolean> accepts(String host, int port) {
        return guests.accepts(host, port);
    }

    @Override
    public CompletionStage<Long> freeSpace(String folder) {
        return guests.freeSpace(folder);
    }

    @Override
    public void learn(VmSpec vm) {
        guests.learn(vm);
    }

    @Override
    public void learn(ProtectedGuests listed) {
        guests.learn(listed);
    }

    @Override
    public CompletionStage<Void> start(VmSpec vm, Saver saver, Permit permit) {
        return guests.start(vm, saver, permit);
    }

    @Override
    public CompletionStage<Void> forget(VmId vm) {
        return guests.forget(vm);
    }

    @Override
    public Optional<Management> management() {
        return guests.management();
    }

    @Override
    public Optional<ReplicaCalls> replicas() {
        return guests.replicas();
    }
}
