package io.drover.sim.fuzz;

/** A class of faults or commands that a history may have. */
enum Trouble {
    /** A host loses its power and gets it back. */
    POWER,
    /** A host is cut off. */
    NETWORK,
    /** The hosts split into two groups. */
    PARTITION,
    /** One direction between two hosts is cut. */
    LINK,
    /** One direction between a host and all others is cut. */
    ONE_WAY,
    /** A host can reach everything except the coordination service. */
    STORE_LINK,
    /** An agent dies and is started later. */
    KILL,
    /** An agent restarts. */
    RESTART,
    /** An agent stops cleanly and restarts after a short or long delay. */
    STOP,
    /** An agent is frozen for a while. */
    FREEZE,
    /** An agent is frozen just before it calls its hypervisor. */
    FREEZE_BEFORE_CALL,
    /** A coordinator freezes between a decision and its write, for longer than its session timeout. */
    FREEZE_BEFORE_WRITE,
    /** A node fenced while cut off returns to voters that have restarted or been replaced. */
    SHUT_OUT,
    /** During a move, the source dies and the target cannot reach the coordination service. */
    SEVERED_MOVE,
    /** A hypervisor call takes effect much later. */
    HANG_CALL,
    /** A host is slow to pause and turn off guests. */
    SLOW_TO_STOP,
    /** A hypervisor fails to list its guests, or lists only some. */
    LISTING,
    /** A host's watchdog process dies, or hangs. */
    GUARD,
    /** A host's agent and watchdog process both die or freeze, often while its network or its fencing device fails too. */
    BOTH_PROCESSES,
    /** A host crashes, and its power stays on. */
    BLUE_SCREEN,
    /** Something else answers at the addresses of most hosts. */
    IMPOSTOR,
    /** A host is suspended, and wakes up. */
    SLEEP,
    /** Many agents restart at once. */
    RESTART_MANY,
    /** A fault strikes as soon as the cluster reaches a critical point. */
    AMBUSH,
    /** A ZooKeeper server stops for a while. */
    SERVER,
    /** All ZooKeeper servers stop for a while. */
    ENSEMBLE,
    /** ZooKeeper's leader changes. */
    LEADER_CHANGE,
    /** A session expires. */
    EXPIRE_SESSION,
    /** A host loses the storage. */
    STORAGE,
    /** Agents' disks are slow. */
    SLOW_DISKS,
    /** A host's data folder freezes or fails, and its agent may die meanwhile. */
    DATA_FOLDER,
    /** A node's certificate is out of date by the others' clocks. */
    CERTIFICATE,
    /** A node is heard, but its renewals are lost. */
    RENEWALS,
    /** A room with up to half of the hosts loses its power or its network. */
    ROOM,
    /** A host is unplugged from the second network, and often from the first too. */
    SECOND_NETWORK,
    /** An agent restarts with an empty disk. */
    WIPE_DISK,
    /** A fencing device misbehaves. */
    DEVICE,
    /** A clock drifts. */
    CLOCK,
    /** A guest crashes. */
    GUEST_CRASH,
    /** A host reboots cleanly. */
    REBOOT,
    /** Guests fail to start, migrate or stop. */
    GUEST_FAULT,
    /** VMs are moved, and moves cancelled. */
    MIGRATE,
    /** Nodes are drained and resumed, or evacuated. */
    DRAIN,
    /** VMs are started and stopped. */
    START_STOP,
    /** Leases become longer, and shorter again. */
    LEASE_LENGTH,
    /** A newer version writes records that the others cannot read, for a while. */
    NEWER_RECORD,
    /** VMs are removed from the cluster and added back. */
    TAKE_OUT,
    /** A second agent is started under the name of another node. */
    NAMESAKE,
    /** A host is reinstalled and boots with an empty disk. */
    REINSTALL,
    /** A node is removed, and joins again. */
    REMOVE_NODE,
    /** Nodes are fenced on purpose, or confirmed dead when they are. */
    FENCE,
    /** Most hosts lose their power, and an operator forces the quorum. */
    FORCE,
    /** Operators change the voters. */
    VOTE,
    /** The cluster is disarmed and armed. */
    DISARM,
    /** Messages are lost, duplicated or delayed. */
    BAD_NETWORK,
    /** Hypervisor calls fail or hang. */
    BAD_HYPERVISOR,
    /** ZooKeeper servers lag. */
    BAD_ZOOKEEPER,
    /** Somebody handles a VM in the hypervisor, often at a delicate moment. */
    OUTSIDER,
    /** An operator changes a VM's protection level. */
    CARE,
    /** Somebody renames a VM, or starts one that is not in the cluster, perhaps with a clustered VM's name. */
    NAMES,
    /** A VM is backed up, paused or saved, often just before its host goes or loses its lease. */
    HALT,
    /** All hosts lose each other, and often the storage too, as when their only switch restarts. */
    SWITCH,
    /** Many agents stop cleanly at once, often in a disarmed cluster and for minutes. */
    STOP_MANY,
    /** An operator adds, replaces or removes a rule. */
    RULE,
    /** An operator changes a rack. */
    RACK,
    /** An operator asks for a balance. */
    BALANCE,
    /** A rolling update reboots all hosts in turn. */
    MAINTENANCE,
    /** All hosts go off, usually after the cluster was stopped, and come back one by one. */
    BLACKOUT,
    /** A probe finds a host failing. */
    ILLNESS,
    /** A guest hangs, and is to be reset. */
    GUEST_HANG,
    /** One host, several or all lose a share or a disk on it, each in a way of its own. */
    SHARE,
    /** A host is away long enough for a failover, and faults strike between the file operations of that. */
    FAILOVER,
    /** A VM has a checkpoint for a while. */
    CHECKPOINT,
    /** A VM is restored from a backup, moved back to its own folder, or rolled back with its share. */
    ADMINISTRATION
}
