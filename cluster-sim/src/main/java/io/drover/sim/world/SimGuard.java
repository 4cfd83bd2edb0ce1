package io.drover.sim.world;

import io.drover.model.GuestState;
import io.drover.model.GuestStatus;
import io.drover.model.VmId;
import io.drover.node.guard.AsyncRestraint;
import io.drover.node.guard.Guard;
import io.drover.node.guard.Watchdog;
import io.drover.sim.kernel.Journal;
import io.drover.sim.kernel.Program;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A host's guard process: the production guard, whose actions take as long as the simulated guests need. */
final class SimGuard implements AsyncRestraint {
    /** Less frequent than on a real host, where the cost of a poll is negligible. */
    private static final Duration LOOK_EVERY = Duration.ofMillis(100);

    private static final long RENEWED = 500_000;

    /** The version of all simulated programs. */
    private static final String VERSION = "sim";

    private final Machine machine;
    private final Program program;
    private final Journal journal;
    private Runnable look = () -> {};

    SimGuard(Machine machine, Program program, Journal journal) {
        this.machine = machine;
        this.program = program;
        this.journal = journal;
    }

    /** Starts the guard unless it is running. It outlives the agents that start it. */
    void start() {
        if (program.isRunning()) {
            return;
        }
        program.start();
        JournalLog log = new JournalLog(journal, "guard of " + machine.id(), reason -> {});
        Guard guard =
                new Guard(new VirtualLoop(program), machine.page(), this, Watchdog.NONE, Duration.ZERO, VERSION, log);
        guard.start(LOOK_EVERY);
        look = guard::look;
    }

    void end() {
        program.kill();
    }

    /** Returns whether the guard is watching the deadlines, assuming its host is awake. */
    boolean isWell() {
        return program.isResponsive();
    }

    /** Writes the guard's heartbeat after skipped time, and reads the deadlines once the agent has renewed them. */
    void catchUp() {
        machine.page().setBeat(program.clock().read(), VERSION);
        program.after(RENEWED, look);
    }

    void hang() {
        program.freeze();
    }

    void suspend() {
        program.suspend();
    }

    void wake() {
        program.wake();
    }

    @Override
    public CompletionStage<Map<VmId, CompletionStage<Boolean>>> guests() {
        Optional<SortedSet<VmId>> clustered = machine.disk().clustered();
        Map<VmId, CompletionStage<Boolean>> found = new TreeMap<>();
        for (GuestStatus guest : machine.hypervisor().guests()) {
            boolean isClustered =
                    clustered.map(names -> names.contains(guest.vm())).orElse(true);
            if (isClustered && guest.state().isInMemory()) {
                found.put(guest.vm(), CompletableFuture.completedStage(guest.state() == GuestState.RUNNING));
            }
        }
        return CompletableFuture.completedStage(found);
    }

    @Override
    public CompletionStage<Void> hold(VmId vm) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        machine.hypervisor()
                .holdForGuard(
                        vm, failed -> failed.ifPresentOrElse(ended::completeExceptionally, () -> ended.complete(null)));
        return ended;
    }

    @Override
    public CompletionStage<Void> kill(VmId vm) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        machine.hypervisor().killForGuard(vm, () -> ended.complete(null));
        return ended;
    }
}
