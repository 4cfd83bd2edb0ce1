package io.drover.model.vm;

import io.drover.model.report.LocalFolder;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * What a VM's definition means for where it can run. The agent that has the VM reads it from the host.
 *
 * @param host the computer name of the host that had it last; empty if the traits are unknown, or the VM has just
 *     brought its files to another host
 * @param startupMemory bytes that a VM with dynamic memory starts with; 0 if its memory is static
 * @param mobilityLimits strongest first
 * @param localBytes what its files on the host's own disks may take; 0 if it has none, or its host names no {@link
 *     LocalFolder}
 * @param localParents the parents of its differencing disks that are on the host's own disks, apart from those of its
 *     checkpoints. No move takes them along, so another host needs them at the same paths
 */
@RecordBuilder
public record VmTraits(
        String host,
        long startupMemory,
        List<MobilityLimit> mobilityLimits,
        List<Need> needs,
        long localBytes,
        List<String> localParents)
        implements VmTraitsBuilder.With {
    /** The traits of a VM that no host has described. A hypervisor without definitions describes only local files. */
    public static final VmTraits UNKNOWN = new VmTraits("", 0, List.of(), List.of(), 0);

    public VmTraits {
        mobilityLimits = mobilityLimits.stream().distinct().sorted().toList();
        needs = List.copyOf(needs);
        localParents = List.copyOf(localParents);
    }

    /** Creates the traits of a VM without local parent disks. */
    public VmTraits(
            String host, long startupMemory, List<MobilityLimit> mobilityLimits, List<Need> needs, long localBytes) {
        this(host, startupMemory, mobilityLimits, needs, localBytes, List.of());
    }

    public boolean isKnown() {
        return !host.isEmpty();
    }

    /** Returns the strongest tie. */
    public Optional<MobilityLimit> mobilityLimit() {
        return mobilityLimits.isEmpty() ? Optional.empty() : Optional.of(mobilityLimits.get(0));
    }

    /** Returns the tie that keeps any other host from starting the VM. */
    public Optional<MobilityLimit> pin() {
        return mobilityLimit()
                .filter(mobilityLimit -> mobilityLimit.bestProtectionLevel() != ProtectionLevel.PROTECTED);
    }

    /** Returns the most that the cluster can do for the VM. */
    public ProtectionLevel bestProtectionLevel() {
        return mobilityLimits.isEmpty()
                ? ProtectionLevel.PROTECTED
                : mobilityLimits.get(0).bestProtectionLevel();
    }

    /** Returns the bytes that a move has to find room for. See {@link VmSpec#carryingFiles}. */
    public long carriedBytes() {
        return mobilityLimits.contains(MobilityLimit.LOCAL_FILES) ? 0 : localBytes;
    }

    /** Returns the traits of the VM when it is off. */
    VmTraits atRest() {
        return withNeeds(needs.stream()
                .filter(need -> need.kind() != Need.Kind.PROCESSOR)
                .toList());
    }
}
