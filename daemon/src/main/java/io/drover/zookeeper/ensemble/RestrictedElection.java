package io.drover.zookeeper.ensemble;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.server.quorum.Election;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.Vote;
import org.jspecify.annotations.Nullable;

/**
 * The election of a server with a {@link DataLoss}. The server never leads. It follows a leader that a majority has elected
 * without it, or one whose history is at least as recent as the lost one. A leader needs a majority of followers before it
 * serves, so an outcome that is rejected here has no effect.
 */
final class RestrictedElection implements Election {
    private static final Duration FIRST_ABSTENTION = Duration.ofSeconds(3);

    /** A rejected leader waits 10 s for followers. The others then need time to elect one undisturbed. */
    private static final Duration LATER_ABSTENTION = Duration.ofSeconds(20);

    private final Election election;
    private final StrictPeer peer;
    private final DataLoss loss;

    RestrictedElection(Election election, StrictPeer peer, DataLoss loss) {
        this.election = election;
        this.peer = peer;
        this.loss = loss;
    }

    /** Returns null if the election was shut down, as ZooKeeper's does. */
    @Override
    public @Nullable Vote lookForLeader() throws InterruptedException {
        for (Duration limit = FIRST_ABSTENTION; ; limit = LATER_ABSTENTION) {
            try {
                Vote vote = abstain(limit);
                if (vote == null || vote.getId() != peer.getMyId()) {
                    return vote;
                }
            } catch (TimeoutException noMajority) {
                if (loss.isExtentKnown()) {
                    Vote vote = election.lookForLeader();
                    if (vote == null
                            || (vote.getId() != peer.getMyId()
                                    && loss.isCoveredBy(vote.getPeerEpoch(), vote.getZxid()))) {
                        return vote;
                    }
                }
            }
            peer.setPeerState(QuorumPeer.ServerState.LOOKING);
        }
    }

    /** ZooKeeper's election has no time limit, so it runs on a thread that can be interrupted. */
    private @Nullable Vote abstain(Duration limit) throws InterruptedException, TimeoutException {
        FutureTask<Vote> outcome = new FutureTask<>(election::lookForLeader);
        Thread thread =
                Thread.ofPlatform().name("drover-zookeeper-abstain").daemon().unstarted(outcome);
        peer.setAbstaining(true);
        thread.start();
        try {
            thread.join(limit.toMillis());
        } finally {
            thread.interrupt();
            thread.join();
            peer.setAbstaining(false);
        }
        try {
            return outcome.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InterruptedException) {
                throw new TimeoutException();
            }
            throw new IllegalStateException("the election has failed", e);
        }
    }

    @Override
    public void shutdown() {
        election.shutdown();
    }
}
