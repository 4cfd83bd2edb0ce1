package io.drover.sim.checks;

/** The cases in which a check lets pass what it would otherwise call a fault. Each use is counted in a {@link Tally}. */
public enum Excuse {
    LATE_CALL("a hypervisor or a waking host runs a guest long after the decision, until its agent has seen that"),
    STARTED_BY_HAND("somebody starts a guest, until its agent has seen that"),
    UNGUARDED("a guest outlasts its host's lease, because the watchdog process and the agent have both failed"),
    UNGUARDED_AND_UNREACHABLE(
            "such a guest's VM fails over: no node reaches the host, no device answers, and fencing is not strict"),
    SECOND_PAUSE("a guest has begun to run after the lease ended, until it is noticed and its pause has had its time"),
    LATE_TURN_OFF("a process or the hypervisor hangs between the last check and a turn-off"),
    NO_TIME_TO_PAUSE(
            "a guest is turned off that began to run, or had a working watchdog process, too late for a pause"),
    PAUSE_NOT_SEEN("a paused guest is turned off, because its hypervisor has not listed it in time"),
    QUORUM_FORCED("an operator has just forced the quorum, which ends the leases of the earlier voters"),
    LEASE_LENGTHENED("an outage begins before a longer lease has reached the hosts, and outlasts the old blip"),
    FENCED_ALIVE("an operator fences a living host, or the cluster one whose probe is critical"),
    CARE_JUST_LOWERED("a host cannot know yet that a VM's care was lowered, or that it was removed"),
    CARE_UNREADABLE("a host cannot read the record of a VM that is on its list"),
    RESET_WHEN_HUNG("a hung guest with resetAfter is turned off"),
    SEEMS_TO_FAIL("a migration is cancelled after a random fault has hit a connection, read or call of its hosts"),
    LEFT_RUNNING("a drain leaves VMs on its host that it was told to leave, or that may not go"),
    STOPPED_BY_A_PERSON("a VM stays off in a cluster that somebody has stopped"),
    HANDLED_BY_A_PERSON("a VM stays as somebody has left it: saved, paused, moved or removed"),
    CONFLICTING_COPY("a copy runs in a VM's place, or has run there since the VM went off"),
    STARTED_ONLY_BY_A_PERSON("a VM's care or priority leaves its start to a person"),
    FAILS_BY_ITSELF("a VM has itself failed more often than its limits allow, and its next retry is not due yet"),
    NO_ROOM("no host has room for a VM, or its rules forbid each"),
    HOST_HAS_A_COPY("the host with room for a VM has a copy of it, and Hyper-V registers a GUID only once"),
    VOTERS_LOST("most voters have lost their disks, so that the quorum has to be forced"),
    SAVED_FOR_REBOOT("a VM that an update has saved waits 30 minutes for its host to return from the reboot"),
    ONLY_VOTER("a person boots a host that the quorum has come to depend on while others were away"),
    STRICT_FENCING(
            "a VM waits for the handles of a dead host without a fencing device, if fencing is strict or no probe is known to reach it"),
    SWITCHED_OFF("a person switches on a host that the cluster cannot or must not power on again"),
    PAUSED_BY_BOTH(
            "a person pauses a node in Windows while Drover is about to, or after a call without an answer, so that the pause passes for Drover's"),
    DRAINED_BY_A_PERSON(
            "a host counts as updated and stays paused in Windows, because a person has drained it in Drover"),
    NO_LIVE_MIGRATION("a patch that breaks migrations passes a host to and from which no VM can migrate live"),
    PROBLEM_OF_THE_SETUP("a problem lasts that the hosts' room, a rule or a VM's ties really cause"),
    HOST_SHUTS_DOWN("a guest is stopped, or its migration is cancelled, to end before its host does"),
    HOST_IN_TROUBLE("a migration is cancelled on a host that has just lost its lease, agent, network or storage"),
    DISARMED("a VM needs a start or a failover, and the cluster is disarmed"),
    MAJORITY_OFF("a person boots a host, because all hosts are off, or half of the voters or ZooKeeper servers"),
    NEWS_DELAYED("the cluster acts on outdated reports while messages, reads or calls fail at random"),
    RULES_LIMIT_ROOM("a move takes room that is kept for VMs which rules or possible owners may keep from using it"),
    OLD_COPY_STARTED("Hyper-V has started an old copy whose host stayed cut off, or died before its start was delayed"),
    REPLICA_UNHEARD("a VM waits for its replica's host, because the cluster had gone on with a single voter"),
    OLD_MAJORITY("voters that had kept their majority form the old cluster again after a forced quorum"),
    RAN_UNSEEN("a guest counts as down while no agent saw it work whose log a coordinator could read"),
    HANGS_UNSEEN("up to ten seconds count as uptime, because the disks of a guest without a heartbeat hang");

    private final String meaning;

    Excuse(String meaning) {
        this.meaning = meaning;
    }

    public String meaning() {
        return meaning;
    }
}
