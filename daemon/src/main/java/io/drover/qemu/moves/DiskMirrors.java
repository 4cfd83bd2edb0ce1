package io.drover.qemu.moves;

import io.drover.hypervisor.HypervisorException;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.DiskSpec;
import io.drover.platform.polling.MonotonicClock;
import io.drover.qemu.files.DiskCopy;
import io.drover.qemu.files.DiskFiles;
import io.drover.qemu.guests.GuestExecution;
import io.drover.qemu.guests.QemuGuest;
import io.drover.qemu.qmp.QmpConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * QEMU's jobs that copy a running guest's disks, and then keep the copies up to date. The guest never waits for a copy
 * until the end. Holds no state but the figures, so a restarted agent can end the jobs of an earlier one. Used by one
 * thread.
 */
final class DiskMirrors {
    /** How long the last writes may take to reach the copies. The guest's disks stand still meanwhile. */
    private static final Duration END_DEADLINE = Duration.ofSeconds(20);

    private static final Duration POLL_EVERY = Duration.ofMillis(1);
    private static final int PERCENT_MAX = 99;
    private static final String CONCLUDED = "concluded";
    private static final String PENDING = "pending";

    private final QemuGuest guest;
    private final List<DiskCopy> moves;
    private final long began = MonotonicClock.SYSTEM.nanos();
    private int percent;
    private long bytes;

    /** @param isReady whether every copy has caught up once */
    record Standing(boolean isReady, MoveProgress progress) {}

    DiskMirrors(QemuGuest guest, List<DiskCopy> moves) {
        this.guest = guest;
        this.moves = List.copyOf(moves);
    }

    /**
     * Starts copying one disk.
     *
     * @param target the block node of the copy, named by the move's ID
     * @param bandwidth bytes per second for all disks together, or 0 for no limit
     */
    void start(DiskCopy move, ObjectNode target, long bandwidth) {
        String source =
                nodeOf(move.original()).orElseThrow(() -> failure(move, "the guest does not have that file open"));
        guest.ask("blockdev-add", target);
        guest.ask(
                "blockdev-mirror",
                QmpConnection.arguments()
                        .put("job-id", move.id())
                        .put("device", source)
                        .put("target", move.id())
                        .put("sync", "full")
                        .put("speed", bandwidth / moves.size())
                        .put("auto-finalize", move.side() != DiskCopy.Side.BOTH)
                        .put("auto-dismiss", false));
    }

    /** A raw disk that has moved before is open as a plain file. */
    private Optional<String> nodeOf(DiskSpec disk) {
        String driver = DiskFiles.driver(disk);
        JsonNode nodes = guest.blockNodes();
        return nodeOf(nodes, disk, driver)
                .or(() -> driver.equals("raw") ? nodeOf(nodes, disk, "file") : Optional.empty());
    }

    private static Optional<String> nodeOf(JsonNode nodes, DiskSpec disk, String driver) {
        for (JsonNode node : nodes) {
            if (node.path("file").asString("").equals(disk.path())
                    && node.path("drv").asString("").equals(driver)) {
                return Optional.of(node.path("node-name").asString(""));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns how far the copies are.
     *
     * @throws HypervisorException if one has failed
     */
    Standing poll() {
        long done = 0;
        long total = 0;
        boolean isReady = true;
        for (DiskCopy move : moves) {
            JsonNode job = healthy(move, "");
            done += job.path("offset").asLong(0);
            total += job.path("len").asLong(0);
            isReady &= job.path("ready").asBoolean(false);
        }
        bytes = done;
        // The guest's writes add to the total, but progress should never go backwards.
        percent = Math.max(percent, (int) Math.min(PERCENT_MAX, 100.0 * done / Math.max(1, total)));
        long rate = Math.round(done * 1e9 / Math.max(1, MonotonicClock.SYSTEM.nanos() - began));
        return new Standing(isReady, new MoveProgress(percent, done, total - done, 0, 0, rate));
    }

    /** Returns the bytes copied as of the last poll. */
    long bytes() {
        return bytes;
    }

    /** Brings the copies of a paused guest up to date and flushes them. The guest stays on its originals. */
    void finish() {
        end(move -> guest.ask("block-job-cancel", device(move)), CONCLUDED);
    }

    /**
     * Brings the copies up to date and flushes them. QEMU then holds back the guest's reads and writes until each disk
     * is either {@linkplain #adopt adopted} or {@linkplain #drop dropped}.
     */
    void freeze() {
        end(move -> guest.ask("job-complete", id(move)), PENDING);
    }

    private void end(Consumer<DiskCopy> command, String status) {
        for (DiskCopy move : moves) {
            guest.ask("block-job-set-speed", device(move).put("speed", 0));
            command.accept(move);
        }
        for (DiskCopy move : moves) {
            await(move, () -> healthy(move, status).path("status").asString("").equals(status));
        }
    }

    /** Lets the guest go on with a frozen copy, and closes the original. May be repeated. */
    void adopt(DiskCopy move) {
        if (status(move).equals(PENDING)) {
            guest.ask("job-finalize", id(move));
        }
        dismiss(move);
        nodeOf(move.original()).ifPresent(this::close);
    }

    /** Ends a job wherever it is, and closes the copy. The guest goes on with the original. May be repeated. */
    void drop(DiskCopy move) {
        GuestExecution.cutDiskConnections(guest);
        if (!status(move).equals(CONCLUDED)) {
            guest.tell("job-cancel", id(move));
        }
        dismiss(move);
        close(move.id());
    }

    /** Drops all copies. */
    void drop() {
        moves.forEach(this::drop);
    }

    private void dismiss(DiskCopy move) {
        await(move, () -> status(move).equals(CONCLUDED));
        guest.tell("job-dismiss", id(move));
    }

    private void close(String node) {
        guest.tell("blockdev-del", QmpConnection.arguments().put("node-name", node));
    }

    /** Returns a job that has neither failed nor ended unasked. */
    private JsonNode healthy(DiskCopy move, String awaited) {
        JsonNode job = job(move).orElseThrow(() -> failure(move, "QEMU has dropped the job"));
        if (job.has("error")) {
            throw failure(move, job.path("error").asString(""));
        }
        if (job.path("status").asString("").equals(CONCLUDED) && !awaited.equals(CONCLUDED)) {
            throw failure(move, "the job was cancelled");
        }
        return job;
    }

    private String status(DiskCopy move) {
        return job(move).map(job -> job.path("status").asString("")).orElse(CONCLUDED);
    }

    private Optional<JsonNode> job(DiskCopy move) {
        for (JsonNode job : guest.ask("query-block-jobs")) {
            if (job.path("device").asString("").equals(move.id())) {
                return Optional.of(job);
            }
        }
        return Optional.empty();
    }

    private static void await(DiskCopy move, BooleanSupplier condition) {
        if (!MonotonicClock.SYSTEM.until(condition, END_DEADLINE, POLL_EVERY)) {
            throw failure(move, "the job has not ended after " + END_DEADLINE.toSeconds() + " s");
        }
    }

    private static ObjectNode device(DiskCopy move) {
        return QmpConnection.arguments().put("device", move.id());
    }

    private static ObjectNode id(DiskCopy move) {
        return QmpConnection.arguments().put("id", move.id());
    }

    private static HypervisorException failure(DiskCopy move, String why) {
        return new HypervisorException(
                HypervisorException.Kind.FAILED,
                "cannot copy '" + move.original().path() + "' to '"
                        + move.copy().path() + "': " + why,
                "check the free space and the health of the storage there");
    }
}
