package io.drover.model.vm;

import java.util.List;
import java.util.Optional;

/**
 * One property of a processor, as Hyper-V describes it for a running VM or for a host (Msvm_CompatibilityVector).
 *
 * @param id VectorId
 * @param operation CompareOperation, 0 to 9
 * @param bits CompatibilityInfo, unsigned
 */
public record ProcessorVector(int id, int operation, long bits) {

    /** Returns the VM's first vector that the host does not satisfy, or empty if the VM can run there. */
    public static Optional<ProcessorVector> misfit(List<ProcessorVector> vm, List<ProcessorVector> host) {
        for (ProcessorVector needed : vm) {
            if (!needed.fitsAny(host)) {
                return Optional.of(needed);
            }
        }
        return Optional.empty();
    }

    private boolean fitsAny(List<ProcessorVector> host) {
        for (ProcessorVector offered : host) {
            if (offered.id == id && fits(offered)) {
                return true;
            }
        }
        return false;
    }

    private boolean fits(ProcessorVector host) {
        return switch (operation) {
            case 0 -> bits == host.bits;
            case 1 -> (bits & host.bits) == host.bits;
            case 2 -> (bits & host.bits) == bits;
            case 3 -> (bits & host.bits) == 0;
            case 4 -> Long.compareUnsigned(bits, host.bits) > 0;
            case 5 -> Long.compareUnsigned(bits, host.bits) >= 0;
            case 6 -> Long.compareUnsigned(bits, host.bits) < 0;
            case 7 -> Long.compareUnsigned(bits, host.bits) <= 0;
            case 8 -> host.bits != 0 && Long.remainderUnsigned(bits, host.bits) == 0;
            case 9 -> bits != 0 && Long.remainderUnsigned(host.bits, bits) == 0;
            // An unknown operation counts as not satisfied.
            default -> false;
        };
    }
}
