package io.drover.engine.update;

import io.drover.model.OperationId;
import java.util.List;

/** What came of a {@link RollingUpdateStep}. Its texts are passed on to people, and decide nothing. */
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

    /** The state of one of the operator's commands. */
    sealed interface CommandState extends StepResult {}

    /** The command is not running, and has no result. */
    record NotStarted() implements CommandState {}

    /** A command is running on the host. */
    record Running() implements CommandState {}

    /**
     * A command has ended.
     *
     * @param code its exit code; -1 if it has none
     * @param text worded to follow "the command"
     */
    record Exited(int code, String text) implements CommandState {
        /** Windows' code for "done, but a reboot is needed". */
        public static final int REBOOT_REQUIRED = 3010;

        /** Returns the result of a command that has exited by itself. */
        public static Exited with(int code) {
            return new Exited(code, "exited with " + code);
        }

        /** The single byte of other systems leaves 194 of {@link #REBOOT_REQUIRED}. */
        public boolean asksForReboot() {
            return code == REBOOT_REQUIRED || code == 194;
        }
    }

    /** A call has failed. */
    sealed interface Failed extends StepResult {
        String why();
    }

    /** The cluster has refused the call. */
    record Refused(String why) implements Failed {}

    /** No coordinator has answered, so the call may or may not have taken effect. */
    record Unanswered(String why) implements Failed {}
}
