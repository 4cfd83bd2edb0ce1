package io.drover.runtime.watchdog;

import io.drover.hypervisor.DiskRequests;
import io.drover.hypervisor.Restraint;
import io.drover.model.VmId;
import io.drover.node.port.AsyncRestraint;
import io.drover.node.port.Permit;
import io.drover.node.watchdog.WatchdogList;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Runs the blocking calls of this host's restraint on threads.
 *
 * @param threads one per call, so that an unresponsive guest does not delay the others
 */
public record ThreadedRestraint(Restraint restraint, WatchdogList list, DiskRequests requests, Executor threads)
        implements AsyncRestraint {
    @Override
    public CompletionStage<Map<VmId, CompletionStage<Boolean>>> guests() {
        return CompletableFuture.supplyAsync(() -> restraint.guests(list.read()), threads);
    }

    @Override
    public Set<VmId> foundByProcess() {
        return restraint.foundByProcess();
    }

    @Override
    public CompletionStage<Void> hold(VmId vm, Permit permit) {
        return CompletableFuture.runAsync(() -> restraint.hold(vm, permit::check), threads);
    }

    @Override
    public CompletionStage<Void> save(VmId vm) {
        return CompletableFuture.runAsync(() -> restraint.save(vm), threads);
    }

    @Override
    public CompletionStage<String> request(VmId vm) {
        return CompletableFuture.supplyAsync(
                () -> list.read()
                        .entry(vm)
                        .map(entry -> requests.read(vm, entry.disk()))
                        .orElse(""),
                threads);
    }

    @Override
    public CompletionStage<Boolean> endProcess(VmId vm, Permit permit) {
        return CompletableFuture.supplyAsync(() -> permit.holds() && restraint.endProcess(vm), threads);
    }

    @Override
    public CompletionStage<Boolean> turnOff(VmId vm, boolean evenIfPaused, Permit permit) {
        return CompletableFuture.supplyAsync(() -> restraint.turnOff(vm, evenIfPaused, permit::holds), threads);
    }
}
