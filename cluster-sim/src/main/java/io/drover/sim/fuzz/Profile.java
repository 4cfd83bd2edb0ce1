package io.drover.sim.fuzz;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The troubles that histories may contain. Each seed enables a random subset, so a bug masked by one fault is found by
 * a history without that fault.
 */
public enum Profile {
    /** Everything but the outsider, degrees of care and plans. */
    SWARM(EnumSet.range(Trouble.POWER, Trouble.BAD_ZOOKEEPER)),

    /** Hosts and processes that die. */
    CRASHES(EnumSet.of(
            Trouble.POWER,
            Trouble.KILL,
            Trouble.STOP,
            Trouble.RESTART,
            Trouble.REBOOT,
            Trouble.GUEST_CRASH,
            Trouble.MIGRATE)),

    /** Network partitions. */
    PARTITIONS(EnumSet.of(
            Trouble.NETWORK,
            Trouble.PARTITION,
            Trouble.LINK,
            Trouble.ONE_WAY,
            Trouble.BAD_NETWORK,
            Trouble.MIGRATE,
            Trouble.RESTART)),

    /** Processes that freeze and resume. */
    FREEZES(EnumSet.of(
            Trouble.FREEZE,
            Trouble.GUARD,
            Trouble.SLEEP,
            Trouble.FREEZE_BEFORE_CALL,
            Trouble.HANG_CALL,
            Trouble.POWER,
            Trouble.NETWORK,
            Trouble.STORE_LINK,
            Trouble.MIGRATE,
            Trouble.START_STOP)),

    /** A coordination service that misbehaves. */
    ZOOKEEPER(EnumSet.of(
            Trouble.SERVER,
            Trouble.ENSEMBLE,
            Trouble.LEADER_CHANGE,
            Trouble.EXPIRE_SESSION,
            Trouble.BAD_ZOOKEEPER,
            Trouble.STORE_LINK,
            Trouble.PARTITION,
            Trouble.FREEZE_BEFORE_WRITE,
            Trouble.MIGRATE,
            Trouble.DRAIN,
            Trouble.POWER)),

    /** Hypervisors and storage that misbehave. */
    HOSTS(EnumSet.of(
            Trouble.BAD_HYPERVISOR,
            Trouble.STORAGE,
            Trouble.GUEST_FAULT,
            Trouble.GUEST_CRASH,
            Trouble.POWER,
            Trouble.MIGRATE,
            Trouble.DRAIN)),

    /** Hosts that must self-fence and are slow to do so. */
    RELEASES(EnumSet.of(
            Trouble.SLOW_TO_STOP,
            Trouble.FREEZE,
            Trouble.NETWORK,
            Trouble.PARTITION,
            Trouble.RESTART,
            Trouble.MIGRATE,
            Trouble.START_STOP)),

    /** Parts of hosts and rooms that fail while the guests could run on. */
    HARM(EnumSet.of(
            Trouble.DATA_FOLDER,
            Trouble.CERTIFICATE,
            Trouble.RENEWALS,
            Trouble.ROOM,
            Trouble.SECOND_NETWORK,
            Trouble.NETWORK,
            Trouble.PARTITION,
            Trouble.FREEZE,
            Trouble.RESTART,
            Trouble.MIGRATE)),
    /** Fencing devices, and nodes that have to be fenced. */
    FENCING(EnumSet.of(
            Trouble.BOTH_PROCESSES,
            Trouble.BLUE_SCREEN,
            Trouble.DEVICE,
            Trouble.POWER,
            Trouble.NETWORK,
            Trouble.STORE_LINK,
            Trouble.FREEZE,
            Trouble.KILL,
            Trouble.FENCE)),

    /** Leases, voters and their disks. */
    LEASES(EnumSet.of(
            Trouble.NETWORK,
            Trouble.PARTITION,
            Trouble.LINK,
            Trouble.RESTART,
            Trouble.KILL,
            Trouble.WIPE_DISK,
            Trouble.CLOCK,
            Trouble.POWER,
            Trouble.FREEZE,
            Trouble.BAD_NETWORK,
            Trouble.ONE_WAY)),

    /** Nodes that are fenced while they renew, by voters that lose state, restart or change. */
    VOTERS(EnumSet.of(
            Trouble.FENCE,
            Trouble.STORE_LINK,
            Trouble.RESTART_MANY,
            Trouble.RESTART,
            Trouble.POWER,
            Trouble.PARTITION,
            Trouble.WIPE_DISK,
            Trouble.SHUT_OUT,
            Trouble.VOTE,
            Trouble.AMBUSH)),

    /** Voters that restart while persisting their state. */
    DISKS(EnumSet.of(Trouble.FENCE, Trouble.STORE_LINK, Trouble.RESTART_MANY, Trouble.SLOW_DISKS, Trouble.SHUT_OUT)),

    /** Heavy planned work, interrupted by failures. */
    MOVES(EnumSet.of(
            Trouble.MIGRATE,
            Trouble.DRAIN,
            Trouble.START_STOP,
            Trouble.LISTING,
            Trouble.RESTART,
            Trouble.POWER,
            Trouble.NETWORK,
            Trouble.LINK,
            Trouble.REBOOT,
            Trouble.DISARM,
            Trouble.GUEST_FAULT)),

    /** Moves that are disturbed at every point. */
    HANDOVERS(EnumSet.of(
            Trouble.MIGRATE,
            Trouble.DRAIN,
            Trouble.AMBUSH,
            Trouble.SEVERED_MOVE,
            Trouble.BAD_NETWORK,
            Trouble.BAD_HYPERVISOR,
            Trouble.STORE_LINK)),

    /** Changes to the lease length. */
    LENGTHS(EnumSet.of(
            Trouble.LEASE_LENGTH,
            Trouble.VOTE,
            Trouble.RESTART,
            Trouble.KILL,
            Trouble.NETWORK,
            Trouble.POWER,
            Trouble.FENCE)),

    /** A minority is forced to go on, and the others return. */
    MINORITY(EnumSet.of(
            Trouble.FORCE,
            Trouble.POWER,
            Trouble.STOP,
            Trouble.RESTART,
            Trouble.FREEZE,
            Trouble.PARTITION,
            Trouble.STORE_LINK,
            Trouble.MIGRATE,
            Trouble.WIPE_DISK)),

    /** Mixed versions, where older nodes cannot read every record. */
    VERSIONS(EnumSet.of(
            Trouble.NEWER_RECORD,
            Trouble.NETWORK,
            Trouble.STORE_LINK,
            Trouble.POWER,
            Trouble.RESTART,
            Trouble.MIGRATE,
            Trouble.DRAIN,
            Trouble.LEADER_CHANGE)),

    /** Membership changes during failures. */
    BELONGING(EnumSet.of(
            Trouble.TAKE_OUT,
            Trouble.NAMESAKE,
            Trouble.REINSTALL,
            Trouble.REMOVE_NODE,
            Trouble.NETWORK,
            Trouble.STORE_LINK,
            Trouble.POWER,
            Trouble.RESTART,
            Trouble.KILL,
            Trouble.BAD_ZOOKEEPER,
            Trouble.MIGRATE)),

    /** As the swarm, while the agents replace the ZooKeeper servers of nodes that are down. */
    REPLACEMENTS(EnumSet.range(Trouble.POWER, Trouble.BAD_ZOOKEEPER)),

    /** Live migrations that take the VM's disks along, and are disturbed at every point. */
    STORAGE(EnumSet.of(
            Trouble.MIGRATE,
            Trouble.AMBUSH,
            Trouble.SEVERED_MOVE,
            Trouble.POWER,
            Trouble.KILL,
            Trouble.FREEZE,
            Trouble.BAD_HYPERVISOR,
            Trouble.BAD_ZOOKEEPER,
            Trouble.STORE_LINK)),
    /** The swarm, with VMs of all degrees of care and an outsider in every history. */
    OUTSIDER(EnumSet.range(Trouble.POWER, Trouble.NAMES)),
    /** Hosts that lose their lease or their list, among renamed VMs, namesakes and VMs of all degrees of care. */
    IDENTITIES(EnumSet.of(
            Trouble.NAMES,
            Trouble.CARE,
            Trouble.TAKE_OUT,
            Trouble.FREEZE,
            Trouble.KILL,
            Trouble.NETWORK,
            Trouble.POWER,
            Trouble.WIPE_DISK,
            Trouble.GUARD,
            Trouble.MIGRATE,
            Trouble.BAD_HYPERVISOR)),
    /** Guests that stand still, and cannot always be saved, while hosts and agents go away. */
    MEMORY(EnumSet.of(
            Trouble.HALT,
            Trouble.SWITCH,
            Trouble.STOP_MANY,
            Trouble.STOP,
            Trouble.FREEZE,
            Trouble.NETWORK,
            Trouble.STORAGE,
            Trouble.REBOOT,
            Trouble.POWER,
            Trouble.DISARM,
            Trouble.GUEST_FAULT,
            Trouble.BAD_HYPERVISOR)),
    /** Small hosts with racks, rules, start orders, preemption and local disks, under planned work and common failures. */
    PLANS(EnumSet.of(
            Trouble.RULE,
            Trouble.RACK,
            Trouble.BALANCE,
            Trouble.MAINTENANCE,
            Trouble.BLACKOUT,
            Trouble.DRAIN,
            Trouble.MIGRATE,
            Trouble.START_STOP,
            Trouble.POWER,
            Trouble.REBOOT,
            Trouble.NETWORK,
            Trouble.RESTART,
            Trouble.GUEST_CRASH,
            Trouble.GUEST_FAULT,
            Trouble.LEADER_CHANGE)),

    /** Two hosts and a witness, of which one host may be left alone for long. */
    WITNESS(EnumSet.of(
            Trouble.BOTH_PROCESSES,
            Trouble.BLUE_SCREEN,
            Trouble.POWER,
            Trouble.REBOOT,
            Trouble.STOP,
            Trouble.RESTART,
            Trouble.FREEZE,
            Trouble.NETWORK,
            Trouble.PARTITION,
            Trouble.LINK,
            Trouble.STORE_LINK,
            Trouble.STORAGE,
            Trouble.ILLNESS,
            Trouble.GUEST_CRASH,
            Trouble.MIGRATE,
            Trouble.DRAIN,
            Trouble.BAD_NETWORK)),

    /** Failovers that need a fencing device, and hosts that boot just after it has answered. See {@link PowerLosses}. */
    POWER(EnumSet.of(
            Trouble.POWER,
            Trouble.DEVICE,
            Trouble.NETWORK,
            Trouble.LINK,
            Trouble.STORE_LINK,
            Trouble.RESTART,
            Trouble.STOP,
            Trouble.FREEZE,
            Trouble.FREEZE_BEFORE_WRITE,
            Trouble.EXPIRE_SESSION,
            Trouble.BAD_ZOOKEEPER,
            Trouble.BAD_NETWORK)),

    /** VMs on shares that hosts lose, with guests that stall and go on. */
    SHARES(EnumSet.of(
            Trouble.SHARE,
            Trouble.STORAGE,
            Trouble.GUEST_HANG,
            Trouble.ILLNESS,
            Trouble.POWER,
            Trouble.NETWORK,
            Trouble.STORE_LINK,
            Trouble.RESTART,
            Trouble.FREEZE,
            Trouble.MIGRATE)),
    /** Hyper-V failovers that are disturbed between file operations, with checkpoints, restores and rollbacks. */
    FILES(EnumSet.of(
            Trouble.FAILOVER,
            Trouble.CHECKPOINT,
            Trouble.ADMINISTRATION,
            Trouble.RESTART,
            Trouble.MIGRATE,
            Trouble.GUEST_FAULT,
            Trouble.BAD_HYPERVISOR)),
    /** A rolling update of realistic length on two or three Hyper-V hosts, with {@link UpdateTroubles}. */
    UPDATES(EnumSet.of(
            Trouble.POWER,
            Trouble.NETWORK,
            Trouble.RESTART,
            Trouble.STOP,
            Trouble.REBOOT,
            Trouble.LEADER_CHANGE,
            Trouble.GUEST_CRASH,
            Trouble.ILLNESS,
            Trouble.DRAIN,
            Trouble.DISARM,
            Trouble.BLACKOUT)),
    /** Hyper-V hosts that fall silent, dead or alive, and a file server that keeps their handles for hours. */
    SILENCE(EnumSet.of(
            Trouble.BOTH_PROCESSES,
            Trouble.BLUE_SCREEN,
            Trouble.IMPOSTOR,
            Trouble.POWER,
            Trouble.KILL,
            Trouble.NETWORK,
            Trouble.LINK,
            Trouble.SWITCH,
            Trouble.STORAGE,
            Trouble.DEVICE,
            Trouble.REBOOT,
            Trouble.EXPIRE_SESSION,
            Trouble.DRAIN,
            Trouble.MIGRATE,
            Trouble.START_STOP)),
    /** Guests that take minutes to shut down, and migrations that outlast their time limit. See {@link SlowGuests}. */
    SLOW(EnumSet.of(
            Trouble.START_STOP,
            Trouble.MIGRATE,
            Trouble.DRAIN,
            Trouble.REBOOT,
            Trouble.RESTART,
            Trouble.NETWORK,
            Trouble.STORE_LINK,
            Trouble.LEADER_CHANGE,
            Trouble.GUEST_HANG,
            Trouble.BAD_HYPERVISOR)),
    /** Hosts and guests that are failing, beside those that fail. */
    HEALTH(EnumSet.of(
            Trouble.ILLNESS,
            Trouble.GUEST_HANG,
            Trouble.STORAGE,
            Trouble.GUEST_FAULT,
            Trouble.BAD_HYPERVISOR,
            Trouble.POWER,
            Trouble.NETWORK,
            Trouble.RESTART,
            Trouble.FREEZE,
            Trouble.MIGRATE,
            Trouble.DRAIN)),

    /** Failovers to Hyper-V replicas and tests of them, disturbed at every step. See {@link ReplicaTroubles}. */
    REPLICAS(EnumSet.of(
            Trouble.RESTART,
            Trouble.KILL,
            Trouble.FREEZE,
            Trouble.NETWORK,
            Trouble.STORE_LINK,
            Trouble.LEADER_CHANGE,
            Trouble.DEVICE,
            Trouble.START_STOP,
            Trouble.GUEST_CRASH,
            Trouble.LISTING,
            Trouble.BAD_NETWORK,
            Trouble.BAD_HYPERVISOR,
            Trouble.BAD_ZOOKEEPER)),
    /** Moves by planned failover, disturbed at every step. See {@link PlannedFailoverTroubles}. */
    PLANNED_FAILOVERS(EnumSet.of(
            Trouble.RESTART,
            Trouble.KILL,
            Trouble.FREEZE,
            Trouble.NETWORK,
            Trouble.STORE_LINK,
            Trouble.LEADER_CHANGE,
            Trouble.START_STOP,
            Trouble.GUEST_CRASH,
            Trouble.DISARM,
            Trouble.BAD_NETWORK,
            Trouble.BAD_HYPERVISOR,
            Trouble.BAD_ZOOKEEPER)),
    /** Rolling updates and failing hosts in a Windows cluster. See {@link WindowsPlans} and {@link WindowsTroubles}. */
    WINDOWS(EnumSet.of(
            Trouble.POWER,
            Trouble.NETWORK,
            Trouble.RESTART,
            Trouble.STOP,
            Trouble.REBOOT,
            Trouble.LEADER_CHANGE,
            Trouble.GUEST_CRASH,
            Trouble.ILLNESS,
            Trouble.DRAIN,
            Trouble.DISARM));

    private static final int SWARM_EVERY = 5;

    @SuppressWarnings("ImmutableEnumChecker") // never modified, and only copies are returned
    private final EnumSet<Trouble> troubles;

    Profile(EnumSet<Trouble> troubles) {
        this.troubles = troubles;
    }

    /** Returns a seed's profile in a search of all. The swarm mixes most troubles, so it gets every fifth seed. */
    public static Profile inTurn(long seed) {
        if (Math.floorMod(seed, SWARM_EVERY) == 0) {
            return SWARM;
        }
        List<Profile> others = List.copyOf(EnumSet.complementOf(EnumSet.of(SWARM)));
        return others.get(Math.floorMod(seed - Math.floorDiv(seed, SWARM_EVERY) - 1, others.size()));
    }

    Set<Trouble> troubles() {
        return EnumSet.copyOf(troubles);
    }
}
