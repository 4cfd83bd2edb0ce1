package io.drover.node.guests;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.node.QuorumEra;
import io.drover.model.vm.VmSpec;
import io.drover.node.port.Loop;
import io.drover.node.port.Management;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Keeps hosts that a forced quorum has left behind from taking the survivors' VMs. They may form the old cluster again
 * without reaching a survivor, but they reach the share. So each owner notes its era there, and nobody starts a VM or
 * closes its files who finds a later one. Runs on the node's loop.
 */
final class ShareEras {
    private static final Duration RETRY = Duration.ofMinutes(1);

    private final Loop loop;
    private final Optional<Management> host;
    private final Supplier<QuorumEra> own;
    private final Supplier<List<VmSpec>> owned;
    private final Map<VmId, Noting> notings = new HashMap<>();
    private boolean isNoting;
    private long latest;

    private record Noting(QuorumEra era, String definition, Instant againAt) {}

    /** @param owned the highly available VMs that this host has in memory */
    ShareEras(KeeperPorts ports, Supplier<QuorumEra> own, Supplier<List<VmSpec>> owned) {
        this.loop = ports.loop();
        this.host = ports.guests().management();
        this.own = own;
        this.owned = owned;
    }

    /** Returns the latest era that has outdated this host's own; 0 if none has. */
    long laterEra() {
        return latest;
    }

    /** Makes a call unless a later era has the VM. It then fails as if the files were locked, which no limit counts. */
    CompletionStage<?> unlessOutdated(VmSpec vm, Supplier<CompletionStage<?>> call) {
        if (host.isEmpty()) {
            return call.get();
        }
        CompletableFuture<Void> isCurrent = new CompletableFuture<>();
        QuorumEra era = own.get();
        loop.when(host.get().noteEra(vm, era), (found, failure) -> {
            if (failure != null) {
                isCurrent.completeExceptionally(failure);
            } else if (isLater(found, era)) {
                isCurrent.completeExceptionally(new HypervisorException(
                        HypervisorException.Kind.STORAGE_LOCKED,
                        "VM '" + vm.id() + "' may run on a host on which quorum was forced",
                        "restore the network to that host"));
            } else {
                isCurrent.complete(null);
            }
        });
        return isCurrent.thenCompose(_ -> call.get());
    }

    private boolean isLater(long found, QuorumEra era) {
        if (found > era.number()) {
            latest = Math.max(latest, found);
        }
        return found > era.number();
    }

    /** Notes the era for the guests that were running when it began, or have migrated here, one after the other. */
    void advance() {
        QuorumEra era = own.get();
        if (host.isEmpty() || isNoting || era.number() == 0) {
            return;
        }
        owned.get().stream().filter(vm -> isDue(vm, era)).findFirst().ifPresent(vm -> {
            isNoting = true;
            loop.when(host.get().noteEra(vm, era), (found, failure) -> {
                isNoting = false;
                boolean isDone = failure == null && (isLater(found, era) || found == era.number());
                notings.put(
                        vm.id(),
                        new Noting(
                                era,
                                vm.definition(),
                                isDone ? Instant.MAX : loop.instant().plus(RETRY)));
                advance();
            });
        });
    }

    private boolean isDue(VmSpec vm, QuorumEra era) {
        Noting last = notings.get(vm.id());
        return last == null
                || !last.era.equals(era)
                || !last.definition.equals(vm.definition())
                || loop.instant().isAfter(last.againAt);
    }
}
