package io.drover.engine.coordinator;

import io.drover.engine.coordinator.failover.FencingDuty;
import io.drover.engine.lease.LeaseHolder;
import io.drover.engine.lease.LeaseVoter;
import io.drover.engine.lease.VoterMemory;
import io.drover.model.NodeId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.RenewalSeen;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A host's own lease and its voice in those of others. Requests take no time; its disk survives everything but a loss. */
public final class FakeLease {
    private final ClusterModel cluster;
    private final FakeHost host;
    private VoterMemory disk = VoterMemory.EMPTY;
    private LeaseVoter voter;
    private LeaseHolder holder;
    private RenewalNote note = RenewalNote.NONE;
    private final Map<NodeId, RenewalNote> notesReceived = new HashMap<>();

    FakeLease(ClusterModel cluster, FakeHost host) {
        this.cluster = cluster;
        this.host = host;
        this.voter = new LeaseVoter(host.id(), terms(), disk, cluster.nanos());
        this.holder = new LeaseHolder(1, terms(), VoterSet.NONE);
    }

    LeaseTerms terms() {
        return cluster.settings().lease();
    }

    /** Knows a set of voters since always. */
    public void learn(VoterSet voters) {
        disk = disk.knowing(voters);
        voter = new LeaseVoter(
                host.id(), terms(), disk, cluster.nanos() - Duration.ofHours(1).toNanos());
        holder.learned(voters);
    }

    /** Its process begins anew. */
    public void restart(long incarnation) {
        voter = new LeaseVoter(host.id(), terms(), disk, cluster.nanos());
        joined(incarnation);
    }

    /** Its process goes on in a new incarnation. */
    void joined(long incarnation) {
        holder = new LeaseHolder(incarnation, terms(), holder.voters());
    }

    public void loseDisk() {
        disk = VoterMemory.EMPTY;
    }

    public boolean isRevoked() {
        return holder.isRevoked();
    }

    public LeaseState state() {
        return holder.state(cluster.nanos());
    }

    /** Sends this note with all later renewals. */
    public void renewWith(RenewalNote note) {
        this.note = note;
    }

    /** Asks every voter that it can reach. */
    public void renew() {
        if (host.inContact()) {
            holder.learned(cluster.voters());
        }
        for (NodeId member : List.copyOf(holder.voters().members())) {
            FakeHost other = cluster.hosts().get(member);
            if (other == null || !cluster.isLinked(host, other)) {
                continue;
            }
            other.lease().notesReceived.put(host.id(), note);
            LeaseVoter.Answer answer = other.lease()
                    .voter
                    .renew(
                            host.id(),
                            holder.incarnation(),
                            holder.voters().version(),
                            holder.wanted(),
                            cluster.nanos());
            if (answer instanceof LeaseVoter.Answer.Granted) {
                holder.granted(member, cluster.nanos());
            } else if (answer instanceof LeaseVoter.Answer.Revoked) {
                holder.revoked();
            } else if (answer instanceof LeaseVoter.Answer.OtherVoters others) {
                holder.learned(others.known());
            }
        }
    }

    Duration revoke(NodeId node, long incarnation) {
        voter.revoke(node, incarnation);
        disk = voter.memory();
        return voter.promiseEndsIn(node, cluster.nanos());
    }

    public boolean isRevoked(NodeId node, long incarnation) {
        return disk.isRevoked(node, incarnation);
    }

    long announce(FencingDuty.Announce duty) {
        boolean isRefused = voter.announce(duty.voters(), duty.revoked()).isPresent();
        disk = voter.memory();
        return isRefused ? 0 : disk.voters().version();
    }

    public VoterSet voters() {
        return holder.voters();
    }

    long leaseVotersVersion() {
        return holder.votersVersion();
    }

    public long votersVersion() {
        return voter.memory().voters().version();
    }

    @Override
    public String toString() {
        return state() + ", incarnation " + holder.incarnation() + (isRevoked() ? ", revoked" : "") + ", counts by "
                + holder.voters().version() + ", on disk " + disk;
    }

    List<RenewalSeen> renewals() {
        return voter.renewals(cluster.nanos()).stream()
                .map(seen ->
                        new RenewalSeen(seen.node(), seen.incarnation(), seen.age(), notesReceived.get(seen.node())))
                .toList();
    }
}
