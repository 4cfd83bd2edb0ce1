package io.drover.hyperv.files;

import io.drover.hypervisor.Announcer;
import io.drover.model.event.Grounds;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Puts the earlier definitions of a VM out of use: each is marked as {@link Superseded}, renamed, and in the end deleted.
 * The renaming keeps a returning host from starting the VM or merging its disks before its agent runs. Every step may be
 * repeated, by any host. Blocks; thread-safe.
 */
public final class RetiredDefinitions {
    static final String RETIRED = ".retired";

    /** For so long a person can go back to a definition. */
    private static final Duration KEPT_FOR = Duration.ofDays(7);

    /** A definition whose state files were copied may be as large as the VM's memory. */
    private static final int KEPT_MAX = 2;

    private final ShareFiles files;
    private final InstantSource clock;

    public RetiredDefinitions(ShareFiles files, InstantSource clock) {
        this.files = files;
        this.clock = clock;
    }

    /** Retires the definitions that this one was copied from, unless it is gone. It must be on record. */
    public void retireBefore(DefinitionPath current) throws IOException {
        retireBefore(current, current, DefinitionChain.LENGTH_MAX);
    }

    private void retireBefore(DefinitionPath later, DefinitionPath current, int stepsLeft) throws IOException {
        Optional<Origin> origin = Origin.of(files, later);
        if (stepsLeft == 0 || origin.isEmpty() || origin.get().predecessor().is(current)) {
            return;
        }
        DefinitionPath earlier = origin.get().predecessor();
        Optional<Superseded> mark = Superseded.of(files, earlier);
        // A note that names another successor was written before the VM returned to that definition.
        if (mark.isPresent() && mark.get().successor().is(later)) {
            putAside(earlier, mark.get());
            return;
        }
        // A repair removes the copy before it deletes the note, so this must be checked after the note has been read.
        if (!new DefinitionChain(files).exists(current)) {
            return;
        }
        // The oldest comes first, because the next try after an interruption stops at the first note that it finds.
        retireBefore(earlier, current, stepsLeft - 1);
        Set<String> disks = new TreeSet<>(origin.get().checkpointDisks());
        mark.ifPresent(outdated -> disks.addAll(outdated.checkpointDisks()));
        deleteOutdatedFiles(earlier);
        putAside(earlier, mark(earlier, later, List.copyOf(disks)));
    }

    /** Deletes the retired files that lie beside a definition which has since become current again. */
    public void deleteOutdatedFiles(DefinitionPath definition) throws IOException {
        List<String> names = files.listIfAny(definition.machines());
        for (String name : VmFiles.filesOf(definition.identifier(), names)) {
            if (names.stream().anyMatch((name + RETIRED)::equalsIgnoreCase)) {
                files.delete(definition.machines() + "\\" + name + RETIRED);
            }
        }
    }

    /** Marks a definition as replaced by the current one, with all of the VM's present checkpoints. */
    public Superseded supersede(DefinitionPath other, DefinitionPath current, VmSpec vm) throws IOException {
        return mark(other, current, VmFiles.ofCheckpoints(new VmFiles(files).disks(vm)));
    }

    private Superseded mark(DefinitionPath earlier, DefinitionPath later, List<String> checkpointDisks)
            throws IOException {
        Superseded mark = new Superseded(later, clock.instant(), checkpointDisks, false);
        mark.write(files, earlier);
        return mark;
    }

    /** Renames the files of a marked definition, unless a living host has them open. */
    public void putAside(DefinitionPath definition, Superseded mark) throws IOException {
        if (mark.areFilesGone()) {
            return;
        }
        List<String> names = files.list(definition.machines());
        try {
            for (String ending : VmFiles.ENDINGS) {
                String name = definition.identifier() + "." + ending;
                // A file beside its renamed self is somebody's restore.
                if (names.stream().noneMatch((name + RETIRED)::equalsIgnoreCase)) {
                    for (String found :
                            names.stream().filter(name::equalsIgnoreCase).toList()) {
                        String file = definition.machines() + "\\" + found;
                        files.rename(file, file + RETIRED);
                    }
                }
            }
            mark.withFilesGone().write(files, definition);
        } catch (ShareFiles.InUse e) {
            // That host deletes them with its registration.
        }
    }

    /** Returns whether a VM has ever failed over. */
    public boolean hasCopies(DefinitionPath definition) throws IOException {
        return !files.listIfAny(definition.copies()).isEmpty();
    }

    /**
     * Retires every other definition of a VM that runs, and deletes the old ones.
     *
     * @param generation that of its record. A copy for this or a later one may be about to be used
     * @param isUsed whether the running VM keeps files in a folder
     */
    public void tidy(DefinitionPath current, VmSpec vm, long generation, Predicate<String> isUsed, Announcer acts)
            throws IOException {
        // Somebody may have gone back to it.
        files.delete(current.beside(Superseded.ENDING));
        deleteOutdatedFiles(current);
        FirstStart.DONE.write(files, current);
        retireBefore(current);
        if (current.isCopy() && !isUsed.test(current.original().folder())) {
            restoreMarkOfOriginal(current);
        }
        List<DefinitionPath> others = new ArrayList<>(List.of(current.original()));
        files.list(current.copies()).forEach(name -> others.add(current.inCopy(name)));
        List<Map.Entry<DefinitionPath, Superseded>> retired = new ArrayList<>();
        for (DefinitionPath other : others) {
            if (!other.is(current) && !isUsed.test(other.folder())) {
                markOf(other, current, vm, generation).ifPresent(mark -> retired.add(Map.entry(other, mark)));
            }
        }
        retired.sort(
                Map.Entry.comparingByValue(Comparator.comparing(Superseded::at).reversed()));
        for (int i = 0; i < retired.size(); i++) {
            DefinitionPath definition = retired.get(i).getKey();
            Superseded mark = retired.get(i).getValue();
            putAside(definition, mark);
            if (mark.areFilesGone()
                    && (i >= KEPT_MAX || mark.at().plus(KEPT_FOR).isBefore(clock.instant()))) {
                delete(definition, acts);
            }
        }
    }

    /** An agent that hung just before it tidied deletes its own definition's note when it wakes up after the failover. */
    private void restoreMarkOfOriginal(DefinitionPath current) throws IOException {
        DefinitionPath original = current.original();
        if (Superseded.of(files, original).isPresent()
                || files.listIfAny(original.machines()).isEmpty()) {
            return;
        }
        DefinitionPath later = current;
        for (int step = 0; step < DefinitionChain.LENGTH_MAX; step++) {
            Optional<Origin> origin = Origin.of(files, later);
            if (origin.isEmpty()) {
                return;
            } else if (origin.get().predecessor().is(original)) {
                retireBefore(later, current, 1);
                return;
            }
            later = origin.get().predecessor();
        }
    }

    /** Marks a copy that has never come on record, or that the VM has left by somebody else's hand. */
    private Optional<Superseded> markOf(DefinitionPath other, DefinitionPath current, VmSpec vm, long generation)
            throws IOException {
        Optional<Superseded> mark = Superseded.of(files, other);
        if (mark.isPresent() || other.generation().orElse(generation) >= generation) {
            return mark;
        }
        return Optional.of(supersede(other, current, vm));
    }

    /** Returns what a host that died in the middle of a copy has left in a folder. */
    private static List<String> partialCopies(String folder, List<String> names) {
        return names.stream()
                .filter(name -> name.endsWith(".partial"))
                .map(name -> folder + "\\" + name)
                .toList();
    }

    private void delete(DefinitionPath definition, Announcer acts) throws IOException {
        List<String> names = files.list(definition.machines());
        if (!VmFiles.filesOf(definition.identifier(), names).isEmpty()) {
            return; // Somebody has restored it.
        }
        List<String> doomed = new ArrayList<>();
        if (names.contains(ShareFiles.nameOf(definition.beside(LargeFiles.INCOMPLETE)))) {
            doomed.add(definition.beside(LargeFiles.INCOMPLETE));
        }
        for (String ending : VmFiles.ENDINGS) {
            names.stream()
                    .filter((definition.identifier() + "." + ending + RETIRED)::equalsIgnoreCase)
                    .forEach(name -> doomed.add(definition.machines() + "\\" + name));
        }
        // The original's folder of checkpoints may have those of other VMs, and a copy may have taken them along.
        List<String> checkpoints = definition.isCopy() ? files.listIfAny(definition.checkpoints()) : List.of();
        checkpoints.stream()
                .filter(VmFiles::hasKnownEnding)
                .forEach(name -> doomed.add(definition.checkpoints() + "\\" + name));
        if (definition.isCopy()) {
            doomed.addAll(partialCopies(definition.machines(), names));
            doomed.addAll(partialCopies(definition.checkpoints(), checkpoints));
        }
        if (!doomed.isEmpty()) {
            acts.aboutTo(
                    "its earlier configuration in " + definition.folder() + " is deleted", Grounds.DEFINITION_REPLACED);
            for (String file : doomed) {
                files.delete(file);
            }
        }
    }
}
