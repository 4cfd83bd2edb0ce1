package io.drover.qemu.moves;

import io.drover.hypervisor.SendOptions;
import io.drover.model.operation.MoveProgress;
import io.drover.model.vm.VmSpec;
import io.drover.qemu.files.DiskCopies;
import io.drover.qemu.files.DiskCopy;
import io.drover.qemu.guests.FrameRelay;
import io.drover.qemu.guests.QemuGuest;
import io.drover.qemu.qmp.QmpConnection;
import io.drover.qemu.qmp.RunState;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a source's QEMU is told during one migration: first to copy the disks that move, then the memory, and at the
 * switch-over to finish both and pass on late frames. Used by the thread of its {@link Sending}.
 */
final class Shipment {

    /** A guest with clients first aims at this fraction of the allowed blackout. */
    private static final int FIRST_AIM_DIVISOR = 8;

    /** The first pass copies all memory and the second what changed meanwhile. Only later ones show how short they get. */
    private static final int PASSES_BEFORE_YIELDING = 3;

    private final QemuGuest guest;
    private final DiskCopies copies;
    private final VmSpec spec;
    private final MigrationEndpoint target;
    private final SendOptions options;
    private final boolean isCopiedPaused;
    private final List<DiskCopy> moves;
    private final DiskMirrors mirrors;
    private final FrameRelay frames;
    private boolean isSendingMemory;
    private boolean hasFinishedDisks;
    private long aimMillis;
    private int passesSeen = PASSES_BEFORE_YIELDING;

    /**
     * Tells QEMU nothing yet.
     *
     * @param isCopiedPaused whether the guest must stand still while its memory is copied
     */
    Shipment(
            QemuGuest guest,
            DiskCopies copies,
            VmSpec spec,
            MigrationEndpoint target,
            SendOptions options,
            boolean isCopiedPaused) {
        this.guest = guest;
        this.copies = copies;
        this.spec = spec;
        this.target = target;
        this.options = options;
        this.isCopiedPaused = isCopiedPaused;
        this.moves = DiskTransfer.copies(spec, options.storage(), target.disks(), DiskCopy.Side.ORIGINAL);
        this.mirrors = new DiskMirrors(guest, moves);
        this.frames = new FrameRelay(guest);
    }

    void begin() {
        for (int i = 0; i < moves.size(); i++) {
            DiskCopy move = moves.get(i);
            copies.begin(spec, move);
            mirrors.start(move, DiskTransfer.node(move, target, target.disks().get(i)), options.bandwidth());
        }
        if (moves.isEmpty()) {
            sendMemory();
        }
    }

    /** Whether QEMU's own migration has begun. Until then its figures and status are those of an earlier one. */
    boolean isSendingMemory() {
        return isSendingMemory;
    }

    /**
     * Watches the disks, and goes on to the memory once they have caught up.
     *
     * @return the progress, while the disks alone are being copied
     * @throws HypervisorException if a copy has failed
     */
    Optional<MoveProgress> advance() {
        if (moves.isEmpty() || hasFinishedDisks) {
            return Optional.empty();
        }
        DiskMirrors.Standing disks = mirrors.poll();
        if (isSendingMemory) {
            return Optional.empty();
        }
        if (disks.isReady()) {
            sendMemory();
        }
        return Optional.of(disks.progress());
    }

    private void sendMemory() {
        guest.setCapability(true, "events");
        guest.setCapability(!moves.isEmpty(), "pause-before-switchover");
        ObjectNode parameters = QmpConnection.arguments();
        parameters.put(
                "max-bandwidth", options.bandwidth() == 0 ? QmpConnection.UNLIMITED_BANDWIDTH : options.bandwidth());
        aimMillis = Math.max(
                1, options.downtimeLimit().toMillis() / (spec.networks().isEmpty() ? 1 : FIRST_AIM_DIVISOR));
        parameters.put("downtime-limit", aimMillis);
        guest.ask("migrate-set-parameters", parameters);
        frames.connect(
                target.host(),
                target.framePorts(),
                target.tlsName().isPresent() ? MigrationTls::asClient : UnaryOperator.identity());
        if (isCopiedPaused) {
            guest.ask("stop");
        }
        isSendingMemory = true;
        guest.ask("migrate", QmpConnection.arguments().put("uri", "tcp:" + target.host() + ":" + target.port()));
    }

    /**
     * Allows a longer blackout, up to the limit, if the passes over the memory go on. QEMU pauses the guest as soon as
     * the rest fits into its aim, although one more pass would often leave much less.
     */
    void onPasses(int passes) {
        if (passes > passesSeen && aimMillis < options.downtimeLimit().toMillis()) {
            passesSeen = passes;
            aimMillis = Math.min(2 * aimMillis, options.downtimeLimit().toMillis());
            guest.tell("migrate-set-parameters", QmpConnection.arguments().put("downtime-limit", aimMillis));
        }
    }

    /** Finishes the disks of the guest, which QEMU has paused, and lets the migration end. */
    void switchOver() {
        if (!hasFinishedDisks) {
            hasFinishedDisks = true;
            mirrors.finish();
            // Before the guest can leave, so that a source that dies afterwards still knows.
            moves.forEach(move -> DiskCopies.note(move, DiskCopy.Stage.FINISHED));
            guest.ask("migrate-continue", QmpConnection.arguments().put("state", RunState.BEFORE_SWITCH_OVER));
        }
    }

    /** Returns the bytes of the disks that have been copied. */
    long diskBytes() {
        return mirrors.bytes();
    }

    /** Returns the disks' part of the whole move, from 0 to 1. */
    double diskShare() {
        double disks = moves.stream().mapToLong(move -> move.original().size()).sum();
        return disks / (disks + spec.memory());
    }

    /** Called as soon as the guest has left. Does not wait. */
    void departed() {
        frames.forward();
    }

    /** Undoes what was set up for a guest that stays. */
    void undo() {
        mirrors.drop();
        frames.disconnect();
        if (hasFinishedDisks) {
            moves.forEach(move -> DiskCopies.note(move, DiskCopy.Stage.COPYING));
        }
    }

    /** Leaves the disks to the record. */
    void end() {
        copies.ended(moves);
    }
}
