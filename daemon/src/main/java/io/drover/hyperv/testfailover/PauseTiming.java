package io.drover.hyperv.testfailover;

import io.drover.hyperv.guests.Inventory;
import io.drover.hypervisor.Hypervisor;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.ScratchNames;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Measures the {@link PauseTimes} of this host. It changes only the scratch VMs that it is given. Blocks. */
record PauseTiming(Hypervisor adapter, Inventory inventory, MonotonicClock timer) {
    /** Takes running VMs that the adapter knows, and leaves them running. */
    PauseTimes measure(List<Scratch> vms) {
        long others = inventory.systems().stream()
                .filter(each -> !each.isReplica() && !ScratchNames.isVm(each.name()))
                .count();
        Duration reads = timeAtOnce(Collections.nCopies(PauseTimes.READS, vms.get(0)), vm -> {
            var _ = inventory.one(vm.guid());
        });
        try {
            Duration pause = timeAtOnce(vms, vm -> adapter.control(vm.id(), GuestControl.PAUSE));
            return new PauseTimes(vms.size(), pause, reads, (int) others);
        } finally {
            var _ = timeAtOnce(vms, vm -> adapter.control(vm.id(), GuestControl.RESUME));
        }
    }

    /** Waits for all calls, even if one fails. */
    private Duration timeAtOnce(List<Scratch> vms, Consumer<Scratch> call) {
        long begun = timer.nanos();
        try {
            CompletableFuture.allOf(vms.stream()
                            .map(vm -> CompletableFuture.runAsync(() -> call.accept(vm), PauseTiming::inOwnThread))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        return timer.since(begun);
    }

    private static void inOwnThread(Runnable call) {
        Thread.ofPlatform().name("drover-pause-timing").daemon().start(call);
    }
}
