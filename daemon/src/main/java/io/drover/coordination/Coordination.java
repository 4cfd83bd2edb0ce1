package io.drover.coordination;

import java.util.function.Consumer;

/** One connection to the coordination service. */
public interface Coordination extends AutoCloseable {
    RecordStore records();

    /** This node's part in the leader election. */
    Election election();

    /** This node's membership in the set of live nodes. */
    Membership membership();

    /** Reports the current connection state and then each change, on an adapter thread. */
    void onConnection(Consumer<Connection> listener);

    /** Ends the session and releases its resources. */
    @Override
    void close();

    /** The last known connection state. Advisory only. */
    enum Connection {
        /** The service answered recently. */
        CONNECTED,
        /** The service has not answered recently, but the session may still be alive. */
        SUSPENDED,
        /** The session has ended, or must be assumed to have ended. */
        LOST
    }
}
