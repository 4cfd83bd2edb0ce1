package io.drover.qemu.moves;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.StorageListener;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.qemu.files.DiskCopies;
import io.drover.qemu.files.DiskCopy;
import io.drover.qemu.files.DiskFiles;
import io.drover.qemu.guests.GuestExecution;
import io.drover.qemu.guests.QemuGuest;
import io.drover.qemu.qmp.QemuFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Moves the disks of a guest that stays on this host, on its own thread.
 *
 * <p>The guest cannot wait for the record, so the note beside the original decides: it is written while QEMU holds back
 * the guest's writes, and from then on sends every host to the copy. Whenever this host dies, the record therefore leads
 * to a file with all that the guest has written.
 */
final class LocalDiskMove implements LiveMigration.Outgoing, Runnable {
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(200);

    private final QemuGuest guest;
    private final DiskCopies copies;
    private final VmSpec spec;
    private final List<DiskCopy> moves;
    private final DiskMirrors mirrors;
    private final Duration timeout;
    private final StorageListener listener;
    private final CountDownLatch cancelled = new CountDownLatch(1);

    LocalDiskMove(
            QemuGuest guest,
            DiskCopies copies,
            VmSpec spec,
            StoragePlan plan,
            Duration timeout,
            StorageListener listener) {
        this.guest = guest;
        this.copies = copies;
        this.spec = spec;
        this.moves = spec.disks().stream()
                .filter(disk -> plan.changesPath(disk.path()))
                .map(disk -> DiskCopy.of(spec.id(), disk, disk.movedTo(plan), DiskCopy.Side.BOTH))
                .toList();
        this.mirrors = new DiskMirrors(guest, moves);
        this.timeout = timeout;
        this.listener = listener;
    }

    @Override
    public void cancel() {
        cancelled.countDown();
    }

    @Override
    public void run() {
        Optional<HypervisorException> failure = attempt();
        int switched = 0;
        try {
            for (DiskCopy move : moves) {
                switched += conclude(guest, move) ? 1 : 0;
            }
        } catch (HypervisorException e) {
            listener.unclear(String.valueOf(failure.orElse(e).getMessage()));
            return;
        } finally {
            copies.ended(moves);
        }
        if (switched == moves.size()) {
            listener.moved();
        } else if (switched > 0) {
            listener.unclear("only " + switched + " of its disks have moved: "
                    + failure.orElseThrow().getMessage());
        } else {
            HypervisorException why = failure.orElseThrow();
            listener.stayed(cancelled.getCount() == 0, String.valueOf(why.getMessage()), why.remedy());
        }
    }

    private Optional<HypervisorException> attempt() {
        try {
            for (DiskCopy move : moves) {
                copies.begin(spec, move);
                mirrors.start(move, DiskFiles.nodeToSwitchTo(move.id(), move.copy()), 0);
            }
            awaitCopies();
            mirrors.freeze();
            moves.forEach(DiskCopies::checkCopy);
            moves.forEach(move -> DiskCopies.note(move, DiskCopy.Stage.SWITCHED));
            return Optional.empty();
        } catch (HypervisorException e) {
            return Optional.of(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(ended("interrupted", "try again"));
        }
    }

    private void awaitCopies() throws InterruptedException {
        Deadline end = MonotonicClock.SYSTEM.in(timeout);
        while (!cancelled.await(PROGRESS_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
            // A guest that was paused for its lease is saved next, which QEMU cannot do during a copy.
            if (GuestExecution.present(guest, "move the disks of").state() != GuestState.RUNNING) {
                throw ended("the guest was paused", "try again once it runs");
            }
            DiskMirrors.Standing standing = mirrors.poll();
            listener.progress(standing.progress());
            if (standing.isReady()) {
                return;
            }
            if (end.isOver()) {
                throw ended("the copy has not caught up in " + timeout.toSeconds() + " s", "try when it writes less");
            }
        }
        throw ended("cancelled", "");
    }

    /**
     * Leaves the guest with the file that the notes name, wherever a move has stopped. May be repeated.
     *
     * @return whether that is the copy
     */
    static boolean conclude(QemuGuest guest, DiskCopy move) {
        boolean isSwitched;
        try {
            isSwitched = DiskCopies.isSwitched(move);
        } catch (IOException e) {
            throw QemuFailure.ofFile("read the note beside '" + move.original().path() + "'", e);
        }
        DiskMirrors mirrors = new DiskMirrors(guest, List.of(move));
        boolean isAlive = guest.observe().isPresent();
        if (isAlive && isSwitched) {
            mirrors.adopt(move);
        } else if (isAlive) {
            mirrors.drop(move);
        }
        if (isSwitched) {
            guest.folder().noteMovedDisk(move.original(), move.copy());
        }
        return isSwitched;
    }

    private static HypervisorException ended(String why, String remedy) {
        return new HypervisorException(HypervisorException.Kind.FAILED, why, remedy);
    }
}
