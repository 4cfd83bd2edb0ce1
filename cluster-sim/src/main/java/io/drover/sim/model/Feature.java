package io.drover.sim.model;

/** A part of the world or of the protocol that a configuration includes. */
public enum Feature {
    /** A promise request takes time and may be granted late. Otherwise it is granted at once or lost. */
    LATE_REQUESTS,
    /** The answer to a request takes time. Otherwise it arrives at once or is lost. */
    LATE_ANSWERS,
    /** Voters restart, forgetting what they promised. */
    VOTER_RESTART,
    /** The first voter loses its disk, and with it its revocations, any number of times. */
    LOST_DISK,
    /** The set of voters changes. */
    VOTER_CHANGE,
    /**
     * The next voters share no member with the previous ones. Those are never assumed to be off: they may go on granting
     * leases, as a host does that boots just after its fencing device has answered.
     */
    NEW_ERA,
    /** Leases may outlast any number of voter changes, as after a clean stop. */
    LONG_LEASES,
    /** Any amount of time may pass between an agent's check and its action, as when it freezes and resumes. */
    SLOW_AGENT,
    /** A node rejoins after it is fenced or its agent dies. Otherwise it has only one incarnation. */
    REJOIN,
    /** Agents die and their host restarts them; guests keep running. */
    AGENT_RESTART,
    /**
     * A watchdog process renews the lease of a dead agent for any time, and casts the vote of its own host. For an agent that
     * hangs, its renewals are those of a slow agent.
     */
    STAND_IN,
    /** Owners take VMs out of their lease and back in, as an agent does that stops in a disarmed cluster. */
    STAND_DOWN,
    /**
     * A hypervisor resumes a paused guest by itself, as Hyper-V does when storage returns, and pausing it again takes any
     * time. Storage locks come with this feature, because only they cover that time.
     */
    SELF_RESUME,
    /**
     * Agent and watchdog process both stay dead for any time while the guests run. The host or its device then still answers. Brings
     * storage locks, which outlast a power failure and can be closed.
     */
    UNGUARDED,
    /** Agent or watchdog process turn a guest off that is slow to pause, and may hang for any time before and after the last check. */
    LATE_TURN_OFF,
    /** A host without agent and watchdog process may show no sign of life either, and still reach the file server. */
    HIDDEN_HOST,
    /** A host that nobody reaches is treated like one that answers. */
    STRICT_FENCING,
    /** Hosts lose power, and boot again. */
    REBOOT,
    /** Nodes have fencing devices. */
    DEVICE,
    /** The VMs of a node that is fenced are assigned to others. */
    FAILOVER,
    /** VMs migrate. */
    MIGRATION,
    /** Migrations end as Hyper-V's do: the guest runs on the target at once, and the source keeps nothing. */
    ATOMIC_SWITCH_OVER,
    /** A coordinator's write may be carried out long after it was decided. */
    LATE_WRITES
}
