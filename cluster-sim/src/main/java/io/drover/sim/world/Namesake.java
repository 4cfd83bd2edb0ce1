package io.drover.sim.world;

import io.drover.coordination.Candidate;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import io.drover.node.NameTakeover;
import java.util.Optional;

/**
 * A second agent on a host, with another node's configuration and name. It models only the relevant part of an agent:
 * the attempt to join. If it is admitted, nothing maintains that node's lease any more.
 */
public final class Namesake {
    private static final long AGAIN = 1_000_000_000L;
    private static final int TRIES = 30;

    private final World world;
    private final Machine host;
    private final StoreClient client;
    private final StoreMembership membership;
    private final NodeRecord first;

    /**
     * Starts trying to join, for as long as the host's own agent runs.
     *
     * @param first the record it would join with
     */
    public Namesake(World world, Machine host, NodeRecord first) {
        this.world = world;
        this.host = host;
        this.first = first;
        this.client = new StoreClient(world, host, first.id());
        this.membership = new StoreMembership(client, host, first.id());
        tryToJoin(1);
    }

    private void tryToJoin(int attempt) {
        var _ = NameTakeover.join(
                        client,
                        new Candidate(first, false, Optional.empty(), false),
                        candidate -> membership.join(candidate, this::announcement, why -> {}))
                .whenComplete((joined, refusal) -> {
                    String of = "the second " + first.id() + ", on " + host.id() + ", ";
                    if (refusal == null) {
                        world.journal().note(of + "has joined in incarnation " + joined.incarnation());
                    } else if (attempt < TRIES) {
                        host.agent().after(AGAIN, () -> tryToJoin(attempt + 1));
                    } else {
                        world.journal().note(of + "gives up: " + refusal.getMessage());
                        client.close();
                    }
                });
    }

    /** Stops the duplicate, as an operator would on noticing the mistake. */
    public void end() {
        client.close();
    }

    /** Called when the duplicate dies along with the host's own agent. */
    public void lost() {
        client.drop();
    }

    private LiveNode announcement(long incarnation) {
        return new LiveNode(
                first.id(),
                incarnation,
                first.home().grpcAddress(),
                "",
                "sim",
                first.home().folder(),
                "");
    }
}
