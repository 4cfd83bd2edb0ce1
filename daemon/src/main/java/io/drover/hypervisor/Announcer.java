package io.drover.hypervisor;

import io.drover.model.event.Grounds;

/** Hears of each act that cannot be undone, where only the adapter can find the evidence. Called on any thread. */
public interface Announcer {
    /**
     * Called just before the act. If this throws, the act is not done.
     *
     * @param act worded to follow the VM's name
     */
    void aboutTo(String act, Grounds grounds);
}
