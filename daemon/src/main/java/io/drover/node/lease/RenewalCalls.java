package io.drover.node.lease;

import io.drover.engine.lease.LeaseHolder;
import io.drover.model.NodeId;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.RenewalOutcome;
import io.drover.model.node.VoterPath;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.NodeObserver;
import io.drover.node.port.VoterCalls;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/** Sends renewals to voters, counts their answers and compares their clocks. Runs on the lease's loop. */
final class RenewalCalls {
    /** An answer is overdue after this share of the renewal interval, just before the next renewal. */
    private static final double CALL_SHARE = 0.9;

    /** Estimates differ by this much without a reason. Ignoring it lets a time be converted alike each time. */
    private static final Duration JITTER = Duration.ofSeconds(1);

    private final VoterClocks clocks = new VoterClocks();
    private final VoterClocks wallClocks = new VoterClocks();
    private final VoterPaths paths;
    private VoterSet asked = VoterSet.NONE;
    private volatile Duration clockAhead = Duration.ZERO;
    private volatile Duration skew = Duration.ZERO;
    private volatile RenewalNote note = RenewalNote.NONE;
    private volatile boolean isLeavingEmpty;
    private final Loop loop;
    private final RenewalRoutes routes;
    private final Log log;
    private final NodeObserver observer;
    private final Supplier<VoterSet> voters;

    RenewalCalls(
            Loop loop,
            RenewalRoutes routes,
            Log log,
            NodeObserver observer,
            Supplier<VoterSet> voters,
            VoterPaths paths) {
        this.paths = paths;
        this.loop = loop;
        this.routes = routes;
        this.log = log;
        this.observer = observer;
        this.voters = voters;
    }

    /** See {@link LeaseKeeper#clockAhead}. Thread-safe. */
    Duration clockAhead() {
        return clockAhead;
    }

    /** See {@link LeaseKeeper#skew}. Thread-safe. */
    Duration skew() {
        return skew;
    }

    /** See {@link LeaseKeeper#noteIs}. Thread-safe. */
    void noteIs(RenewalNote next) {
        note = next;
    }

    /** See {@link LeaseKeeper#setLeavingEmpty}. Thread-safe. */
    void setLeavingEmpty(boolean isLeaving) {
        isLeavingEmpty = isLeaving;
    }

    /** See {@link LeaseKeeper#brokenPaths}. Thread-safe. */
    List<VoterPath> brokenPaths() {
        return paths.broken();
    }

    /** See {@link LeaseKeeper#furtherPaths}. Thread-safe. */
    List<VoterPath> furtherPaths() {
        return paths.further();
    }

    /**
     * Asks one voter for a promise, over every network that the two share. The listener gets each answer, and the time of
     * asking in nanoseconds.
     */
    void ask(NodeId voter, LeaseHolder asking, boolean isEarlierOver, ObjLongConsumer<VoterCalls.Renewed> listener) {
        VoterCalls.Request request = request(asking, isEarlierOver);
        long sentAt = loop.nanos();
        BiConsumer<VoterCalls.Renewed, Throwable> take = (renewed, failure) -> {
            if (failure != null) {
                log.detail(() -> "voter " + voter + " did not answer: " + failure);
                observer.voterAsked(voter, RenewalOutcome.SILENT);
            } else {
                observer.voterAsked(voter, answerOf(renewed));
                noteClock(voter, sentAt, renewed);
                listener.accept(renewed, sentAt);
            }
        };
        if (voter.equals(routes.self())) {
            loop.when(CompletableFuture.completedStage(routes.own().apply(request)), take);
            return;
        }
        if (!asking.voters().equals(asked)) {
            asked = asking.voters();
            paths.keepOnly(asked.members());
        }
        Duration expected = Duration.ofNanos((long) (asking.terms().renewEvery().toNanos() * CALL_SHARE));
        for (String address : paths.due(voter, routes.addresses().apply(voter), sentAt)) {
            VoterPath way = new VoterPath(voter, address);
            loop.when(routes.others().renew(address, request, expected), (renewed, failure) -> {
                if (failure != null) {
                    paths.missed(way, sentAt);
                }
                if (failure != null || paths.answered(way, sentAt, renewed.from())) {
                    take.accept(renewed, failure);
                }
            });
        }
    }

    /** Reports a renewal once per round. Later answers in the same round barely extend the lease. */
    void noteExtension(LeaseMoments before, LeaseMoments now, LeaseTerms terms) {
        if (before.exists()
                && now.endsAt() - before.endsAt() > terms.renewEvery().toNanos() / 2) {
            observer.leaseRenewed(Duration.ofNanos(before.endsAt() - loop.nanos()));
        }
    }

    private VoterCalls.Request request(LeaseHolder asking, boolean isEarlierOver) {
        return new VoterCalls.Request(
                routes.self(),
                asking.incarnation(),
                asking.voters().version(),
                asking.wanted(),
                isEarlierOver,
                Optional.of(asking.longestWanted()),
                note.leavingEmpty(isLeavingEmpty));
    }

    private void noteClock(NodeId voter, long sentAt, VoterCalls.Renewed renewed) {
        Duration trip = Duration.ofNanos(loop.nanos() - sentAt);
        Instant wall = loop.wallTime();
        Optional<Instant> shown = voter.equals(routes.self()) ? Optional.of(wall) : renewed.clock();
        skew = compare(wallClocks, wall, voter, trip, shown);
        Duration found = compare(clocks, loop.instant(), voter, trip, shown);
        if (found.minus(clockAhead).abs().compareTo(JITTER) > 0) {
            clockAhead = found.truncatedTo(ChronoUnit.MILLIS);
        }
    }

    /** Notes a voter's time, and returns how far one of this node's clocks is ahead of most voters'. */
    private Duration compare(VoterClocks known, Instant own, NodeId voter, Duration trip, Optional<Instant> shown) {
        shown.ifPresent(time -> known.answered(voter, trip, time, own));
        return known.ahead(voters.get());
    }

    private static RenewalOutcome answerOf(VoterCalls.Renewed renewed) {
        if (renewed.granted()) {
            return RenewalOutcome.GRANTED;
        }
        return renewed.revoked() ? RenewalOutcome.REVOKED : RenewalOutcome.REFUSED;
    }
}
