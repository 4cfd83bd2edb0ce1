package io.drover.qemu.guests;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses a guest before its lease ends, even if its storage hangs. Thread-safe. One of these is the evidence:
 *
 * <ol>
 *   <li>QEMU responds that the guest is paused.
 *   <li>QEMU sends STOP. It then flushes the disks, and neither monitor responds until that is done.
 *   <li>The kernel reports the process as frozen. This is the last resort, because a frozen guest cannot be saved.
 * </ol>
 */
public final class LeasePause {
    private static final Logger LOG = LoggerFactory.getLogger(LeasePause.class);

    /** How long a response is awaited before other evidence is considered. */
    private static final Duration RESPONSE_TIME = Duration.ofMillis(50);

    /** With the default lease, the watchdog process has half a second to pause a guest. */
    private static final Duration FREEZE_AFTER = Duration.ofMillis(300);

    private static final long POLL_MILLIS = 10;

    private LeasePause() {}

    /**
     * Returns once the guest does not execute and will not resume by itself.
     *
     * @throws HypervisorException if there is no evidence of that
     */
    public static void pause(QemuGuest guest) {
        if (pauseByMonitor(guest)) {
            return;
        }
        if (guest.isFlushing()) {
            inBackground(guest, () -> freezeIfFlushHangs(guest));
        } else {
            guest.freeze();
        }
    }

    /** Returns whether a guest whose QEMU does not respond is known to be paused. */
    static boolean isPausedWithoutResponse(QemuGuest guest) {
        return guest.connection().isSilentFor(RESPONSE_TIME) && (guest.isFlushing() || guest.isFrozen());
    }

    /**
     * Waits a few seconds for the flush, and then freezes QEMU. It would otherwise write its queued requests and image
     * metadata when the storage returns, although another host may run the VM by then.
     */
    static void freezeIfFlushHangs(QemuGuest guest) {
        try {
            if (guest.isFlushing() && !responds(guest) && guest.isFlushing()) {
                guest.freeze();
            }
        } catch (HypervisorException e) {
            LOG.warn("vm {}: {}", guest.vm(), e.getMessage());
        }
    }

    private static boolean responds(QemuGuest guest) {
        try {
            var _ = guest.observe();
            return true;
        } catch (HypervisorException e) {
            return false;
        }
    }

    /** Returns false if QEMU stops responding. No further command is sent then, as it could undo a later resume. */
    private static boolean pauseByMonitor(QemuGuest guest) {
        FutureTask<Boolean> pause = new FutureTask<>(() -> GuestExecution.pause(guest), true);
        inBackground(guest, pause);
        try {
            while (!awaitBriefly(pause)) {
                if (isPausedWithoutResponse(guest) || needsFreezing(guest)) {
                    return false;
                }
            }
            return true;
        } catch (ExecutionException e) {
            if (needsFreezing(guest)) {
                return false;
            }
            throw e.getCause() instanceof HypervisorException known ? known : failure(guest, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure(guest, e);
        } finally {
            pause.cancel(true);
        }
    }

    /** A restarted agent could mistake a migration's frozen copy for the guest itself. */
    private static boolean needsFreezing(QemuGuest guest) {
        return guest.connection().isSilentFor(FREEZE_AFTER) && !guest.isMigrationCopy();
    }

    private static boolean awaitBriefly(Future<Boolean> pause) throws ExecutionException, InterruptedException {
        try {
            return pause.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return false;
        }
    }

    private static HypervisorException failure(QemuGuest guest, Exception cause) {
        return new HypervisorException(
                Kind.FAILED, "cannot pause VM '" + guest.vm() + "': " + cause, "try again", cause);
    }

    private static void inBackground(QemuGuest guest, Runnable task) {
        Thread.ofPlatform().name("pause-" + guest.vm()).daemon().start(task);
    }
}
