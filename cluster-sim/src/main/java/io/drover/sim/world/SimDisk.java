package io.drover.sim.world;

import io.drover.engine.lease.VoterMemory;
import io.drover.model.VmId;
import io.drover.node.port.Disk;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.kernel.Program;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A host's local disk. A write in progress during a power failure is lost. */
public final class SimDisk implements Disk {
    private static final long FASTEST = 500_000;
    private static final long SLOWEST = 6_000_000;

    private final Kernel kernel;
    private final Dice dice;
    private final Machine machine;
    private VoterRecord voter = new VoterRecord(VoterMemory.EMPTY, Duration.ZERO);
    private LeaseRecord lease = LeaseRecord.NOTHING;
    private int leaseCycle;
    private Optional<Writing> writing = Optional.empty();
    private Optional<SortedSet<VmId>> clustered = Optional.empty();
    private long writes;
    private boolean isWiped;
    private long slower;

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

    /** Returns whether the disk has ever been wiped. */
    public boolean isWiped() {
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
        Program writer = machine.agent();
        CompletableFuture<Void> done = new CompletableFuture<>();
        int life = writer.life();
        Writing mine = new Writing(writes++, record, machine.powerCycles());
        writing = Optional.of(mine);
        kernel.after(dice.between(FASTEST, SLOWEST) + dice.between(slower / 2, slower), () -> {
            boolean isThere = writing.filter(each -> each.number == mine.number).isPresent()
                    && machine.isUp()
                    && machine.powerCycles() == mine.cycle;
            if (isThere) {
                writing = Optional.empty();
                voter = record;
                writer.run(life, () -> done.complete(null));
            }
        });
        return done;
    }

    @Override
    public void keep(LeaseRecord record) {
        lease = record;
        leaseCycle = machine.powerCycles();
    }

    /** Delays writes by up to this much; zero for normal speed. */
    public void slow(long nanos) {
        slower = nanos;
    }

    @Override
    public Optional<SortedSet<VmId>> clustered() {
        return clustered;
    }

    @Override
    public void keepClustered(SortedSet<VmId> guests) {
        clustered = Optional.of(guests);
    }

    /** Replaces the disk with an empty one. */
    public void wipe() {
        writing = Optional.empty();
        isWiped = true;
        voter = new VoterRecord(VoterMemory.EMPTY, Duration.ZERO);
        lease = LeaseRecord.NOTHING;
        clustered = Optional.empty();
        machine.wipePage();
    }
}
