package io.drover.qemu.moves;

import io.drover.hypervisor.DiskFile;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.MoveFindings;
import io.drover.hypervisor.StorageListener;
import io.drover.model.Finding;
import io.drover.model.VmId;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.files.DiskCopies;
import io.drover.qemu.files.DiskCopy;
import io.drover.qemu.files.DiskFiles;
import io.drover.qemu.files.DiskWitness;
import io.drover.qemu.guests.GuestExecution;
import io.drover.qemu.guests.QemuGuest;
import io.drover.qemu.qmp.QemuFailure;
import io.drover.qemu.qmp.RunState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the moves of disks on one host, and clears up after them. Thread-safe. */
public final class QemuStorage {
    private static final Logger LOG = LoggerFactory.getLogger(QemuStorage.class);

    private final DiskCopies copies;
    private final Function<VmId, QemuGuest> guests;

    /** The unsettled moves whose jobs are known to have ended, by ID. */
    private final Set<String> concluded = ConcurrentHashMap.newKeySet();

    public QemuStorage(Path root, Function<VmId, QemuGuest> guests, DiskFile.Disposer disposer) {
        this.copies = new DiskCopies(root, disposer);
        this.guests = guests;
    }

    DiskCopies copies() {
        return copies;
    }

    /** Returns what stands in the way of moving the disks of a guest that stays on this host. */
    static List<Finding<String>> objections(VmSpec vm, StoragePlan plan) {
        List<Integer> moving = IntStream.range(0, vm.disks().size())
                .filter(position -> plan.changesPath(vm.disks().get(position).path()))
                .boxed()
                .toList();
        List<Finding<String>> objections = objections(vm, plan, moving);
        moving.forEach(position ->
                snapshots(vm.disks().get(position), Finding.Effect.DEFEATS).ifPresent(objections::add));
        return objections;
    }

    /** Source: returns an objection if a copy of the disk would lack its internal snapshots, or may. */
    static Optional<Finding<String>> snapshots(DiskSpec original, Finding.Effect effect) {
        try {
            return DiskFiles.hasSnapshots(original)
                    ? Optional.of(Finding.of(
                            MoveFindings.FILE_NEEDED,
                            effect,
                            "'" + original.path() + "' has internal snapshots, which a copy would lack",
                            "while the VM is off, delete them with qemu-img snapshot -d, or copy the file by hand"))
                    : Optional.empty();
        } catch (IOException e) {
            // The original is examined again before it is deleted.
            return Optional.of(MoveFindings.notKnown("whether '" + original.path() + "' has snapshots: " + e, ""));
        }
    }

    /** Returns what stands in the way of copying the disks at these positions to this host. */
    static List<Finding<String>> objections(VmSpec vm, StoragePlan plan, List<Integer> moving) {
        List<Finding<String>> objections = new ArrayList<>();
        for (String name : plan.disks().keySet()) {
            StoragePlan one = new StoragePlan("", new TreeMap<>(Map.of(name, "/")));
            String place = plan.disks().get(name);
            if (vm.disks().stream()
                    .noneMatch(disk -> one.covers(disk.path()) || disk.path().equals(place))) {
                objections.add(Finding.defeating(
                        "NOT_FOUND",
                        "it has no disk '" + name + "'",
                        "drover vm show " + vm.id().argument()));
            }
        }
        List<DiskSpec> after = vm.movedTo(plan).disks();
        if (after.stream().map(DiskSpec::path).distinct().count() < after.size()) {
            objections.add(Finding.defeating(
                    "STORAGE_UNREACHABLE",
                    "two of its disks would get the same path",
                    "place one of them with --disk"));
        }
        for (int position : moving) {
            DiskSpec copy = after.get(position);
            if (copy.size() == 0) {
                objections.add(Finding.defeating(
                        "INVALID_STATE", "the size of its disks is not on record yet", "try again in a few seconds"));
                break;
            }
            DiskCopies.objection(vm, copy).ifPresent(objections::add);
        }
        return objections;
    }

    /** Target: creates the empty files for a guest's disks. From then on the record decides about them. */
    void createCopies(VmSpec vm, List<DiskCopy> moves) {
        try {
            moves.forEach(move -> copies.begin(vm, move));
        } finally {
            copies.ended(moves);
        }
    }

    /** Prepares the move of a guest's disks within this host. Disks that an earlier process has moved stay. */
    LocalDiskMove localMove(QemuGuest guest, StoragePlan plan, Duration timeout, StorageListener listener) {
        RunState now = GuestExecution.present(guest, "move the disks of");
        if (now.state() != GuestState.RUNNING || now.isMigrationActive()) {
            throw GuestExecution.refused("move the disks of", guest, now, "start the VM before you move its disks");
        }
        concludeEarlierMoves(guest);
        VmSpec spec = guest.specWithSizes();
        QemuFailure.refuseFor("move the disks of VM '" + guest.vm() + "'", objections(spec, plan));
        return new LocalDiskMove(guest, copies, spec, plan, timeout, listener);
    }

    /** Ends the jobs that an earlier process has left in a guest's QEMU. */
    void concludeEarlierMoves(QemuGuest guest) {
        copies.unsettled().stream().filter(move -> move.vm().equals(guest.vm())).forEach(this::conclude);
    }

    private void conclude(DiskCopy move) {
        if (move.side() != DiskCopy.Side.COPY && !concluded.contains(move.id())) {
            LocalDiskMove.conclude(guests.apply(move.vm()), move);
            concluded.add(move.id());
        }
    }

    /** See {@code QemuHypervisor.leftovers}. A frozen disk goes on here, without waiting for the record. */
    public List<Leftover> leftovers() {
        List<DiskCopy> unsettled = copies.unsettled();
        concluded.retainAll(unsettled.stream().map(DiskCopy::id).toList());
        List<Leftover> found = new ArrayList<>();
        for (DiskCopy move : unsettled) {
            try {
                conclude(move);
                List<String> paths = List.of(move.original().path(), move.copy().path());
                found.add(new Leftover(move.vm(), paths, cluster -> settle(move, cluster)));
            } catch (HypervisorException e) {
                LOG.debug("vm {}: an earlier move of a disk cannot be ended yet", move.vm(), e);
            }
        }
        return found;
    }

    private void settle(DiskCopy move, DiskWitness cluster) {
        try {
            copies.settle(move, cluster);
        } catch (IOException e) {
            throw QemuFailure.ofFile(
                    "clear up after the move of '" + move.original().path() + "'", e);
        }
    }
}
