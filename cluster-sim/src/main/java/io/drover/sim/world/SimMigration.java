package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.SendListener;
import io.drover.hypervisor.SendOptions;
import io.drover.model.VmId;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.GuestState;
import io.drover.sim.kernel.Program;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An outgoing migration. The guest is copied for a while, then paused for the last part. After that it is complete at
 * the target and no longer runs here. If the transfer fails late, the source may resume the guest on its own although
 * the target's copy is complete, but never after reporting that the guest departed. An atomic hypervisor runs the
 * guest on the target by itself instead.
 */
final class SimMigration {
    private static final long MILLI = 1_000_000L;
    private static final long MILLIS_PER_SECOND = 1_000;
    private static final long BYTES_PER_MILLI = 1_200_000;
    private static final long STEP = 500 * MILLI;
    private static final long SLOW_STEP = 5_000 * MILLI;
    private static final long SWITCH_OVER_FASTEST = 10 * MILLI;
    private static final long SWITCH_OVER_SLOWEST = 80 * MILLI;

    private final SimHypervisor source;
    private final Guest guest;
    private final Machine target;
    private final SendOptions options;
    private final long bytesPerMilli;
    private final Call call;
    private final SendListener listener;
    private final boolean isBegunLate;
    private final long begun;
    private Optional<SharedLinks.Transfer> shared = Optional.empty();
    private long left;
    private long advancedAt;
    private boolean isSwitching;
    private boolean isHeld;
    private boolean isOver;
    private boolean isFailing;

    /** Who asked for the migration, in which of its lives, and when in virtual time. */
    record Call(Program caller, int life, long at, SendListener listener) {}

    SimMigration(SimHypervisor source, Guest guest, Machine target, SendOptions options, Call call) {
        this.source = source;
        this.guest = guest;
        this.target = target;
        this.options = options;
        long limit = options.bandwidth() == 0 ? Long.MAX_VALUE : Math.max(1, options.bandwidth() / MILLIS_PER_SECOND);
        this.bytesPerMilli = Math.min(BYTES_PER_MILLI, limit);
        this.isHeld = guest.state == GuestState.PAUSED;
        this.call = call;
        this.listener = call.listener();
        this.isBegunLate = call.caller().life() != call.life() || source.calls().isLate(call.at());
        this.begun = source.kernel.now();
        this.advancedAt = begun;
        this.left = guest.spec.memory();
    }

    void begin() {
        Optional<String> full = source.transfers().noSlot();
        if (full.isPresent()) {
            end(guest.state, GuestEvent.STAYS);
            tell(() -> listener.foundNoSlot(full.get(), ""));
            return;
        }
        isFailing = source.world.faults().isDue(guest.spec.id(), GuestFaults.Act.MIGRATE, source.machine.id())
                || source.world.patches().has(target.id(), BadPatches.Effect.NO_MIGRATION);
        shared = source.world
                .links()
                .begin(
                        guest.spec,
                        source.machine.id(),
                        target.id(),
                        options.bandwidth(),
                        () -> source.calls().after(0, () -> copied(0, 0)));
        step();
    }

    private VmId vm() {
        return guest.spec.id();
    }

    private void tell(Runnable message) {
        call.caller().run(call.life(), message);
    }

    private boolean isLinked() {
        return source.world.network().links(source.machine.number(), target.number()) && target.isAwake();
    }

    private @Nullable Guest copy() {
        return target.isAwake() ? target.hypervisor().guest(vm()) : null;
    }

    private void step() {
        if (isOver || isSwitching) {
            return;
        }
        Guest copy = copy();
        if (!isLinked() || copy == null || copy.state != GuestState.INCOMING) {
            stay(false, "the copy to " + target.id() + " broke off");
            return;
        }
        long memory = guest.spec.memory();
        if (isFailing && left < memory) {
            stay(false, "the copy to " + target.id() + " failed");
            return;
        }
        if (left == 0) {
            switchOver();
            return;
        }
        if (source.kernel.now() - begun > options.timeout().toNanos()) {
            reportCancel();
            stay(false, "not converged within " + options.timeout().toSeconds() + " s");
            return;
        }
        long slow = source.world.faults().migrationTime(vm());
        if (slow > SLOW_STEP) {
            long bytes = memory / (slow / SLOW_STEP);
            source.calls()
                    .after(
                            SLOW_STEP,
                            () -> copied(
                                    Math.max(0, left - bytes),
                                    bytes / Duration.ofNanos(SLOW_STEP).toSeconds()));
            return;
        }
        if (shared.isPresent()) {
            source.calls()
                    .after(
                            STEP,
                            () -> copied(shared.get().bytesLeft(), shared.get().rate()));
            return;
        }
        long time = Math.min(STEP, left / bytesPerMilli * MILLI + MILLI);
        source.calls()
                .after(
                        time,
                        () -> copied(
                                time < STEP ? 0 : Math.max(0, left - STEP / MILLI * bytesPerMilli),
                                bytesPerMilli * MILLIS_PER_SECOND));
    }

    private void copied(long bytesLeft, long rate) {
        advancedAt = bytesLeft < left ? source.kernel.now() : advancedAt;
        left = bytesLeft;
        long memory = guest.spec.memory();
        long sent = memory - left;
        if (!isOver && !isSwitching) {
            tell(() -> listener.progress(new MoveProgress((int) (sent * 100 / memory), sent, left, 1, 0, rate)));
        }
        step();
    }

    private void switchOver() {
        isSwitching = true;
        source.become(guest, GuestState.PAUSED, GuestEvent.SWITCHES_OVER);
        tell(listener::paused);
        long time = source.dice.between(SWITCH_OVER_FASTEST, SWITCH_OVER_SLOWEST);
        source.calls().after(time, this::complete);
    }

    private void complete() {
        if (isOver) {
            return;
        }
        Guest copy = copy();
        boolean isThere = copy != null && copy.state == GuestState.INCOMING;
        boolean isLinked = isLinked();
        if (!source.shares().serves(guest)) {
            stay(false, "its disks cannot be flushed");
            return;
        }
        if (source.world.isAtomic()) {
            // The source keeps the guest unless the target can open its disks.
            boolean opensDisks = copy != null
                    && target.reachesStorage()
                    && target.hypervisor().shares().opens(copy.spec);
            completeAtomically(isThere && isLinked && opensDisks ? copy : null);
            return;
        }
        // The last message may get through although its answer does not.
        boolean hasArrived = isThere && (isLinked || (source.dice.chance(0.5) && target.isAwake()));
        if (hasArrived && copy != null) {
            target.hypervisor().become(copy, GuestState.ARRIVED, GuestEvent.ARRIVED);
            target.hypervisor().stops().continueShutdown(guest, copy);
        }
        if (isLinked && isThere) {
            end(GuestState.DEPARTED, GuestEvent.DEPARTED);
            Duration time = Duration.ofNanos(source.kernel.now() - begun);
            tell(() -> listener.departed(time, guest.spec.memory()));
        } else if (source.dice.chance(0.5)) {
            stay(false, "the switch-over to " + target.id() + " failed");
        } else {
            end(GuestState.RUNNING, GuestEvent.SWITCH_OVER_FAILED);
            tell(() -> listener.unclear("the connection to " + target.id() + " broke off at the switch-over"));
        }
    }

    /** Moves the guest, or leaves it here if there is no copy to take its place. The job does not always say which. */
    private void completeAtomically(@Nullable Guest copy) {
        if (copy == null) {
            stay(false, "the switch-over to " + target.id() + " failed");
            return;
        }
        isOver = true;
        shared.ifPresent(SharedLinks.Transfer::abort);
        guest.sending = null;
        source.remove(guest, GuestEvent.DEPARTED);
        copy.spec = copy.spec.withDefinition(guest.spec.definition());
        copy.configuration = guest.configuration;
        SimHypervisor there = target.hypervisor();
        there.stops().continueShutdown(guest, copy);
        // The source decided this when it began, and no agent can stop it now. The watchdog process has to.
        boolean isLate = target.isLeaseOver();
        GuestEvent why = isBegunLate ? GuestEvent.ARRIVES_LATE : GuestEvent.ARRIVED;
        if (there.execute(copy.spec, copy, why, isLate).isPresent()) {
            there.remove(copy, GuestEvent.LOST_ON_ITS_WAY);
        } else if (isHeld) {
            there.become(copy, GuestState.PAUSED, GuestEvent.ARRIVES_PAUSED);
        }
        Duration time = Duration.ofNanos(source.kernel.now() - begun);
        if (source.dice.chance(0.1)) {
            tell(() -> listener.unclear("the job of the migration has vanished"));
        } else {
            tell(() -> listener.departed(time, guest.spec.memory()));
        }
    }

    /** Cancels the transfer, unless the switch-over has begun. */
    void cancel() {
        if (!isSwitching) {
            reportCancel();
            stay(true, "cancelled");
        }
    }

    private void reportCancel() {
        if (!isOver) {
            source.world
                    .truth()
                    .cancelsMigration(new Truth.Work(vm(), source.self, call.at(), advancedAt), target.id());
        }
    }

    /** Ends the transfer of a guest whose disks have failed, unless the switch-over is about to find that out. */
    void lostDisks() {
        if (!isSwitching) {
            stay(false, "its disks have failed");
        }
    }

    /** Notes a requested pause. The transfer continues, and the guest stays paused whatever the outcome. */
    void hold() {
        isHeld = true;
    }

    /** Ends the transfer because the guest has stopped. */
    void lostGuest() {
        if (!isOver) {
            isOver = true;
            shared.ifPresent(SharedLinks.Transfer::abort);
            guest.sending = null;
            tell(() -> listener.unclear("the guest has ended on " + source.machine.id()));
        }
    }

    private void stay(boolean cancelled, String reason) {
        if (!isOver) {
            end(GuestState.RUNNING, GuestEvent.STAYS);
            tell(() -> listener.stayed(cancelled, reason));
        }
    }

    private void end(GuestState wanted, GuestEvent why) {
        isOver = true;
        shared.ifPresent(SharedLinks.Transfer::abort);
        guest.sending = null;
        GuestState state = isHeld && wanted == GuestState.RUNNING ? GuestState.PAUSED : wanted;
        if (guest.state == state) {
            return;
        }
        if (state == GuestState.RUNNING && !source.shares().serves(guest)) {
            source.shares().stall(guest);
        } else if (state == GuestState.RUNNING) {
            Optional<HypervisorException> failed = source.execute(guest.spec, guest, why, false);
            if (failed.isPresent()) {
                source.become(guest, GuestState.PAUSED, GuestEvent.STAYS_PAUSED);
            }
        } else {
            source.become(guest, state, why);
        }
    }
}
