package io.drover.node.watchdog;

import io.drover.engine.agent.Timeouts;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.Grounds;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.port.Failures;
import io.drover.node.port.ForcedStops;
import io.drover.node.port.Irreversible;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Turns guests off for the lease, in the agent and in the watchdog process. Either may have hung, so what it has decided may be out
 * of date. This class therefore reads the guest again, checks the lease immediately before each request, and notes the
 * turn-off beforehand in the {@link TurnOffNotes}. It never waits and repeats: the caller decides again. Runs on the
 * caller's loop.
 *
 * <p>Modelled by {@code io.drover.sim.model.TurnOffRules}.
 */
public final class LeaseTurnOff {
    /** How long a hypervisor may list a guest as running after it has accepted the turn-off. */
    public static final Duration SETTLES_WITHIN = Duration.ofSeconds(5);

    /** A timer or an answer that is this much later than the limit shows that this process has hung. */
    private static final Duration HUNG = Duration.ofMillis(200);

    public enum Caller {
        AGENT,
        GUARD
    }

    public enum Outcome {
        /** The guest's process was ended, or the hypervisor has accepted the request. */
        SENT,
        /** The guest is paused, or no longer in memory. */
        NOT_RUNNING,
        /** Nothing was sent, and nothing is known about the guest. */
        WITHDRAWN
    }

    private record Request(BooleanSupplier isWanted, CompletableFuture<Outcome> outcome) {}

    private final Caller caller;
    private final Optional<NodeId> host;
    private final Loop loop;
    private final WatchdogPage page;
    private final ForcedStops stops;
    private final Irreversible irreversible;

    /** The requests that wait for the next listing, which they share. */
    private final Map<VmId, Request> waiting = new TreeMap<>();

    /** When each guest's last turn-off began. A turn-off that is repeated is logged once. */
    private final Map<VmId, Long> triedAt = new HashMap<>();

    /** Until when a request that got no answer may take effect. */
    private final Map<VmId, Long> unansweredUntil = new HashMap<>();

    /** Whether the last listing was discarded. The next one is not, or a starved process would never act. */
    private boolean hasDiscarded;

    private LeaseTurnOff(
            Caller caller, Optional<NodeId> host, Loop loop, WatchdogPage page, ForcedStops stops, Log log) {
        this.caller = caller;
        this.host = host;
        this.loop = loop;
        this.page = page;
        this.stops = stops;
        this.irreversible = new Irreversible(log);
    }

    public static LeaseTurnOff ofAgent(NodeId host, Loop loop, WatchdogPage page, ForcedStops stops, Log log) {
        return new LeaseTurnOff(Caller.AGENT, Optional.of(host), loop, page, stops, log);
    }

    static LeaseTurnOff ofWatchdog(Loop loop, WatchdogPage page, ForcedStops stops, Log log) {
        return new LeaseTurnOff(Caller.GUARD, Optional.empty(), loop, page, stops, log);
    }

    /**
     * Turns a guest off unless it is found not to run. Call it again for the same guest only once the stage is complete.
     *
     * @param isWanted asked on the loop after the guest was read; false if the caller has seen it paused meanwhile
     * @return fails if the hypervisor refuses the request or does not answer
     */
    public CompletionStage<Outcome> ifRunning(VmId vm, BooleanSupplier isWanted) {
        Request request = new Request(isWanted, new CompletableFuture<>());
        waiting.put(vm, request);
        if (waiting.size() == 1) {
            loop.execute(() -> new Listing().begin());
        }
        return request.outcome;
    }

    /** Turns off a paused guest whose disks another host needs. */
    CompletionStage<Outcome> forItsDisks(VmId vm) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        send(vm, Grounds.DISKS_WANTED, outcome);
        return outcome;
    }

    /** One listing, and the requests that it has not answered yet. */
    private final class Listing {
        private final Map<VmId, Request> open = new TreeMap<>(waiting);
        private final long askedAt = loop.nanos();
        private final Duration limit = readLimit();
        private final boolean mayBeDiscarded = !hasDiscarded;

        void begin() {
            waiting.clear();
            hasDiscarded = false;
            List<VmId> vms = List.copyOf(open.keySet());
            loop.when(stops.guests(), (found, failure) -> {
                if (failure == null) {
                    vms.forEach(vm -> await(vm, found.getOrDefault(vm, CompletableFuture.completedStage(false))));
                }
            });
            loop.after(limit, () -> vms.forEach(vm -> decide(vm, Optional.empty())));
        }

        private void await(VmId vm, CompletionStage<Boolean> answer) {
            loop.when(answer, (runs, failure) -> {
                if (failure == null) {
                    decide(vm, Optional.of(runs));
                }
            });
        }

        private void decide(VmId vm, Optional<Boolean> runs) {
            Request request = open.remove(vm);
            if (request == null) {
                return;
            }
            if (runs.equals(Optional.of(false))) {
                request.outcome.complete(Outcome.NOT_RUNNING);
            } else if (mayBeDiscarded
                    && loop.nanos() - askedAt > limit.plus(HUNG).toNanos()) {
                hasDiscarded = true;
                request.outcome.complete(Outcome.WITHDRAWN);
            } else if (!request.isWanted.getAsBoolean() || (runs.isEmpty() && isLeftToWatchdog())) {
                request.outcome.complete(Outcome.WITHDRAWN);
            } else {
                send(vm, runs.isPresent() ? Grounds.LEASE_ENDED : Grounds.NOT_SEEN_PAUSED, request.outcome);
            }
        }

        /** A watchdog process that works may have seen the guest paused. If not, it turns the guest off itself. */
        private boolean isLeftToWatchdog() {
            long beat = page.beat();
            return caller == Caller.AGENT
                    && beat != 0
                    && beat - askedAt > 0
                    && page.read().isPresent();
        }
    }

    /** Leaves the larger part of {@code lease.killTime} for the turn-off itself. */
    private Duration readLimit() {
        Duration killTime = page.killTime().isZero() ? LeaseTerms.DEFAULTS.killTime() : page.killTime();
        return killTime.multipliedBy(2).dividedBy(5);
    }

    private void send(VmId vm, Grounds grounds, CompletableFuture<Outcome> outcome) {
        if (!hasLeaseEnded()) {
            outcome.complete(Outcome.WITHDRAWN);
            return;
        }
        long now = loop.nanos();
        triedAt.values().removeIf(at -> now - at > SETTLES_WITHIN.toNanos());
        unansweredUntil.values().removeIf(until -> now - until > 0);
        boolean isRepeated = triedAt.put(vm, now) != null;
        long latestEffect = now + Timeouts.LATE_EFFECT.toNanos();
        page.setHeld(true);
        page.turnOffs().note(vm, caller, latestEffect);
        loop.when(irreversible.kill(stops, host, vm, grounds, isRepeated, this::hasLeaseEnded), (isSent, failure) -> {
            if (failure != null && !isRefusal(failure)) {
                unansweredUntil.put(vm, latestEffect);
            }
            page.turnOffs().note(vm, caller, unansweredUntil.getOrDefault(vm, loop.nanos() + SETTLES_WITHIN.toNanos()));
            if (failure == null) {
                outcome.complete(isSent ? Outcome.SENT : Outcome.WITHDRAWN);
            } else {
                outcome.completeExceptionally(Failures.cause(failure));
            }
        });
    }

    private static boolean isRefusal(Throwable failure) {
        return Failures.cause(failure) instanceof HypervisorException cause
                && cause.kind() == HypervisorException.Kind.REFUSED;
    }

    /** Thread-safe. The clock is read first, or a hang between the two readings would show a renewed lease as ended. */
    private boolean hasLeaseEnded() {
        long now = loop.nanos();
        return page.read().filter(lease -> now - lease.killAt() < 0).isEmpty();
    }
}
