package io.drover.runtime.guard;

import io.drover.hypervisor.Restraint;
import io.drover.model.VmId;
import io.drover.node.guard.AsyncRestraint;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Runs the blocking calls of this host's restraint on threads.
 *
 * @param threads one per call, so that an unresponsive guest does not delay the others
 */
record ThreadedRestraint(Restraint restraint, Executor threads) implements AsyncRestraint {
    @Override
    public CompletionStage<Map<VmId, CompletionStage<Boolean>>> guests() {
        return CompletableFuture.supplyAsync(restraint::guests, threads);
    }

    @Override
    public CompletionStage<Void> hold(VmId vm) {
        return CompletableFuture.runAsync(() -> restraint.hold(vm), threads);
    }

    @Override
    public CompletionStage<Void> kill(VmId vm) {
        return CompletableFuture.runAsync(() -> restraint.kill(vm), threads);
    }
}
