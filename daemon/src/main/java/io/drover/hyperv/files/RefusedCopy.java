package io.drover.hyperv.files;

import static io.drover.hyperv.files.RetiredDefinitions.RETIRED;

import io.drover.model.vm.DefinitionPath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A failover's copy of a definition that is {@linkplain FirstStart#REFUSED refused}, and the way back from it. Every
 * step may be repeated, by any host. Methods block.
 *
 * @param unstarted the copies from which the VM has never started, the latest first
 * @param previous the definition from which it last ran
 * @param hasCheckpoints whether it had any when it was copied
 */
public record RefusedCopy(
        ShareFiles files, List<DefinitionPath> unstarted, DefinitionPath previous, boolean hasCheckpoints) {
    public RefusedCopy {
        unstarted = List.copyOf(unstarted);
    }

    /** Returns empty unless this definition is a refused copy. */
    public static Optional<RefusedCopy> of(ShareFiles files, DefinitionPath recorded) throws IOException {
        if (!recorded.isCopy() || FirstStart.of(files, recorded) != FirstStart.REFUSED) {
            return Optional.empty();
        }
        List<DefinitionPath> unstarted = new ArrayList<>();
        boolean hasCheckpoints = false;
        DefinitionPath next = recorded;
        while (FirstStart.of(files, next) != FirstStart.DONE) {
            Optional<Origin> origin = Origin.of(files, next);
            if (origin.isEmpty() || unstarted.contains(next)) {
                throw new IOException(next.beside(Origin.ENDING) + " does not lead to the previous configuration");
            }
            unstarted.add(next);
            hasCheckpoints |= !origin.get().checkpoints().isEmpty()
                    || !origin.get().checkpointDisks().isEmpty();
            next = origin.get().predecessor();
        }
        return Optional.of(new RefusedCopy(files, unstarted, next, hasCheckpoints));
    }

    /**
     * Returns whether the previous files are still under their retired names. A refused copy refers to their real
     * names, so only then does the removal of its registration leave them alone.
     */
    public boolean isPreviousRetired() throws IOException {
        List<String> names = files.list(previous.machines());
        return find(previous, "vmcx" + RETIRED, names).isPresent()
                && VmFiles.filesOf(previous.identifier(), names).isEmpty();
    }

    /** Returns whether nothing is left to do. */
    public boolean isReverted() throws IOException {
        return Superseded.of(files, previous).isEmpty() && files.has(previous.file());
    }

    /**
     * Brings a memory-sized state file back. The removal of the copy's registration would delete it.
     *
     * @param isRegisteredHere whether this host holds the file open, and so has to copy it. That can take minutes
     */
    public void returnStateFile(boolean isRegisteredHere) throws IOException {
        List<String> names = files.list(previous.machines());
        if (find(previous, "vmrs", names).isPresent()
                || find(previous, "vmrs" + RETIRED, names).isPresent()) {
            return;
        }
        for (DefinitionPath copy : unstarted) {
            Optional<String> state = find(copy, "vmrs", files.listIfAny(copy.machines()));
            if (state.isPresent() && isRegisteredHere) {
                files.copy(state.get(), previous.beside("vmrs" + RETIRED));
                return;
            } else if (state.isPresent()) {
                files.rename(state.get(), previous.beside("vmrs" + RETIRED));
                return;
            }
        }
    }

    /**
     * Retires the copies, and gives the previous files their names back.
     *
     * @throws ShareFiles.InUse if a host still has a copy registered. The previous files are unchanged then
     */
    public void revert() throws IOException {
        for (DefinitionPath copy : unstarted) {
            Optional<String> definition = find(copy, "vmcx", files.listIfAny(copy.machines()));
            if (definition.isPresent()) {
                files.rename(definition.get(), definition.get() + RETIRED);
            }
        }
        List<String> names = files.list(previous.machines());
        // The definition comes last, because a host may import the VM as soon as it is there.
        for (String ending : List.of("vmrs", "vmgs", "vmcx")) {
            Optional<String> retired = find(previous, ending + RETIRED, names);
            if (retired.isPresent() && find(previous, ending, names).isEmpty()) {
                String file = retired.get();
                files.rename(file, file.substring(0, file.length() - RETIRED.length()));
            }
        }
        if (!files.has(previous.file())) {
            throw new IOException(previous.file() + " is missing");
        }
        files.delete(previous.beside(Superseded.ENDING));
    }

    /** Returns a file's path as its folder spells it. */
    private static Optional<String> find(DefinitionPath definition, String ending, List<String> names) {
        return names.stream()
                .filter((definition.identifier() + "." + ending)::equalsIgnoreCase)
                .findFirst()
                .map(name -> definition.machines() + "\\" + name);
    }
}
