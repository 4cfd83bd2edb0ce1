package io.drover.qemu.guests;

import io.drover.model.vm.GuestState;
import io.drover.qemu.qmp.QmpEvent;
import io.drover.qemu.qmp.RunState;
import java.util.Set;

/** What QEMU's events and earlier responses say about a guest, for the time when QEMU does not respond. Thread-safe. */
final class LastRunState {
    private static final Set<String> MIGRATION_ENDS = Set.of(RunState.COMPLETED, "failed", "cancelled");

    private GuestState state = GuestState.PAUSED;
    private boolean mayBeMigrating = true;
    private boolean isMigrationCopy;
    private boolean isFlushing;
    private long version;

    /** Discards all evidence, because events are lost between two connections. */
    synchronized void reconnected() {
        version++;
        mayBeMigrating = true;
        isMigrationCopy = false;
        isFlushing = false;
    }

    synchronized void accept(QmpEvent event) {
        switch (event.name()) {
            case "STOP" -> {
                // A migration also stops the processors, but restarts them if it fails.
                isFlushing = !mayBeMigrating;
                state = isFlushing ? GuestState.PAUSED : state;
            }
            case "RESUME" -> {
                isFlushing = false;
                isMigrationCopy = false;
                state = GuestState.RUNNING;
            }
            case "MIGRATION" -> {
                isFlushing = false;
                mayBeMigrating = !MIGRATION_ENDS.contains(event.migrationStatus());
            }
            default -> {
                return;
            }
        }
        version++;
    }

    /** Returns the value to pass to {@link #answered} for a query that is about to be sent. */
    synchronized long version() {
        return version;
    }

    /** Records a response, unless an event has arrived since the query and may be newer. */
    synchronized void answered(long versionAtQuery, RunState answer) {
        if (versionAtQuery == version) {
            state = answer.state();
            mayBeMigrating = answer.isMigrationActive() || answer.isInLastPart();
            isMigrationCopy = state != GuestState.RUNNING && state != GuestState.PAUSED && !answer.isInLastPart();
            isFlushing = false;
        }
    }

    /** Returns the last known state, which proves nothing about the present. */
    synchronized GuestState state() {
        return state;
    }

    /** Returns whether QEMU has announced that the processors are stopped, and has not responded since. */
    synchronized boolean isFlushing() {
        return isFlushing;
    }

    /** Returns whether the guest has not run here yet, or has left, so that another host has its memory too. */
    synchronized boolean isMigrationCopy() {
        return isMigrationCopy;
    }
}
