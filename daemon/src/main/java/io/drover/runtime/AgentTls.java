package io.drover.runtime;

import io.drover.api.ClusterAccess;
import io.drover.api.access.AccessServer;
import io.drover.api.access.AuthorityReplacement;
import io.drover.api.access.Directory;
import io.drover.api.access.ExpiringCredentials;
import io.drover.api.access.Invitations;
import io.drover.api.access.LedgerExchange;
import io.drover.api.access.LoginLinks;
import io.drover.api.access.Logins;
import io.drover.api.access.TlsProbe;
import io.drover.api.http.PageAccess;
import io.drover.config.AgentConfig;
import io.drover.config.HypervisorConfig;
import io.drover.config.TlsConfig;
import io.drover.hyperv.host.DomainControllers;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.Fault;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.proto.v1.ClusterServiceGrpc;
import io.drover.proto.v1.GetStatusRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.runtime.ensemble.StoredEnsemble;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Reasons;
import io.drover.tls.AccessRole;
import io.drover.tls.AuthorityChange;
import io.drover.tls.CertificateLedger;
import io.drover.tls.CertificateSubject;
import io.drover.tls.NodeCertificates;
import io.drover.tls.NodeTls;
import io.drover.tls.PageKeys;
import io.drover.tls.TlsKeys;
import io.drover.transport.AgentCredentials;
import io.drover.transport.Channels;
import io.drover.zookeeper.ZooKeeperCoordination;
import io.grpc.Channel;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Wires up an agent's keys, and keeps them and the revocations current. Thread-safe. */
final class AgentTls implements AutoCloseable {

    private static final long STATUS_SECONDS = 4;

    private final AgentConfig config;
    private final NodeCertificates certificates;
    private final AuthorityChange authorityChange;
    private final ExpiringCredentials credentials;
    private final NodeTls tls;
    private final PageKeys pageKeys;
    private final Logins logins;
    private volatile @Nullable Invitations invitations;
    private volatile InstantSource clock;
    private final Reasons reasons;
    private final List<Channels> channels = new CopyOnWriteArrayList<>();

    /** This thread is its own, because its tasks block. */
    private final EventLoop upkeep;

    private volatile ProbeStatus probe;

    /**
     * Loads the keys, after issuing those that are due.
     *
     * @throws RequestException if they are unusable
     */
    AgentTls(AgentConfig config, TlsConfig settings, InstantSource wallClock, Reasons reasons) {
        this.clock = wallClock;
        try {
            certificates = new NodeCertificates(
                    settings.folder(),
                    new CertificateSubject(config.node().value(), AccessRole.AGENT, config.cluster()),
                    hosts(config),
                    this::now);
        } catch (IOException e) {
            throw new RequestException(RequestError.of(
                    ErrorKind.USAGE,
                    "the agent does not start",
                    "its keys cannot be used: " + e.getMessage(),
                    "put the cluster's authority.pem, or ca.pem and node.pem of your own PKI, into "
                            + settings.folder().path()));
        }
        this.config = config;
        this.authorityChange = new AuthorityChange(certificates, this::now);
        this.credentials = new ExpiringCredentials(certificates, this::now);
        this.tls = new NodeTls(settings.folder(), certificates.keys(), settings.mode());

        this.reasons = reasons;
        this.pageKeys = new PageKeys(tls.keys(), config.page().certificate());
        this.logins = new Logins(
                certificates,
                config.page()
                        .directory()
                        .map(domain -> new Directory(domain, () -> DomainControllers.of(domain.name()))),
                config.page().loginLifetime(),
                this::now,
                reasons::tell);
        // An unusable certificate for the page is a warning, and keeps no agent from starting.
        this.probe = TlsProbe.of(tls, failureOf(() -> pageKeys.refresh(now())), now());
        this.upkeep = new EventLoop("drover-certificates", wallClock, Thread.NORM_PRIORITY);
        certificates.onChange(() -> channels.forEach(Channels::reconnect));
    }

    /** Agents do not check these names. Browsers and other clients do, and so does a QEMU that passes frames on. */
    private static List<String> hosts(AgentConfig config) {
        String own = config.advertisedGrpc().host();
        String forMoves = config.hypervisor() instanceof HypervisorConfig.Qemu qemu ? qemu.migrationHost() : own;
        return Stream.of(own, config.advertisedHttp().host(), forMoves, "localhost", "127.0.0.1")
                .distinct()
                .toList();
    }

    /** Judges and issues certificates by this clock from now on, rather than by the host's. */
    void goBy(InstantSource votersTime) {
        clock = votersTime;
    }

    private Instant now() {
        return clock.instant();
    }

    Logins logins() {
        return logins;
    }

    NodeTls tls() {
        return tls;
    }

    /** Returns how the page tells who asks; empty while the node takes callers without a certificate. */
    Optional<PageAccess> pageAccess() {
        return tls.mode().acceptsPlain()
                ? Optional.empty()
                : Optional.of(new PageAccess(tls.keys(), pageKeys.context(), logins, this::restrictToken));
    }

    /** No token exists before {@link #start}. */
    private void restrictToken(String token, BooleanSupplier isAuthorized) {
        Objects.requireNonNull(invitations).restrict(token, isAuthorized);
    }

    List<Fault> expiringCredentials() {
        return credentials.problems();
    }

    CertificateLedger ledger() {
        return tls.keys().ledger();
    }

    boolean hasMissedReplacement(NodeId node) {
        return ledger().hasMissedReplacement(node.value(), tls.keys().trusted());
    }

    ProbeStatus probe() {
        return probe;
    }

    /** Creates channels that reconnect after each renewal. */
    Channels newChannels() {
        return reconnecting(new Channels(AgentCredentials.ofChannels(Optional.of(tls))));
    }

    /** Like {@link #newChannels}, for calls to voters. */
    Channels newLeaseChannels() {
        return reconnecting(new Channels(AgentCredentials.ofLeases(tls)));
    }

    private Channels reconnecting(Channels created) {
        channels.add(created);
        return created;
    }

    /** Starts the upkeep, and returns the service for certificates and tokens. */
    AccessServer start(ClusterAccess cluster, ZooKeeperCoordination coordination) {
        LedgerExchange exchange = new LedgerExchange(certificates, logins, () -> partner(cluster));
        upkeep.every(TlsKeys.RELOAD_EVERY, () -> refresh(exchange));
        invitations = new Invitations(
                config.advertisedGrpc().toString(),
                config.zookeeper().connect(),
                new StoredEnsemble(config.zookeeper(), coordination.ensemble()),
                this::now);
        return new AccessServer(
                certificates,
                exchange,
                invitations,
                logins,
                new LoginLinks(
                        logins, config.advertisedHttp().toString(), !tls.mode().acceptsPlain()),
                new AuthorityReplacement(
                        certificates,
                        authorityChange,
                        () -> status(cluster),
                        cluster::agent,
                        config.zookeeper().embedded().isPresent(),
                        this::now),
                name -> name.equals(config.node().value())
                        || cluster.agent(new NodeId(name)).isPresent(),
                reasons::tell);
    }

    private static GetStatusResponse status(ClusterAccess cluster) {
        return cluster.coordinator()
                .map(channel -> ClusterServiceGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(STATUS_SECONDS, TimeUnit.SECONDS)
                        .getStatus(GetStatusRequest.getDefaultInstance()))
                .orElseGet(() -> cluster.status().toCompletableFuture().join());
    }

    /** Ledgers meet at the coordinator. Without one, they spread from peer to peer. */
    private static Optional<Channel> partner(ClusterAccess cluster) {
        return cluster.coordinator().or(() -> {
            List<Channel> peers = cluster.coordinates()
                    ? List.of()
                    : List.copyOf(cluster.peers().values());
            return peers.isEmpty()
                    ? Optional.empty()
                    : Optional.of(peers.get(ThreadLocalRandom.current().nextInt(peers.size())));
        });
    }

    private interface Upkeep {
        void run() throws IOException;
    }

    private static Optional<String> failureOf(Upkeep upkeep) {
        try {
            upkeep.run();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void refresh(LedgerExchange exchange) {
        Optional<String> failure = failureOf(() -> {
            credentials.recordUse();
            exchange.run();
            certificates.refresh();
            authorityChange.refresh();
            pageKeys.refresh(now());
        });
        ProbeStatus next = TlsProbe.of(tls, failure, now());
        if (next.level() != probe.level() || !next.evidence().equals(probe.evidence())) {
            probe = next;
            reasons.tell(Reason.of(
                    next.level() == HealthLevel.HEALTHY ? Severity.INFO : Severity.WARNING,
                    EventKind.HEALTH,
                    config.node(),
                    next.evidence()));
        }
    }

    @Override
    public void close() {
        upkeep.close();
    }
}
