package io.drover.engine.coordinator.failover;

import io.drover.model.node.ProofKind;
import io.drover.model.report.DiskUse;

/**
 * Decides what may be done about one highly available VM of a silent host. An expired lease shows only that the host
 * should have stopped the guest: if its agent and its watchdog process have both failed, the guest is still working. Pure.
 *
 * <p>{@link SilentHost} supplies the evidence. docs/design/model.md explains what breaks without each case.
 */
public final class FencingRule {
    private FencingRule() {}

    /** What is known about the host itself. */
    public enum Liveness {
        /** The probes or the fencing device may still answer. */
        UNCHECKED,
        /** The host answers, or its fencing device reports power. */
        ALIVE,
        /** Nothing answers, but no prober is known to have reached the host while it ran. */
        HIDDEN,
        /** Neither the host nor a fencing device answers, although the host used to. */
        UNREACHABLE
    }

    /** Whether a power-off would help the VM. */
    public enum Benefit {
        /** The VM would not start elsewhere. */
        NONE,
        /** It would, but its guest has probably been stopped in order, as for an update or a shutdown of the host. */
        IF_DISKS_ARE_OPEN,
        /** It would, and it was running when the host fell silent. */
        UNLESS_DISKS_ARE_FREE
    }

    /** How far the host's handles on the VM's files may be closed, strictest first. */
    public enum HandleLimit {
        NEVER,
        /** Only while the disks are free. A saved guest's memory file would otherwise have to be copied. */
        STATE_FILES,
        /** Handles that reappear show that the host is alive. */
        ONCE,
        UNLIMITED
    }

    /**
     * What is known about the VM and its host.
     *
     * @param isStrict see {@link io.drover.model.settings.FailoverPolicy#strictFencing}
     */
    public record Evidence(ProofKind proof, Liveness host, DiskUse disks, Benefit benefit, boolean isStrict) {}

    /** What is allowed now. A released VM may get another owner. */
    public record Ruling(boolean mayRelease, HandleLimit closing, boolean mayPowerOff) {}

    /** Applies the first case that matches. */
    public static Ruling decide(Evidence evidence) {
        boolean isLeaseOver = evidence.proof != ProofKind.NONE;
        if (evidence.proof.isOff()) {
            return new Ruling(true, HandleLimit.UNLIMITED, false);
        }
        if (evidence.disks == DiskUse.FREE) {
            HandleLimit closing = isLeaseOver && !evidence.isStrict ? HandleLimit.STATE_FILES : HandleLimit.NEVER;
            return new Ruling(isLeaseOver, closing, false);
        }
        if (evidence.host == Liveness.UNCHECKED) {
            return new Ruling(false, HandleLimit.NEVER, false);
        }
        if (keepsOpenDisks(evidence.host, evidence.isStrict)) {
            return new Ruling(false, HandleLimit.NEVER, isPowerOffUseful(evidence));
        }
        return new Ruling(isLeaseOver, isLeaseOver ? HandleLimit.ONCE : HandleLimit.NEVER, false);
    }

    /** Returns whether such a host keeps the VMs whose disks are not known to be free. */
    static boolean keepsOpenDisks(Liveness host, boolean isStrict) {
        return host == Liveness.ALIVE || host == Liveness.HIDDEN || (isStrict && host == Liveness.UNREACHABLE);
    }

    private static boolean isPowerOffUseful(Evidence evidence) {
        return switch (evidence.benefit) {
            case NONE -> false;
            case IF_DISKS_ARE_OPEN -> evidence.disks == DiskUse.OPEN;
            // The open disks of a crashed host often show as a check that does not end.
            case UNLESS_DISKS_ARE_FREE -> evidence.disks == DiskUse.OPEN || evidence.disks == DiskUse.UNKNOWN;
        };
    }
}
