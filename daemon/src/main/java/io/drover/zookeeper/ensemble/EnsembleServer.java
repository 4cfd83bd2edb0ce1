package io.drover.zookeeper.ensemble;

import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.engine.ensemble.ServerCondition;
import io.drover.platform.files.PrivateFiles;
import io.drover.platform.supervision.StopFile;
import io.drover.tls.NodeTls;
import io.drover.tls.TlsMode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.server.DatadirCleanupManager;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.util.ServiceUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one server of the embedded ensemble for the lifetime of the process. */
public final class EnsembleServer {
    /** Exit code after a disk error: the I/O error code from {@code sysexits.h}. */
    public static final int EXIT_DISK_ERROR = 74;

    /** Exit code of a server that must start again with other members: the temporary failure of {@code sysexits.h}. */
    private static final int EXIT_OUTDATED = 75;

    private static final Logger LOG = LoggerFactory.getLogger(EnsembleServer.class);

    /** Marker file. If it exists, the server leaves its ensemble on shutdown. */
    private static final String LEAVES = "leaves";

    private EnsembleServer() {}

    /**
     * Makes a server leave its ensemble on shutdown if the others would otherwise lose quorum.
     *
     * @throws IOException if the data directory is not writable
     */
    public static void leavesAtItsEnd(Path dataDirectory) throws IOException {
        Files.write(dataDirectory.resolve(LEAVES), new byte[0]);
    }

    /**
     * Repairs and runs a server until the process shuts down. A disk error halts the process immediately with
     * {@link #EXIT_DISK_ERROR}; any unwritten data has not been acknowledged.
     *
     * @param dataDirectory holds the log and snapshots; created if missing
     * @throws IOException if the directory is not writable or a port is in use
     * @throws IllegalArgumentException if ZooKeeper rejects the configuration
     */
    public static void run(EmbeddedServer server, Path dataDirectory, Optional<NodeTls> tls) throws IOException {
        Path lockFile = Files.createDirectories(dataDirectory).resolve("lock");
        try (FileChannel lock = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            // The repair would take a running server's unfinished write for damage.
            if (lock.tryLock() == null) {
                throw new IOException("another server uses " + dataDirectory);
            }
            DataLoss loss = new DataLoss(dataDirectory, () -> ServerProbe.answerAs(ServerCondition.INTACT));
            try (AcknowledgedFile acknowledged = new DataRepair(dataDirectory, loss).run()) {
                serve(server, dataDirectory, tls, acknowledged, loss);
            }
        }
    }

    private static void serve(
            EmbeddedServer server,
            Path dataDirectory,
            Optional<NodeTls> tls,
            AcknowledgedFile acknowledged,
            DataLoss loss)
            throws IOException {
        tls.ifPresent(EnsembleTls::install);
        ServerFiles files = new ServerFiles(dataDirectory);
        boolean isNew = files.isBlank();
        files.repair(server, loss);
        ServerProbe.answerAs(loss.isPending() ? ServerCondition.DAMAGED : ServerCondition.INTACT);
        EnsembleForcing forcing = new EnsembleForcing(server, dataDirectory, tls);
        // Servers that return together would otherwise elect a leader among themselves.
        forcing.followLaterEra(Set.of());
        Path configuration = files.write(server);
        // These JMX beans need log4j 1, which is not on the class path.
        System.setProperty("zookeeper.jmx.log4j.disable", "true");
        // By default an isolated server backs off to one attempt a minute, and would take that long to rejoin after an
        // outage.
        System.setProperty("zookeeper.fastleader.maxNotificationInterval", "2000");
        // ZooKeeper may exit from a thread that a clean shutdown would wait for.
        ServiceUtils.setSystemExitProcedure(code -> Runtime.getRuntime().halt(code));
        QuorumPeerConfig config = new Configuration(tls.map(NodeTls::mode));
        try {
            config.parse(configuration.toString());
        } catch (QuorumPeerConfig.ConfigException e) {
            throw new IllegalArgumentException("ZooKeeper server " + server.id() + ": " + e.getMessage(), e);
        }
        DatadirCleanupManager purge = new DatadirCleanupManager(
                config.getDataDir(),
                config.getDataLogDir(),
                config.getSnapRetainCount(),
                config.getPurgeIntervalInMs());
        ServerMembership membership = new ServerMembership(server, tls);
        QuorumPeer member = new StrictPeer(EnsembleServer::exitOnDiskError, tls, files, server, acknowledged, loss);
        Peer peer = new Peer(member);
        Path leaves = dataDirectory.resolve(LEAVES);
        Files.deleteIfExists(leaves);
        Runnable stop = () -> {
            if (Files.exists(leaves)) {
                membership.leave();
            }
            peer.close();
        };
        Runnable stopOnce = new FutureTask<>(stop, true);
        new StopFile(dataDirectory).listen(() -> {
            stopOnce.run();
            Runtime.getRuntime().halt(0);
        });
        // A host that shuts down sends a signal.
        Runtime.getRuntime().addShutdownHook(new Thread(stopOnce, "drover-zookeeper-stop"));
        if (server.isManaged()) {
            PrivateFiles.write(files.secret(), membership.secret());
        } else {
            Thread.ofPlatform()
                    .name("drover-zookeeper-join")
                    .daemon()
                    .start(() -> membership.stayMember(
                            isNew, () -> member.getVotingView().containsKey((long) server.id())));
        }
        pollForLaterEra(member, forcing);
        purge.start();
        try {
            peer.runFromConfig(config);
        } catch (AdminServerException e) {
            throw new IOException("ZooKeeper server " + server.id() + ": its disabled pages failed to start", e);
        } finally {
            purge.shutdown();
        }
    }

    /** Elections involve only the members, and a leader ignores them, so neither would reveal that others were forced. */
    private static void pollForLaterEra(QuorumPeer member, EnsembleForcing forcing) {
        Runnable poll = () -> {
            try {
                // A follower leaves the question to its leader.
                if (member.follower == null && forcing.followLaterEra(learners(member))) {
                    Runtime.getRuntime().halt(EXIT_OUTDATED);
                }
            } catch (IOException e) {
                exitOnDiskError(e);
            }
        };
        var _ = Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform()
                        .name("drover-zookeeper-era")
                        .daemon()
                        .factory())
                .scheduleWithFixedDelay(poll, 1, 2, TimeUnit.SECONDS);
    }

    private static Set<Integer> learners(QuorumPeer member) {
        return Stream.ofNullable(member.leader)
                .flatMap(leader -> leader.getLearners().stream())
                .map(learner -> Integer.valueOf(
                        String.valueOf(learner.getLearnerHandlerInfo().get("sid"))))
                .collect(Collectors.toSet());
    }

    private static void exitOnDiskError(IOException error) {
        LOG.error("disk error; the server exits so that its transaction log has no gap: {}", error.getMessage());
        // exit() would run shutdown hooks that wait for threads this error has stopped.
        Runtime.getRuntime().halt(EXIT_DISK_ERROR);
    }

    private static final class Configuration extends QuorumPeerConfig {
        Configuration(Optional<TlsMode> mode) {
            sslQuorum = mode.filter(TlsMode::connectsWithTls).isPresent();
            shouldUsePortUnification = mode.filter(TlsMode::acceptsPlain).isPresent();
        }

        /** Extends listening on all addresses to clients. ZooKeeper applies it only to peers. */
        @Override
        public InetSocketAddress getClientPortAddress() {
            InetSocketAddress own = super.getClientPortAddress();
            return getQuorumListenOnAllIPs() ? new InetSocketAddress(own.getPort()) : own;
        }
    }

    private static final class Peer extends QuorumPeerMain {
        private final QuorumPeer peer;

        Peer(QuorumPeer peer) {
            this.peer = peer;
        }

        @Override
        protected QuorumPeer getQuorumPeer() {
            return peer;
        }

        @Override
        public void close() {
            if (quorumPeer != null) {
                quorumPeer.shutdown();
            }
        }
    }
}
