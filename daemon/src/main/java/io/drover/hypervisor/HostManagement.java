package io.drover.hypervisor;

import io.drover.model.VmId;
import io.drover.model.node.QuorumEra;
import io.drover.model.report.ClosedHandles;
import io.drover.model.report.ClosingOrder;
import io.drover.model.report.HandleAccess;
import io.drover.model.report.StorageFacts;
import io.drover.model.report.Survey;
import io.drover.model.settings.Signal;
import io.drover.model.vm.BootChange;
import io.drover.model.vm.BootValues;
import io.drover.model.vm.DefinitionImport;
import io.drover.model.vm.VmSpec;
import io.drover.model.windows.PowerAnswer;
import io.drover.model.windows.PowerOrder;
import io.drover.model.windows.RoleRemoval;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsOrder;
import io.drover.model.windows.WindowsRole;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * What a host that keeps the definitions of its VMs offers beyond running them. Same rules as {@link Hypervisor}.
 */
public interface HostManagement {
    /**
     * Reads all VMs of the host, with a number of queries that does not depend on how many there are. It also asks for
     * the guardians of up to fifty TPMs that it has not seen within the hour.
     *
     * @param withGuests whether to ask for the guests' names and addresses too
     */
    Survey survey(boolean withGuests);

    /** Returns the serial number in the server's firmware; empty if it has none. */
    String serialNumber();

    /** Reads some of what takes a call for each disk. Later surveys include it. */
    void surveyCloser();

    /**
     * Has the file servers close the VM's files that other hosts hold open, as far as the coordinator's order allows.
     *
     * @param overSmb whether to include the servers that have no WinRM address in the agent's configuration
     * @param isPermitted asked before each handle is closed, on any thread
     */
    ClosedHandles closeHandles(VmSpec vm, ClosingOrder order, boolean overSmb, BooleanSupplier isPermitted);

    /**
     * Finds out whether {@link #closeHandles} would be allowed on the share of a UNC path. Changes nothing, and does not
     * throw. Over SMB, it blocks for up to 5 s.
     */
    HandleAccess handleAccess(String path);

    /**
     * Copies a VM's definition into a new folder, once no host writes to its disks. If the agent cannot do that, the result
     * is the definition itself.
     *
     * @throws HypervisorException if it has to wait for a lock, the share or a long copy
     */
    DefinitionImport.Result copyDefinition(DefinitionImport request);

    /** Does the file work that precedes the import of the copy on record, so that the start finds it done. */
    void prepareImport(VmSpec vm);

    /** Returns the definition on record or, if that is gone or replaced, the one to start the VM from. Only reads. */
    DefinitionImport.Result locate(VmSpec vm);

    /**
     * Gives a guest of the last poll its former settings back.
     *
     * @throws HypervisorException also for a stale registration or a role, which Hyper-V must not start
     */
    void undo(VmId vm, BootChange change);

    /** Puts former settings back into the notes of a guest of the last poll. Fails as {@link #undo} does. */
    void noteAgain(VmId vm, BootValues former);

    /**
     * Notes an era beside a VM on a share, unless a later one is there.
     *
     * @return the number of the era that is noted now; the given one for a VM that is not on a share
     * @throws HypervisorException if the note cannot be read
     */
    long noteEra(VmSpec vm, QuorumEra own);

    /**
     * Removes this host's registration of a definition that the VM's own has replaced. Does nothing if there is none.
     *
     * @param vm from a record that has just been read
     * @throws HypervisorException if the removal could harm the VM, or it is unknown whether it could
     */
    void retire(VmSpec vm, RemovalUrgency urgency, Announcer acts);

    /** Moves the definition of a running VM into a new folder. Its disks stay. */
    void separate(VmSpec vm, long generation);

    /** Clears away the earlier definitions of a VM that runs here, and the checkpoints of backups that were broken off. */
    void tidy(VmSpec vm, long generation, Announcer acts);

    /** Measures these shares, and the state files of the VMs in the last survey. Changes nothing, and opens no VM's file. */
    StorageFacts inspectStorage(Set<String> shares);

    /** Returns the Windows failover cluster that the host is in, or may be in. Does not throw. */
    Optional<WindowsCluster> windowsCluster();

    /**
     * Asks that cluster to drain or resume this host, and returns without waiting for the roles to move.
     *
     * @throws HypervisorException of the kind {@code REFUSED} if Windows gives a reason against it, and {@code TIMEOUT} if
     *     it does not answer. A call that fails may still take effect, which only a later poll shows.
     */
    void obey(WindowsOrder order);

    /** Reads one signal of that cluster. Does not throw. A {@linkplain Signal#isSlow slow} one may block for minutes. */
    SignalReading readSignal(Signal signal);

    /**
     * Asks that cluster to live migrate a role of this host, and returns without waiting for it. The call cannot turn
     * into a save or a restart. Only a later poll shows whether the role has moved.
     *
     * @param group the role's name in the cluster
     * @param node the target's name there
     * @throws HypervisorException as {@link #obey} does
     */
    void migrateRole(String group, String node);

    /** Returns Hyper-V's error for the latest live migration of a role of this host; empty if it has none. */
    Optional<String> roleMigrationError(String group);

    /**
     * Begins to save a role of this host or to shut its guest down, or takes the next step to bring a role online here. It
     * never turns a guest off, and may be repeated.
     *
     * @return {@code OPEN} if another call has to follow
     * @throws HypervisorException of the kind {@code REFUSED} only if nothing has begun
     */
    PowerAnswer.Course changeRolePower(PowerOrder order);

    WindowsRole.Owners roleOwners(String role);

    /** Removes a role from that cluster. Its VM is left as it is. Refuses unless {@link RoleRemoval} allows it. */
    void removeRole(String role);
}
