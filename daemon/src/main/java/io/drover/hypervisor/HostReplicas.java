package io.drover.hypervisor;

import java.time.Duration;
import java.util.Optional;

/**
 * A host's calls for Hyper-V Replica. Each continues from the state that it finds, so it may be repeated after a lost answer
 * or a crash. None commits, reverts or reverses a failover. VMs are named by their upper-case GUIDs. Otherwise the rules of
 * {@link Hypervisor} apply.
 */
public interface HostReplicas {
    /** Sets the automatic start action of this host's copy to nothing, and notes the former value for the uninstaller. */
    void disableAutomaticStart(String guid);

    /**
     * Adds {@link io.drover.model.vm.BootChange#START_DELAY} to the VM's own start delay, and notes that delay.
     *
     * @param ownDelay as the VM's record has it
     */
    void delayAutomaticStart(String guid, Optional<Duration> ownDelay);

    /**
     * Fails over to the replica's latest recovery point, and leaves it off. Does nothing if that has been done.
     *
     * @throws HypervisorException of the kind {@code NO_SUCH_GUEST} or {@code REFUSED} only if a person has to act first
     */
    void failOver(String guid);

    /**
     * Saves this host's copy if it is running, and then does what {@link #disableAutomaticStart} does, also if the save
     * has failed. Never turns the copy off.
     */
    void saveOldCopy(String guid);

    /**
     * Reads this host's copy, and returns only if it is off or saved, and Hyper-V is not changing that. Changes nothing.
     *
     * @throws HypervisorException otherwise
     */
    void confirmOff(String guid);

    /**
     * Creates a test copy of the replica, disconnects it from all networks and starts it, as far as that is not done yet.
     *
     * @return whether the test copy's guest sends a heartbeat
     * @throws HypervisorException of the kind {@code UNREACHABLE} or {@code TIMEOUT} if the call is to be repeated
     */
    boolean runTestCopy(String guid);

    /**
     * Turns off and removes the test copies that {@link #runTestCopy} has made, also in earlier processes, and no others.
     * Does not call the host if there are none.
     *
     * @throws HypervisorException if one remains, or may still appear
     */
    void removeTestCopies(Announcer acts);
}
