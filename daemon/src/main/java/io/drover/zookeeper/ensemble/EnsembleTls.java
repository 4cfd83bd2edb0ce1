package io.drover.zookeeper.ensemble;

import io.drover.model.NodeId;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateSubject;
import io.drover.tls.NodeTls;
import io.drover.tls.TlsKeys;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.NettyServerCnxnFactory;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.auth.X509AuthenticationProvider;
import org.apache.zookeeper.server.quorum.LearnerHandler;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.UnifiedServerSocket.UnifiedSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits only agents to this process's ZooKeeper server, on its usual ports. ZooKeeper takes its TLS settings from system
 * properties and creates the two nested classes by name, so the keys are held statically.
 */
public final class EnsembleTls {
    private static final Logger LOG = LoggerFactory.getLogger(EnsembleTls.class);

    private static volatile Optional<TlsKeys> keys = Optional.empty();

    private EnsembleTls() {}

    /** Must be called before the server is created. */
    static void install(NodeTls tls) {
        keys = Optional.of(tls.keys());
        System.setProperty("zookeeper.serverCnxnFactory", NettyServerCnxnFactory.class.getName());
        System.setProperty(
                "zookeeper.client.portUnification", Boolean.toString(tls.mode().acceptsPlain()));
        System.setProperty("zookeeper.authProvider.x509", Clients.class.getName());
        System.setProperty("zookeeper.ssl.authProvider", "x509");
        System.setProperty("zookeeper.ssl.hostnameVerification", "false");
        // A server would compare its peer's address with the names in the certificate. The role is what counts.
        System.setProperty("zookeeper.ssl.quorum.hostnameVerification", "false");
        System.setProperty("zookeeper.ssl.quorum.context.supplier.class", Peers.class.getName());
        // Closing a TLS socket waits for its peer, and a dead one would hold up the next election.
        System.setProperty("zookeeper.leader.closeSocketAsync", "true");
        System.setProperty("zookeeper.learner.closeSocketAsync", "true");
    }

    /** Secures the client port before it opens, and from then on follows renewals and revocations. */
    static void protect(ServerCnxnFactory clients, QuorumPeer server, NodeTls tls) {
        ((NettyServerCnxnFactory) clients).setSecure(!tls.mode().acceptsPlain());
        long pause = TlsKeys.RELOAD_EVERY.toMillis();
        new Timer("drover-certificates", true)
                .schedule(
                        new TimerTask() {
                            @Override
                            public void run() {
                                List<X509Certificate> trusted = tls.keys().trusted();
                                refresh(clients);
                                if (!tls.keys().trusted().containsAll(trusted)) {
                                    // The sockets of elections cannot be inspected. They are opened again when they are
                                    // needed.
                                    Optional.ofNullable(server.getQuorumCnxManager())
                                            .ifPresent(QuorumCnxManager::softHalt);
                                }
                                peersOf(server).forEach(EnsembleTls::closeIfRevoked);
                            }
                        },
                        pause,
                        pause);
    }

    private static void refresh(ServerCnxnFactory clients) {
        try {
            keys.orElseThrow().reload();
        } catch (IOException e) {
            LOG.debug("the previous keys stay in use, which the agent reports: {}", e.getMessage());
        }
        for (ServerCnxn client : clients.getConnections()) {
            if (client.getClientCertificateChain() != null && agentOf(client).isEmpty()) {
                client.close(ServerCnxn.DisconnectReason.SASL_AUTH_FAILURE);
            }
        }
    }

    private static Stream<Socket> peersOf(QuorumPeer server) {
        return Stream.concat(
                Stream.ofNullable(server.leader)
                        .flatMap(leader -> leader.getLearners().stream())
                        .map(LearnerHandler::getSocket),
                Stream.ofNullable(server.follower).flatMap(follower -> Stream.ofNullable(follower.getSocket())));
    }

    /** A server that is cut off from its leader or its followers stops serving, and its next handshake fails. */
    private static void closeIfRevoked(Socket peer) {
        try {
            Socket socket =
                    peer instanceof UnifiedSocket unified && unified.isSecureSocket() ? unified.getSslSocket() : peer;
            if (socket instanceof SSLSocket secure) {
                try {
                    keys.orElseThrow()
                            .requireValid((X509Certificate) secure.getSession().getPeerCertificates()[0]);
                } catch (CertificateException e) {
                    LOG.warn("server {} is disconnected: {}", peer.getRemoteSocketAddress(), e.getMessage());
                    peer.close();
                }
            }
        } catch (IOException e) {
            LOG.debug("the connection to {} is broken already: {}", peer.getRemoteSocketAddress(), e.toString());
        }
    }

    /** Returns the name of a client that has a certificate, or empty if it is no agent or is revoked. */
    private static Optional<NodeId> agentOf(ServerCnxn client) {
        try {
            X509Certificate certificate = (X509Certificate) client.getClientCertificateChain()[0];
            keys.orElseThrow().requireRole(certificate, AccessRole.AGENT);
            return Optional.of(new NodeId(CertificateSubject.of(certificate).name()));
        } catch (CertificateException | IllegalArgumentException e) {
            LOG.warn("client {} is disconnected: {}", client.getRemoteSocketAddress(), e.getMessage());
            return Optional.empty();
        }
    }

    /** The keys of the client port. */
    public static final class Clients extends X509AuthenticationProvider {
        public Clients() {
            super(
                    keys.orElseThrow().trustManager(AccessRole.AGENT),
                    keys.orElseThrow().keyManager());
        }

        @Override
        public KeeperException.Code handleAuthentication(ServerCnxn client, byte[] data) {
            Optional<NodeId> agent = client.getClientCertificateChain() == null ? Optional.empty() : agentOf(client);
            agent.ifPresent(name -> client.addAuthInfo(new Id(GuardedLeader.SCHEME, name.value())));
            return agent.isPresent() ? KeeperException.Code.OK : KeeperException.Code.AUTHFAILED;
        }
    }

    /** The keys of the quorum and election ports. */
    public static final class Peers implements Supplier<SSLContext> {
        public Peers() {}

        @Override
        public SSLContext get() {
            return keys.orElseThrow().context(AccessRole.AGENT);
        }
    }
}
