package io.drover.hyperv.moves;

import io.drover.hyperv.guests.SystemFacts;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.LiveMigration;
import io.drover.model.VmId;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.VmSpec;
import java.util.Optional;

/**
 * What a move needs of the VMs on its own host. Any thread may call it. Calls may wait for the host, and throw
 * {@link HypervisorException} if it fails.
 */
public interface LocalVms {
    /** Finds a local VM by its identifier if known, otherwise by name. */
    Optional<SystemFacts> find(VmId vm);

    /** Finds a VM previously seen here, ignoring others with the same name. */
    Optional<SystemFacts> find(VmId vm, String guid);

    /** Finds the VM for a specification. Both name and identifier must match. */
    Optional<SystemFacts> find(VmSpec vm);

    /** A stale registration also counts as having lost its storage, but the host finds the VM's disks. */
    boolean isStorageAway(VmSpec vm, SystemFacts here);

    /** Throws if a registration with the VM's identifier is a replica, or has files of its own. */
    void refuseCopy(String act, VmSpec vm, SystemFacts here);

    /** Announces a registration from another host; see {@link LiveMigration#expect}. */
    void expect(VmSpec vm);

    /** Throws if the host has too little free memory for the VM. */
    void checkMemory(VmSpec vm);

    /** Records the identifier of an incoming VM. */
    void know(VmSpec vm);

    /** See {@link Hypervisor#control}. */
    void control(VmId vm, GuestControl action);
}
