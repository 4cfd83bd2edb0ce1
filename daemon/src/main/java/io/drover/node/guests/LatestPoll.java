package io.drover.node.guests;

import io.drover.engine.agent.NodeCore;
import io.drover.engine.agent.NodeEvent;
import io.drover.engine.agent.SeenVm;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.GuestPoll;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Keeps the last successful poll of the hypervisor. Runs on the node's loop, except for the getters. */
final class LatestPoll {
    private static final Duration GAP = Duration.ofSeconds(3);

    private final NodeId self;
    private final NodeCore core;
    private final List<Waiter> waiters = new ArrayList<>();
    private long requestId;
    private Instant requestedAt = Instant.EPOCH;
    private volatile Optional<GuestPoll> latest = Optional.empty();
    private volatile List<GuestPoll> recent = List.of();

    private record Waiter(long lastRequestId, CompletableFuture<Void> answered) {}

    LatestPoll(NodeId self, NodeCore core) {
        this.self = self;
        this.core = core;
    }

    void requested(long id, Instant now) {
        requestId = id;
        requestedAt = now;
    }

    /** Call this after the core has handled the answer, because the core decides which guest is which VM. */
    void answered(NodeEvent.Looked answer, BiFunction<VmSpec, GuestStatus, GuestStatus> diskEffects) {
        if (answer.id() != requestId) {
            return;
        }
        Map<String, GuestStatus> listed = new HashMap<>();
        answer.guests().forEach(guest -> listed.put(key(guest), guest));
        Map<VmId, GuestStatus> guests = new LinkedHashMap<>();
        Set<VmId> owned = new LinkedHashSet<>();
        for (GuestStatus known : core.facts().guests()) {
            GuestStatus found = listed.get(key(known));
            Optional<VmRecord> own = core.facts()
                    .record(known.vm())
                    .map(SeenVm::record)
                    // A start that comes through after the VM was given back runs that VM all the same.
                    .filter(vm -> vm.phase().nodes().contains(self)
                            || vm.phase().node().equals(Optional.of(self)));
            if (found != null) {
                guests.put(
                        known.vm(),
                        own.isPresent() ? diskEffects.apply(own.get().spec(), found) : found);
            }
            if (own.isPresent()
                    || (core.facts().record(known.vm()).isEmpty()
                            && core.facts().isListed(known.vm()))) {
                owned.add(known.vm());
            }
        }
        // The answer may describe any moment since the request. A later time could hide a gap before the next poll.
        GuestPoll poll = new GuestPoll(requestedAt, guests, owned);
        boolean followsGap =
                latest.filter(last -> last.at().plus(GAP).isAfter(poll.at())).isEmpty();
        recent = followsGap ? List.of(poll) : List.of(recent.get(0), poll);
        latest = Optional.of(poll);
        List<Waiter> served = waiters.stream()
                .filter(waiter -> waiter.lastRequestId != answer.id())
                .toList();
        waiters.removeAll(served);
        served.forEach(waiter -> waiter.answered.complete(null));
    }

    /** Completes when a poll succeeds that has not been requested yet. */
    CompletableFuture<Void> next() {
        CompletableFuture<Void> answered = new CompletableFuture<>();
        waiters.add(new Waiter(requestId, answered));
        return answered;
    }

    private static String key(GuestStatus guest) {
        return guest.hypervisorId().isEmpty() ? guest.vm().plain().value() : guest.hypervisorId();
    }

    Optional<GuestPoll> get() {
        return latest;
    }

    List<GuestPoll> recent() {
        return recent;
    }
}
