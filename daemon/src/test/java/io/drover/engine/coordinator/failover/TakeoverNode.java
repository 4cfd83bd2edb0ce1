package io.drover.engine.coordinator.failover;

import io.drover.engine.lease.LeaseHolder;
import io.drover.engine.lease.LeaseVoter;
import io.drover.engine.lease.VoterMemory;
import io.drover.model.FencingState;
import io.drover.model.LeaseState;
import io.drover.model.NodeId;
import io.drover.model.NodeRecord;
import io.drover.model.NodeReport;
import io.drover.model.UsualReport;
import io.drover.model.VoterSet;

/** One node of a {@link TakeoverRace}. Its agent holds a lease and votes. */
final class TakeoverNode {
    private final TakeoverRace race;
    final NodeId id;
    final TakeoverRace.Clock clock;
    NodeRecord record;
    VoterMemory disk = VoterMemory.EMPTY;
    LeaseVoter voter;
    LeaseHolder holder;
    boolean isCut;
    boolean isStoreless;
    boolean isDead;
    long sequence;

    TakeoverNode(TakeoverRace race, NodeId id) {
        this.race = race;
        this.id = id;
        this.clock = race.clock();
        this.record = NodeRecord.unseen(id, race.random.nextInt(6) > 0).joined();
        this.voter = new LeaseVoter(id, race.agents, disk, now());
        this.holder = new LeaseHolder(1, race.agents, VoterSet.NONE);
    }

    long now() {
        return clock.read(race.real);
    }

    /** Whether something may still execute here in an incarnation, were it killed as late as it may be. */
    boolean executes(long incarnation) {
        return !isDead
                && holder.incarnation() == incarnation
                && holder.hasDeadline()
                && now() - holder.endsAt() - race.agents.killTime().toNanos() < 0;
    }

    void restart() {
        voter = new LeaseVoter(id, race.agents, disk, now());
        join();
    }

    /** Guests of the incarnation before are held until the lease of this one. */
    void join() {
        if (!isStoreless && !isCut) {
            record = record.joined();
            holder = new LeaseHolder(record.incarnation(), race.agents, holder.voters());
        }
    }

    void act() {
        if (isDead) {
            return;
        }
        boolean readsStore = !isStoreless && !isCut;
        if (readsStore) {
            holder.learned(race.voters);
            boolean isFenced = record.fencing() != FencingState.CLEAR;
            if ((isFenced || holder.isRevoked()) && holder.state(now()) != LeaseState.HELD) {
                join();
            }
        }
        for (NodeId member : holder.voters().members()) {
            TakeoverNode other = race.nodes.get(member);
            long sent = now();
            LeaseHolder asking = holder;
            race.send(this, other, () -> other.renewed(this, asking, sent));
        }
    }

    void renewed(TakeoverNode from, LeaseHolder asking, long sent) {
        LeaseVoter.Answer answer =
                voter.renew(from.id, asking.incarnation(), asking.voters().version(), asking.wanted(), now());
        race.send(this, from, () -> {
            if (answer instanceof LeaseVoter.Answer.Granted) {
                asking.granted(id, sent);
            } else if (answer instanceof LeaseVoter.Answer.Revoked) {
                asking.revoked();
            } else if (answer instanceof LeaseVoter.Answer.OtherVoters others) {
                asking.learned(others.known());
            }
        });
    }

    NodeReport report() {
        return UsualReport.of(id, record.incarnation())
                .sequence(++sequence)
                .lease(UsualReport.LEASE
                        .withState(holder.state(now()))
                        .withVotersVersion(voter.memory().voters().version())
                        .withRenewals(voter.renewals(now()))
                        .withLeaseVotersVersion(holder.votersVersion()))
                .build();
    }
}
