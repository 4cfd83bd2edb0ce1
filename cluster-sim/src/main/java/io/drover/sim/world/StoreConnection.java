package io.drover.sim.world;

import io.drover.coordination.Coordination;
import io.drover.coordination.Election;
import io.drover.coordination.Membership;
import io.drover.coordination.RecordStore;
import java.util.function.Consumer;

/** The coordination port of a simulated process. Stages complete and listeners run in that process. */
public final class StoreConnection implements Coordination {
    private final StoreClient client;
    private final StoreElection election;
    private final StoreMembership membership;

    /** Starts connecting a host's agent immediately. */
    public StoreConnection(World world, Machine host) {
        this.client = new StoreClient(world, host);
        this.election = new StoreElection(world, client, host);
        this.membership = new StoreMembership(client, host);
    }

    /** Returns the underlying client. */
    public StoreClient client() {
        return client;
    }

    @Override
    public RecordStore records() {
        return client;
    }

    @Override
    public Election election() {
        return election;
    }

    @Override
    public Membership membership() {
        return membership;
    }

    @Override
    public void onConnection(Consumer<Connection> listener) {
        listener.accept(client.connection());
        client.onConnection(listener);
    }

    @Override
    public void close() {
        election.close();
        membership.close();
        client.close();
    }
}
