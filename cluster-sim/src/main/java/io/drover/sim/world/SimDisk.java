package io.drover.sim.world;

import io.drover.engine.lease.VoterMemory;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.windows.UnansweredCalls;
import io.drover.node.port.Disk;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A host's data folder, and the list of guests that its agent shares with its watchdog process in memory. A write in progress
 * during a power failure is lost, and so may be the last one that was not synced.
 */
public final class SimDisk implements Disk {
    private static final long FASTEST = 500_000;
    private static final long SLOWEST = 6_000_000;

    /** How long the system keeps a write that is not synced in memory only. */
    private static final long WRITE_BACK = 30_000_000_000L;

    private final Kernel kernel;
    private final Dice dice;
    private final Machine machine;
    private VoterRecord voter = new VoterRecord(VoterMemory.EMPTY, Duration.ZERO);
    private LeaseRecord lease = LeaseRecord.NOTHING;
    private int leaseCycle;
    private Optional<Writing> writing = Optional.empty();
    private Optional<ProtectedGuests> guests = Optional.empty();
    private UnansweredCalls calls = UnansweredCalls.NONE;
    private long writes;
    private boolean isWiped;
    private long slower;
    private State state = State.WELL;

    /** What waits for the folder to be well again. */
    private final List<Runnable> waiting = new ArrayList<>();

    /** The record before {@link #lease}, and when that was replaced. */
    private LeaseRecord leaseBefore = LeaseRecord.NOTHING;

    private long leaseWrittenAt;

    /** How a data folder answers. */
    public enum State {
        WELL,
        /** Writes wait, as during a snapshot. */
        FROZEN,
        /** Writes fail. */
        FAILED
    }

    /** A write in progress, with its sequence number and the host's power cycle. */
    private record Writing(long number, VoterRecord record, int cycle) {}

    SimDisk(Kernel kernel, Dice dice, Machine machine) {
        this.kernel = kernel;
        this.dice = dice;
        this.machine = machine;
    }

    /** Returns what the voter wrote last. */
    public VoterMemory voter() {
        return voter.memory();
    }

    /** Returns whether the disk was ever replaced by an empty one. */
    public boolean wasWiped() {
        return isWiped;
    }

    /** Returns whether the voter has lost its state and has not been sent it again. */
    public boolean hasForgottenVoters() {
        return isWiped && voter().voters().version() == 0;
    }

    /** Sets the initial contents. */
    public void seed(VoterMemory memory, LeaseRecord record) {
        voter = new VoterRecord(memory, record.terms().duration());
        lease = record;
        leaseBefore = record;
    }

    /**
     * Returns the voter's last record for a starting process. The previous process has exited, so its pending write is
     * either on disk by now or lost.
     */
    public VoterRecord voterAtStart() {
        Optional<Writing> left = writing.filter(each -> machine.isUp() && each.cycle == machine.powerCycles());
        writing = Optional.empty();
        left.filter(each -> dice.chance(0.5)).ifPresent(each -> voter = each.record);
        return voter;
    }

    /** Returns the record used for the node's last lease request, for a starting process. */
    public LeaseRecord leaseAtStart() {
        return leaseCycle == machine.powerCycles() ? lease : lease.joined(0);
    }

    @Override
    public CompletionStage<Void> keep(VoterRecord record) {
        if (state == State.FAILED) {
            return CompletableFuture.failedStage(new IllegalStateException("the data folder has failed"));
        }
        Program writer = machine.agent();
        CompletableFuture<Void> done = new CompletableFuture<>();
        int life = writer.life();
        Writing mine = new Writing(writes++, record, machine.powerCycles());
        writing = Optional.of(mine);
        kernel.after(
                dice.between(FASTEST, SLOWEST) + dice.between(slower / 2, slower),
                () -> unlessFrozen(() -> {
                    boolean isThere =
                            writing.filter(each -> each.number == mine.number).isPresent()
                                    && machine.isUp()
                                    && machine.powerCycles() == mine.cycle;
                    if (isThere) {
                        writing = Optional.empty();
                        voter = record;
                        writer.run(life, () -> done.complete(null));
                    }
                }));
        return done;
    }

    @Override
    public void keep(LeaseRecord record) {
        int cycle = machine.powerCycles();
        unlessFrozen(() -> {
            if (state == State.WELL && cycle == machine.powerCycles()) {
                leaseBefore = lease;
                lease = record;
                leaseCycle = cycle;
                leaseWrittenAt = kernel.now();
            }
        });
    }

    private void unlessFrozen(Runnable write) {
        if (state == State.FROZEN) {
            waiting.add(write);
        } else {
            write.run();
        }
    }

    public boolean isWell() {
        return state == State.WELL;
    }

    /** Freezes, fails or repairs the folder. */
    public void become(State next) {
        state = next;
        if (isWell()) {
            List<Runnable> due = List.copyOf(waiting);
            waiting.clear();
            due.forEach(Runnable::run);
        }
    }

    /** Runs an action once the folder is repaired. */
    public void onRepair(Runnable action) {
        waiting.add(action);
    }

    /** Forgets what only the host's memory held. */
    void powerLost() {
        guests = Optional.empty();
        if (kernel.now() - leaseWrittenAt < WRITE_BACK && dice.chance(0.5)) {
            lease = leaseBefore;
        }
    }

    /** Delays writes by up to this much; zero for normal speed. */
    public void slow(long nanos) {
        slower = nanos;
    }

    @Override
    public UnansweredCalls unansweredCalls() {
        return calls;
    }

    @Override
    public void keep(UnansweredCalls next) {
        unlessFrozen(() -> calls = isWell() ? next : calls);
    }

    @Override
    public Optional<ProtectedGuests> protectedGuests() {
        return guests;
    }

    @Override
    public void keep(ProtectedGuests next) {
        guests = Optional.of(next);
    }

    /** Replaces the disk with an empty one. */
    public void wipe() {
        writing = Optional.empty();
        isWiped = true;
        calls = UnansweredCalls.NONE;
        // On Windows, the list lies in the data folder.
        guests = Optional.empty();
        voter = new VoterRecord(VoterMemory.EMPTY, Duration.ZERO);
        lease = LeaseRecord.NOTHING;
        leaseBefore = lease;
    }
}
