package io.drover.model.node;

/** An aspect of a host that a probe can ask about. */
public enum HostAspect {
    /** Whether the host is configured as desired and starts no clustered VM automatically. */
    SETTINGS,

    /** Whether the virtual switches used by clustered VMs work. */
    SWITCHES,

    /** Whether clustered VMs can reach their storage. */
    GUESTS,

    /** What the system has recorded about processors, memory and buses. */
    HARDWARE,

    /** What the system has recorded about its own disks. */
    DISKS,

    /** Whether programs wait for memory. */
    PRESSURE,

    /** What the host's baseboard controller says. The hypervisor is not asked for this. */
    REDFISH;

    /** Whether a critical finding is a {@link HostFault}. */
    public boolean isOfHardware() {
        return this == HARDWARE || this == DISKS || this == REDFISH;
    }
}
