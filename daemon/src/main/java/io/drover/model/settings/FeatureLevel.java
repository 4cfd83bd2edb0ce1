package io.drover.model.settings;

import io.drover.model.VmId;
import io.drover.model.maintenance.MaintenanceWindow;
import io.drover.model.maintenance.UpdateHistory;
import io.drover.model.operation.StepPage;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.MachineSpec;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.SavedState;

/**
 * The levels of stored formats. A cluster stores nothing above its level, so every version that knows that level can
 * run in it. A new field needs no level if older versions may ignore it, because they preserve unknown fields.
 */
public final class FeatureLevel {
    /** The formats of the first release. */
    public static final int FIRST = 1;

    /** Large operations keep their steps in {@link StepPage}s. */
    public static final int STEP_PAGES = 2;

    /** VMs may have names that are not {@linkplain VmId#isPlain plain}. */
    public static final int FREE_NAMES = 3;

    /** A VM's failures include its failovers. Earlier versions would count them against the VM. */
    public static final int FAILOVER_HISTORY = 3;

    /** Rules may be about racks and sites. Earlier versions would apply them to hosts. */
    public static final int RULE_SCOPES = 4;

    /** QEMU guests may have a {@link MachineSpec}, and their disks may move. Earlier versions would ignore both. */
    public static final int MACHINES = 5;

    /** VMs have a degree of {@link ProtectionLevel}, and records follow what others do. Earlier versions would protect all VMs. */
    public static final int CARE = 5;

    /** An owner asks the coordinator before it restarts a VM with dependencies. Earlier ones would never answer. */
    public static final int START_ORDER = 5;

    /**
     * A drain may keep VMs saved or off on their node, and the cluster may be stopped. Earlier versions would start
     * them.
     */
    public static final int PLANNED_STOPS = 5;

    /**
     * A failover on Hyper-V takes the definition into a new {@link DefinitionPath}. Earlier versions would revive the old
     * one, and never remove its registration.
     */
    public static final int OWN_DEFINITIONS = 6;

    /** The coordinator may lead a maintenance run. An earlier one would leave it standing, with a host out of service. */
    public static final int OWN_MAINTENANCE = 6;

    /** The {@link UpdateHistory} is kept. An earlier coordinator would update hosts without recording it. */
    public static final int UPDATE_HISTORY = 7;

    /**
     * A failover on Hyper-V renames memory-sized files after their new folder is on record. Earlier versions would not finish
     * that after a crash, and would import or delete an incomplete definition.
     */
    public static final int MOVED_STATE_FILES = 7;

    /** Records have a {@link SavedState}. Earlier versions would keep it, and so pass a person's later save off as Drover's. */
    public static final int SAVED_STATES = 7;

    /** A {@link MaintenanceWindow} may have several days of the week. Earlier versions could not read the settings. */
    public static final int WINDOW_DAYS = 7;

    /** Records list each {@link OtherCopy}. Earlier versions would start the VM beside a conflicting one. */
    public static final int OTHER_COPIES = 7;

    /** VMs may fail over to their replicas. Earlier versions could not read those operations, and would not finish them. */
    public static final int REPLICA_FAILOVER = 8;

    /** Records name the hosts that have opened closed files again. Earlier versions would keep the names for ever. */
    public static final int REOPENED_FILES = 8;

    /** A VM may move by a planned failover. Earlier versions would start the old copy, or leave the VM off for ever. */
    public static final int PLANNED_FAILOVER = 9;

    /** A paused, resynchronizing or extended replica may be failed over. Earlier agents would refuse that. */
    public static final int UNUSUAL_REPLICAS = 9;

    /** The highest level that this version knows. */
    public static final int NEWEST = PLANNED_FAILOVER;

    private FeatureLevel() {}
}
