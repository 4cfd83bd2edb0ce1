package io.drover.qemu.guests;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ShutdownProgress;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.qemu.qmp.QmpConnection;
import io.drover.qemu.qmp.RunState;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Asks a guest to shut down by pressing its ACPI power button. */
public final class PowerButton {
    /** How often to check that the shutdown is still wanted. */
    private static final Duration ASK_EVERY = Duration.ofMillis(200);

    /** Reads the ACPI register PM1_EN. Firmware that puts it elsewhere leaves all bits set at this port. */
    private static final String READ_ENABLED_EVENTS = "i /h 0x602";

    private PowerButton() {}

    /** See {@link io.drover.hypervisor.Hypervisor#shutDown}. */
    public static ShutdownProgress press(QemuGuest guest, Duration wait, BooleanSupplier isWanted) {
        if (!isWanted.getAsBoolean()) {
            return ShutdownProgress.NOT_ASKED;
        }
        try {
            Optional<RunState> now = guest.observe();
            if (now.isPresent()) {
                boolean runs = now.get().state() == GuestState.RUNNING;
                long requests = Heartbeat.requestsIn(guest.ask("query-blockstats"));
                boolean isAccepted = runs && mayListen(guest);
                if (!runs || !pressAndWait(guest, wait, isWanted)) {
                    return new ShutdownProgress(false, isAccepted, OptionalLong.of(requests));
                }
            }
        } catch (HypervisorException e) {
            if (e.kind() != Kind.UNREACHABLE) {
                throw e;
            }
            return ShutdownProgress.NOT_ASKED;
        }
        guest.end();
        return ShutdownProgress.OFF;
    }

    /** ACPI has no acknowledgement. But a guest that has enabled no event, such as a boot loader, hears nothing. */
    private static boolean mayListen(QemuGuest guest) {
        return !guest.ask("human-monitor-command", QmpConnection.arguments().put("command-line", READ_ENABLED_EVENTS))
                .asString("")
                .strip()
                .endsWith("= 0x0000");
    }

    /** Returns whether QEMU has exited in time. */
    private static boolean pressAndWait(QemuGuest guest, Duration wait, BooleanSupplier isWanted) {
        QmpConnection connection = guest.connection();
        guest.ask("system_powerdown");
        Deadline end = MonotonicClock.SYSTEM.in(wait);
        while (!end.isOver() && isWanted.getAsBoolean()) {
            if (hasEnded(connection, Math.min(end.remainingNs(), ASK_EVERY.toNanos()))) {
                // A connection can also break while the guest runs on.
                return guest.observe().isEmpty();
            }
        }
        return false;
    }

    private static boolean hasEnded(QmpConnection connection, long nanos) {
        try {
            connection.ended().get(nanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException e) {
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HypervisorException(Kind.FAILED, "interrupted while a guest was shutting down", "try again", e);
        }
    }
}
