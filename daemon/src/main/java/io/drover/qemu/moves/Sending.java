package io.drover.qemu.moves;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.SendListener;
import io.drover.model.TimeOrder;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.GuestState;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.qemu.guests.GuestExecution;
import io.drover.qemu.guests.QemuGuest;
import io.drover.qemu.qmp.QmpConnection;
import io.drover.qemu.qmp.QmpEvent;
import io.drover.qemu.qmp.RunState;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * The source side of a migration, on its own thread. QEMU events, progress responses and cancel requests go through one
 * queue and are handled in order. Anything that affects the blackout is event-driven, never polled.
 */
final class Sending implements LiveMigration.Outgoing, Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Sending.class);
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(200);
    private static final Duration SETTLE_DEADLINE = Duration.ofSeconds(10);
    private static final Duration RECONNECT_EVERY = Duration.ofMillis(50);

    /** How long to wait for QEMU's statistics before using our own. The guest runs nowhere meanwhile. */
    private static final Duration FIGURES_DEADLINE = Duration.ofMillis(20);

    /** Nobody else cancels a migration whose guest is paused for the last part. */
    private static final Duration LONGEST_SWITCH_OVER = Duration.ofMinutes(30);

    private static final int SIGNALS_MAX = 256;

    /** Progress stays below 100 until the guest has departed. */
    private static final int PERCENT_MAX = 99;

    private static final int BITS_PER_BYTE = 8;
    private static final double MEGABIT = 1e6;

    private final QemuGuest guest;
    private final Shipment shipment;
    private Duration timeout;
    private final SendListener listener;
    private final BlockingQueue<Runnable> signals = new ArrayBlockingQueue<>(SIGNALS_MAX);
    private final Consumer<QmpEvent> events;
    private final long began = MonotonicClock.SYSTEM.nanos();

    private QmpConnection connection;
    private boolean isOver;
    private boolean pausedTold;
    private boolean progressAsked;
    private int percent;
    private boolean cancelled;
    private boolean timedOut;
    private boolean hasFailedHere;

    Sending(QemuGuest guest, Shipment shipment, Duration timeout, SendListener listener) {
        this.guest = guest;
        this.shipment = shipment;
        this.timeout = timeout;
        this.listener = listener;
        this.connection = guest.connection();
        this.events = event -> signal(() -> onEvent(event));
    }

    @Override
    public void cancel() {
        signal(() -> {
            cancelled = true;
            askToCancel();
        });
    }

    @Override
    public void run() {
        signal(this::begin);
        long tick = began;
        while (!isOver) {
            try {
                Runnable signal = signals.poll(Math.max(0, tick - MonotonicClock.SYSTEM.nanos()), TimeUnit.NANOSECONDS);
                if (signal == null) {
                    tick = MonotonicClock.SYSTEM.nanos() + PROGRESS_INTERVAL.toNanos();
                    onTick();
                } else {
                    signal.run();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                over(() -> listener.unclear("interrupted while it was being sent"));
            } catch (RuntimeException e) { // A failing listener must not leave the migration without an outcome.
                LOG.warn("vm {}: while it is being sent", guest.vm(), e);
            }
        }
        connection.unlisten(events);
        shipment.end();
    }

    private void signal(Runnable signal) {
        if (!signals.offer(signal)) {
            LOG.warn("vm {}: more than {} signals wait while it is being sent", guest.vm(), SIGNALS_MAX);
        }
    }

    private void attach(QmpConnection current) {
        connection = current;
        current.listen(events);
        CompletableFuture<Void> unusedEnd = current.ended().thenRun(() -> signal(this::onBroken));
    }

    private void begin() {
        try {
            attach(guest.connection());
            shipment.begin();
        } catch (HypervisorException e) {
            fail(e);
        }
    }

    private void fail(HypervisorException cause) {
        hasFailedHere = true;
        over(() -> tellWhereItIs(String.valueOf(cause.getMessage())));
    }

    private void onEvent(QmpEvent event) {
        switch (event.name()) {
            case "STOP" -> {
                if (!guest.isHeld()) { // Otherwise it was paused on request, not for the final phase.
                    tellPaused();
                }
            }
            case "MIGRATION" -> onStatus(event.migrationStatus());
            default -> LOG.trace("vm {}: event {}", guest.vm(), event.name());
        }
    }

    private void onStatus(String status) {
        switch (status) {
            case RunState.BEFORE_SWITCH_OVER -> switchOver();
            case "completed" -> over(this::tellDeparted);
            case "failed", "cancelled" -> over(() -> tellWhereItIs("QEMU says " + status));
            default -> LOG.trace("vm {}: migration {}", guest.vm(), status);
        }
    }

    private void switchOver() {
        try {
            shipment.switchOver();
        } catch (HypervisorException e) {
            fail(e);
        }
    }

    private void onTick() {
        try {
            shipment.advance().ifPresent(this::onDiskProgress);
        } catch (HypervisorException e) {
            fail(e);
            return;
        }
        if (!timedOut && MonotonicClock.SYSTEM.nanos() - began > timeout.toNanos()) {
            timedOut = true;
            askToCancel();
        } else if (!progressAsked && shipment.isSendingMemory()) {
            progressAsked = true;
            CompletableFuture<JsonNode> unusedAnswer = connection
                    .send("query-migrate", QmpConnection.arguments())
                    .whenComplete((answer, error) -> signal(() -> onProgress(Optional.ofNullable(answer))));
        }
    }

    private void onDiskProgress(MoveProgress disks) {
        percent = (int) (shipment.diskShare() * disks.percent());
        listener.progress(new MoveProgress(percent, disks.bytesSent(), disks.bytesLeft(), 0, 0, disks.rate()));
    }

    private void onProgress(Optional<JsonNode> answer) {
        progressAsked = false;
        if (answer.isPresent()) {
            if (answer.get().has("ram")) { // Absent until the target has responded.
                MoveProgress progress = progress(answer.get());
                shipment.onPasses(progress.passes());
                listener.progress(progress);
            }
            onStatus(answer.get().path("status").asString("")); // In case the event was lost.
        }
    }

    private MoveProgress progress(JsonNode migration) {
        JsonNode ram = migration.path("ram");
        long sent = shipment.diskBytes() + ram.path("transferred").asLong(0);
        long left = ram.path("remaining").asLong(0);
        long total = Math.max(1, ram.path("total").asLong(0));
        // Dirtied pages increase the remainder, but progress should never go backwards.
        percent = Math.max(percent, (int)
                Math.min(PERCENT_MAX, 100 - Math.round(100 * (1 - shipment.diskShare()) * left / total)));
        return new MoveProgress(
                percent,
                sent,
                left,
                ram.path("dirty-sync-count").asInt(0),
                ram.path("dirty-pages-rate").asLong(0) * ram.path("page-size").asLong(0),
                Math.round(ram.path("mbps").asDouble(0) * MEGABIT / BITS_PER_BYTE));
    }

    private void askToCancel() {
        if (shipment.isSendingMemory()) {
            CompletableFuture<JsonNode> unusedAnswer = connection.send("migrate_cancel", QmpConnection.arguments());
        } else {
            over(() -> tellWhereItIs("its disks were still being copied"));
        }
    }

    /** Handles a broken connection. QEMU may or may not have exited. */
    private void onBroken() {
        Deadline end = MonotonicClock.SYSTEM.in(SETTLE_DEADLINE);
        while (!isOver) {
            if (guest.isClosed()) {
                over(() -> listener.unclear("this agent has stopped following it, its QEMU goes on sending"));
                return;
            }
            try {
                QmpConnection next = guest.connection();
                Optional<RunState> now = guest.observe();
                if (now.isEmpty()) {
                    over(() -> listener.unclear("the QEMU that sent it has ended"));
                } else if (now.get().isMigrationActive()) {
                    attach(next);
                    progressAsked = false;
                    // The migration may have ended between the query and attaching the listener.
                    signal(this::pollAgain);
                } else {
                    over(() -> tellWhereItIs("the connection to its QEMU broke meanwhile"));
                }
                return;
            } catch (HypervisorException e) {
                if (end.isOver() || !MonotonicClock.SYSTEM.sleep(RECONNECT_EVERY)) {
                    over(() -> listener.unclear(String.valueOf(e.getMessage())));
                }
            }
        }
    }

    private void pollAgain() {
        if (guest.observe().filter(RunState::isMigrationActive).isEmpty()) {
            over(() -> tellWhereItIs("the connection to its QEMU broke meanwhile"));
        }
    }

    private void over(Runnable outcome) {
        if (!isOver) {
            isOver = true;
            outcome.run();
        }
    }

    private void tellPaused() {
        if (!pausedTold) {
            pausedTold = true;
            timeout = TimeOrder.shorter(timeout, LONGEST_SWITCH_OVER.plusNanos(MonotonicClock.SYSTEM.nanos() - began));
            listener.paused();
        }
    }

    private void tellDeparted() {
        shipment.departed();
        tellPaused();
        Duration time = MonotonicClock.SYSTEM.since(began);
        Deadline end = MonotonicClock.SYSTEM.in(FIGURES_DEADLINE);
        long bytes = 0;
        try {
            JsonNode figures = guest.ask("query-migrate");
            while (figures.path("total-time").asLong(0) == 0 && !end.isOver()) {
                figures = guest.ask("query-migrate"); // QEMU fills this in shortly after "completed".
            }
            bytes = shipment.diskBytes()
                    + figures.path("ram").path("transferred").asLong(0);
            long millis = figures.path("total-time").asLong(0);
            time = millis > 0 && shipment.diskBytes() == 0 ? Duration.ofMillis(millis) : time;
        } catch (HypervisorException e) {
            LOG.debug("vm {}: no figures, its QEMU has ended after it had sent everything", guest.vm(), e);
        }
        listener.departed(time, bytes);
    }

    /** Determines the outcome when the migration is over but this process never saw "completed". */
    private void tellWhereItIs(String why) {
        try {
            GuestExecution.abandonSending(guest);
            Optional<RunState> now = guest.observe();
            if (now.isEmpty()) {
                listener.unclear(why + ", and the QEMU that sent it has ended");
            } else if (now.get().state() == GuestState.DEPARTED) {
                tellDeparted();
            } else {
                shipment.undo();
                listener.stayed(cancelled, reason(why));
            }
        } catch (HypervisorException e) {
            listener.unclear(why + "; " + e.getMessage());
        }
    }

    private String reason(String why) {
        if (timedOut) {
            return "not converged within " + timeout.toSeconds() + " s";
        }
        if (cancelled) {
            return "cancelled";
        }
        if (hasFailedHere || !shipment.isSendingMemory()) {
            return why;
        }
        String said = guest.ask("query-migrate").path("error-desc").asString("");
        return said.isEmpty() ? why : said;
    }
}
