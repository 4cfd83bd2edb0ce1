package io.drover.hyperv.files;

import io.drover.hyperv.files.LargeFiles.Transfer;
import io.drover.hyperv.files.ShareFiles.Stamp;
import io.drover.hyperv.files.ShareFiles.Tolerance;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.VmSpec;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Copies a VM's definition, guest state and checkpoints into a new folder. Memory-sized files are left to {@link
 * LargeFiles}, and the disks stay. Blocks; thread-safe.
 */
public final class DefinitionCopies {
    /** State files of more bytes than this are renamed where possible. Definitions and TPM state are smaller. */
    public static final long LARGE_FILE = 16L << 20;

    private final ShareFiles files;
    private final VmFiles vmFiles;
    private final LargeFiles largeFiles;
    private final Supplier<String> tags;

    /** @param tags supplies letters and digits that make a folder's name unique */
    public DefinitionCopies(ShareFiles files, Supplier<String> tags) {
        this.files = files;
        this.vmFiles = new VmFiles(files);
        this.largeFiles = new LargeFiles(files);
        this.tags = tags;
    }

    /**
     * Returns a copy of a definition for this placement of the VM, or the source itself if it was made for it. The source
     * stays unchanged. Once the copy is on record, it has to be {@linkplain #complete completed}.
     *
     * @param source must be complete
     * @param host this host's computer name
     * @throws ShareFiles.InUse if a host writes to the VM's files, or may hand the VM over
     */
    public DefinitionPath copy(DefinitionPath source, DefinitionImport request, String host, CopyMonitor monitor)
            throws IOException {
        boolean isOwn = source.generation().equals(OptionalLong.of(request.generation()))
                && Origin.of(files, source)
                        .filter(origin -> origin.host().equalsIgnoreCase(host))
                        .isPresent();
        if (isOwn) {
            return source;
        }
        if (request.awaitsHandOver()) {
            files.probe(source.file(), Tolerance.NOBODY);
        }
        List<String> disks = idleDisks(request.vm());
        List<String> checkpointDisks = VmFiles.ofCheckpoints(disks);
        DefinitionPath target = source.next(request.generation(), tags.get());
        List<Transfer> transfers = vmFiles.definition(source, target, checkpointDisks);
        try {
            copyOrDefer(transfers, target, monitor);
            if (!vmFiles.definition(source, target, checkpointDisks).equals(transfers)
                    || !idleDisks(request.vm()).equals(disks)) {
                throw new ShareFiles.InUse(source.file());
            }
            FirstStart.AWAITED.write(files, target);
            new Origin(source, host, checkpointDisks, vmFiles.checkpointIdentifiers(target)).write(files, target);
            return target;
        } catch (IOException e) {
            discard(target, e);
            throw e;
        }
    }

    /** Moves the memory-sized files into a copy that is on record. Does nothing if the definition is complete. */
    public void complete(DefinitionPath definition, CopyMonitor monitor) throws IOException {
        largeFiles.finish(definition, monitor);
    }

    private void copyOrDefer(List<Transfer> transfers, DefinitionPath target, CopyMonitor monitor) throws IOException {
        List<Transfer> small = new ArrayList<>();
        List<Transfer> deferred = new ArrayList<>();
        Map<Transfer, Stamp> large = new LinkedHashMap<>();
        for (Transfer each : transfers) {
            if (!isLarge(each)) {
                small.add(each);
            } else if (each.mayRename() && isClosed(each.source())) {
                deferred.add(each);
            } else {
                large.put(each, files.stamp(each.source()));
            }
        }
        largeFiles.copy(List.copyOf(large.keySet()), target, monitor);
        for (Transfer each : small) {
            files.copy(each.source(), each.target());
        }
        // Comparing only after the last copy shows that the files belong together.
        for (Transfer each : transfers) {
            if (!deferred.contains(each)) {
                Stamp now = files.stamp(each.source());
                if (!now.equals(large.getOrDefault(each, now))
                        || !files.stamp(each.target()).hasContentOf(now)) {
                    throw new ShareFiles.InUse(each.source());
                }
            }
        }
        largeFiles.defer(target, deferred);
        if (!deferred.isEmpty()) {
            files.rename(target.file(), target.beside(LargeFiles.INCOMPLETE));
        }
    }

    private boolean isLarge(Transfer transfer) throws IOException {
        return !VmFiles.isDefinition(transfer.source()) && files.size(transfer.source()) > LARGE_FILE;
    }

    private boolean isClosed(String file) throws IOException {
        try {
            files.probe(file, Tolerance.NOBODY);
            return true;
        } catch (ShareFiles.InUse e) {
            return false;
        }
    }

    /**
     * Notes that Hyper-V is about to move a running VM's definition, and returns where to. If this host dies before the
     * record says so, the next one finds the way.
     */
    public DefinitionPath announceMove(DefinitionPath source, VmSpec vm, long generation, String host, Instant now)
            throws IOException {
        DefinitionPath target = source.next(generation, tags.get());
        List<String> disks = VmFiles.ofCheckpoints(vmFiles.disks(vm));
        new Origin(source, host, disks, List.of()).write(files, target);
        new Superseded(target, now, disks, false).write(files, source);
        return target;
    }

    /** Returns the files of a VM's disks, once it is sure that no host runs the VM or merges them. */
    private List<String> idleDisks(VmSpec vm) throws IOException {
        List<String> all = vmFiles.disks(vm);
        // Nothing says which of its disks a VM shares with others.
        if (!vm.traits().mobilityLimits().contains(MobilityLimit.SHARED_DISK)) {
            for (String file : all) {
                files.probe(file, Tolerance.READERS);
            }
        }
        return all;
    }

    /**
     * Adds the checkpoints to a complete copy that the VM keeps in another folder than its definition. Only an import
     * reveals that folder.
     *
     * @return whether there were any
     * @throws CopyMonitor.CopyRequired if the copy has to be completed again
     */
    public boolean fetchCheckpoints(DefinitionPath copy, String folder) throws IOException {
        Optional<Origin> found = Origin.of(files, copy);
        if (found.isEmpty() || found.get().predecessor().checkpoints().equalsIgnoreCase(folder)) {
            return false;
        }
        Origin origin = found.get();
        List<Transfer> missing = vmFiles.checkpoints(copy, folder, copy, origin.checkpointDisks()).stream()
                .filter(each -> origin.checkpoints().stream().noneMatch(ShareFiles.nameOf(each.source())::startsWith))
                .toList();
        if (missing.isEmpty()) {
            return false;
        }
        List<Transfer> deferred = new ArrayList<>();
        // The next import counts a checkpoint as fetched if it finds its definition, so that comes last.
        List<Transfer> definitions = new ArrayList<>();
        for (Transfer each : missing) {
            if (VmFiles.isDefinition(each.source())) {
                definitions.add(each);
            } else if (isLarge(each)) {
                deferred.add(each);
            } else {
                copyAgain(each);
            }
        }
        largeFiles.defer(copy, deferred);
        for (Transfer each : definitions) {
            copyAgain(each);
        }
        new Origin(origin.predecessor(), origin.host(), origin.checkpointDisks(), vmFiles.checkpointIdentifiers(copy))
                .write(files, copy);
        complete(copy, CopyMonitor.FORBID);
        return true;
    }

    /** An earlier try may have left the target. */
    private void copyAgain(Transfer transfer) throws IOException {
        files.delete(transfer.target());
        files.copy(transfer.source(), transfer.target());
    }

    /** Removes a copy that was broken off. Nobody else knows its folder. */
    private void discard(DefinitionPath copy, IOException failure) {
        try {
            for (String folder : List.of(copy.machines(), copy.checkpoints())) {
                for (String name : files.listIfAny(folder)) {
                    files.delete(folder + "\\" + name);
                }
                files.delete(folder);
            }
            files.delete(copy.folder());
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }
}
