package io.drover.zookeeper.ensemble;

import io.drover.codec.RecordCodec;
import io.drover.coordination.CoordinationException;
import io.drover.coordination.RecordKey;
import io.drover.coordination.WriteRights;
import io.drover.model.NodeId;
import io.drover.zookeeper.PathLayout;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.DataNode;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.LeaderZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A ZooKeeper leader that applies {@link WriteRights} to clients with a certificate. Stored ACLs cannot do this: owners
 * change, and a transaction cannot change an ACL.
 *
 * <p>The leader may not have applied what a follower has just shown its client. It then refuses a rightful write, which
 * the client repeats as after any conflict.
 */
final class GuardedLeader extends LeaderZooKeeperServer implements WriteRights.Records {
    /** The scheme under which a connection carries its agent's name. Followers forward it with each write. */
    static final String SCHEME = "x509";

    private static final Logger LOG = LoggerFactory.getLogger(GuardedLeader.class);
    private static final int WRITES = Perms.CREATE | Perms.WRITE | Perms.DELETE;

    private record Current(List<Id> request, WriteRights rights) {}

    private final PathLayout layout;

    /** One thread checks all writes, a transaction at a time. */
    private @Nullable Current current;

    GuardedLeader(FileTxnSnapLog log, QuorumPeer peer, ZKDatabase data, String cluster) throws IOException {
        super(log, peer, data);
        this.layout = PathLayout.of(cluster);
    }

    @Override
    public void checkACL(
            @Nullable ServerCnxn client,
            List<ACL> acl,
            int needed,
            @Nullable List<Id> ids,
            @Nullable String path,
            @Nullable List<ACL> next)
            throws NoAuthException {
        super.checkACL(client, acl, needed, ids, path, next);
        // A reconfiguration has no path, and ZooKeeper's own ACL covers it.
        if (ids == null || path == null) {
            return;
        }
        for (Id id : ids) {
            if (id.getScheme().equals(SCHEME) && !isAllowed(id, ids, needed, path)) {
                LOG.info("{} may not write {}: it is not, or no longer, its own", id.getId(), path);
                throw new NoAuthException();
            }
        }
    }

    /** No agent changes ACLs, which could lock others out. The election, offers and notifications are shared. */
    @SuppressWarnings("ReferenceEquality") // each request has a list of its own
    private boolean isAllowed(Id agent, List<Id> request, int needed, String path) {
        if ((needed & WRITES) == 0) {
            return needed != Perms.ADMIN;
        }
        if (current == null || current.request != request) {
            current = new Current(request, new WriteRights(new NodeId(agent.getId()), this));
        }
        return layout.key(path).map(current.rights::allow).orElse(true);
    }

    @Override
    public <T> Optional<T> read(RecordKey<T> key) {
        DataNode node = getZKDatabase().getNode(layout.path(key));
        if (node == null) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(node.getData())
                    .map(data -> RecordCodec.decode(key, data, node.stat.getVersion()));
        } catch (CoordinationException e) {
            return Optional.empty();
        }
    }
}
