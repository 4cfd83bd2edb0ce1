package io.drover.model.update;

import java.time.Duration;

/**
 * What an operator asks of a run. A process that resumes a run is told it again.
 *
 * @param maxFailures the run stops when more hosts than this have failed; at least 0
 * @param limit the longest time for a command, for a drain and for each wait
 */
public record RollingUpdateTerms(DrainPolicy policy, Reboots reboots, int maxFailures, Duration limit) {
    /** When a host restarts during its turn. */
    public enum Reboots {
        NEVER,
        /** The command restarts it. */
        ALWAYS,
        /** The reboot command does, if the command's exit code asks for that. */
        ON_REQUEST
    }

    /** Returns the terms of a run that the cluster leads. */
    public static RollingUpdateTerms of(RollingUpdateOrder order) {
        return new RollingUpdateTerms(order.policy(), Reboots.ON_REQUEST, order.maxFailures(), order.limit());
    }

    /** Whether VMs that cannot leave run on until the command says that the host needs a reboot. */
    public boolean stopsLate() {
        return reboots == Reboots.ON_REQUEST && policy.immovable().stopsVm();
    }

    /** Whether this command reboots the host. */
    public boolean isRebootedBy(RollingUpdateTask task) {
        return task == RollingUpdateTask.REBOOT_COMMAND || reboots == Reboots.ALWAYS;
    }

    public DrainPolicy policyBefore(RollingUpdateTask task) {
        return task == RollingUpdateTask.COMMAND && stopsLate() ? policy.withImmovable(Immovable.RUN) : policy;
    }
}
