package io.drover.model.settings;

/** What happens to a node's VMs when its host shuts down or reboots. */
public enum ShutdownPolicy {
    /** The VMs are moved away first and return after a reboot. */
    DRAIN,

    /** The VMs are shut down and restart there when the host returns. No other node gets them meanwhile. */
    FREEZE,

    /** The VMs are shut down and started on other nodes. */
    FAILOVER
}
