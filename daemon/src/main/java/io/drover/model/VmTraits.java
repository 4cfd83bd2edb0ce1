package io.drover.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * What a VM's definition means for where it can run. The agent that has the VM reads it from the host.
 *
 * @param host the computer name of the host that had it last; empty if the traits are unknown, or the VM has just
 *     brought its files to another host
 * @param startupMemory bytes that a VM with dynamic memory starts with; 0 if its memory is static
 * @param ties strongest first
 * @param localBytes what its files on the host's own disks may take; 0 if it has none, or its host names no {@link
 *     LocalFolder}
 */
@RecordBuilder
public record VmTraits(String host, long startupMemory, List<Tie> ties, List<Need> needs, long localBytes)
        implements VmTraitsBuilder.With {
    /** The traits of a VM that no host has described. A hypervisor without definitions describes only local files. */
    public static final VmTraits UNKNOWN = new VmTraits("", 0, List.of(), List.of(), 0);

    public VmTraits {
        ties = ties.stream().distinct().sorted().toList();
        needs = List.copyOf(needs);
    }

    public boolean isKnown() {
        return !host.isEmpty();
    }

    /** Returns the strongest tie. */
    public Optional<Tie> tie() {
        return ties.isEmpty() ? Optional.empty() : Optional.of(ties.get(0));
    }

    /** Returns the tie that keeps any other host from starting the VM. */
    public Optional<Tie> pin() {
        return tie().filter(tie -> tie.bestCare() != Care.PROTECTED);
    }

    /** Returns the most that the cluster can do for the VM. */
    public Care bestCare() {
        return ties.isEmpty() ? Care.PROTECTED : ties.get(0).bestCare();
    }

    /** Returns the bytes that a move has to find room for. See {@link VmSpec#carryingFiles}. */
    public long carriedBytes() {
        return ties.contains(Tie.LOCAL_FILES) ? 0 : localBytes;
    }

    /** Returns the traits of the VM when it is off. */
    VmTraits atRest() {
        return withNeeds(needs.stream()
                .filter(need -> need.kind() != Need.Kind.PROCESSOR)
                .toList());
    }
}
