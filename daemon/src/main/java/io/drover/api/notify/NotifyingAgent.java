package io.drover.api.notify;

import io.drover.model.NodeId;
import io.drover.model.event.Reason;
import io.drover.model.problem.Fault;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The agent around a notifier. */
public interface NotifyingAgent {
    String cluster();

    NodeId self();

    /** The host:port at which other agents reach this one. */
    String address();

    Instant now();

    /** Returns the time that a message shows. Unlike {@link #now}, it may jump. */
    default Instant wallTime() {
        return now();
    }

    /** Returns the cluster's problems and news; empty if there is no answer. */
    Optional<List<Fault>> problems();

    /** Returns the problems and news that this node can see by itself, given why it has no coordinator. */
    List<Fault> problemsAlone(Fault why);

    /** Whether the agent at this host:port answers. */
    boolean answers(String address);

    void attempted(boolean isDelivered);

    void tell(Reason reason);
}
