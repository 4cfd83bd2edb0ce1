package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.ProtectedGuests;
import io.drover.node.port.AsyncRestraint;
import io.drover.node.port.Permit;
import io.drover.node.watchdog.WatchdogList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One process's way to the guests of a simulated host, for self-fencing. It sees them by the names that the host has for
 * them. Its listings and pauses queue with the other calls. Ending a process needs no hypervisor, and always works.
 */
public final class SimRestraint implements AsyncRestraint {
    private final SimHypervisor host;
    private final WatchdogList list;

    /** The guests that the last listing took for each VM. */
    private Map<VmId, List<VmId>> meant = Map.of();

    /** Runs a request after its permit was checked, which is when the process may hang. */
    private final Consumer<Runnable> send;

    public SimRestraint(Machine machine, Consumer<Runnable> send) {
        this.send = send;
        this.host = machine.hypervisor();
        this.list = new WatchdogList(machine.disk()::protectedGuests);
    }

    /** Writes the list again if the host has lost it. */
    void restoreList() {
        SimDisk disk = host.machine.disk();
        if (disk.protectedGuests().isEmpty() && disk.isWell()) {
            list.last().ifPresent(disk::keep);
        }
    }

    @Override
    public CompletionStage<Map<VmId, CompletionStage<Boolean>>> guests() {
        long time = host.calls().queue();
        if (time == 0) {
            return list();
        }
        CompletableFuture<Void> served = new CompletableFuture<>();
        host.calls().after(time, () -> served.complete(null));
        host.listings().takes(time);
        return served.thenCompose(_ -> list());
    }

    private CompletionStage<Map<VmId, CompletionStage<Boolean>>> list() {
        Optional<HypervisorException> stopped = host.calls().serviceFailure();
        if (stopped.isPresent()) {
            host.listings().hasFailed();
            return CompletableFuture.failedStage(stopped.get());
        }
        meant = inMemory();
        Map<VmId, CompletionStage<Boolean>> executing = new TreeMap<>();
        meant.forEach((vm, ids) ->
                executing.put(vm, CompletableFuture.completedStage(ids.stream().anyMatch(host::isExecuting))));
        return CompletableFuture.completedStage(executing);
    }

    @Override
    public Set<VmId> foundByProcess() {
        if (host.calls().serviceFailure().isEmpty()) {
            return Set.of();
        }
        meant = inMemory();
        return meant.keySet();
    }

    private Map<VmId, List<VmId>> inMemory() {
        ProtectedGuests listed = list.read();
        Map<VmId, List<VmId>> found = new TreeMap<>();
        host.guests.forEach((id, guest) -> {
            GuestStatus seen = host.status(guest).withVm(host.world.outsider().nameOf(id));
            listed.vmOf(seen)
                    .filter(vm -> guest.hasMemory())
                    .ifPresent(vm ->
                            found.computeIfAbsent(vm, _ -> new ArrayList<>()).add(id));
        });
        return found;
    }

    @Override
    public CompletionStage<Void> hold(VmId vm, Permit permit) {
        return permit.holds()
                ? onEach(vm, host.leaseStops()::pauseForWatchdog)
                : CompletableFuture.failedStage(new Permit.GoneException());
    }

    @Override
    public CompletionStage<Void> save(VmId vm) {
        return onEach(vm, host.saved()::saveForWatchdog);
    }

    @Override
    public CompletionStage<String> request(VmId vm) {
        return host.machine.reachesStorage()
                ? CompletableFuture.completedStage(host.world.storage().lastRequest(vm))
                : CompletableFuture.failedStage(new IllegalStateException(host.self + " does not reach the storage"));
    }

    @Override
    public CompletionStage<Boolean> endProcess(VmId vm, Permit permit) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        long checkedAt = host.kernel.now();
        if (permit.holds()) {
            send.accept(() -> {
                boolean hasEnded = false;
                for (VmId id : inMemory().getOrDefault(vm, List.of())) {
                    hasEnded |= host.leaseStops().endProcess(id, checkedAt);
                }
                ended.complete(hasEnded);
            });
        } else {
            ended.complete(false);
        }
        return ended;
    }

    /** A guest without a process is off. */
    @Override
    public CompletionStage<Boolean> turnOff(VmId vm, boolean evenIfPaused, Permit permit) {
        return CompletableFuture.completedStage(false);
    }

    private CompletionStage<Void> onEach(VmId vm, BiConsumer<VmId, SimHypervisor.Done> call) {
        List<CompletableFuture<Void>> calls = new ArrayList<>();
        for (VmId id : meant.getOrDefault(vm, List.of())) {
            CompletableFuture<Void> ended = new CompletableFuture<>();
            call.accept(id, failed -> failed.ifPresentOrElse(ended::completeExceptionally, () -> ended.complete(null)));
            calls.add(ended);
        }
        return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new));
    }
}
