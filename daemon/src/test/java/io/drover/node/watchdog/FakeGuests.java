package io.drover.node.watchdog;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.node.TestLoop;
import io.drover.node.port.AsyncRestraint;
import io.drover.node.port.Permit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Guests in a watchdog process's hands. Calls have ended when they return, but for those of a guest that hangs. */
final class FakeGuests implements AsyncRestraint {
    enum State {
        RUNS,
        HELD,
        WILL_NOT_BE_HELD,
        SILENT,
        HANGS
    }

    final Map<VmId, State> states = new TreeMap<>();
    final List<String> deeds = new ArrayList<>();
    Permit holdPermit = Permit.NOT_NEEDED;
    Runnable beforeHold = () -> {};
    Runnable beforeKill = () -> {};
    boolean mayEndProcesses = true;
    CompletionStage<Boolean> turnOffAnswer = CompletableFuture.completedStage(true);
    int listings;
    boolean areUnknown;
    Set<VmId> processes = Set.of();
    boolean canSave;
    String request = "";
    Duration changeTakes = Duration.ZERO;

    private final TestLoop loop;

    FakeGuests(TestLoop loop) {
        this.loop = loop;
    }

    private static <T> CompletionStage<T> unreachable(String what) {
        return CompletableFuture.failedStage(new HypervisorException(HypervisorException.Kind.UNREACHABLE, what, ""));
    }

    @Override
    public CompletionStage<Map<VmId, CompletionStage<Boolean>>> guests() {
        listings++;
        if (areUnknown) {
            return unreachable("no folder");
        }
        Map<VmId, CompletionStage<Boolean>> found = new TreeMap<>();
        states.forEach((vm, state) -> found.put(vm, executes(vm, state)));
        return CompletableFuture.completedStage(found);
    }

    private static CompletionStage<Boolean> executes(VmId vm, State state) {
        if (state == State.SILENT) {
            return unreachable(vm + " is silent");
        }
        return state == State.HANGS
                ? new CompletableFuture<>()
                : CompletableFuture.completedStage(state == State.RUNS || state == State.WILL_NOT_BE_HELD);
    }

    @Override
    public Set<VmId> foundByProcess() {
        return processes;
    }

    @Override
    public CompletionStage<Void> hold(VmId vm, Permit permit) {
        beforeHold.run();
        holdPermit = permit;
        deeds.add("hold " + vm);
        if (states.get(vm) == State.SILENT) {
            return unreachable(vm + " is silent");
        } else if (states.get(vm) == State.HANGS) {
            return new CompletableFuture<>();
        }
        return later(() -> states.computeIfPresent(vm, (_, state) -> state == State.RUNS ? State.HELD : state));
    }

    @Override
    public CompletionStage<Void> save(VmId vm) {
        if (!canSave) {
            return unreachable(vm + " is being backed up");
        }
        deeds.add("save " + vm);
        return later(() -> states.remove(vm));
    }

    @Override
    public CompletionStage<String> request(VmId vm) {
        return CompletableFuture.completedStage(request);
    }

    @Override
    public CompletionStage<Boolean> endProcess(VmId vm, Permit permit) {
        beforeKill.run();
        if (!mayEndProcesses || !permit.holds()) {
            return CompletableFuture.completedStage(false);
        }
        deeds.add("kill " + vm);
        return later(() -> states.remove(vm)).thenApply(done -> true);
    }

    @Override
    public CompletionStage<Boolean> turnOff(VmId vm, boolean evenIfPaused, Permit permit) {
        if (!permit.holds()) {
            return CompletableFuture.completedStage(false);
        }
        deeds.add("turn off " + vm);
        return turnOffAnswer;
    }

    private CompletionStage<Void> later(Runnable change) {
        if (changeTakes.isZero()) {
            change.run();
            return CompletableFuture.completedStage(null);
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        loop.after(changeTakes, () -> {
            change.run();
            done.complete(null);
        });
        return done;
    }
}
