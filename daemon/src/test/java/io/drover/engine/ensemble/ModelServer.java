package io.drover.engine.ensemble;

import io.drover.model.NodeId;
import io.drover.model.node.NodeRecord;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;

/** A host of {@link EnsembleWorld}: its disk, its agent's memory, and its node's record. */
final class ModelServer {
    /** A membership. Real versions lie far apart, as transaction numbers do. */
    record Members(long version, Set<Integer> ids) {
        static final Members NONE = new Members(0, Set.of());

        boolean hasMajorityIn(Set<Integer> servers) {
            return ids.stream().filter(servers::contains).count() > ids.size() / 2;
        }

        Members orNewer(Members other) {
            return other.version > version ? other : this;
        }
    }

    final int id;
    Members known;
    Members committed = Members.NONE;
    Members proposed = Members.NONE;

    boolean isOn;
    boolean runs;
    boolean isFirewalled;
    int side;
    ServerChoice choice = new ServerChoice();
    ServerDuty duty = new ServerDuty(false, Instant.EPOCH);

    NodeRecord record;
    Instant fencedAt = Instant.MAX;
    boolean isRetired;

    ModelServer(int id, Members known) {
        this.id = id;
        this.known = known;
        this.record = NodeRecord.unseen(new NodeId("node" + id), true).joined();
    }

    void crash() {
        isOn = false;
        runs = false;
    }

    void boot(Instant now) {
        if (!isOn) {
            isOn = true;
            choice = new ServerChoice();
            duty = new ServerDuty(known.ids.contains(id), now);
            followDuty();
        }
    }

    /** Starts from the list that {@code ServerFiles} would write. */
    void followDuty() {
        if (duty.runs() && !runs) {
            adopt(known);
            if (!committed.ids.contains(id)) {
                Set<Integer> withItself = new TreeSet<>(committed.ids);
                withItself.add(id);
                committed = new Members(committed.version - 1, withItself);
            }
        }
        runs = duty.runs();
    }

    void adopt(Members members) {
        committed = committed.orNewer(members);
        known = known.orNewer(committed);
        if (proposed.version <= committed.version) {
            proposed = Members.NONE;
        }
    }

    @Override
    public String toString() {
        return id + (runs ? " runs " : " idle ") + committed + " " + proposed;
    }
}
