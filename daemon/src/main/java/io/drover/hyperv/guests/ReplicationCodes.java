package io.drover.hyperv.guests;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimProperties;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ReplicationHealth;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Interprets the numbers in which Hyper-V reports replication. */
public final class ReplicationCodes {
    /** Lists the replicas of replicas. */
    public static final CimQuery EXTENDED_REPLICAS =
            CimQuery.of(CimNamespace.VIRTUALIZATION, "SELECT * FROM Msvm_ComputerSystem WHERE ReplicationMode = 4");

    private ReplicationCodes() {}

    /** Returns whether a relationship, or its settings, are those for extended replication. */
    public static boolean isOfExtension(CimInstance row) {
        return row.text("InstanceID").orElse("").endsWith("\\1");
    }

    /** Returns the GUIDs of the replicas that pass their changes on to another server. */
    public static Set<String> extending(List<CimInstance> relationships) {
        return relationships.stream()
                .filter(row ->
                        isOfExtension(row) && row.uint16("ReplicationState").orElse(-1) != 0)
                .map(row -> Inventory.guidOf(row.requiredText("InstanceID")))
                .collect(Collectors.toSet());
    }

    /** Returns the GUIDs in the rows of {@link #EXTENDED_REPLICAS}. */
    public static Set<String> extendedReplicas(List<CimInstance> rows) {
        return rows.stream()
                .map(row -> row.requiredText("Name").toUpperCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /** Returns the query for the computer system of a replica's test copy. */
    public static CimQuery testCopyOf(String guid) {
        return CimQuery.associators(
                HostCalls.vm(guid),
                HostCalls.type("Msvm_ReplicaSystemDependency"),
                HostCalls.type("Msvm_ComputerSystem"));
    }

    /** A replica keeps its mode after a failover, and cannot run before one. */
    static ReplicationRole role(CimProperties system, GuestState state) {
        return switch (system.uint16("ReplicationMode").orElse(-1)) {
            case 0 -> ReplicationRole.NONE;
            case 1 -> ReplicationRole.PRIMARY;
            case 3 -> ReplicationRole.TEST;
            case 2, 4 ->
                state.isInMemory() || state(system) == ReplicationState.FAILED_OVER
                        ? ReplicationRole.PROMOTED
                        : ReplicationRole.STANDBY;
            default -> ReplicationRole.UNKNOWN;
        };
    }

    /** Reads the ReplicationHealth of a relationship, which PowerShell calls Normal, Warning or Critical. */
    public static ReplicationHealth health(CimProperties row) {
        return switch (row.uint16("ReplicationHealth").orElse(0)) {
            case 1 -> ReplicationHealth.OK;
            case 2 -> ReplicationHealth.WARNING;
            case 3 -> ReplicationHealth.FAILING;
            default -> ReplicationHealth.UNKNOWN;
        };
    }

    /** Reads the ReplicationState of a relationship, a computer system or its summary. */
    public static ReplicationState state(CimProperties row) {
        return switch (row.uint16("ReplicationState").orElse(0)) {
            case 1 -> ReplicationState.INITIAL_PENDING;
            case 2 -> ReplicationState.INITIAL_IN_PROGRESS;
            case 3 -> ReplicationState.REPLICATING;
            case 4 -> ReplicationState.PREPARED_FOR_FAILOVER;
            case 5, 6 -> ReplicationState.FAILED_OVER;
            case 7 -> ReplicationState.SUSPENDED;
            case 8, 16 -> ReplicationState.ERROR;
            case 9 -> ReplicationState.RESYNC_REQUIRED;
            case 10 -> ReplicationState.RESYNCHRONIZING;
            case 11 -> ReplicationState.RESYNC_SUSPENDED;
            case 12, 13, 14, 15, 18, 19, 20, 21 -> ReplicationState.IN_TRANSITION;
            default -> ReplicationState.UNKNOWN;
        };
    }
}
