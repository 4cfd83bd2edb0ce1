package io.drover.hyperv.guests;

import io.drover.hyperv.calls.HealthStates;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.Vitals;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A VM as the host sees it.
 *
 * @param guid its identifier in upper case
 * @param vm its name in the cluster if that is known, or else the one that follows from its name on the host
 * @param name ElementName
 * @param enabledState EnabledState
 * @param word OtherEnabledState
 * @param isPaused whether it is paused, or was paused when its current save or turn-off began
 * @param memory bytes assigned while it runs
 * @param available the percentage of its memory the guest does not need, negative if it needs more; empty unless memory
 *     is dynamic
 * @param status OperationalStatus
 * @param health HealthState
 * @param heartbeat the integration services heartbeat; 0 if unknown
 * @param load processor load in percent
 * @param cpus the number of virtual processors
 * @param replicationRole its part in Hyper-V Replica
 * @param uptime UpTime, whose unit is not documented; empty if unknown
 */
@RecordBuilder
public record SystemFacts(
        String guid,
        VmId vm,
        String name,
        int enabledState,
        String word,
        boolean isPaused,
        long memory,
        OptionalLong available,
        List<Integer> status,
        int health,
        int heartbeat,
        int load,
        int cpus,
        ReplicationRole replicationRole,
        OptionalLong uptime)
        implements SystemFactsBuilder.With {
    private static final int MIGRATING = 32774;
    private static final int STORAGE_LOST = 3;
    private static final int CRITICAL_IO = 32795;
    private static final int HEARTBEAT = 2;
    private static final int NO_HEARTBEAT = 13;
    private static final int PERCENT = 100;
    private static final int IN_SERVICE = 11;

    /** The operations that the second value of OperationalStatus names. */
    private static final Map<Integer, String> OPERATIONS = Map.of(
            32768,
            "a checkpoint",
            32769,
            "a checkpoint that is being applied",
            32770,
            "a checkpoint that is being deleted",
            32772,
            "a merge of its disks",
            32773,
            "an export",
            MIGRATING,
            "a migration started outside Drover",
            32776,
            "a backup",
            32777,
            "a change of its settings",
            32778,
            "a move of its files",
            32779,
            "a move of its files");

    public SystemFacts {
        status = List.copyOf(status);
    }

    /** Returns the bytes the guest needs: the host's figure for dynamic memory, otherwise the assigned memory. */
    public long demand() {
        // The share is not valid without dynamic memory.
        long unused = available.orElse(0) > PERCENT ? 0 : Math.max(-PERCENT, available.orElse(0));
        return memory / PERCENT * (PERCENT - unused) + (unused == 0 ? memory % PERCENT : 0);
    }

    /** See {@link ReplicationRole#isReplica}. */
    public boolean isReplica() {
        return replicationRole.isReplica();
    }

    public GuestState state() {
        return isPaused ? GuestState.PAUSED : SystemState.of(enabledState, word);
    }

    public boolean isPassing() {
        return SystemState.isPassing(enabledState, word);
    }

    public boolean hasMemory() {
        return state() == GuestState.RUNNING || state() == GuestState.PAUSED;
    }

    /** Returns whether its files are unreachable or open on another host. A guest may continue when they are back. */
    public boolean isStorageLost() {
        return !status.isEmpty() && status.get(0) == STORAGE_LOST;
    }

    public boolean hasCriticalIo() {
        return status.contains(CRITICAL_IO);
    }

    public boolean isMigrating() {
        return status.contains(MIGRATING);
    }

    /** Returns what the host is doing with it that a move has to wait for; empty if nothing. */
    public String busyWith() {
        boolean isInService = !status.isEmpty() && status.get(0) == IN_SERVICE && !isPassing();
        return status.stream()
                .filter(OPERATIONS::containsKey)
                .map(OPERATIONS::get)
                .findFirst()
                .orElse(isInService ? "a request made outside Drover" : "");
    }

    /** Describes a storage or overall health problem; empty if there is none. */
    public String illness() {
        if (isStorageLost()) {
            // Hyper-V gives a stale registration the same status.
            return hasMemory()
                    ? "its storage cannot be reached: restore the host's access to it"
                    : "Hyper-V cannot open its configuration: the VM has moved to another host, or its files are unavailable";
        } else if (hasCriticalIo()) {
            return "its disks report a critical error (OperationalStatus " + CRITICAL_IO
                    + "): check that its storage is available and not full";
        } else if (HealthStates.isFailure(health)) {
            return "Hyper-V reports its health as critical (HealthState " + health + ")";
        }
        return "";
    }

    /**
     * A heartbeat that never came, or rests during a checkpoint or a move, says nothing. A guest that has one works,
     * whatever is said of its storage.
     */
    public Vitals vitals() {
        boolean beats = state() == GuestState.RUNNING && heartbeat == HEARTBEAT;
        if (hasMemory() && !beats && (isStorageLost() || hasCriticalIo())) {
            return Vitals.STALLED;
        } else if (state() != GuestState.RUNNING || isPassing()) {
            return Vitals.UNKNOWN;
        } else if (heartbeat == NO_HEARTBEAT && busyWith().isEmpty()) {
            return Vitals.SILENT;
        }
        return beats ? Vitals.BEATING : Vitals.UNKNOWN;
    }

    /** Describes any problem with the VM; empty if there is none. */
    public String trouble() {
        String illness = illness();
        if (!illness.isEmpty()) {
            return illness;
        } else if (state() == GuestState.RUNNING && heartbeat == NO_HEARTBEAT) {
            return "its guest's heartbeat has stopped";
        }
        return "";
    }
}
