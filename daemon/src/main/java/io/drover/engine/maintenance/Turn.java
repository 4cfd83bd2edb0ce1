package io.drover.engine.maintenance;

import io.drover.model.Maintenance;
import io.drover.model.OperationId;
import java.util.Optional;

/**
 * Where the current host's turn stands. It is finer than the stored stage, and is lost with the leader: the next one
 * begins that stage again.
 */
public sealed interface Turn {
    /** The run waits until the cluster can spare the host. */
    record Sparing() implements Turn {}

    /** The host is to be emptied for a command. */
    record BeforeDrain(Chore chore) implements Turn {}

    /** The drain has been asked for. */
    record Draining(Chore chore) implements Turn {}

    /** The host is empty, and the cluster must still be able to spare it. */
    record BeforeCommand(Chore chore) implements Turn {}

    /** A command runs. If it succeeds, the host has to return with a higher incarnation than this. */
    record Executing(Chore chore, long incarnation) implements Turn {}

    /** The run waits until the host is ready for its VMs. */
    record Returning() implements Turn {}

    /** The host has been asked back into service. */
    record Resuming(Storing then) implements Turn {}

    /** Its VMs are moving back. */
    record FailingBack(OperationId operation, Storing then) implements Turn {}

    /**
     * Progress is being stored.
     *
     * @param end how the leader stops afterwards; empty if it goes on
     * @param failures how many tries have failed
     */
    record Storing(Maintenance progress, Optional<MaintenanceStep.End> end, int failures) implements Turn {
        static Storing of(Maintenance progress) {
            return new Storing(progress, Optional.empty(), 0);
        }
    }

    /** Progress cannot be stored until there is a coordinator. Of two hosts, one alone has none. */
    record WithoutCoordinator(Storing then) implements Turn {}
}
