package io.drover.node;

import io.drover.engine.lease.VoterMemory;
import io.drover.model.vm.ProtectedGuests;
import io.drover.model.windows.UnansweredCalls;
import io.drover.node.port.Disk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A disk in memory, which may take its time. Not safe for several threads. */
public final class TestDisk implements Disk {
    private final List<CompletableFuture<Void>> writing = new ArrayList<>();
    private VoterRecord voter = new VoterRecord(VoterMemory.EMPTY, Duration.ZERO);
    private Optional<ProtectedGuests> clustered = Optional.empty();
    private UnansweredCalls calls = UnansweredCalls.NONE;
    private boolean isSlow;

    /** An empty one. */
    public TestDisk() {}

    /** From now on nothing is written before {@link #write}. */
    public void beSlow() {
        isSlow = true;
    }

    /** What was given to it is written. */
    public void write() {
        List<CompletableFuture<Void>> done = List.copyOf(writing);
        writing.clear();
        done.forEach(each -> each.complete(null));
    }

    /** What a voter has kept on it. */
    public VoterRecord voter() {
        return voter;
    }

    @Override
    public CompletionStage<Void> keep(VoterRecord record) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        writing.add(written);
        CompletableFuture<Void> kept = written.thenRun(() -> voter = record);
        if (!isSlow) {
            write();
        }
        return kept;
    }

    @Override
    public void keep(LeaseRecord record) {}

    @Override
    public UnansweredCalls unansweredCalls() {
        return calls;
    }

    @Override
    public void keep(UnansweredCalls next) {
        calls = next;
    }

    @Override
    public Optional<ProtectedGuests> protectedGuests() {
        return clustered;
    }

    @Override
    public void keep(ProtectedGuests guests) {
        clustered = Optional.of(guests);
    }
}
