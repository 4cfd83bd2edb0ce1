package io.drover.qemu.guests;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmSpec;
import io.drover.platform.polling.MonotonicClock;
import io.drover.qemu.qmp.QemuFailure;
import io.drover.qemu.qmp.QmpConnection;
import io.drover.qemu.qmp.RunState;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Starts, pauses and resumes a guest. */
public final class GuestExecution {
    private static final Duration CANCEL_DEADLINE = Duration.ofSeconds(10);
    private static final Duration POLL_EVERY = Duration.ofMillis(5);
    private static final int HOLD_TRIES_MAX = 5;

    /** How often the switches are told where a guest is. The rounds last 3 s, since a new port may take one to open. */
    public static final int ANNOUNCEMENTS = 9;

    private GuestExecution() {}

    /** Boots the guest from its disks unless it is already running. */
    public static void start(QemuHost host, QemuGuest guest, VmSpec spec) {
        Optional<RunState> now = guest.observe();
        if (now.isPresent()) {
            if (now.get().state() == GuestState.RUNNING) {
                return;
            }
            throw refused("start", guest, now.get(), "resume it, or remove or stop it first");
        }
        if (guest.folder().isSaved()) {
            throw QemuFailure.refused(
                    "start VM '" + guest.vm() + "'",
                    "it is SAVED here",
                    "restore it, or discard its saved state first");
        }
        guest.folder().dropMemory();
        host.launch(guest, spec, false);
        if (!spec.networks().isEmpty()) {
            announce(guest);
        }
    }

    /**
     * After a failover the switches still send a silent guest's frames to the old host. After a migration QEMU announces
     * the guest by itself. The numbers are its defaults, in milliseconds.
     */
    private static void announce(QemuGuest guest) {
        guest.tell(
                "announce-self",
                QmpConnection.arguments()
                        .put("initial", 50)
                        .put("step", 100)
                        .put("max", 550)
                        .put("rounds", ANNOUNCEMENTS));
    }

    /** Pauses the guest and flushes its disks. It will not resume on its own. See also {@link LeasePause}. */
    public static void pause(QemuGuest guest) {
        guest.setHeld(true);
        for (int tries = 0; tries < HOLD_TRIES_MAX; tries++) {
            RunState now = present(guest, "pause");
            if (now.state() == GuestState.RUNNING) {
                markLetGo(guest, now);
                cutDiskConnections(guest);
                guest.ask("stop");
            } else if (now.state() == GuestState.INCOMING) {
                guest.ask("stop"); // Revokes an earlier command to run on arrival.
                return;
            } else if (now.isInLastPart()) {
                abandonSending(guest); // The guest would resume on its own if the migration failed.
            } else {
                return;
            }
        }
        throw new HypervisorException(
                Kind.TIMEOUT, "cannot pause VM '" + guest.vm() + "': it does not stay paused", "turn it off");
    }

    /** Cuts the connections to copies on other hosts. QEMU would wait for a dead host before it pauses or cancels. */
    public static void cutDiskConnections(QemuGuest guest) {
        ObjectNode arguments = QmpConnection.arguments();
        ArrayNode instances = arguments.putArray("instances");
        for (JsonNode instance : guest.ask("query-yank")) {
            if (instance.path("type").asString("").equals("block-node")) {
                instances.add(instance);
            }
        }
        if (!instances.isEmpty()) {
            guest.tell("yank", arguments);
        }
    }

    public static void resume(QemuGuest guest) {
        guest.setHeld(false);
        guest.thaw();
        RunState now = present(guest, "resume");
        new FrameRelay(guest).disconnect();
        if (now.migration().equals(RunState.BEFORE_SWITCH_OVER)) {
            abandonSending(guest); // The agent that would have let it go on has died.
            now = present(guest, "resume");
        }
        if (now.state() == GuestState.RUNNING) {
            markLetGo(guest, now);
            return;
        }
        if (now.runState().equals(RunState.INCOMING)) {
            throw refused("resume", guest, now, "wait until all of its state is here");
        }
        if (now.isInLastPart() || now.isMigrationActive()) {
            throw refused("resume", guest, now, "wait for the migration to finish, or cancel it");
        }
        guest.folder().dropMemory(); // The saved memory is about to become stale.
        letGo(guest);
    }

    /** Tells the guest to run and verifies that it does. */
    static void letGo(QemuGuest guest) {
        guest.ask("cont");
        RunState now = present(guest, "resume");
        if (now.state() != GuestState.RUNNING) {
            throw refused("resume", guest, now, "see the message of the guest");
        }
        markLetGo(guest, now);
    }

    /** Records in QEMU that the guest has run here, so it is never mistaken for a new arrival. */
    public static void markLetGo(QemuGuest guest, RunState now) {
        if (now.lateActivation()) {
            guest.setCapability(false, "late-block-activate");
        }
    }

    /** Destroys an inactive copy. */
    public static void forget(QemuGuest guest) {
        Optional<RunState> now = guest.isMigrationCopy() && guest.isFrozen() ? Optional.empty() : guest.observe();
        if (now.isPresent()) {
            GuestState state = now.get().state();
            if (state == GuestState.RUNNING
                    || state == GuestState.PAUSED
                    || now.get().isInLastPart()) {
                throw refused("forget", guest, now.get(), "stop it first");
            }
        }
        guest.end();
        guest.folder().forget();
    }

    /** Cancels any outgoing migration and waits for it to end. */
    public static void abandonSending(QemuGuest guest) {
        // Another process's migration sends no events here.
        if (!MonotonicClock.SYSTEM.until(() -> !cancelIfSending(guest), CANCEL_DEADLINE, POLL_EVERY)) {
            throw new HypervisorException(
                    Kind.TIMEOUT,
                    "cannot cancel the migration of VM '" + guest.vm() + "': QEMU is still sending after "
                            + CANCEL_DEADLINE.toSeconds() + " s",
                    "look at the guest on both hosts");
        }
    }

    private static boolean cancelIfSending(QemuGuest guest) {
        boolean isSending = guest.observe().filter(GuestExecution::isUnderWay).isPresent();
        if (isSending) {
            guest.ask("migrate_cancel");
        }
        return isSending;
    }

    private static boolean isUnderWay(RunState now) {
        return now.isMigrationActive()
                || (now.isInLastPart() && !now.migration().equals(RunState.COMPLETED));
    }

    /** Returns the guest's state, or throws if it has no process. */
    public static RunState present(QemuGuest guest, String act) {
        return guest.observe()
                .orElseThrow(() -> new HypervisorException(
                        Kind.NO_SUCH_GUEST,
                        "cannot " + act + " VM '" + guest.vm() + "': it has no process here",
                        "start it, or look for it on the other hosts"));
    }

    /** Creates the error for an action that the guest's state does not allow. */
    public static HypervisorException refused(String act, QemuGuest guest, RunState now, String remedy) {
        return QemuFailure.refused(
                act + " VM '" + guest.vm() + "'", "it is " + now.state() + " (" + now.runState() + ")", remedy);
    }
}
