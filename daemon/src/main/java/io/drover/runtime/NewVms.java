package io.drover.runtime;

import io.drover.api.ClusterServiceServer;
import io.drover.model.BackOff;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Reasons;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Adds this host's new VMs to the cluster, as {@code drover vm add} would. Blocks, so it has a thread of its own. */
final class NewVms {
    private static final Duration EVERY = Duration.ofSeconds(2);
    private static final BackOff AGAIN = new BackOff(Duration.ofSeconds(5), Duration.ofHours(1));

    /** The first tries may only be too early: a host needs a moment to read a new definition. */
    private static final int TRIES_UNTOLD = 3;

    private final NodeId self;
    private final Supplier<List<VmId>> guests;
    private final ClusterServiceServer service;
    private final InstantSource clock;
    private final Reasons reasons;
    private final Map<VmId, Tries> tries = new HashMap<>();

    private record Tries(int count, Instant nextAt) {}

    NewVms(
            NodeId self,
            Supplier<List<VmId>> guests,
            ClusterServiceServer service,
            InstantSource clock,
            Reasons reasons) {
        this.self = self;
        this.guests = guests;
        this.service = service;
        this.clock = clock;
        this.reasons = reasons;
    }

    /** Adds VMs until the result is closed. */
    AutoCloseable start() {
        EventLoop loop = new EventLoop("drover-new-vms", clock, Thread.NORM_PRIORITY);
        loop.every(EVERY, this::addAll);
        return loop;
    }

    private void addAll() {
        List<VmId> wanted = guests.get();
        tries.keySet().retainAll(wanted);
        for (VmId vm : wanted) {
            Tries before = tries.getOrDefault(vm, new Tries(0, Instant.MIN));
            if (!clock.instant().isBefore(before.nextAt)) {
                int count = before.count + 1;
                tries.put(vm, new Tries(count, clock.instant().plus(AGAIN.after(count))));
                add(vm, count);
            }
        }
    }

    private void add(VmId vm, int count) {
        AddVmRequest.Builder request = AddVmRequest.newBuilder().setNode(self.value());
        request.getSpecBuilder().setName(vm.value());
        request.getContextBuilder()
                .setActor(Operation.SELF)
                .setReason("placement.addNewVms")
                .setRequestId(UUID.randomUUID().toString());
        try {
            StatusPages.call(service, ClusterServiceGrpc.getAddVmMethod(), request.build());
        } catch (RequestException | CompletionException e) {
            if (count == TRIES_UNTOLD + 1) {
                reasons.tell(Reason.of(
                        Severity.WARNING, EventKind.VM, vm, "is new, and could not be added: " + e.getMessage()));
            }
        }
    }
}
