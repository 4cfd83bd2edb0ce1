package io.drover.zookeeper.ensemble;

import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.tls.NodeTls;
import io.drover.zookeeper.ServerList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.common.X509Exception;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.Election;
import org.apache.zookeeper.server.quorum.Leader;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.flexible.QuorumVerifier;

/**
 * A ZooKeeper server that exits on the first disk error. A stock server would rejoin the leader with a gap in its log
 * and could lose committed data (ZOOKEEPER-4882).
 */
final class StrictPeer extends QuorumPeer {
    private final Consumer<IOException> onDiskError;
    private final Optional<NodeTls> tls;
    private final ServerFiles files;
    private final EmbeddedServer server;
    private final AcknowledgedFile acknowledged;
    private final DataLoss loss;
    private volatile boolean isAbstaining;

    StrictPeer(
            Consumer<IOException> onDiskError,
            Optional<NodeTls> tls,
            ServerFiles files,
            EmbeddedServer server,
            AcknowledgedFile acknowledged,
            DataLoss loss)
            throws SaslException {
        this.acknowledged = acknowledged;
        this.loss = loss;
        this.files = files;
        this.server = server;
        this.onDiskError = onDiskError;
        this.tls = tls;
    }

    @Override
    public void setCnxnFactory(ServerCnxnFactory clients) {
        tls.ifPresent(own -> EnsembleTls.protect(clients, this, own));
        super.setCnxnFactory(clients);
    }

    @Override
    protected Leader makeLeader(FileTxnSnapLog log) throws IOException, X509Exception {
        if (tls.isEmpty()) {
            return super.makeLeader(log);
        }
        String cluster = tls.get().keys().subject().cluster();
        return new Leader(this, new GuardedLeader(log, this, getZkDb(), cluster));
    }

    @Override
    public QuorumVerifier setQuorumVerifier(QuorumVerifier next, boolean writeToDisk) {
        try {
            ServerList members = ServerList.parse(next.toString());
            files.remember(members.servers(), server);
            if (server.isManaged()
                    && writeToDisk
                    && next.getVersion() > getQuorumVerifier().getVersion()) {
                files.known(server).write(members);
            }
        } catch (IOException e) {
            onDiskError.accept(e);
        }
        return super.setQuorumVerifier(next, writeToDisk);
    }

    @Override
    public void setTxnFactory(FileTxnSnapLog factory) {
        try {
            super.setTxnFactory(
                    new StrictLog(factory.getDataLogDir(), factory.getSnapDir(), acknowledged, onDiskError));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts each election with new connections. Retransmission backs off on connections cut by an outage, so this
     * server would go unheard for up to two minutes after the network recovers.
     */
    @Override
    protected Election makeLEStrategy() {
        getQuorumCnxManager().softHalt();
        Election election = super.makeLEStrategy();
        return loss.isPending() ? new RestrictedElection(election, this, loss) : election;
    }

    void setAbstaining(boolean abstains) {
        isAbstaining = abstains;
    }

    /** ZooKeeper counts no vote of a server that reports -1. Such a server only joins a majority of others. */
    @Override
    public long getLastLoggedZxid() {
        return isAbstaining ? -1 : super.getLastLoggedZxid();
    }

    @Override
    public void setCurrentEpoch(long epoch) throws IOException {
        StrictLog.check(onDiskError, () -> {
            super.setCurrentEpoch(epoch);
            acknowledged.synchronizedIn(epoch);
            return true;
        });
    }

    @Override
    public void setAcceptedEpoch(long epoch) throws IOException {
        StrictLog.check(onDiskError, () -> {
            super.setAcceptedEpoch(epoch);
            acknowledged.update(before -> before.withEpochs(epoch, before.currentEpoch()));
            return true;
        });
    }
}
