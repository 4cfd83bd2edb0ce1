package io.drover.qemu.files;

import io.drover.hypervisor.DiskFile;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.Certainty;
import io.drover.model.Finding;
import io.drover.model.text.ByteCount;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import io.drover.platform.files.SmallFiles;
import io.drover.qemu.files.DiskCopy.Side;
import io.drover.qemu.files.DiskCopy.Stage;
import io.drover.qemu.files.DiskCopy.Surplus;
import io.drover.qemu.qmp.QemuFailure;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps track of the disks that exist twice, through any crash. Thread-safe.
 *
 * <p>Each of the two files has a note beside it, {@code FILE.moving}, which every host that reaches the file can see.
 * It keeps a guest from starting on a partial or outdated file. The host that wrote the note also lists it in its own
 * folder, and deletes the file that the record has made needless. No file is deleted without its note and
 * its {@link Disposal}.
 */
public final class DiskCopies {
    private static final Logger LOG = LoggerFactory.getLogger(DiskCopies.class);

    private final Path folder;
    private final DiskFile.Disposer disposer;

    /** The copies that are being made, by ID. */
    private final Set<String> active = ConcurrentHashMap.newKeySet();

    public DiskCopies(Path root, DiskFile.Disposer disposer) {
        this.disposer = disposer;
        // VM names never start with a dot.
        this.folder = root.resolve(".copies");
    }

    /**
     * Returns a specification with the files that its guest has to open.
     *
     * @throws HypervisorException if one of them is not the file that the record means
     */
    public static VmSpec withCurrentDisks(VmSpec recorded) {
        return VmSpecBuilder.builder(recorded)
                .disks(recorded.disks().stream().map(DiskCopies::current).toList())
                .build();
    }

    /** See {@link #withCurrentDisks}. */
    public static DiskSpec current(DiskSpec recorded) {
        Optional<DiskCopy> found;
        try {
            found = noteBeside(recorded);
        } catch (IOException e) {
            throw QemuFailure.ofFile("read '" + noteOf(recorded) + "'", e);
        }
        if (found.isEmpty()) {
            return recorded;
        }
        DiskCopy note = found.get();
        if (!note.disk(note.side()).isSameCopy(recorded)) {
            throw new HypervisorException(
                    HypervisorException.Kind.STORAGE_UNREACHABLE,
                    "'" + recorded.path() + "' on this host was left by a move and is not the current disk",
                    "use the host that has the disk; if you are sure that this file is current, delete '"
                            + noteOf(recorded) + "'");
        }
        return note.isSwitched() ? note.copy() : recorded;
    }

    /**
     * Refuses a copy that was broken off, as far as this host can see the note beside its original. Only a record that is
     * older than the move, or was written by hand, names one.
     */
    public static void requireWhole(DiskSpec disk) {
        try {
            Optional<DiskCopy> note = noteBeside(disk).filter(own -> own.side() == Side.COPY);
            if (note.isPresent()
                    && noteBeside(note.get().original())
                            .filter(other -> other.side() == Side.ORIGINAL
                                    && other.copy().isSameCopy(disk))
                            .filter(other -> other.stage() == Stage.COPYING)
                            .isPresent()) {
                throw new HypervisorException(
                        HypervisorException.Kind.STORAGE_UNREACHABLE,
                        "'" + disk.path() + "' is an unfinished copy of '"
                                + note.get().original().path() + "'",
                        "remove the VM, and add it again with the original");
            }
        } catch (IOException e) {
            throw QemuFailure.ofFile("read the notes of '" + disk.path() + "'", e);
        }
    }

    /** Returns what keeps a disk from being copied to its place on this host. Changes nothing. */
    public static Optional<Finding<String>> objection(VmSpec recorded, DiskSpec copy) {
        Path file = Path.of(copy.path());
        if (!file.isAbsolute()) {
            return objection("'" + file + "' is not a path on a Linux host", "name a path that begins with /");
        }
        try {
            // This also fails if a file that is no note has the note's name.
            boolean isAbandoned = abandoned(recorded, copy).isPresent();
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !isAbandoned) {
                return objection("'" + file + "' exists already", "delete that file, or choose another path");
            }
        } catch (IOException e) {
            return objection("'" + file + "' cannot be examined: " + e, "choose another path");
        }
        Path above = Stream.iterate(file.resolveSibling(""), Objects::nonNull, Path::getParent)
                .filter(Files::exists)
                .findFirst()
                .orElseThrow();
        if (!Files.isDirectory(above) || !Files.isWritable(above)) {
            return objection(
                    "the agent cannot write into '" + above + "'",
                    "give the agent write access to that folder (ReadWritePaths= under systemd), or choose"
                            + " another path");
        }
        long free = above.toFile().getUsableSpace();
        // Only a warning, because the empty parts of a disk take no room.
        return free >= copy.size()
                ? Optional.empty()
                : Optional.of(Finding.warning(
                        "NO_RESOURCES",
                        "'" + above + "' has " + ByteCount.text(free) + " free, and '" + file + "' may need "
                                + ByteCount.text(copy.size()),
                        "free some space there"));
    }

    private static Optional<Finding<String>> objection(String text, String remedy) {
        return Optional.of(Finding.defeating("STORAGE_UNREACHABLE", text, remedy));
    }

    /** Whether the file at a disk's path is the one that the source's QEMU has open, so that it need not move. */
    public static boolean isShared(DiskSpec recorded) {
        try {
            return current(recorded).equals(recorded) && DiskFiles.isInUse(Path.of(recorded.path()));
        } catch (IOException | HypervisorException e) {
            return false;
        }
    }

    /**
     * Returns the disposal of a file that an earlier move of this VM has left where the next one leads. The guest runs
     * from the other file, and no move is begun towards a file that another VM needs.
     */
    private static Optional<Disposal.Delete> abandoned(VmSpec recorded, DiskSpec disk) throws IOException {
        Optional<DiskCopy> found = noteBeside(disk);
        Path file = Path.of(disk.path());
        if (found.isEmpty() || !Files.exists(file) || DiskFiles.isInUse(file)) {
            return Optional.empty();
        }
        DiskCopy note = found.get();
        boolean isSurplus = note.surplus(recorded) == (note.side() == Side.COPY ? Surplus.COPY : Surplus.ORIGINAL)
                && Files.isSameFile(file, Path.of(note.disk(note.side()).path()));
        return isSurplus && disposal(note, Certainty.YES, Certainty.NO) instanceof Disposal.Delete delete
                ? Optional.of(delete)
                : Optional.empty();
    }

    /** Decides about the file that a note lies beside. */
    private static Disposal disposal(DiskCopy note, Certainty isOtherThere, Certainty isNeededByOthers)
            throws IOException {
        DiskSpec original = note.original();
        Disposal.Findings found = note.side() == Side.COPY
                ? new Disposal.Findings(Certainty.YES, Certainty.NO, isOtherThere, isNeededByOthers)
                : new Disposal.Findings(
                        note.isWhole(DiskFiles.lastWrite(original)),
                        holdsMore(original),
                        isOtherThere,
                        isNeededByOthers);
        return Disposal.of(note, note.side(), found);
    }

    private static Certainty holdsMore(DiskSpec original) {
        try {
            return Certainty.of(DiskFiles.hasSnapshots(original) || !Files.isRegularFile(Path.of(original.path())));
        } catch (IOException e) {
            return Certainty.UNKNOWN;
        }
    }

    /** The only place where the file of a VM's disk is deleted. */
    private void delete(Disposal.Delete disposal) throws IOException {
        DiskSpec disk = disposal.move().disk(disposal.side());
        disposer.dispose(
                () -> DiskFiles.delete(Path.of(disk.path())), disposal.move().vm(), disk.path());
        DiskFiles.delete(noteOf(disk));
    }

    /**
     * Writes the notes, and creates the empty copy if it belongs on this host. Call {@link #ended} even if this fails.
     *
     * @param recorded the VM before the move
     */
    public synchronized void begin(VmSpec recorded, DiskCopy move) {
        active.add(move.id());
        try {
            if (move.side() != Side.ORIGINAL) {
                QemuFailure.refuseFor(
                        "copy '" + move.original().path() + "'",
                        objection(recorded, move.copy()).stream().toList());
            }
            Files.createDirectories(folder);
            DiskFiles.replace(folder.resolve(move.id()), move.toJson());
            if (move.side() != Side.COPY) {
                write(move.about(Side.ORIGINAL));
            }
            if (move.side() != Side.ORIGINAL) {
                create(recorded, move.about(Side.COPY));
            }
        } catch (IOException e) {
            throw QemuFailure.ofFile(
                    "copy '" + move.original().path() + "' to '" + move.copy().path() + "'", e);
        }
    }

    private void create(VmSpec recorded, DiskCopy move) throws IOException {
        Path file = Path.of(move.copy().path());
        Files.createDirectories(file.resolveSibling(""));
        Optional<Disposal.Delete> abandoned = abandoned(recorded, move.copy());
        if (abandoned.isPresent()) {
            delete(abandoned.get());
        }
        write(move);
        try {
            DiskFiles.create(move.copy());
        } catch (FileAlreadyExistsException e) {
            DiskFiles.delete(noteOf(move.copy())); // The file is somebody else's.
            throw e;
        }
    }

    /**
     * Checks that the copy's path still leads to the file that QEMU has filled. QEMU would not notice if that had been
     * deleted or replaced meanwhile.
     */
    public static void checkCopy(DiskCopy move) {
        String what = "switch to '" + move.copy().path() + "'";
        try {
            if (!DiskFiles.isOfFullSize(move.copy())
                    || !DiskFiles.isInUse(Path.of(move.copy().path()))) {
                throw QemuFailure.refused(what, "it is not the file that was copied to", "find what has changed it");
            }
        } catch (IOException e) {
            throw QemuFailure.ofFile(what, e);
        }
    }

    /**
     * Notes beside the original how far its copy is. {@link Stage#SWITCHED} sends whoever opens the original on to the
     * copy. Unless the stage is {@link Stage#COPYING}, the guest must not write to either meanwhile.
     */
    public static void note(DiskCopy move, Stage stage) {
        try {
            write(move.about(Side.ORIGINAL).at(stage, DiskFiles.lastWrite(move.original())));
        } catch (IOException e) {
            throw QemuFailure.ofFile("write '" + noteOf(move.original()) + "'", e);
        }
    }

    /** Whether the switch has been {@linkplain #note noted}. */
    public static boolean isSwitched(DiskCopy move) throws IOException {
        return ownNote(move, Side.ORIGINAL).filter(DiskCopy::isSwitched).isPresent();
    }

    /** Notes that this process no longer works on these copies. */
    public void ended(List<DiskCopy> moves) {
        moves.forEach(move -> active.remove(move.id()));
    }

    /** Returns the copies that nobody works on and that are not settled. */
    public List<DiskCopy> unsettled() {
        List<DiskCopy> found = new ArrayList<>();
        for (String id : Objects.requireNonNullElse(folder.toFile().list(), new String[0])) {
            try {
                if (!id.contains(".") && !active.contains(id)) {
                    found.add(DiskCopy.fromJson(SmallFiles.bytes(folder.resolve(id))));
                }
            } catch (IOException e) {
                LOG.debug("{} cannot be read", folder.resolve(id), e);
            }
        }
        return found;
    }

    /**
     * Deletes the needless file, if it is this host's to delete, and then the notes. Does nothing while that file is
     * open or the record lags.
     *
     * @throws HypervisorException if the file has to wait for an answer
     */
    public void settle(DiskCopy listed, DiskWitness cluster) throws IOException {
        DiskCopy move = isSwitched(listed) ? listed.at(Stage.SWITCHED, 0) : listed;
        Surplus surplus = cluster.recorded().map(move::surplus).orElse(Surplus.UNKNOWN);
        // Only the original's note can tell that the guest never went over to the copy.
        if (surplus == Surplus.COPY
                && move.side() == Side.BOTH
                && ownNote(move, Side.ORIGINAL).isEmpty()) {
            surplus = Surplus.UNKNOWN;
        }
        boolean isSettled = switch (surplus) {
            case NONE_YET -> false;
            case ORIGINAL -> remove(move, Side.ORIGINAL, cluster);
            case COPY -> remove(move, Side.COPY, cluster);
            case UNKNOWN -> {
                warnOfFilesLeft(move);
                yield true;
            }
        };
        if (isSettled) {
            Files.deleteIfExists(folder.resolve(move.id()));
        }
    }

    /** Returns false if the file is still open. The cluster is asked without the lock, as it may take long to answer. */
    private boolean remove(DiskCopy move, Side side, DiskWitness cluster) throws IOException {
        Side other = side == Side.ORIGINAL ? Side.COPY : Side.ORIGINAL;
        String path = move.disk(side).path();
        Optional<DiskCopy> note = ownNote(move, side);
        if (note.isEmpty() || Files.notExists(Path.of(path))) {
            removeNotes(move, side, other);
            return true;
        } else if (DiskFiles.isInUse(Path.of(path))) {
            return false;
        }
        Certainty isOtherThere = move.side() == Side.BOTH ? isThere(move.disk(other)) : cluster.areDisksThere();
        Disposal disposal = disposal(note.get(), isOtherThere, cluster.isNeededByOthers(path));
        if (disposal instanceof Disposal.Wait wait) {
            throw QemuFailure.refused("delete '" + path + "' yet, which a move has left", wait.why(), "");
        } else if (disposal instanceof Disposal.Keep keep) {
            LOG.warn("vm {}: a move has left '{}', and it stays: {}", move.vm(), path, keep.why());
            return true;
        }
        synchronized (this) {
            if (!ownNote(move, side).equals(note) || DiskFiles.isInUse(Path.of(path))) {
                return false;
            }
            delete((Disposal.Delete) disposal);
            removeNotes(move, other);
            return true;
        }
    }

    private static Certainty isThere(DiskSpec disk) {
        try {
            return Certainty.of(DiskFiles.isOfFullSize(disk));
        } catch (IOException e) {
            return Certainty.UNKNOWN;
        }
    }

    private synchronized void removeNotes(DiskCopy move, Side... sides) throws IOException {
        for (Side side : sides) {
            if (ownNote(move, side).isPresent()) {
                DiskFiles.delete(noteOf(move.disk(side)));
            }
        }
    }

    private static void warnOfFilesLeft(DiskCopy move) throws IOException {
        for (Side side : List.of(Side.ORIGINAL, Side.COPY)) {
            if (ownNote(move, side).isPresent()) {
                LOG.warn(
                        "vm {}: a move has left '{}', and the record does not say whether it is needed; it stays",
                        move.vm(),
                        move.disk(side).path());
            }
        }
    }

    /** A later move may have replaced the note, and with it the file. The other host's file is never touched. */
    private static Optional<DiskCopy> ownNote(DiskCopy move, Side side) throws IOException {
        return move.side() == side || move.side() == Side.BOTH
                ? noteBeside(move.disk(side)).filter(note -> note.id().equals(move.id()) && note.side() == side)
                : Optional.empty();
    }

    private static Optional<DiskCopy> noteBeside(DiskSpec disk) throws IOException {
        try {
            return Optional.of(DiskCopy.fromJson(SmallFiles.bytes(noteOf(disk))));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    private static void write(DiskCopy note) throws IOException {
        DiskFiles.replace(noteOf(note.disk(note.side())), note.toJson());
    }

    private static Path noteOf(DiskSpec disk) {
        return Path.of(disk.path() + ".moving");
    }
}
