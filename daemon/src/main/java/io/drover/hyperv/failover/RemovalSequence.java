package io.drover.hyperv.failover;

import io.drover.hyperv.files.CopyMonitor;
import io.drover.hypervisor.Announcer;
import io.drover.model.event.Grounds;
import io.drover.model.vm.VmSpec;
import java.time.Duration;

/** Orders the steps that remove a stale registration. Like {@link StartSequence}, it also runs in the simulator. Blocks. */
public final class RemovalSequence {
    /** How long a host's test watches its disks after the last restart of vmms, which resumes any merge that was put off. */
    public static final Duration TEST_OBSERVATION = Duration.ofMinutes(2);

    /** The work on the host of one removal. */
    public interface Host {
        /** Waits for the memory-sized files that the VM's current definition still lacks. That may take a long copy. */
        void completeSuccessor(StaleRegistration stale);

        /** Renames the files that vmms holds open, if that service may be restarted, and describes the registration again. */
        StaleRegistration releaseFiles(StaleRegistration stale);

        /** Has the host find out with test VMs whether it merges the checkpoints of a registration without files. */
        void requestTest();

        void destroy();
    }

    private RemovalSequence() {}

    /**
     * Removes the registration.
     *
     * @throws HypervisorException with the reason if it has to stay
     */
    public static void run(VmSpec vm, StaleRegistration stale, FailoverFiles files, Host host, Announcer acts) {
        if (stale.isHostNeeded()) {
            host.completeSuccessor(stale);
        }
        RetirementFindings found = files.examine(vm, stale, CopyMonitor.FORBID);
        if (found.awaitsRenaming()) {
            found = files.examine(vm, host.releaseFiles(stale), CopyMonitor.FORBID);
        }
        if (found.awaitsTest()) {
            host.requestTest();
        }
        found.requireRemovable();
        acts.aboutTo("its stale registration is removed", Grounds.REGISTRATION_RETIRED);
        host.destroy();
        files.renameIfReplaced(stale.definition());
    }
}
