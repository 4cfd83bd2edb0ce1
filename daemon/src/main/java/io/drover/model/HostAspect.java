package io.drover.model;

/** An aspect of a host that its hypervisor can check, beyond reachability. */
public enum HostAspect {
    /** Whether the host is configured as desired and starts no clustered VM automatically. */
    SETTINGS,

    /** Whether the virtual switches used by clustered VMs work. */
    SWITCHES,

    /** Whether clustered VMs can reach their storage. */
    GUESTS
}
