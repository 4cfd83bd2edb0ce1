package io.drover.sim.hyperv.misbehaviour;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Faults that a host can show, and the other forms of what is not known about Hyper-V. Each can be turned on or off per
 * host at any time.
 */
public enum Misbehaviour {
    /** Changes to settings report success but have no effect. */
    ACCEPT_AND_IGNORE_WRITES,
    /** An outgoing migration reports success, but the VM runs on both the target and the source. */
    MIGRATION_ENDS_ON_BOTH,
    /** An outgoing migration reports success, but the VM leaves the source and never arrives. */
    MIGRATION_ENDS_ON_NEITHER,
    /** An outgoing migration fails halfway with a network error. The VM keeps running on the source. */
    MIGRATION_FAILS,
    /** An outgoing migration stalls halfway and never ends by itself. */
    MIGRATION_HANGS,
    /** An incoming migration passes every check, and fails halfway. The VM keeps running on the source. */
    INCOMING_MIGRATION_FAILS,
    /** The check before an outgoing migration never finishes. */
    CHECK_HANGS,
    /** A system's compatibility information does not fit in an envelope. */
    LARGE_COMPATIBILITY_INFO,
    /** A failed or cancelled outgoing migration leaves the planned VM on the target. */
    PLANNED_VM_LEFT_BEHIND,
    /** An outgoing migration cannot be cancelled. */
    NOT_CANCELLABLE,
    /** Every outgoing migration exceeds the migration limit. */
    MIGRATION_LIMIT_REACHED,
    /** Jobs end as completed, with an error code. */
    JOB_ERROR_CODE_WITH_SUCCESS,
    /** Jobs end as completed with warnings. */
    JOB_WITH_WARNINGS,
    /** A failed job has one error with all messages, instead of one for each. */
    ERRORS_JOINED,
    /** Jobs disappear as soon as they end. */
    JOB_FORGOTTEN,
    /** The provider is slower than any timeout: requests take effect, but the response is a timeout. */
    SLOW_PROVIDER,
    /** Every response would exceed the caller's size limit. */
    ENVELOPE_TOO_LARGE,
    /** All credentials are rejected. */
    UNAUTHORIZED,
    /** Enumerations expire before they can be pulled. */
    ENUMERATION_EXPIRES,
    /** Requests take effect, but the connection is cut before the response. */
    ANSWERS_LOST,
    /** Connections are cut before a request is read. */
    CONNECTIONS_RESET,
    /** VMs are in a state that has no number, only a name. */
    OTHER_STATE,
    /** VM storage is unreachable. The host loses its definitions, but running guests go on until they are stalled. */
    STORAGE_GONE,
    /** The caller has no rights on the shares, so it can neither look at their disks nor import from them. */
    SHARES_DENIED,
    /** The host may not act for its caller on other hosts. */
    DELEGATION_MISSING,
    /** The firewall drops what arrives for a migration. */
    MIGRATION_PORT_CLOSED,
    /** WinRM's CbtHardeningLevel is None: a channel binding is not looked at. Otherwise a wrong one is refused. */
    BINDING_IGNORED,
    /** A Kerberos token without a channel binding is refused: at the level Strict, and from Windows perhaps always. */
    BINDING_REQUIRED,
    /** Faults carry the host's Kerberos token. By default only successful responses do, as reported of WinRM. */
    FAULTS_WITH_TOKEN,
    /** A query for a missing class or property fails with the code of a missing namespace, and no WMI error. */
    AMBIGUOUS_QUERY_FAULTS,
    /** VM disks return errors that cannot be repaired from inside the VM. */
    CRITICAL_IO,
    /** Virtual switches have failed. */
    SWITCHES_FAILED,
    /** The network adapters of the virtual switches have lost their link. */
    UPLINKS_DOWN,
    /** Guests send no heartbeat, and go on writing to their disks. */
    HEARTBEAT_LOST,
    /** Guests are running, but send no heartbeat and leave their disks idle. */
    GUESTS_HANG,
    /** The performance counters of disks are missing, as when their registration is damaged. */
    NO_DISK_COUNTERS,
    /** Every import finds the VM's files in use. */
    FILE_IN_USE,
    /** Every state change is rejected as invalid. */
    INVALID_STATE,
    /** VMs do not start: there is not enough memory. */
    START_FAILS,
    /** No worker process starts, so VMs neither start nor arrive by live migration. Those that run go on. */
    WORKER_START_FAILS,
    /** The end of a worker process leaves no event, so its guest looks as if it had been shut down. */
    WORKER_END_UNLOGGED,
    /** Guests ignore all shutdown requests. */
    SHUTDOWN_IGNORED,
    /** Guests are locked and shut down only by force. */
    GUESTS_LOCKED,
    /** Jobs ignore requests to end cleanly and must be killed. */
    TERMINATE_IGNORED,
    /** The vmms service has stopped. VMs keep running, but no Hyper-V object is found, not even the host. */
    SERVICE_ENDED,
    /** Lists of Hyper-V objects always come back empty. */
    LISTS_EMPTY,
    /** Every request fails, with no code or message. */
    FAULTS_WITHOUT_WORDS,
    /** A query for one VM returns another with the same name. */
    NAMESAKE_ANSWERS,
    /** Importing a VM without specifying folders copies its definition to the host's default folder. */
    IMPORT_COPIES_DEFINITION,
    /** WMI's errors come as an extended status inside a WSManFault, instead of as an MSFT_WmiError. */
    FAULTS_WITH_EXTENDED_STATUS,
    /** The text of an instance may have the named entity for an ampersand, which one real host refused. */
    AMPERSAND_ENTITY_ACCEPTED,
    /** A migration must name its transport, as Microsoft's samples do. */
    TRANSPORT_REQUIRED,
    /** The caller may query WMI, but not manage Hyper-V. It sees the host itself, and neither VMs nor services. */
    VMS_HIDDEN,
    /** The caller has no rights in Hyper-V's namespace. */
    ACCESS_DENIED,
    /** The host is in no domain. */
    WORKGROUP,
    /**
     * The host runs Windows Server 2025 and the cluster service, whose certificates authenticate migrations in a
     * workgroup.
     */
    CLUSTER_SERVICE,
    /** A VM cannot be paused during a backup or a merge either. */
    BUSY_VMS_DO_NOT_PAUSE,
    /** Guardians whose certificates were copied to the host are not listed, although they open TPMs. On by default. */
    COPIED_KEYS_UNLISTED,
    /** The check before a migration does not try the key of a TPM, so that only the migration fails. */
    CHECK_IGNORES_KEYS,
    /** A key protector that cannot be unwrapped is reported with the general error of .NET. */
    KEY_ERROR_IS_GENERAL,
    /** The host lacks the namespace of the guardians. */
    NO_GUARDIAN_PROVIDER,
    /** A file that a dead host has left open fails an import as not available, instead of as in use. */
    KEPT_FILES_NOT_AVAILABLE,
    /** The host has the cluster feature, and its provider fails as long as it is in no cluster. */
    CLUSTER_FEATURE,
    /** The cluster provider fails, as it does for a while after a boot. */
    CLUSTER_SILENT,
    /** The cluster service does not start, so the node stays down after its next boot. One that runs goes on. */
    CLUSTER_SERVICE_FAILS,
    /** The node is quarantined and takes no roles, although its State still says that it is up. */
    CLUSTER_QUARANTINED,
    /** The cluster provider answers queries, and refuses every method that changes something. */
    CLUSTER_REFUSES,
    /** A VM's resource starts a live migration by its control code, which MS-CMRP advises servers to reject. */
    CLUSTER_TAKES_MIGRATION_CODE,
    /** MoveToNewNodeParams begins the move, and answers with WMI's generic failure, as os-win found. On by default. */
    CLUSTER_MOVE_FAILS_FALSELY,
    /** Pause and Resume take effect, and answer with WMI's generic failure. */
    CLUSTER_PAUSE_FAILS_FALSELY,
    /** The resources of the cluster come without their private properties. */
    CLUSTER_HIDES_PROPERTIES,
    /** The GUID of a role is in the property VmId and in lower case, instead of in VmID. */
    CLUSTER_SPELLS_OTHERWISE,
    /** A VM keeps the mark of a clustered VM after its role is removed. */
    CLUSTER_MARK_STAYS,
    /** Hyper-V migrates a role for a caller other than its cluster. */
    ROLES_MIGRATE,
    /** The host is a Replica server, but has not authorized the other hosts. */
    REPLICATION_REFUSED,
    /** A primary that cannot reach its Replica server goes into the critical state, instead of catching up later. */
    BACKLOG_ENDS_IN_ERROR,
    /** The preparation for a planned failover is cancelled by RevertFailover, and a request for state 3 is refused. */
    CANCEL_NEEDS_REVERT,
    /** A replica shows only some seconds later that its last copy, or its failover, was a planned one. */
    PLANNED_TYPE_LATE,
    /** A reversal by this host makes the old primary a replica, and then fails. */
    REVERSAL_FAILS_HALFWAY,
    /** Nobody else can read the definition and states of a registered VM. */
    DEFINITION_EXCLUSIVE(Nature.HOSTILE_FORM),
    /** The host opens and imports a definition that another host has open. */
    DEFINITION_IMPORTABLE_TWICE(Nature.FORM),
    /** Others can rename and delete the definition and states of a registered VM. */
    DEFINITION_RENAMABLE(Nature.FORM),
    /** A VM without its definition appears saved, and refuses to be turned off. */
    MISSING_DEFINITION_SAVED(Nature.FORM),
    /** The settings of a VM without its definition have no paths. */
    MISSING_DEFINITION_PATHLESS(Nature.FORM),
    /** A VM without its definition is not listed and cannot be removed, but still keeps its GUID out. */
    MISSING_DEFINITION_UNLISTED(Nature.HOSTILE_FORM),
    /** A VM whose definition is back stays critical until the service restarts. */
    RECOVERY_NEEDS_RESTART(Nature.FORM),
    /** Removing a critical VM deletes files and merges disks, as the host has them in its cache. */
    CRITICAL_REMOVAL_MERGES(Nature.HOSTILE_FORM),
    /** A critical VM cannot be removed. */
    CRITICAL_REMOVAL_REFUSED(Nature.HOSTILE_FORM),
    /** The merge after a removal that finds disks in use is tried again whenever the service starts. */
    LOCKED_MERGE_RETRIED(Nature.FORM),
    /** A merge that finds disks in use still deletes and merges the others. */
    UNLOCKED_BRANCHES_DELETED(Nature.FORM),
    /** A removal takes effect, and its job fails. */
    REMOVAL_FAILS_FALSELY(Nature.FORM),
    /** The first removal of each registration has no effect, and its job succeeds. */
    REMOVAL_SUCCEEDS_FALSELY(Nature.FORM),
    /** A removal times out. A quarter of the timeout later, it removes whichever VM has the GUID and is not running. */
    REMOVAL_LATE(Nature.FORM),
    /** Pending merges resume, even suspended ones, when the service starts or a VM is realized. */
    PENDING_MERGE_RESUMES(Nature.FORM),
    /** An imported VM goes on using the guest state that its definition names. */
    GUEST_STATE_KEEPS_PATH(Nature.HOSTILE_FORM),
    /** An imported VM loses its reference points. */
    REFERENCE_POINTS_LOST(Nature.FORM);

    private enum Nature {
        OTHER,
        FORM,
        HOSTILE_FORM
    }

    private final Nature nature;

    Misbehaviour() {
        this(Nature.OTHER);
    }

    Misbehaviour(Nature nature) {
        this.nature = nature;
    }

    /** Returns the other forms of how Hyper-V treats definitions, removals and merges. */
    public static List<Misbehaviour> forms() {
        return Arrays.stream(values())
                .filter(each -> each.nature != Nature.OTHER)
                .toList();
    }

    /** Returns whether this form alone can make a failover by copy, or the removal after it, fail or lose data. */
    public boolean isHostile() {
        return nature == Nature.HOSTILE_FORM;
    }

    /** Returns the command-line name: lower case, with dashes. */
    public String commandName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Looks up a name, ignoring case and accepting dashes or underscores. */
    public static Optional<Misbehaviour> of(String name) {
        return Arrays.stream(values())
                .filter(each -> each.name().equalsIgnoreCase(name.replace('-', '_')))
                .findFirst();
    }
}
