package io.drover.runtime.ensemble;

import io.drover.config.AgentConfig;
import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.engine.ensemble.ServerDuty;
import io.drover.engine.ensemble.ServerHealth;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.ProbeStatus;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.Fault;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.node.port.LocalServer;
import io.drover.proto.v1.ForceEnsembleResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Reasons;
import io.drover.tls.NodeTls;
import io.drover.zookeeper.EnsembleStore;
import io.drover.zookeeper.ServerList;
import io.drover.zookeeper.ZooKeeperCoordination;
import io.drover.zookeeper.ensemble.EnsembleFollower;
import io.drover.zookeeper.ensemble.EnsembleKeeper;
import io.drover.zookeeper.ensemble.EnsembleSurvey;
import io.drover.zookeeper.ensemble.ServerOffers;
import io.drover.zookeeper.ensemble.ServerProbe;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An agent's part in the embedded ensemble. Its rounds block, so they have a thread of their own. */
public final class AgentEnsemble implements AutoCloseable, LocalServer {
    private static final Logger LOG = LoggerFactory.getLogger(AgentEnsemble.class);

    private final Optional<EmbeddedServer> own;
    private final OwnServer process;
    private final EnsembleStore store;
    private final EnsembleFollower follower;
    private final ServerOffers offers;
    private final Optional<EnsembleKeeper> keeper;
    private final ServerDuty duty;
    private final ServerHealth health;
    private final ServerProbe probe;
    private final Reasons reasons;
    private final IntConsumer membership;
    private final NodeId node;
    private final SelfEviction leave;
    private final EnsembleRescue rescue;
    private final EventLoop loop;
    private final EnsembleSurvey survey;
    private volatile Optional<Fault> outage = Optional.empty();
    private String warned = "";
    private boolean isWithdrawn;

    /**
     * Points the connection at the known members, and starts the node's server if it is one of them.
     *
     * @param membership takes the size of the ensemble while the server is a member, and 0 otherwise
     * @throws RequestException if the server's files cannot be used
     */
    public AgentEnsemble(
            AgentConfig config,
            String folderId,
            OwnServer process,
            Optional<NodeTls> tls,
            ZooKeeperCoordination coordination,
            SelfEviction leave,
            InstantSource clock,
            Reasons reasons,
            IntConsumer membership) {
        this.membership = membership;
        this.process = process;
        this.leave = leave;
        this.reasons = reasons;
        node = config.node();
        health = new ServerHealth();
        probe = new ServerProbe(tls, ServerDuty.EVERY);
        survey = new EnsembleSurvey(config.zookeeper(), node, process.folder(), probe);
        own = config.zookeeper().embedded();
        store = coordination.ensemble();
        follower = new EnsembleFollower(config.zookeeper(), process.folder(), store);
        rescue = new EnsembleRescue(config, process, tls, store, survey, clock, reasons);
        offers = new ServerOffers(store, coordination.records(), config.node(), folderId);
        keeper = own.filter(EmbeddedServer::isManaged)
                .map(server -> new EnsembleKeeper(server, process.folder(), tls, coordination, reasons::tell));
        try {
            Optional<ServerList> known = follower.recall();
            duty = new ServerDuty(own.isPresent() && runsAtFirst(own.get(), known, process), clock.instant());
            process.setRunning(duty.runs());
        } catch (IOException e) {
            throw new RequestException(RequestError.of(
                    ErrorKind.FAILED,
                    "the agent does not start",
                    "its ZooKeeper server cannot be started: " + e.getMessage(),
                    "look at " + process.folder()));
        }
        loop = new EventLoop("drover-ensemble", clock, Thread.NORM_PRIORITY);
        loop.every(ServerDuty.EVERY, this::round);
    }

    private static boolean runsAtFirst(EmbeddedServer server, Optional<ServerList> known, OwnServer process) {
        return !server.isManaged()
                || process.isLeftOver()
                || known.isEmpty()
                || known.get().servers().containsKey(server.id());
    }

    /** Runs {@link EnsembleRescue#force} between two rounds. Thread-safe. */
    public CompletionStage<ForceEnsembleResponse> force(RequestContext context) {
        return CompletableFuture.supplyAsync(
                () -> {
                    isWithdrawn = false;
                    return rescue.force(context);
                },
                loop::execute);
    }

    @Override
    public CompletionStage<Void> withdraw() {
        return CompletableFuture.runAsync(this::withdrawNow, loop::execute);
    }

    private void withdrawNow() {
        if (own.isEmpty() || isOnlyMember(own.get())) {
            return;
        }
        LOG.info("this host shuts down, and runs no ZooKeeper server from now on");
        try {
            process.leave();
            isWithdrawn = true;
        } catch (IOException e) {
            warn("the ZooKeeper server cannot leave its ensemble: " + e);
        }
    }

    private boolean isOnlyMember(EmbeddedServer server) {
        try {
            return follower.refresh()
                    .filter(members -> members.servers().keySet().equals(Set.of(server.id())))
                    .isPresent();
        } catch (IOException e) {
            // An only member needs no election, so it would have answered.
            return false;
        }
    }

    @Override
    public void restore() {
        loop.execute(() -> {
            isWithdrawn = false;
            applyDuty();
        });
    }

    /** Returns a probe while the node's server is broken. Thread-safe. */
    public Optional<ProbeStatus> warning() {
        return health.warning();
    }

    /** Returns why the ensemble had no majority in the last round, if that is known. Thread-safe. */
    public Optional<Fault> outage() {
        return outage;
    }

    private void round() {
        try {
            Optional<ServerList> members = follower.refresh();
            outage = Optional.empty();
            boolean isLeaving = leave.isAsked();
            if (own.isPresent() && members.isPresent()) {
                takePart(own.get(), members.get(), isLeaving);
            }
            members.ifPresent(current -> survey.learnNames(current, store));
            if (isLeaving && !duty.runs()) {
                process.setRunning(false);
                leave.finish();
            }
        } catch (IOException e) {
            LOG.debug("the ensemble is not read: {}", e.getMessage());
            health.excuse();
            duty.unanswered(keeper.isPresent() && process.hasEverRun(), loop.instant());
            outage = survey.explain();
        }
        applyDuty();
    }

    private void applyDuty() {
        try {
            process.setRunning(duty.runs() && !isWithdrawn);
        } catch (IOException e) {
            warn("the ZooKeeper server cannot be started: " + e);
        }
    }

    private void takePart(EmbeddedServer server, ServerList members, boolean isLeaving) throws IOException {
        boolean isMember = !isWithdrawn && members.servers().containsKey(server.id());
        membership.accept(isMember ? members.servers().size() : 0);
        if (isMember) {
            watch(server);
        } else {
            health.excuse();
        }
        Optional<String> rival = offers.publish(server, isLeaving);
        if (rival.isPresent()) {
            warn("this node runs no ZooKeeper server, because " + rival.get() + " has the ID " + server.id()
                    + "; choose another zookeeper.embedded.id");
            duty.answered(false, loop.instant());
        } else if (keeper.isPresent()) {
            Set<Integer> called = store.called();
            duty.answered(members.servers().containsKey(server.id()) || called.contains(server.id()), loop.instant());
            if (isMember) {
                keeper.get().round(members, called, loop.instant());
            }
        }
    }

    private void watch(EmbeddedServer server) {
        boolean wasWell = health.warning().isEmpty();
        health.member(() -> probe.isServing(server.address()), loop.instant());
        health.warning()
                .filter(warning -> wasWell)
                .ifPresent(warning ->
                        reasons.tell(Reason.of(Severity.WARNING, EventKind.HEALTH, node, warning.evidence())));
    }

    private void warn(String text) {
        if (!text.equals(warned)) {
            warned = text;
            LOG.warn(text);
        }
    }

    @Override
    public void close() {
        loop.close();
    }
}
