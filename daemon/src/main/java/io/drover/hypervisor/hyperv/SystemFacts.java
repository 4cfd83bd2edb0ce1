package io.drover.hypervisor.hyperv;

import io.drover.model.GuestState;
import java.util.List;
import java.util.OptionalLong;

/**
 * A VM as the host sees it.
 *
 * @param guid its identifier, in capitals
 * @param name ElementName
 * @param enabledState as the host numbers it
 * @param word OtherEnabledState
 * @param memory bytes that it holds while it executes
 * @param available percent of its memory that its guest does not need, below 0 if it needs more; empty unless its
 *     memory is dynamic
 * @param status OperationalStatus
 * @param health HealthState
 * @param heartbeat of the integration services; 0 if it is not known
 * @param load percent of its processors
 * @param cpus its virtual processors
 */
record SystemFacts(
        String guid,
        String name,
        int enabledState,
        String word,
        long memory,
        OptionalLong available,
        List<Integer> status,
        int health,
        int heartbeat,
        int load,
        int cpus) {
    private static final int MIGRATING = 32774;
    private static final int STORAGE_LOST = 3;
    private static final int CRITICAL_IO = 32795;
    private static final int NO_HEARTBEAT = 13;
    private static final int MAJOR_FAILURE = 20;
    private static final int PERCENT = 100;

    SystemFacts {
        status = List.copyOf(status);
    }

    SystemFacts withMemory(long bytes) {
        return new SystemFacts(guid, name, enabledState, word, bytes, available, status, health, heartbeat, load, cpus);
    }

    /** Bytes that its guest would need: what it holds, unless its memory is dynamic and the host knows better. */
    long demand() {
        long unused = Math.min(PERCENT, Math.max(-PERCENT, available.orElse(0)));
        return memory / PERCENT * (PERCENT - unused) + (unused == 0 ? memory % PERCENT : 0);
    }

    GuestState state() {
        return SystemState.of(enabledState, word);
    }

    boolean isPassing() {
        return SystemState.isPassing(enabledState, word);
    }

    boolean hasMemory() {
        return state() == GuestState.RUNNING || state() == GuestState.PAUSED;
    }

    /** Its host cannot reach its files, or another one has them open: it can only be turned off. */
    boolean isStorageLost() {
        return !status.isEmpty() && status.get(0) == STORAGE_LOST;
    }

    boolean isMigrating() {
        return status.contains(MIGRATING);
    }

    /** What is wrong with its storage, or with all of it, in our words; empty if nothing is. */
    String illness() {
        if (isStorageLost()) {
            return "its storage cannot be reached: it can only be turned off";
        } else if (status.contains(CRITICAL_IO)) {
            return "its disks answer with a critical error (OperationalStatus " + CRITICAL_IO
                    + "): look at its storage, and whether it is full";
        } else if (health >= MAJOR_FAILURE) {
            return "Hyper-V calls its health critical (HealthState " + health + ")";
        }
        return "";
    }

    /** What is wrong with it, in our words; empty if nothing is. */
    String trouble() {
        String illness = illness();
        if (!illness.isEmpty()) {
            return illness;
        } else if (state() == GuestState.RUNNING && heartbeat == NO_HEARTBEAT) {
            return "its guest's heartbeat has stopped";
        }
        return "";
    }
}
