package io.drover.hyperv.files;

import io.drover.hyperv.files.LargeFiles.Transfer;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Finds the files that belong to a VM. Only reads. Blocks; thread-safe. */
final class VmFiles {
    /** The files of a VM or a checkpoint, the definition first. */
    static final List<String> ENDINGS = List.of("vmcx", "vmgs", "vmrs");

    private final ShareFiles files;

    VmFiles(ShareFiles files) {
        this.files = files;
    }

    /** Returns the files that a VM's disks have now, which the record may be too old to name. */
    List<String> disks(VmSpec vm) throws IOException {
        Set<String> all = new TreeSet<>();
        for (String disk :
                vm.disks().stream().map(DiskSpec::path).filter(Shares::isShared).toList()) {
            String folder = ShareFiles.folderOf(disk);
            files.list(folder).stream()
                    .map(name -> folder + "\\" + name)
                    .filter(file -> DiskNames.diskOf(file).equals(DiskNames.diskOf(disk)))
                    .forEach(all::add);
        }
        return List.copyOf(all);
    }

    static List<String> ofCheckpoints(List<String> disks) {
        return disks.stream().filter(DiskNames::isOfCheckpoint).toList();
    }

    /** Returns the files of a definition and of the checkpoints beside it, each with its path in a new folder. */
    List<Transfer> definition(DefinitionPath source, DefinitionPath target, List<String> checkpointDisks)
            throws IOException {
        List<Transfer> all = new ArrayList<>();
        for (String name : filesOf(source.identifier(), files.list(source.machines()))) {
            all.add(new Transfer(source.machines() + "\\" + name, target.machines() + "\\" + name, true));
        }
        if (all.stream().map(Transfer::source).noneMatch(source.file()::equalsIgnoreCase)) {
            throw new NoSuchFileException(source.file());
        }
        all.addAll(checkpoints(source, source.checkpoints(), target, checkpointDisks));
        return all;
    }

    /**
     * Returns a VM's files in a folder of checkpoints, which other VMs may use too. A definition names its checkpoints,
     * but its format is not public. So if it seems to name none although there are some, all count that may be its
     * own. Those that may also be another VM's must not be renamed.
     */
    List<Transfer> checkpoints(
            DefinitionPath definition, String folder, DefinitionPath target, List<String> checkpointDisks)
            throws IOException {
        List<String> names = Listings.contain(files, folder) ? files.list(folder) : List.of();
        if (definition.isCopy() && folder.equalsIgnoreCase(definition.checkpoints())) {
            // No other VM uses this folder.
            return names.stream()
                    .filter(VmFiles::hasKnownEnding)
                    .map(name -> new Transfer(folder + "\\" + name, target.checkpoints() + "\\" + name, true))
                    .toList();
        }
        List<String> all = identifiersAmong(names);
        List<String> named = all.isEmpty() ? all : namedBy(definition, all);
        List<Transfer> found = new ArrayList<>();
        for (String id : named.isEmpty() && !checkpointDisks.isEmpty() ? all : named) {
            boolean isOwn = named.contains(id)
                    || !mentionedIn(folder + "\\" + id + ".vmcx", List.of(definition.identifier()))
                            .isEmpty();
            if (!isOwn && hasOnlyOtherDisks(folder + "\\" + id + ".vmcx", checkpointDisks)) {
                continue;
            }
            for (String name : filesOf(id, names)) {
                found.add(new Transfer(folder + "\\" + name, target.checkpoints() + "\\" + name, isOwn));
            }
        }
        return Collections.unmodifiableList(found);
    }

    /** A planned VM may hold its definition exclusively. Its checkpoints are then recognised by their own contents. */
    private List<String> namedBy(DefinitionPath definition, List<String> checkpoints) throws IOException {
        try {
            return mentionedIn(definition.file(), checkpoints);
        } catch (ShareFiles.InUse e) {
            return List.of();
        }
    }

    /** Returns whether a checkpoint legibly names disks, and none of them is one of this VM's. */
    private boolean hasOnlyOtherDisks(String checkpoint, List<String> checkpointDisks) throws IOException {
        List<String> stems = checkpointDisks.stream()
                .map(disk -> ShareFiles.nameOf(DiskNames.diskOf(disk)))
                .map(name -> name.substring(0, name.lastIndexOf('.')))
                .toList();
        // Other characters would not be found in UTF-16.
        boolean isSearchable = stems.stream().allMatch(StandardCharsets.US_ASCII.newEncoder()::canEncode);
        return isSearchable
                && !mentionedIn(checkpoint, List.of(".vhd", ".avhd")).isEmpty()
                && mentionedIn(checkpoint, stems).isEmpty();
    }

    private List<String> mentionedIn(String definition, List<String> identifiers) throws IOException {
        // Without its zeros, text in UTF-16 reads like any other.
        String text = new String(files.read(definition), StandardCharsets.ISO_8859_1)
                .replace("\0", "")
                .toUpperCase(Locale.ROOT);
        return identifiers.stream()
                .filter(id -> text.contains(id.toUpperCase(Locale.ROOT)))
                .toList();
    }

    /** Returns those of the names that are the files of a VM or a checkpoint. */
    static List<String> filesOf(String identifier, List<String> names) {
        return names.stream()
                .filter(name -> ENDINGS.stream().anyMatch(ending -> name.equalsIgnoreCase(identifier + "." + ending)))
                .toList();
    }

    /** Returns the identifiers of the checkpoints beside a definition. */
    List<String> checkpointIdentifiers(DefinitionPath definition) throws IOException {
        return identifiersAmong(files.listIfAny(definition.checkpoints()));
    }

    private static List<String> identifiersAmong(List<String> names) {
        return names.stream()
                .filter(VmFiles::isDefinition)
                .map(name -> name.substring(0, name.lastIndexOf('.')))
                .toList();
    }

    static boolean hasKnownEnding(String file) {
        return ENDINGS.stream().anyMatch(ending -> file.toLowerCase(Locale.ROOT).endsWith("." + ending));
    }

    static boolean isDefinition(String file) {
        return file.toLowerCase(Locale.ROOT).endsWith(".vmcx");
    }
}
