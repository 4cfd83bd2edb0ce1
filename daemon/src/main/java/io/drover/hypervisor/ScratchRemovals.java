package io.drover.hypervisor;

import io.drover.model.vm.VmSpec;

/** What a test failover does to its own VMs and files that cannot be undone. Called on any thread. */
public interface ScratchRemovals {
    /**
     * Called just before an act.
     *
     * @param act worded to follow the name of the VM or the folder
     */
    void aboutToRemove(String name, String act);

    /** See {@link HostManagement#retire}. Blocks. */
    void retireScratch(HostManagement host, VmSpec vm);
}
