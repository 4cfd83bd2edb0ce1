package io.drover.qemu.moves;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.LiveMigration;
import io.drover.model.vm.GuestState;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.qemu.guests.FrameRelay;
import io.drover.qemu.guests.GuestExecution;
import io.drover.qemu.guests.QemuGuest;
import io.drover.qemu.qmp.QmpConnection;
import io.drover.qemu.qmp.QmpEvent;
import io.drover.qemu.qmp.RunState;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The target side of a migration. */
final class Receiving implements LiveMigration.Incoming {
    /** How long data in flight may take to arrive. The source has sent everything before {@link #resume}. */
    private static final Duration ARRIVAL_DEADLINE = Duration.ofSeconds(30);

    private final QemuGuest guest;
    private final MigrationEndpoint endpoint;

    Receiving(QemuGuest guest, MigrationEndpoint endpoint) {
        this.guest = guest;
        this.endpoint = endpoint;
    }

    @Override
    public String endpoint() {
        return endpoint.text();
    }

    @Override
    public void resume() {
        guest.setHeld(false);
        QmpConnection connection = guest.connection();
        Semaphore changes = new Semaphore(0);
        Consumer<QmpEvent> listener = event -> {
            if (event.name().equals("RESUME") || event.name().equals("MIGRATION")) {
                changes.release();
            }
        };
        connection.listen(listener);
        try {
            if (!endpoint.disks().isEmpty()) {
                DiskTransfer.stopServing(guest);
            }
            giveTheWord();
            awaitRunning(connection, changes);
            new FrameRelay(guest).stopListeningSoon();
        } catch (HypervisorException e) {
            takeBackTheWord(e);
            throw e;
        } finally {
            connection.unlisten(listener);
        }
    }

    /**
     * While state is still in flight, QEMU remembers the command and runs the guest on arrival. The command also takes
     * the disk locks, which fails until the source has released them.
     */
    private void giveTheWord() {
        try {
            guest.ask("cont");
        } catch (HypervisorException e) {
            if (e.kind() != Kind.STORAGE_LOCKED
                    || !GuestExecution.present(guest, "resume").runState().equals(RunState.INCOMING)) {
                throw e;
            }
        }
    }

    private void awaitRunning(QmpConnection connection, Semaphore changes) {
        var unusedEnd = connection.ended().thenRun(changes::release);
        Deadline end = MonotonicClock.SYSTEM.in(ARRIVAL_DEADLINE);
        while (true) {
            Optional<RunState> now = guest.observe();
            if (now.isEmpty()) {
                throw failure(Kind.FAILED, "its state did not arrive whole and its QEMU has ended");
            }
            if (now.get().state() == GuestState.RUNNING) {
                GuestExecution.markLetGo(guest, now.get());
                return;
            }
            if (guest.isHeld()) {
                throw failure(Kind.REFUSED, "it was paused meanwhile");
            }
            if (now.get().runState().equals(RunState.INCOMING)) {
                await(changes, end);
            } else if (!end.isOver()) {
                guest.ask("cont"); // The command came too early, or the guest was sent while paused.
            } else {
                throw failure(Kind.FAILED, "it stays " + now.get().runState());
            }
        }
    }

    private void await(Semaphore changes, Deadline end) {
        try {
            if (!changes.tryAcquire(end.remainingNs(), TimeUnit.NANOSECONDS)) {
                throw failure(Kind.TIMEOUT, "its state is not all here after " + ARRIVAL_DEADLINE.toSeconds() + " s");
            }
            changes.drainPermits();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(Kind.FAILED, "interrupted");
        }
    }

    /** After a failure the guest must not start later, because the source may resume. */
    private void takeBackTheWord(HypervisorException cause) {
        try {
            GuestExecution.pause(guest);
        } catch (HypervisorException e) {
            if (e.kind() == Kind.NO_SUCH_GUEST) {
                return;
            }
            cause.addSuppressed(e);
            guest.end();
        }
    }

    @Override
    public void discard() {
        Optional<RunState> now = guest.observe();
        if (now.isPresent() && now.get().state() == GuestState.RUNNING) {
            throw GuestExecution.refused("discard", guest, now.get(), "stop it");
        }
        guest.end();
        guest.folder().forget();
    }

    private HypervisorException failure(Kind kind, String why) {
        return new HypervisorException(
                kind, "cannot let VM '" + guest.vm() + "' run after its arrival: " + why, "discard what is here");
    }
}
