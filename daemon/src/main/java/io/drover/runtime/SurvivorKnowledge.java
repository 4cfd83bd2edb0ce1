package io.drover.runtime;

import io.drover.api.SurvivorStatus;
import io.drover.engine.coordinator.status.LastKnown;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.history.SurvivorEvents;
import io.drover.model.NodeId;
import io.drover.model.history.LostGuest;
import io.drover.model.node.VoterSet;
import io.drover.model.problem.Fault;
import io.drover.node.Neighbours;
import io.drover.node.Node;
import io.drover.node.port.Loop;
import io.drover.node.seat.LastRecords;
import io.drover.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps what this node knows without a coordinator. The nodes that copy the histories follow the records all the time,
 * and the others only while they are asked, because each follower reads every change. Thread-safe.
 */
final class SurvivorKnowledge {
    private static final Duration EVERY = Duration.ofSeconds(1);
    private static final Duration STORE_EVERY = Duration.ofSeconds(10);

    /** How long a question waits for the first read of the records. */
    private static final Duration FIRST_READ = Duration.ofSeconds(2);

    private static final Duration FOLLOWS_AFTER_QUESTION = Duration.ofMinutes(1);

    /** An orderly handover takes seconds. One that takes longer has failed. */
    private static final Duration HANDOVER = Duration.ofSeconds(30);

    private final NodeId self;
    private final Loop loop;
    private final Node node;
    private final LastRecords records;
    private final BooleanSupplier isVoter;
    private final Supplier<Optional<Fault>> ensembleOutage;
    private final SurvivorEvents events;
    private final Queue<LostGuest> losses = new ConcurrentLinkedQueue<>();
    private volatile LastKnown known;
    private volatile CompletableFuture<Void> loaded = new CompletableFuture<>();
    private volatile Instant wantedUntil = Instant.MIN;
    private volatile Instant coordinatedAt = Instant.MIN;

    private SurvivorKnowledge(
            AgentBasics agent,
            NodeWiring host,
            LastKnown stored,
            BooleanSupplier isVoter,
            Supplier<Optional<Fault>> ensembleOutage) {
        this.self = agent.config().node();
        this.loop = host.loop();
        this.node = host.node().node();
        this.isVoter = isVoter;
        this.ensembleOutage = ensembleOutage;
        this.events = new SurvivorEvents(self, agent.reasons()::tell, losses::add);
        this.known = stored;
        this.records = new LastRecords(loop, host.coordination().records(), agent.reasons(), this::recordsAre);
    }

    static SurvivorKnowledge start(
            AgentBasics agent, NodeWiring host, BooleanSupplier isVoter, Supplier<Optional<Fault>> ensembleOutage) {
        LastKnownFile file = new LastKnownFile(agent.data().path());
        SurvivorKnowledge knowledge = new SurvivorKnowledge(agent, host, file.read(), isVoter, ensembleOutage);
        agent.newLoop("last known records", "drover-records")
                .every(
                        STORE_EVERY,
                        () -> file.update(knowledge.known, host.loop().instant()));
        host.loop().every(EVERY, knowledge::poll);
        return knowledge;
    }

    /** Completes once the records have been read, or that has taken too long. */
    CompletionStage<Void> refresh() {
        wantedUntil = loop.instant().plus(FOLLOWS_AFTER_QUESTION);
        if (ensembleOutage.get().isPresent()) {
            return CompletableFuture.completedFuture(null);
        }
        loop.execute(() -> records.follow(true));
        return loaded.copy().completeOnTimeout(null, FIRST_READ.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns empty if this node has never read the records. */
    Optional<ClusterView> view() {
        return known.at().map(_ -> known.view(node.lastReport(), loop.wallTime()));
    }

    /** Returns why this node has no coordinator, as far as it can tell. */
    Fault why() {
        return ensembleOutage
                .get()
                .orElseGet(() -> known.whyNoCoordinator(
                        self, node.hypervisorFailure(), node.neighbours().readAt(), loop.instant()));
    }

    /** Returns whether a node has gone, and ZooKeeper's majority with it. A call to it would only time out. */
    boolean isLost(NodeId other) {
        return !known.isCurrent(loop.instant())
                && ensembleOutage
                        .get()
                        .filter(outage -> outage.nodes().contains(other))
                        .isPresent();
    }

    /** Builds the status, which is slow in a large cluster. */
    GetStatusResponse.Builder status(Fault why) {
        Instant now = loop.instant();
        Optional<NodeId> recent =
                node.neighbours().coordinator().filter(_ -> now.isBefore(coordinatedAt.plus(HANDOVER)));
        Instant wall = loop.wallTime();
        LastKnown shown = new LastKnown(known.records(), known.at().map(at -> wall.minus(Duration.between(at, now))));
        return new SurvivorStatus(self, shown, node.lastReport(), wall).of(why, recent);
    }

    /** Hands over the roles that have gone down since the last call. The node's loop must not wait for the disk that keeps them. */
    void passLossesTo(Consumer<LostGuest> log) {
        while (!losses.isEmpty()) {
            log.accept(losses.remove());
        }
    }

    private boolean follows() {
        return isVoter.getAsBoolean()
                || node.neighbours().addresses().size() <= VoterSet.MOST
                || loop.instant().isBefore(wantedUntil);
    }

    private void recordsAre(ClusterView view) {
        known = new LastKnown(view, Optional.of(loop.instant()));
        loaded.complete(null);
    }

    private void poll() {
        Neighbours neighbours = node.neighbours();
        records.follow(follows());
        if (!records.isCurrent()) {
            loaded = loaded.isDone() ? new CompletableFuture<>() : loaded;
            return;
        }
        known = known.confirmedAt(neighbours.readAt());
        if (!known.isCurrent(loop.instant())) {
            node.lastReport()
                    .ifPresent(own -> known = events.observe(known, own, ensembleOutage.get(), loop.instant()));
            return;
        }
        events.hasQuorum();
        if (neighbours.coordinator().flatMap(neighbours::address).isPresent()) {
            coordinatedAt = neighbours.readAt();
        }
    }
}
