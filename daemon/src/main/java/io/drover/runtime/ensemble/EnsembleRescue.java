package io.drover.runtime.ensemble;

import io.drover.config.AgentConfig;
import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.problem.RequestException;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.ForceEnsembleResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.ServerOffer;
import io.drover.runtime.process.Reasons;
import io.drover.tls.NodeTls;
import io.drover.zookeeper.EnsembleStore;
import io.drover.zookeeper.ensemble.EnsembleForcing;
import io.drover.zookeeper.ensemble.EnsembleSurvey;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Carries out the first half of {@code drover quorum force}. Blocks; not thread-safe. */
final class EnsembleRescue {
    private static final Duration ELECTION = Duration.ofSeconds(20);
    private static final Duration ASK_AGAIN = Duration.ofMillis(200);

    private final AgentConfig config;
    private final OwnServer process;
    private final Optional<NodeTls> tls;
    private final EnsembleStore store;
    private final EnsembleSurvey survey;
    private final InstantSource clock;
    private final Reasons reasons;

    /** The members before this agent last forced the ensemble. */
    private Set<Integer> formerIds = Set.of();

    EnsembleRescue(
            AgentConfig config,
            OwnServer process,
            Optional<NodeTls> tls,
            EnsembleStore store,
            EnsembleSurvey survey,
            InstantSource clock,
            Reasons reasons) {
        this.config = config;
        this.process = process;
        this.tls = tls;
        this.store = store;
        this.survey = survey;
        this.clock = clock;
        this.reasons = reasons;
    }

    /**
     * Makes the servers that answer the only members, if they are no majority.
     *
     * @throws RequestException if that is needed, but cannot be done on this node
     */
    ForceEnsembleResponse force(RequestContext context) {
        if (context.getReason().isBlank()) {
            throw refusal(ErrorKind.USAGE, "no reason is given", "drover quorum force --reason TEXT");
        }
        try {
            Optional<EmbeddedServer> own = config.zookeeper().embedded();
            return own.isPresent() ? force(own.get(), context) : withoutServer();
        } catch (IOException e) {
            throw refusal(ErrorKind.FAILED, e.toString(), "look at " + process.folder());
        }
    }

    private ForceEnsembleResponse force(EmbeddedServer own, RequestContext context) throws IOException {
        EnsembleForcing forcing = new EnsembleForcing(own, process.folder(), tls);
        Optional<EnsembleForcing.Shrinking> plan = forcing.plan();
        if (plan.isEmpty()) {
            // A command that was interrupted after this half is repeated, and has yet to record the former servers.
            return ForceEnsembleResponse.newBuilder()
                    .addAllFormerServers(formerServers())
                    .build();
        } else if (!plan.get().after().servers().containsKey(own.id())) {
            throw notHere();
        }
        ForceEnsembleResponse.Builder answer = ForceEnsembleResponse.newBuilder()
                .addAllDropped(plan.get().dropped().values())
                .addAllDroppedNodes(names(plan.get().dropped()))
                .setAcceptsDamage(plan.get().acceptsDamage());
        if (plan.get().acceptsDamage()) {
            answer.setNode(config.node().value()).setLastTransaction(forcing.lastTransaction());
        }
        if (!context.getDryRun()) {
            List<String> lost = new ArrayList<>(answer.getDroppedNodesList());
            if (plan.get().acceptsDamage()) {
                lost.add("the damaged part of its data");
            }
            reasons.tell(Reason.of(
                            Severity.ERROR,
                            EventKind.QUORUM,
                            "ZooKeeper",
                            "is forced to continue without " + String.join(", ", lost) + ": " + context.getReason())
                    .by(context.getActor()));
            process.stop();
            forcing.carryOut(plan.get());
            process.setRunning(true);
            store.follow(plan.get().after());
            formerIds = plan.get().before().servers().keySet();
            answer.addAllFormerServers(formerServers());
        }
        return answer.build();
    }

    private List<String> names(Map<Integer, String> addresses) {
        return addresses.entrySet().stream()
                .map(server -> survey.nodeOf(server.getKey()).map(NodeId::value).orElse(server.getValue()))
                .toList();
    }

    private List<String> formerServers() {
        if (formerIds.isEmpty()) {
            return List.of();
        }
        List<String> nodes = awaitOffers().entrySet().stream()
                .filter(each -> formerIds.contains(each.getKey()))
                .map(each -> each.getValue().getNode())
                .filter(node -> !node.isEmpty())
                .toList();
        // Damage may have taken the offers too. An empty list would tell the coordinator that nothing was forced.
        return nodes.isEmpty() ? List.of(config.node().value()) : nodes;
    }

    private ForceEnsembleResponse withoutServer() {
        try {
            var _ = store.offers();
            return ForceEnsembleResponse.getDefaultInstance();
        } catch (IOException e) {
            throw notHere();
        }
    }

    private Map<Integer, ServerOffer> awaitOffers() {
        Instant end = clock.instant().plus(ELECTION);
        while (true) {
            try {
                return store.offers();
            } catch (IOException e) {
                if (clock.instant().isAfter(end) || !MonotonicClock.SYSTEM.sleep(ASK_AGAIN)) {
                    throw new RequestException(RequestError.of(
                            ErrorKind.FAILED,
                            "ZooKeeper is forced, but does not answer yet",
                            e.toString(),
                            "run the command again",
                            "look at " + process.folder()));
                }
            }
        }
    }

    /** This kind of problem makes the command try its other agents. */
    private RequestException notHere() {
        return refusal(
                ErrorKind.NO_COORDINATOR,
                "it does not answer, and " + config.node() + " reaches no agent whose server could go on",
                "run the command on a host with an intact server",
                "repair an external ensemble with its own tools");
    }

    private static RequestException refusal(ErrorKind kind, String why, String... remedies) {
        return new RequestException(RequestError.of(kind, "ZooKeeper is not forced", why, remedies));
    }
}
