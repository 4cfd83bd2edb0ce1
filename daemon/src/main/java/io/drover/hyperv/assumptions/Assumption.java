package io.drover.hyperv.assumptions;

/**
 * What Drover assumes about Windows. This is the only list: the self-test reports it, and the table in {@code
 * docs/design/hyperv.md} is checked against it. Scripts and recordings use the names, so they never change.
 */
public enum Assumption {
    UPDATE_API(
            Coverage.OPTIONAL,
            "Windows Update's COM API can be created.",
            "Rolling updates cannot install Windows updates."),
    UPDATE_QUERY(
            Coverage.OPTIONAL,
            "The service's account can search for updates with the query of a rolling update.",
            "A rolling update stops at its first host."),
    UPDATE_SERVICING(
            Coverage.ROLLING_UPDATE,
            "ServicingInProgress is 2 while Windows installs after a reboot, and virus definitions are in the category Definition Updates.",
            "A host returns to service while it still installs, or is drained for definitions."),
    STATE_FILE_SIZE(
            Coverage.REQUIRED,
            "A running VM's .vmrs file is not much larger than its memory.",
            "A failover needs more space and time than planned."),
    FILE_RIGHTS(
            Coverage.REQUIRED,
            "An administrator has the right to read the files that Hyper-V creates.",
            "Failovers import in place, and the old host cannot take the VM back."),
    DISK_LOCKED(
            Coverage.REQUIRED,
            "Opening a running VM's disk causes a sharing violation.",
            "A failover cannot see that another host still uses the disk."),
    INSTALL(
            Coverage.REQUIRED,
            "The installer works with a local account and a client certificate.",
            "Drover cannot be installed without manual work."),
    REINSTALL(
            Coverage.REQUIRED,
            "The installer can run again, and starts the service.",
            "Installations cannot be resumed or upgraded."),
    SHUTDOWN_ORDER(
            Coverage.REQUIRED,
            "After the installation, PreshutdownOrder lists gpsvc before vmms.",
            "A restart saves the VMs instead of moving them. Drain the host first."),
    UNINSTALL(
            Coverage.REQUIRED, "The uninstaller removes the service and its data.", "Drover must be removed by hand."),
    WINRM_LOGIN(
            Coverage.REQUIRED,
            "WinRM accepts Drover's client, and lets it list VMs.",
            "Drover cannot manage this host."),
    QUERIES(
            Coverage.REQUIRED,
            "Every query of the smoke test gets a usable answer, including \"not found\".",
            "The features that use the failed query do not work."),
    VM_START(
            Coverage.REQUIRED,
            "A VM can be defined and started through WinRM.",
            "Drover cannot start VMs, or cannot run a test failover."),
    POWER_STATES(
            Coverage.REQUIRED,
            "A VM can be paused, resumed, saved, restored and turned off.",
            "An isolated host turns its VMs off instead of pausing them, and quick migrations fail."),
    PAUSE_SPEED(
            Coverage.REQUIRED,
            "Several VMs pause at once in the time that a new cluster allows.",
            "An isolated host turns its VMs off instead of pausing them. Raise lease.pauseBefore."),
    CHECKPOINTS(
            Coverage.REQUIRED,
            "Checkpoints can be created and deleted, and their disks are merged.",
            "Checkpoints of an interrupted backup stay after a failover."),
    PROBES(
            Coverage.REQUIRED,
            "The health checks can read capacity, settings, switches, disks and the System log.",
            "The features that need the missing data are disabled, with a warning."),
    ERROR_CAUSE(
            Coverage.OPTIONAL,
            "A failed job may have several errors. The last one has the cause, with its HRESULT.",
            "Drover may show a general message first, or count a storage outage as a failure of the VM."),
    PROCESSOR_LIMIT(
            Coverage.OPTIONAL,
            "A host does not start a VM that has more virtual processors than the host has logical ones.",
            "Drover keeps large VMs from hosts that could run them."),
    DISK_COUNTERS(
            Coverage.REQUIRED,
            "An open virtual disk has performance counters named after its path.",
            "Drover cannot tell whether a guest without a heartbeat still uses its disks."),
    AGENT_PROTECTS(
            Coverage.REQUIRED,
            "The service forms a cluster, protects a running VM and disables its automatic actions.",
            "No VM can be highly available."),
    WORKER_FOUND(
            Coverage.REQUIRED,
            "A VM's vmwp.exe can be identified by the VM's GUID, and terminated.",
            "If Hyper-V hangs on an isolated host, a VM may run twice. Use a fencing device."),
    CRASH_EVENT(
            Coverage.REQUIRED,
            "WMI shows event 14070, with the VM's GUID, when a worker process crashes.",
            "Drover mistakes a crash for a shutdown, and does not restart the VM."),
    LOGON_EVENTS(
            Coverage.OPTIONAL,
            "An idle agent causes at most ten logon events a minute.",
            "The Security log is overwritten sooner. Enlarge it, or forward it."),
    CRASH_RESTART(
            Coverage.REQUIRED, "The agent restarts a VM whose worker process has crashed.", "A crashed VM stays off."),
    GUARD_PAUSES(
            Coverage.REQUIRED,
            "While the agent is frozen, the watchdog process pauses a VM in time. The VM stays paused after the"
                    + " lease has ended, and resumes with its memory.",
            "VMs are turned off instead, or may run twice. Raise lease.pauseBefore."),
    GUARD_TERMINATES(
            Coverage.REQUIRED,
            "With WinRM stopped too, the watchdog process terminates the worker process in time, and"
                    + " Hyper-V does not restart it.",
            "A VM may run twice. Use a fencing device."),
    DEFINITION_READABLE(
            Coverage.REQUIRED,
            "A registered VM's configuration and saved state can be read while Hyper-V has them open.",
            "A VM of an isolated host waits until that host is switched off, or its handles are closed."),
    DEFINITION_RELEASED(
            Coverage.REQUIRED,
            "Once vmms has stopped, a VM's configuration can be copied and renamed.",
            "A host cannot remove a stale registration that has checkpoints."),
    STALE_LISTED(
            Coverage.REQUIRED,
            "A VM whose configuration is missing is still listed, as critical.",
            "After a failover, the old host cannot take the VM back."),
    STALE_REMOVABLE(
            Coverage.REQUIRED,
            "Such a stale registration can be removed.",
            "After a failover, the old host cannot take the VM back."),
    REMOVAL_SPARES_DISKS(
            Coverage.REQUIRED,
            "Removing it changes no disk and merges no checkpoint, also after vmms restarts.",
            "Removing it by hand can destroy data. Drover waits until the checkpoints are gone."),
    COPY_STARTS(
            Coverage.REQUIRED,
            "A copied configuration without checkpoints can be imported and started, and uses no old" + " file.",
            "Failovers fail until a failed test failover makes the host import in place."),
    COPY_KEEPS_CHECKPOINTS(
            Coverage.REQUIRED,
            "An imported copy keeps its disks and checkpoints, and they can be applied.",
            "VMs with checkpoints do not fail over, or lose them."),
    COPY_KEEPS_TPM(
            Coverage.OPTIONAL,
            "An imported copy starts with its virtual TPM and the same guardians.",
            "VMs with a TPM do not fail over."),
    CERTIFICATE_STORE(
            Coverage.OPTIONAL,
            "WMI shows a guardian's certificate in the registry, and that it has a private key.",
            "Drover overlooks imported certificates, and tries their host last for VMs with a TPM."),
    COPY_KEEPS_REFERENCE_POINTS(
            Coverage.OPTIONAL,
            "An imported copy keeps its reference points.",
            "The first backup after a failover reads the whole disk."),
    CERTIFICATES_SUFFICE(
            Coverage.OPTIONAL,
            "A guardian's certificates open a virtual TPM, even if the host does not list that guardian.",
            "VMs with a TPM do not fail over. Create the guardian from its certificates on each host."),
    SHARE_FILES(
            Coverage.OPTIONAL,
            "Files on a share can be replaced, copied and renamed, and a copy can be cancelled.",
            "Failovers fail, or import in place."),
    SHARE_HANDLES(
            Coverage.OPTIONAL,
            "NetFileEnum lists an open file under its share's folder, and NetFileClose releases it.",
            "Failovers wait for the file server's timeout."),
    HOST_RESTORED(
            Coverage.REQUIRED,
            "The self-test's changes can be undone.",
            "Something is left on this host. Run the self-test with -CleanUp."),
    KERBEROS(
            Coverage.DOMAIN,
            "WinRM accepts a gMSA's Kerberos tickets from SSPI, and Drover accepts its answers and faults.",
            "Drover cannot manage hosts in a domain."),
    LOCAL_LOGIN(
            Coverage.DOMAIN,
            "WinRM accepts the service's NTLM login from its own host while no domain controller answers.",
            "Without a ticket, self-fencing turns VMs off instead of pausing them. Set hypervisor.keyStore."),
    LATE_DOMAIN_CONTROLLER(
            Coverage.DOMAIN,
            "The service starts after a boot during which no domain controller answered.",
            "VMs stay off after a power cut."),
    UPDATE_INSTALL(
            Coverage.CLUSTER,
            "The service's account can install updates through the COM API.",
            "A rolling update stops at its first host."),
    UPDATE_REBOOT_PENDING(
            Coverage.ROLLING_UPDATE,
            "A host that must reboot to finish an update has the registry key RebootRequired or RebootPending.",
            "A rolling update skips such a host as up to date. Reboot it yourself."),
    LIVE_MIGRATION(
            Coverage.CLUSTER,
            "Live migration works with constrained delegation.",
            "Hosts cannot be drained without stopping VMs."),
    PARENT_DISKS_STAY(
            Coverage.CLUSTER,
            "A move with storage takes the disks of checkpoints along, but no other parent disk, and fails if the"
                    + " target lacks one.",
            "Drover refuses a move that Hyper-V could make, until the parent is copied to the target."),
    MIGRATION_REFUSALS(
            Coverage.CLUSTER,
            "The hosts' migration limits, processors and versions explain a refused migration, whose job need not have"
                    + " the message ID 21501, 21502 or 10698.",
            "Such a migration fails with only Hyper-V's message, and a busy host costs it an attempt."),
    SMB_HANDLES(
            Coverage.CLUSTER,
            "The file server shows a dead host's handles, and can close them.",
            "Failovers wait for the file server's timeout."),
    FILE_SERVER_NODES(
            Coverage.CLUSTER,
            "A clustered file server says that it is one, its name resolves to all active nodes, and each node lists"
                    + " its handles.",
            "Failovers wait for the file server's timeout."),
    HOST_ANSWERS(
            Coverage.CLUSTER,
            "Before any login, a running host shows other nodes the same WinRM certificate and SMB server GUID as its"
                    + " own agent.",
            "A running host without Drover's processes counts as dead, and its guests lose their disks. Use a fencing"
                    + " device."),
    DISKS_RELEASED(
            Coverage.CLUSTER,
            "A guest has its .vmrs file open for writing, and a VM that is saved or off has no disk open.",
            "Drover may overlook a guest with a new checkpoint, or wait for the VMs of an isolated host."),
    SHUTDOWN_DRAIN(
            Coverage.CLUSTER,
            "The shutdown script drains a host before vmms saves its VMs.",
            "A restart interrupts the VMs. Drain the host first."),
    WINDOWS_MEMBERSHIP(
            Coverage.SMOKE_TEST,
            "The cluster service is enabled on every node of a Windows cluster, and on no other host.",
            "A node counts as a standalone host, and its pool disks as its own; or a standalone host cannot be"
                    + " drained."),
    WINDOWS_STATES(
            Coverage.SMOKE_TEST,
            "Nodes, groups and volumes have the documented states. StatusInformation and FaultState are sets of flags,"
                    + " and only the flags 1 and 2 of the first mean that a node is out.",
            "A state is shown as unknown, and a rolling update waits for such a node."),
    WINDOWS_GROUPS(
            Coverage.SMOKE_TEST,
            "Any node lists all groups with their Id, OwnerNode and State, also those of a node that is down.",
            "Nobody reports the roles of a dead node."),
    WINDOWS_POOL_DISKS(
            Coverage.SMOKE_TEST,
            "MSFT_PhysicalDisk lists the whole pool on each node, with the CannotPoolReason \"In a Pool\", and no"
                    + " other failing disk of another node.",
            "One bad disk becomes a hardware fault of every host."),
    WINDOWS_STORAGE(
            Coverage.SMOKE_TEST,
            "With S2DEnabled, each node lists all virtual disks and the clustered pool. A virtual disk has HealthStatus"
                    + " 1 while a copy is missing or stale, and a repair's name ends in Repair or Regeneration.",
            "A host may reboot during a repair, or an update waits although the storage is whole."),
    WINDOWS_POOL(
            Coverage.SMOKE_TEST,
            "A pool has HealthStatus 2 or 5 only while it is read-only. A lost pool disk has HealthStatus 2 or OperationalStatus 13, and a retired one has Usage 4.",
            "A drain is refused or an update waits although the pool is whole, or a lost disk is overlooked."),
    WINDOWS_SLOW_QUERIES(
            Coverage.SMOKE_TEST,
            "A storage query ends within five minutes, and its enumeration outlasts a Pull that times out.",
            "The storage is unknown, and an update waits."),
    WINDOWS_WITNESS(
            Coverage.SMOKE_TEST,
            "MSCluster_ClusterToQuorumResource names a witness of any kind, whose State is 2 while it works. Without"
                    + " one, it is empty, and QuorumTypeValue is 1 or 4.",
            "The witness is unknown, and an update of two nodes waits; or a failed witness is overlooked."),
    WINDOWS_WITNESS_SHARE(
            Coverage.SMOKE_TEST,
            "A resource of the Type \"File Share Witness\" has its UNC path in the private property SharePath.",
            "The server of the witness is not checked."),
    WINDOWS_FORCED_QUORUM(
            Coverage.WINDOWS_CLUSTER,
            "FixQuorum is 1 from a forced start until a majority of the nodes has joined.",
            "An update overlooks a forced quorum, or waits after it has ended."),
    WINDOWS_VOLUME_SPACE(
            Coverage.SMOKE_TEST,
            "MSCluster_ClusterSharedVolumeToPartition joins a volume's Name to the Path of a partition, whose sizes are"
                    + " in megabytes.",
            "The free space of volumes is unknown."),
    WINDOWS_NETWORKS(
            Coverage.SMOKE_TEST,
            "Cluster networks and interfaces have State 3 while they work, and the documented values otherwise. The Adapter of a BMC's interface contains \"Remote NDIS\".",
            "An update waits for a network that works, or overlooks one that has failed."),
    WINDOWS_POSSIBLE_OWNERS(
            Coverage.SMOKE_TEST,
            "GetPossibleOwners lists every node for a resource that nobody has restricted.",
            "A preview cannot say whether a host can be emptied."),
    WINDOWS_MOVE_TYPE(
            Coverage.WINDOWS_CLUSTER,
            "A drain moves a role as its private property DefaultMoveType says. With -1, it saves a role whose priority is"
                    + " below the resource type's MoveTypeThreshold, and moves any other live.",
            "A preview calls a move live that disconnects the guest's users, or does not say how a role moves."),
    WINDOWS_GROUP_DISKS(
            Coverage.WINDOWS_CLUSTER,
            "MSCluster_ResourceToDiskPartition joins a disk in a role's group to partitions whose Path or MountPoints"
                    + " give its drive letter. A pass-through disk has none.",
            "A role whose disks move with it counts as unable to move, or as not checked."),
    WINDOWS_SHARED_DISK(
            Coverage.WINDOWS_CLUSTER,
            "A role with a shared virtual disk can be live migrated.",
            "A drain fails although its preview said yes."),
    PROCESSOR_VECTORS(
            Coverage.CLUSTER,
            "A running VM can migrate to a host that satisfies its compatibility vectors.",
            "A VM is said to be able to move when it is not, or Drover refuses a move that would work."),
    WINDOWS_VOLUME_ACCESS(
            Coverage.WINDOWS_CLUSTER,
            "A shared volume's Name is its mount path, and its FaultState says whether the node that is asked can use it.",
            "A node that has lost a volume counts as a target for the roles on that volume."),
    WINDOWS_ROLE_MIGRATION(
            Coverage.WINDOWS_CLUSTER,
            "The control code CLUSCTL_RESOURCE_VM_START_MIGRATION, or else MoveToNewNodeParams with the action for a"
                    + " live migration, moves one role live, also while a pause is refused. A failure leaves an"
                    + " Msvm_MigrationJob.",
            "Roles stay on a failing host. Use Move-ClusterVirtualMachineRole -MigrationType Live."),
    WINDOWS_ROLE_STOP(
            Coverage.WINDOWS_CLUSTER,
            "TakeOfflineParams with the action for a save overrides a role's OfflineAction, and a failed save does not turn"
                    + " the guest off. With the ShutdownAction 0, a role goes offline when its guest shuts down.",
            "A drain that stops a role fails, or the guest loses its power. Stop the role yourself before the drain."),
    WINDOWS_ROLE_START(
            Coverage.WINDOWS_CLUSTER,
            "MoveToNewNodeParams moves a role that is offline, and BringOnline starts it on its owner.",
            "A role that Drover has stopped stays off, and the status says so. Use Start-ClusterGroup."),
    WINDOWS_STORAGE_MAINTENANCE(
            Coverage.WINDOWS_CLUSTER,
            "From build 20348 on, a drain puts the node's disks into maintenance mode (OperationalStatus 53270), and"
                    + " their repair is suspended until the resume.",
            "An update waits for a repair, or for disks that count as lost, until its time limit."),
    WINDOWS_ORDERLY_SHUTDOWN(
            Coverage.WINDOWS_CLUSTER,
            "Of two nodes without a witness, the one that shuts down in order hands its vote to the other.",
            "A rolling update stops the Windows cluster and its roles. Configure a witness."),
    WINDOWS_SERVICE_STOPPED(
            Coverage.WINDOWS_CLUSTER,
            "A node whose cluster service is stopped is Down for the other nodes.",
            "A rolling update may begin a host's turn while another node is out."),
    WINDOWS_PAUSE_REFUSED(
            Coverage.WINDOWS_CLUSTER,
            "The WMI method Pause is refused during a storage repair, as Suspend-ClusterNode is, and may be repeated.",
            "An evacuation during a repair pauses the node, and from Windows Server 2022 on takes its disks out."),
    WINDOWS_CALLS_END(
            Coverage.WINDOWS_CLUSTER,
            "A Pause or Resume takes effect within 15 s of its answer, and within 15 minutes if it gets none.",
            "Drover takes a later pause for a person's. Use Resume-ClusterNode."),
    WINDOWS_PAUSE_KEPT(
            Coverage.WINDOWS_CLUSTER,
            "A paused node is still paused after its reboot.",
            "Windows may move roles to a host before its update has ended."),
    WINDOWS_FAILBACK(
            Coverage.WINDOWS_CLUSTER,
            "Resume with immediate failback brings the drained roles back, also after the node's reboot.",
            "A rolling update fails its first host, because no role returns to it."),
    WINDOWS_INSTALLER(
            Coverage.WINDOWS_CLUSTER,
            "The registry has a node's ClusterName until its eviction, also while its cluster service is stopped. A"
                    + " node's name is its computer name, in the domain of the other nodes.",
            "The installer takes a node for a standalone host, or names the wrong hosts. Use -OtherHosts."),
    WINDOWS_NO_DELEGATION(
            Coverage.WINDOWS_CLUSTER,
            "Pausing and resuming a node, and the migrations of its roles, need no delegation and no firewall rule of"
                    + " Drover's.",
            "A drain fails. Install with -OwnVms, and set up delegation."),
    REPLICATION_STATE(
            Coverage.REPLICA,
            "Both copies of a replicated VM report their peer, state and last replication time, and the primary its"
                    + " disks.",
            "Replication is shown as unknown or overdue, or its disks as excluded."),
    REPLICATION_HEALTH(
            Coverage.REPLICA,
            "A relationship's ReplicationHealth is 1, 2 or 3 where Get-VMReplication shows Normal, Warning or Critical.",
            "A planned failover is refused, or stops the guest although replication is broken."),
    REPLICA_PROMOTED(
            Coverage.REPLICA,
            "A replica has its primary's GUID, and reports state 5 or 6 after a failover.",
            "Drover may start the outdated primary after a failover to its replica."),
    REPLICA_FAILOVER(
            Coverage.REPLICA,
            "A replica whose primary is off stays in state 3. InitiateFailover takes its latest recovery point, and it"
                    + " can then run without a commit.",
            "The failover is refused or fails. Use Start-VMFailover."),
    REPLICA_RESUMED(
            Coverage.REPLICA,
            "A paused or resynchronizing replica accepts a request for state 3 without its primary, and can then fail"
                    + " over.",
            "The failover fails. Use Start-VMFailover."),
    REPLICA_JOBS(
            Coverage.REPLICA,
            "A failover and the creation of a test copy are jobs that Msvm_AffectedJobElement links to the replica.",
            "Drover may repeat a request, or try to start the VM too early."),
    REPLICA_DATA_AGE(
            Coverage.REPLICA,
            "If two copies arrive about one interval apart, the second has all that was written before the first"
                    + " arrived.",
            "A failover loses more data than its preview says."),
    REPLICA_START_ACTION(
            Coverage.REPLICA,
            "The automatic start action can be set on each copy, and replication does not change it.",
            "Hyper-V may start the old copy of a prepared VM when its host boots."),
    REPLICA_START_DELAY(
            Coverage.REPLICA,
            "After a boot, Hyper-V starts no VM before its AutomaticStartupActionDelay, and none whose start action was disabled meanwhile.",
            "The old copy of a recovered VM runs until Drover stops it. Disconnect a repaired host before you start it."),
    REPLICA_EXTENDED(
            Coverage.REPLICA,
            "Extended replication shows as mode 4, or as a second relationship that is not disabled.",
            "Drover may fail over to the more distant replica."),
    REPLICA_TEST_COPY(
            Coverage.REPLICA,
            "A replica has at most one test copy. That has mode 3, a GUID and InstallDate of its own, and a link in"
                    + " Msvm_ReplicaSystemDependency.",
            "A test fails, or leaves its copy behind. Remove it with Stop-VMFailover."),
    REPLICA_TEST_ISOLATED(
            Coverage.REPLICA,
            "A test copy is created off, and has no network once its connections are disabled.",
            "The test copy appears on the network beside the running VM."),
    REPLICA_TEST_REMOVAL(
            Coverage.REPLICA,
            "DestroySystem removes a test copy with its own disks, and leaves the replica intact.",
            "A test leaves files behind, or the replica needs a resynchronization."),
    PLANNED_CONNECTION(
            Coverage.PLANNED_FAILOVER,
            "A replica's host reaches the primary's host at PrimaryConnectionPoint, with the relationship's port and"
                    + " authentication, and with the certificate of its own Replica server.",
            "A planned failover is refused before the guest is stopped."),
    PLANNED_PREPARATION(
            Coverage.PLANNED_FAILOVER,
            "Requesting state 4 for a primary that is off sends its last changes, in a job of type 100 whose success"
                    + " can be read. The primary cannot start afterwards.",
            "A planned failover is cancelled, and the VM starts where it was."),
    PLANNED_CANCELLATION(
            Coverage.PLANNED_FAILOVER,
            "Requesting state 3, or else RevertFailover, makes a prepared primary replicate and start again.",
            "After a cancellation, the VM stays off until you run Stop-VMFailover."),
    PLANNED_TYPES(
            Coverage.PLANNED_FAILOVER,
            "Soon after the preparation, the replica's LastReplicationType is 3, and soon after the failover so is its"
                    + " FailedOverReplicationType.",
            "A planned failover is cancelled, or replication is not reversed."),
    PLANNED_REVERSAL(
            Coverage.PLANNED_FAILOVER,
            "ReverseReplicationRelationship swaps the roles after a planned failover, without a commit or an initial"
                    + " replication.",
            "The VM runs on the new host without a replica, and cannot return."),
    PLANNED_TEST_VM(
            Coverage.PLANNED_FAILOVER,
            "CreateReplicationRelationship and StartReplication replicate a new VM, its replica's disk is in a folder"
                    + " named after its GUID, and Win32_Directory deletes a folder with its files.",
            "The test of a planned failover fails, or leaves a small disk on the replica's host."),
    PLANNED_JOB_STOPS(
            Coverage.REPLICA,
            "A preparation that cannot reach the replica fails, or its job can be terminated.",
            "The VM stays off until the job ends, or you run Stop-VMFailover."),
    REPLICATION_RESUMES(
            Coverage.REPLICA,
            "Requesting state 3 resumes a primary whose replication is critical.",
            "A planned failover waits until you run Resume-VMReplication."),
    REPLICATION_SERVICE(
            Coverage.REPLICA,
            "A service such as Azure Site Recovery gives a RecoveryConnectionPoint that is no host name, such as \"Microsoft Azure\".",
            "An inspection looks for a host of that name, and stays incomplete."),
    UPDATE_TEST_VM(
            Coverage.ROLLING_UPDATE,
            "A VM without an operating system starts in Hyper-V's default folder, also on a paused node of a Windows cluster.",
            "The report says not checked, and a patch that breaks only starts can reach every host."),
    UPDATE_REFUSED(
            Coverage.SMOKE_TEST,
            "OperatingSystemSKU is 406 on Azure Local, whose build is at least 25398 from 23H2 on. S2DEnabled is 0 or 1.",
            "The packaged command updates a host that Microsoft's tools must update, or fails on another.");

    /** Whether one host can test an assumption. */
    public enum Coverage {
        /** The self-test fails unless it is confirmed. */
        REQUIRED("yes", "an earlier step failed, or the test was interrupted"),
        OPTIONAL("if the host has the feature", "an earlier step failed, or the host lacks the feature"),
        DOMAIN("no", "needs a domain"),
        /** The self-test does not run on a node of a Windows cluster. */
        SMOKE_TEST("no; the smoke test on a cluster node", "needs the smoke test on a node of a Windows cluster"),
        WINDOWS_CLUSTER("no", "needs a Windows cluster, and a node that may go down"),
        ROLLING_UPDATE("no; the report of a rolling update", "needs a rolling update"),
        REPLICA("no", "needs a Replica server"),
        PLANNED_FAILOVER(
                "no; the test of a planned failover",
                "needs two Replica servers, and drover host test-failover --planned-failover"),
        CLUSTER("no", "needs a second host and a share");

        private final String summary;
        private final String whyUntested;

        Coverage(String summary, String whyUntested) {
            this.summary = summary;
            this.whyUntested = whyUntested;
        }

        public String summary() {
            return summary;
        }

        String whyUntested() {
            return whyUntested;
        }
    }

    private final Coverage coverage;
    private final String statement;
    private final String consequence;

    Assumption(Coverage coverage, String statement, String consequence) {
        this.coverage = coverage;
        this.statement = statement;
        this.consequence = consequence;
    }

    public Coverage coverage() {
        return coverage;
    }

    public String statement() {
        return statement;
    }

    /** Returns what it means for the user if the assumption is wrong. */
    public String consequence() {
        return consequence;
    }
}
