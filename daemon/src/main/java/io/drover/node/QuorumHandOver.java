package io.drover.node;

import io.drover.model.TimeOrder;
import io.drover.node.lease.LeaseKeeper;
import io.drover.node.port.LocalServer;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the other nodes independent of the vote and the ZooKeeper server of a drained host that shuts down. This must
 * end within the shutdown script, because Windows gives the agent only about five seconds afterwards. Every step has a
 * time limit. Runs on the node's loop.
 */
final class QuorumHandOver {
    /** Allows for an election in ZooKeeper. */
    private static final Duration READ_LIMIT = Duration.ofSeconds(10);

    private static final Duration SERVER_LIMIT = Duration.ofSeconds(30);

    private static final Duration NOTICE_MOST = Duration.ofSeconds(10);

    private final Loop loop;
    private final LeaseKeeper lease;
    private final Departure departure;
    private final Supplier<LocalServer> server;
    private @Nullable Attempt current;

    QuorumHandOver(Loop loop, LeaseKeeper lease, Departure departure, Supplier<LocalServer> server) {
        this.loop = loop;
        this.lease = lease;
        this.departure = departure;
        this.server = server;
    }

    /** Begins unless it has begun, and returns whether it has ended. */
    boolean advance() {
        if (current == null) {
            current = new Attempt();
            current.announce();
        }
        return current.hasEnded;
    }

    boolean hasBegun() {
        return current != null;
    }

    /** Returns whether the vote was still needed at its time limit, so that a second wait would be in vain. */
    boolean hasTimedOut() {
        return current != null && current.hasTimedOut;
    }

    /** Takes part in the quorum again. Does nothing unless it has begun. */
    void cancel() {
        if (current != null) {
            current = null;
            lease.setLeavingEmpty(false);
            server.get().restore();
        }
    }

    /** The steps, in their order. Those of a cancelled attempt change nothing. */
    private final class Attempt {
        private boolean hasEnded;
        private boolean hasTimedOut;

        /** Of two hosts that wait for their renewals to carry the news, at least one learns of the other. */
        void announce() {
            lease.setLeavingEmpty(true);
            loop.after(TimeOrder.shorter(lease.terms().renewEvery().multipliedBy(2), NOTICE_MOST), this::awaitVote);
        }

        private void awaitVote() {
            loop.when(departure.awaitOthers(lease.terms().duration(), Set.of()), (done, failure) -> {
                hasTimedOut = lease.isVoteNeeded(Set.of());
                departure.othersStay(READ_LIMIT).thenAccept(this::withdrawServer);
            });
        }

        private void withdrawServer(boolean othersStay) {
            if (!othersStay || !equals(current)) {
                hasEnded = true;
                return;
            }
            loop.after(SERVER_LIMIT, () -> hasEnded = true);
            loop.when(server.get().withdraw(), (done, failure) -> awaitOtherServer());
        }

        /** The stopping agent has no time to reconnect before it records that it has left. */
        private void awaitOtherServer() {
            departure.othersStay(READ_LIMIT).thenRun(() -> hasEnded = true);
        }
    }
}
