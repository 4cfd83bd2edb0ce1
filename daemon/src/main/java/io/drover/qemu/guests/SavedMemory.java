package io.drover.qemu.guests;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.text.DurationText;
import io.drover.model.vm.CopyTime;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.qemu.files.GuestFolder;
import io.drover.qemu.qmp.QemuFailure;
import io.drover.qemu.qmp.QmpConnection;
import io.drover.qemu.qmp.QmpEvent;
import io.drover.qemu.qmp.RunState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * Saves and restores a guest's memory in its folder by migrating through a shell command. Injection is impossible
 * because {@link GuestFolder#root} and the VM naming rule exclude all shell metacharacters.
 */
public final class SavedMemory {
    private static final Duration COPY_DEADLINE = Duration.ofMinutes(15);
    private static final Duration FLUSH_DEADLINE = Duration.ofMinutes(5);
    private static final Duration POLL_EVERY = Duration.ofMillis(5);

    private static final int FIRST_TO_LOCK_LATE = 10;

    private SavedMemory() {}

    /** Pauses the guest, writes its memory and terminates it. On failure, the guest continues as before. */
    public static void save(QemuGuest guest) {
        RunState now = GuestExecution.present(guest, "save");
        GuestFolder folder = guest.folder();
        if (folder.isSaved()
                && now.state() == GuestState.PAUSED
                && now.migration().equals(RunState.COMPLETED)) {
            end(guest); // Finish an earlier save whose agent exited.
            return;
        }
        boolean ran = now.state() == GuestState.RUNNING;
        if ((!ran && now.state() != GuestState.PAUSED) || now.isMigrationActive()) {
            throw GuestExecution.refused("save", guest, now, "save a guest that runs or is paused");
        }
        GuestExecution.pause(guest);
        folder.dropMemory();
        try {
            guest.setCapability(true, "events");
            guest.setCapability(false, "pause-before-switchover");
            guest.ask(
                    "migrate-set-parameters",
                    QmpConnection.arguments()
                            .put("max-bandwidth", QmpConnection.UNLIMITED_BANDWIDTH)
                            .put("tls-creds", ""));
            Path partial = folder.partialMemory();
            String command = "cat > " + partial + " && sync " + partial + " && mv " + partial + " " + folder.memory();
            requireCompleted("save", guest, copy(guest, "save", "migrate", command));
            awaitFile(guest, folder.memory());
        } catch (HypervisorException e) {
            goOn(guest, ran, e);
            throw e;
        }
        end(guest);
    }

    /** Once QEMU exits, the disks are closed and change only if another host runs the guest. */
    private static void end(QemuGuest guest) {
        guest.end();
        guest.folder().spec().ifPresent(guest.folder()::noteDisks);
    }

    private static void goOn(QemuGuest guest, boolean ran, HypervisorException cause) {
        try {
            GuestExecution.abandonSending(guest);
            guest.folder().dropMemory();
            if (ran) {
                GuestExecution.resume(guest);
            }
        } catch (HypervisorException e) {
            cause.addSuppressed(e);
        }
    }

    /**
     * Restores and resumes the guest unless it is running. On failure it stays saved, unless its disks have changed,
     * since stale memory would corrupt them.
     *
     * @param checkPermit throws if the loaded guest must not run
     */
    public static void restore(QemuHost host, QemuGuest guest, Runnable checkPermit) {
        Optional<RunState> now = guest.observe();
        if (now.isPresent()) {
            if (now.get().state() == GuestState.RUNNING) {
                return;
            }
            throw GuestExecution.refused("restore", guest, now.get(), "resume it, or turn it off first");
        }
        GuestFolder folder = guest.folder();
        VmSpec spec = folder.spec()
                .filter(known -> folder.isSaved())
                .orElseThrow(() -> QemuFailure.refused(
                        "restore VM '" + guest.vm() + "'", "it is not saved on this host", "start it instead"));
        if (folder.haveDisksChanged(spec)) {
            folder.dropMemory();
            throw QemuFailure.refused(
                    "restore VM '" + guest.vm() + "'",
                    "its disks have changed since it was saved, so it has run elsewhere",
                    "start it from its disks");
        }
        host.launch(guest, spec, true);
        try {
            guest.setCapability(true, "events");
            load(guest);
            lockDisks(guest);
            checkPermit.run();
            folder.setMemoryAside();
            letGo(guest);
        } catch (RuntimeException e) {
            // Keep the old notes: another host may have written to the disks before this launch locked them.
            guest.end();
            throw e;
        }
        folder.dropMemory();
    }

    private static void load(QemuGuest guest) {
        Path memory = guest.folder().memory();
        String status = copy(guest, "restore", "migrate-incoming", "cat " + memory);
        if (status.equals("failed") && isReadable(memory)) {
            throw new HypervisorException(
                    Kind.SAVED_STATE_UNUSABLE,
                    "cannot restore VM '" + guest.vm() + "': QEMU rejects its saved state",
                    "restore it with the QEMU and the processor that saved it, or discard its saved state");
        }
        requireCompleted("restore", guest, status);
    }

    /** QEMU reports a read error, which may pass, in the same way as contents that it rejects. */
    private static boolean isReadable(Path memory) {
        try {
            Files.copy(memory, OutputStream.nullOutputStream());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void requireCompleted(String act, QemuGuest guest, String status) {
        if (!status.equals("completed")) {
            throw failure(act, guest, "the copy has " + status);
        }
    }

    /** Deletes the saved memory, if any. Refused while the guest has a process. */
    public static void discard(QemuGuest guest) {
        Optional<RunState> now = guest.observe();
        if (now.isPresent()) {
            throw GuestExecution.refused("discard the saved state of", guest, now.get(), "stop it instead");
        }
        guest.folder().dropMemory();
    }

    /** Since version 10, QEMU would lock the disks only when the guest resumes, which is after the last check. */
    private static void lockDisks(QemuGuest guest) {
        if (guest.isAtLeast(FIRST_TO_LOCK_LATE, 0)) {
            guest.ask("blockdev-set-active", QmpConnection.arguments().put("active", true));
        }
    }

    private static void letGo(QemuGuest guest) {
        try {
            GuestExecution.letGo(guest);
        } catch (HypervisorException e) {
            guest.end();
            guest.folder().putMemoryBack();
            throw e;
        }
    }

    /** Returns the migration's final status. */
    private static String copy(QemuGuest guest, String act, String command, String shell) {
        QmpConnection connection = guest.connection();
        CompletableFuture<String> outcome = new CompletableFuture<>();
        Consumer<QmpEvent> listener = event -> {
            String status = event.migrationStatus();
            if (status.equals("completed") || status.equals("failed") || status.equals("cancelled")) {
                outcome.complete(status);
            }
        };
        CompletableFuture<Void> unusedEnd = connection.ended().thenRun(() -> outcome.complete("ended"));
        connection.listen(listener);
        try {
            ObjectNode arguments = QmpConnection.arguments().put("uri", "exec:" + shell);
            guest.ask(command, arguments);
            return awaitOutcome(guest, outcome);
        } catch (TimeoutException | ExecutionException e) {
            throw failure(act, guest, "no end of the copy after " + DurationText.format(limit(guest, COPY_DEADLINE)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(act, guest, "interrupted");
        } finally {
            connection.unlisten(listener);
        }
    }

    /** A frozen QEMU never finishes, and the agent cannot thaw it while this call lasts. */
    private static String awaitOutcome(QemuGuest guest, CompletableFuture<String> outcome)
            throws InterruptedException, ExecutionException, TimeoutException {
        Deadline end = MonotonicClock.SYSTEM.in(limit(guest, COPY_DEADLINE));
        while (!guest.isFrozen()) {
            try {
                return outcome.get(1, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                if (end.isOver()) {
                    throw e;
                }
            }
        }
        return "stalled";
    }

    /** QEMU finishes once the shell has read everything, but the save is complete only after the rename. */
    private static void awaitFile(QemuGuest guest, Path memory) {
        Duration limit = limit(guest, FLUSH_DEADLINE);
        if (!MonotonicClock.SYSTEM.until(() -> Files.exists(memory), limit, POLL_EVERY)) {
            throw failure("save", guest, "its memory is not on disk after " + DurationText.format(limit));
        }
    }

    private static HypervisorException failure(String act, QemuGuest guest, String why) {
        return new HypervisorException(
                Kind.FAILED,
                "cannot " + act + " VM '" + guest.vm() + "': " + why,
                "check the space and the health of the hypervisor directory");
    }

    private static Duration limit(QemuGuest guest, Duration least) {
        return CopyTime.limit(guest.folder().spec().map(VmSpec::memory).orElse(0L), least);
    }
}
