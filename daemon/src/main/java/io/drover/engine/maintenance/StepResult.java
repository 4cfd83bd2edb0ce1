package io.drover.engine.maintenance;

import io.drover.model.Maintenance;
import io.drover.model.OperationId;
import java.util.List;

/** What came of a {@link MaintenanceStep}. Its texts are passed on to people, and decide nothing. */
public sealed interface StepResult {
    StepResult NONE = new None();

    /** There is nothing to tell, or no step was taken yet. */
    record None() implements StepResult {}

    /** A dry run has named the VMs that would stay. */
    record Tried(List<Staying> staying) implements StepResult {
        public Tried {
            staying = List.copyOf(staying);
        }
    }

    /** A VM that a drain would leave on its host. It need not be in the cluster. */
    record Staying(String vm, String why) {}

    /** The cluster has begun an operation. */
    record Begun(OperationId operation) implements StepResult {}

    /** A drain has ended. */
    record Finished(boolean isCompleted, String message) implements StepResult {}

    /**
     * A command has ended.
     *
     * @param code its exit code; -1 if it has none
     * @param text worded to follow "the command"
     */
    record Exited(int code, String text) implements StepResult {
        /** 3010 is Windows' code for "done, but a reboot is needed". The single byte of other systems leaves 194 of it. */
        public boolean asksForReboot() {
            return code == 3010 || code == 194;
        }
    }

    /** The cluster has this record now. */
    record Stored(Maintenance record) implements StepResult {}

    /** A call has failed. */
    sealed interface Failed extends StepResult {
        String why();
    }

    /** The cluster has refused the call. */
    record Refused(String why) implements Failed {}

    /** No coordinator has answered, so the call may or may not have taken effect. */
    record Unanswered(String why) implements Failed {}
}
