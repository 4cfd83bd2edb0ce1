package io.drover.hyperv.files;

import io.drover.model.text.ByteCount;
import io.drover.model.vm.DefinitionPath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Transfers memory-sized files into a definition's new folder. A rename takes constant time, but leaves the old
 * definition incomplete, so it has to wait until the new folder is on record. Until then, {@code GUID.pending} in the new
 * folder lists the files. Any host can finish that list after a crash. Blocks; thread-safe.
 */
final class LargeFiles {
    /** The ending of a copied definition until its files have arrived, so that nobody can import it without them. */
    static final String INCOMPLETE = "vmcx.incomplete";

    private static final String PENDING = "pending";

    /** A copy must leave a tenth of its size free, because running VMs pause on a full share. */
    private static final int RESERVE_DIVISOR = 10;

    private static final Set<ShareException.Kind> CANNOT_RENAME =
            Set.of(ShareException.Kind.LOCKED, ShareException.Kind.DENIED, ShareException.Kind.OTHER_VOLUME);

    /** @param mayRename false for a file that may belong to another VM */
    record Transfer(String source, String target, boolean mayRename) {}

    private final ShareFiles files;

    LargeFiles(ShareFiles files) {
        this.files = files;
    }

    /** Stores the transfers for {@link #finish}. */
    void defer(DefinitionPath definition, List<Transfer> transfers) throws IOException {
        if (!transfers.isEmpty()) {
            files.write(
                    definition.beside(PENDING),
                    transfers.stream()
                            .map(each -> Note.line("from", each.source())
                                    + Note.line("to", each.target())
                                    + Note.line("rename", each.mayRename()))
                            .collect(Collectors.joining()));
        }
    }

    /** Carries out the deferred transfers of a definition that is on record. */
    void finish(DefinitionPath definition, CopyMonitor monitor) throws IOException {
        Optional<Note> note = definition.isCopy() ? Note.read(files, definition.beside(PENDING)) : Optional.empty();
        if (note.isEmpty()) {
            return;
        }
        List<Transfer> toCopy = new ArrayList<>();
        for (Transfer listed : transfersIn(note.get())) {
            Optional<Transfer> remaining = remaining(listed);
            if (remaining.isPresent() && !tryRename(remaining.get())) {
                toCopy.add(remaining.get());
            }
        }
        copy(toCopy, definition, monitor);
        if (files.has(definition.beside(INCOMPLETE))) {
            files.rename(definition.beside(INCOMPLETE), definition.file());
        }
        files.delete(note.get().file());
    }

    private static List<Transfer> transfersIn(Note note) throws IOException {
        List<String> sources = note.all("from");
        List<String> targets = note.all("to");
        List<String> renames = note.all("rename");
        if (sources.size() != targets.size() || sources.size() != renames.size()) {
            throw note.damaged("to");
        }
        return IntStream.range(0, sources.size())
                .mapToObj(i -> new Transfer(sources.get(i), targets.get(i), Boolean.parseBoolean(renames.get(i))))
                .toList();
    }

    /** Returns empty if the transfer is done, or if its source was deleted. Hyper-V then reports what it misses. */
    private Optional<Transfer> remaining(Transfer transfer) throws IOException {
        if (!Listings.contain(files, transfer.target())) {
            for (String source : List.of(transfer.source(), transfer.source() + RetiredDefinitions.RETIRED)) {
                if (Listings.contain(files, source)) {
                    return Optional.of(new Transfer(source, transfer.target(), transfer.mayRename()));
                }
            }
        }
        return Optional.empty();
    }

    private boolean tryRename(Transfer transfer) throws IOException {
        if (!transfer.mayRename()) {
            return false;
        }
        try {
            files.rename(transfer.source(), transfer.target());
            return true;
        } catch (ShareException e) {
            if (CANNOT_RENAME.contains(e.kind())) {
                return false;
            }
            throw e;
        }
    }

    /** Copies files into a definition's folder, if the share has room for all of them. */
    void copy(List<Transfer> transfers, DefinitionPath definition, CopyMonitor monitor) throws IOException {
        if (transfers.isEmpty()) {
            return;
        }
        long total = sizeOf(transfers);
        long needed = total + total / RESERVE_DIVISOR;
        long free = files.freeSpace(definition.root());
        if (free < needed) {
            throw new ShareException(
                    ShareException.Kind.FULL,
                    definition.root(),
                    "the copy needs " + ByteCount.text(needed) + " of free space, and the share has "
                            + ByteCount.text(free));
        }
        long copied = 0;
        for (Transfer transfer : transfers) {
            long before = copied;
            monitor.progress(before, total);
            files.copy(transfer.source(), transfer.target(), bytes -> monitor.progress(before + bytes, total));
            copied += files.size(transfer.target());
        }
    }

    private long sizeOf(List<Transfer> transfers) throws IOException {
        long bytes = 0;
        for (Transfer transfer : transfers) {
            bytes += files.size(transfer.source());
        }
        return bytes;
    }
}
