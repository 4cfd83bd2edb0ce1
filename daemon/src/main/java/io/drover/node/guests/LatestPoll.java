package io.drover.node.guests;

import io.drover.engine.agent.NodeCore;
import io.drover.engine.agent.NodeEvent;
import io.drover.model.VmId;
import io.drover.model.report.GuestPoll;
import io.drover.model.vm.GuestStatus;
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

    /** Each call is followed by a poll, and a reader that comes once a second must not miss a crash among them. */
    private static final int RECENT_MAX = 8;

    private final NodeCore core;
    private final List<Waiter> waiters = new ArrayList<>();
    private long requestId;
    private Instant requestedAt = Instant.EPOCH;
    private volatile Optional<GuestPoll> latest = Optional.empty();
    private volatile List<GuestPoll> recent = List.of();

    private record Waiter(long lastRequestId, CompletableFuture<Void> answered) {}

    LatestPoll(NodeCore core) {
        this.core = core;
    }

    void requested(long id, Instant now) {
        requestId = id;
        requestedAt = now;
    }

    /** Call this after the core has handled the answer, because the core decides which guest is which VM. */
    void answered(NodeEvent.Polled answer, BiFunction<VmSpec, GuestStatus, GuestStatus> diskEffects) {
        if (answer.id() != requestId) {
            return;
        }
        Map<String, GuestStatus> listed = new HashMap<>();
        answer.guests().forEach(guest -> listed.put(key(guest), guest));
        Map<VmId, GuestStatus> guests = new LinkedHashMap<>();
        Set<VmId> identified = new LinkedHashSet<>();
        Set<VmId> copies = new LinkedHashSet<>();
        Set<String> clustered = core.facts().identifiersOfCopies();
        for (GuestStatus known : core.facts().guests()) {
            GuestStatus found = listed.get(key(known));
            Optional<VmSpec> spec = spec(known.vm());
            if (found != null) {
                guests.put(
                        known.vm(), spec.map(vm -> diskEffects.apply(vm, found)).orElse(found));
            }
            if (core.facts().isGivenUp(known.vm())) {
                copies.add(known.vm());
            } else if (spec.isPresent() || core.facts().isListed(known.vm())) {
                identified.add(known.vm());
            } else if (clustered.contains(known.hypervisorId())) {
                copies.add(known.vm());
            }
        }
        // The answer may describe any moment since the request. A later time could hide a gap before the next poll.
        GuestPoll poll = new GuestPoll(requestedAt, guests, identified, copies);
        boolean followsGap =
                latest.filter(last -> last.at().plus(GAP).isAfter(poll.at())).isEmpty();
        List<GuestPoll> polls = new ArrayList<>(followsGap ? List.of() : recent);
        polls.add(poll);
        if (polls.size() > RECENT_MAX) {
            polls.remove(1);
        }
        recent = List.copyOf(polls);
        latest = Optional.of(poll);
        List<Waiter> served = waiters.stream()
                .filter(waiter -> waiter.lastRequestId != answer.id())
                .toList();
        waiters.removeAll(served);
        served.forEach(waiter -> waiter.answered.complete(null));
    }

    private Optional<VmSpec> spec(VmId vm) {
        return core.facts().record(vm).map(seen -> seen.record().spec());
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
